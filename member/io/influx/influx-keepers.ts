/**
 * Runs one keeper for each enabled `[[influxdb]]` element. A keeper creates and maintains this member's subscriptions
 * on that InfluxDB. All keepers are recreated when the section changes.
 */
import { releaseOf, since } from '../../base/cluster/cluster-version.ts';
import { timerMs } from '../../base/time/duration.ts';
import type { Result } from '../../base/errors/result.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import type { MemberConfig } from '../../config/config.ts';
import { builtInInfluxUrl } from '../../config/schema/core.ts';
import type { InfluxClusters } from '../senders/outgoing-ports.ts';
import { formatHostPort, isLoopback } from '../network/listen-address.ts';
import { subscriber } from '../logins/credentials.ts';
import { watchReachability, type ReachabilityWatch } from './reachability.ts';
import { startSubscriptionKeeper, type InfluxState, type SubscriptionKeeper } from './subscription-keeper.ts';
import { isInCluster, namePrefix, namesOf, type Names } from './subscription-name.ts';
import { placeKey, type Subscription, type Wanted } from './subscription-plan.ts';
import type { Logger } from '../log/log.ts';
import type { SubscriptionTokens } from '../logins/subscription-tokens.ts';
import { openUdpListener, type PointListener, type UdpListenerOptions } from '../intake/udp-listener.ts';
import type { InputOptions } from '../intake/inputs.ts';

type Element = MemberConfig['influxdb'][number];

export interface KeepersOptions {
  readonly clusters: InfluxClusters;
  readonly config: () => MemberConfig;
  readonly member: {
    readonly memberId: string;
    clusterId(): string;
    clusterVersion(): number;
    clusterView(): {
      readonly state: string;
      readonly members: readonly { readonly id: string; readonly status: string }[];
    };
  };
  /** See `LoadedConfig`. */
  readonly hasInfluxdb: boolean;
  /** The API's port, once it is bound. */
  readonly apiPort: number;
  /**
   * The tokens that InfluxDB sends to authenticate its writes to this member. Undefined if this member's API requires
   * no credentials.
   */
  readonly tokens: SubscriptionTokens | undefined;
  readonly logger: Logger;
  readonly udp: InputOptions;
  readonly now: () => number;
}

export interface InfluxKeepers {
  /** Stops all keepers, and starts a new one for each enabled `[[influxdb]]` element. */
  restart(): void;
  /** POST /subscriptions: checks all subscriptions now. */
  sync(): Promise<void>;
  count(): number;
  warnings(): readonly Warning[];
  close(): void;
}

export function createInfluxKeepers(options: KeepersOptions): InfluxKeepers {
  const keepers = new Map<string, SubscriptionKeeper>();
  const watches: ReachabilityWatch[] = [];
  const listeners = new Map<string, Promise<Result<PointListener, string>>>();
  const wantedNames = namesOf(options.member);

  const close = (): void => {
    for (const one of [...keepers.values(), ...watches.splice(0)]) one.close();
    keepers.clear();
    for (const listener of listeners.values())
      void listener.then((opened) => (opened.ok ? opened.value.close() : undefined));
    listeners.clear();
  };
  const start = (element: Element): void => {
    const client = options.clusters.client(element.name);
    const logger = options.logger.with(['service', 'influxdb'], ['cluster', element.name]);
    if (!client.ok) {
      logger.error('cannot use this InfluxDB', ['err', client.error]);
      return;
    }
    if (isConfigured(element, options)) watches.push(watchReachability(element.name, client.value));
    if (element['disable-subscriptions']) return;
    const ports = new Map<string, number>();
    const wanted = (existing: readonly Subscription[]): Wanted => {
      const names = wantedNames(element['subscription-mode'], existing);
      return wantedOf(element, options, names, ports);
    };
    const keeper = startSubscriptionKeeper({
      client: client.value,
      logger,
      wanted,
      peerNames: () => peerNames(options),
      syncIntervalMs: timerMs(element['subscriptions-sync-interval']),
      startupTimeoutMs: timerMs(element['startup-timeout']),
      now: options.now,
      async prepare({ databases, existing }) {
        if (element['subscription-protocol'] !== 'udp') return;
        const own = ownFirst(existing, wanted(existing));
        const buffers = { bufferPackets: element['udp-buffer'], readBufferBytes: element['udp-read-buffer'] };
        const udp = { ...options.udp, ...buffers, logger };
        await listenForUdp({ element, udp, listeners, ports }, databases, own);
      },
    });
    keepers.set(element.name, keeper);
  };
  return {
    restart() {
      close();
      options.clusters.reset();
      for (const element of options.config().influxdb) {
        if (element.enabled) start(element);
      }
    },
    async sync() {
      await Promise.all([...keepers.values()].map((keeper) => keeper.sync()));
    },
    count: () => [...keepers.values()].reduce((sum, keeper) => sum + keeper.count(), 0),
    warnings: () => [
      ...sharedSubscriptions(options, keepers),
      ...plainToTls(options),
      ...[...watches, ...keepers.values()].flatMap((one) => one.warnings()),
    ],
    close,
  };
}

interface UdpSubscriber {
  readonly element: Element;
  readonly udp: Omit<UdpListenerOptions, 'database' | 'retentionPolicy'>;
  /** Those of all elements. */
  readonly listeners: Map<string, Promise<Result<PointListener, string>>>;
  /** The port of each database and retention policy. */
  readonly ports: Map<string, number>;
}

/** Each database and retention policy pair needs its own port, because datagrams do not name their destination. */
async function listenForUdp(
  { element, udp, listeners, ports }: UdpSubscriber,
  databases: InfluxState['databases'],
  own: readonly Subscription[],
): Promise<void> {
  for (const { db, rp } of databases) {
    const key = `${element.name}\u0000${placeKey(db, rp)}`;
    const [destination = ''] = own.find((one) => one.db === db && one.rp === rp)?.destinations ?? [];
    const listener =
      listeners.get(key) ??
      openAgain(element['udp-bind'], portOf(destination), { ...udp, database: db, retentionPolicy: rp });
    listeners.set(key, listener);
    const opened = await listener;
    if (opened.ok) ports.set(placeKey(db, rp), opened.value.port);
    else udp.logger.error('failed to start UDP listener', ['err', opened.error]);
  }
}

/**
 * Reopens the port from the previous run, because InfluxDB is still sending to it and a firewall may allow only that
 * port.
 */
async function openAgain(
  host: string,
  port: number,
  options: UdpListenerOptions,
): Promise<Result<PointListener, string>> {
  const opened = await openUdpListener({ host, port }, options);
  if (opened.ok || port === 0) return opened;
  options.logger.error('the UDP port from the last run is not available; using another one', ['err', opened.error]);
  return openUdpListener({ host, port: 0 }, options);
}

/** The API can give the built-in element another address. */
function isConfigured({ urls }: Element, { hasInfluxdb }: KeepersOptions): boolean {
  return hasInfluxdb || urls.join() !== builtInInfluxUrl;
}

/** Returns the port of a UDP destination, or 0 if it has none. */
function portOf(destination: string): number {
  return Number(/^udp:.*:(\d+)$/.exec(destination)?.[1] ?? 0);
}

function isSentToTls(element: Element, { config, apiPort }: KeepersOptions): boolean {
  return config().http['https-enabled'] && [0, apiPort].includes(element['http-port']);
}

function plainToTls(options: KeepersOptions): readonly Warning[] {
  return options
    .config()
    .influxdb.filter(
      (one) =>
        one.enabled &&
        !one['disable-subscriptions'] &&
        one['subscription-protocol'] === 'http' &&
        isSentToTls(one, options),
    )
    .map(({ name }) =>
      warning(
        'subscription-without-tls',
        [name],
        `[[influxdb]] "${name}" subscription-protocol = "http"`,
        `: set it to "https", because this member's port takes only HTTPS`,
      ),
    );
}

function peerNames({ member }: KeepersOptions): readonly string[] | null {
  const peers = member.clusterView().members.filter(({ id }) => id !== member.memberId);
  return peers.every(({ status }) => status === 'alive') ? peers.map(({ id }) => namePrefix + id) : null;
}

/** This member's subscriptions, followed by those that they will replace. */
function ownFirst(existing: readonly Subscription[], { name, formerNames }: Names): readonly Subscription[] {
  const current = existing.filter((subscription) => subscription.name === name);
  return [...current, ...existing.filter((subscription) => formerNames.has(subscription.name))];
}

/** Warns while this member shares its subscription with the others, because only one of them gets each point (rule D4). */
function sharedSubscriptions(
  options: KeepersOptions,
  keepers: ReadonlyMap<string, SubscriptionKeeper>,
): readonly Warning[] {
  if (!isInCluster(options.member)) return [];
  const sharedName = namePrefix + options.member.clusterId();
  const sharing = options.config().influxdb.filter(({ name }) => keepers.get(name)?.name() === sharedName);
  if (sharing.length === 0) return [];

  const names = sharing.map(({ name }) => JSON.stringify(name)).join(', ');
  if (sharing.some((element) => element['subscription-mode'] === 'cluster')) {
    const advice = ': delete that line, because each member of a cluster needs its own subscription';
    return [warning('subscription-shared', [names], `[[influxdb]] ${names} subscription-mode = "cluster"`, advice)];
  }
  const summary = `the members share one subscription to the InfluxDB ${names}`;
  const advice = `: each gets its own once all run ${releaseOf(since.ownSubscriptions)} or later`;
  return [warning('subscription-shared', [names], summary, advice)];
}

function wantedOf(
  element: Element,
  options: KeepersOptions,
  names: Names,
  udpPorts: ReadonlyMap<string, number>,
): Wanted {
  const config = options.config();
  const host = element['kapacitor-hostname'] === '' ? config.hostname : element['kapacitor-hostname'];
  const protocol = element['subscription-protocol'] || (isSentToTls(element, options) ? 'https' : 'http');
  const port = element['http-port'] === 0 ? options.apiPort : element['http-port'];
  const path = encodeURI(element['subscription-path']).replace(/^(?=[^/])/, '/');
  const credentials = (db: string): string => (options.tokens ? `${subscriber}:${options.tokens.of(db)}@` : '');
  return {
    ...names,
    destination: (db, rp) =>
      protocol === 'udp'
        ? `udp://${formatHostPort(host, udpPorts.get(placeKey(db, rp)) ?? 0)}`
        : `${protocol}://${credentials(db)}${formatHostPort(host, port)}${path}`,
    ownsAddress:
      !isLoopback(host) || element.urls.every((url) => URL.canParse(url) && isLoopback(new URL(url).hostname)),
    ...subscriptionLists(element),
  };
}

/** The databases to which an `[[influxdb]]` section subscribes, and those that it leaves out. */
export function subscriptionLists(element: Element): Pick<Wanted, 'included' | 'excluded'> {
  return { included: policies(element.subscriptions), excluded: policies(element['excluded-subscriptions']) };
}

function policies(map: Readonly<Record<string, unknown>>): Record<string, readonly string[]> {
  return Object.fromEntries(Object.entries(map).map(([db, list]) => [db, Array.isArray(list) ? list.map(String) : []]));
}
