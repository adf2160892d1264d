/**
 * Maintains a member's subscriptions on one InfluxDB server. Creates them at startup and whenever they are missing or
 * incorrect. Checks them periodically, backing off while InfluxDB is not responding. During an outage, the member logs
 * the failure and keeps running.
 */
import { quoteName, versionWithoutSubscriptions } from '../../base/influx/influx-schema.ts';
import { DroppedWrites, subscriberStatistics } from '../../health/dropped-writes.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { maskedText } from '../../base/secrets/find-secrets.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Logger } from '../log/log.ts';
import type { InfluxClient } from './influx-client.ts';
import { dropStatement, planSubscriptions, type Subscription, type Wanted } from './subscription-plan.ts';

export interface SubscriptionKeeper {
  /** Checks the subscriptions now instead of waiting for the next scheduled check (POST /subscriptions). */
  sync(): Promise<Result<void, string>>;
  /** Number of this member's subscriptions at the last check. */
  count(): number;
  /** The name that this member's subscriptions should have. */
  name(): string;
  /** Warnings from the last check about problems that make this member receive no points, or the same ones twice. */
  warnings(): readonly Warning[];
  close(): void;
}

export interface KeeperOptions {
  readonly client: InfluxClient;
  readonly logger: Logger;
  /** Returns the required subscriptions. Their name can change at any time, and the keeper then checks them again. */
  readonly wanted: (existing: readonly Subscription[]) => Wanted;
  /** The names of the other members' subscriptions. Null while one is away, because InfluxDB then drops its writes. */
  readonly peerNames: () => readonly string[] | null;
  readonly syncIntervalMs: number;
  /** If InfluxDB has still not responded this long after startup, failures are logged as errors. */
  readonly startupTimeoutMs: number;
  readonly now: () => number;
  /**
   * Called each time the subscriptions are checked, before deciding which to create or drop. Used to open the UDP
   * listeners.
   */
  readonly prepare?: (state: InfluxState) => Promise<void>;
}

const listStatement = 'SHOW SUBSCRIPTIONS';
const noSubscriptions = warning(
  'no-subscriptions',
  [],
  'InfluxDB has no subscriptions from version 2 on, so it sends this member no points',
  ': let Telegraf write to every member, and set disable-subscriptions = true in [[influxdb]]',
);

const firstPauseMs = 250;
const longestPauseMs = 5_000;
const namePollMs = 500;

export function startSubscriptionKeeper(options: KeeperOptions): SubscriptionKeeper {
  const { logger, now } = options;
  const startedAt = now();
  const links = new Links(options);
  let pauseMs = firstPauseMs;
  let timer: NodeJS.Timeout | undefined;
  let isClosed = false;
  let hasLinked = false;
  let isUnsupported = false;

  const settle = (result: Result<void, string>): void => {
    const wasUnsupported = isUnsupported;
    isUnsupported = !result.ok && lacksSubscriptions(result.error);
    if (isUnsupported) {
      if (!wasUnsupported) logger.error(noSubscriptions.text);
      return schedule(options.syncIntervalMs);
    }
    if (result.ok) {
      if (!hasLinked) logger.info('linked subscriptions', ['count', links.count]);
      hasLinked = true;
      pauseMs = firstPauseMs;
      return schedule(options.syncIntervalMs);
    }
    logFailure(logger, result.error, hasLinked || now() - startedAt >= options.startupTimeoutMs);
    schedule(pauseMs);
    pauseMs = Math.min(pauseMs * 2, longestPauseMs);
  };
  const sync = oneAtATime(async () => {
    clearTimeout(timer);
    if (isClosed) return ok(undefined);
    const result = await links.check();
    if (!isClosed) settle(result);
    return result;
  });
  const schedule = (delayMs: number): void => {
    clearTimeout(timer);
    timer = setTimeout(() => void sync(), delayMs);
  };
  void sync();
  // The name follows the cluster's version, which rises without an event.
  const nameTimer = setInterval(() => {
    if (links.takeNameChange()) void sync();
  }, namePollMs);

  return {
    sync,
    name: () => links.name(),
    count: () => links.count,
    warnings: () => (isUnsupported ? [noSubscriptions] : links.warnings()),
    close() {
      isClosed = true;
      clearInterval(nameTimer);
      clearTimeout(timer);
    },
  };
}

/** Checks and corrects the subscriptions, and remembers what the last check has found. */
class Links {
  count = 0;
  readonly #options: KeeperOptions;
  readonly #drops: ReturnType<typeof watchDrops>;
  readonly #done = new Set<string>();
  #existing: readonly Subscription[] = [];
  #foreign: readonly Subscription[] = [];
  #checkedName: string;

  constructor(options: KeeperOptions) {
    this.#options = options;
    this.#drops = watchDrops(options);
    this.#checkedName = this.name();
  }

  name(): string {
    return this.#options.wanted(this.#existing).name;
  }

  /** True once for each change of the name that no check has seen. */
  takeNameChange(): boolean {
    const before = this.#checkedName;
    this.#checkedName = this.name();
    return this.#checkedName !== before;
  }

  async check(): Promise<Result<void, string>> {
    const { client, logger } = this.#options;
    const state = await readState(client);
    await this.#drops.read(state.ok ? state.value.existing : []);
    if (!state.ok) return state;

    const { existing, databases } = state.value;
    this.#existing = existing;
    await this.#options.prepare?.(state.value);
    const wanted = this.#options.wanted(existing);
    this.#checkedName = wanted.name;

    const plan = planSubscriptions(existing, databases, wanted, this.#done);
    for (const statement of plan.statements) {
      const ran = await client.query(statement);
      if (!ran.ok) return err(`${statement}: ${ran.error}`);
      this.#done.add(statement);
      logger.info('changed subscription', ['statement', maskedText(statement)]);
    }
    this.count = plan.subscribed.length;
    logNew(logger, plan.foreign, this.#foreign);
    this.#foreign = plan.foreign;
    return ok(undefined);
  }

  warnings(): readonly Warning[] {
    return [...this.#foreign.map(describeForeign), ...this.#drops.warnings()];
  }
}

function watchDrops({ client, wanted, peerNames }: KeeperOptions) {
  const dropped = new DroppedWrites();
  let hasOthers = false;
  return {
    async read(existing: readonly Subscription[]): Promise<void> {
      const ownName = wanted(existing).name;
      const own = existing.find(({ name }) => name === ownName);
      const peers = own === undefined ? null : peerNames();
      if (peers === null) return dropped.take([]);
      // A proxy may refuse this statement. The subscriptions must be kept all the same.
      const stats = await client.query(subscriberStatistics);
      dropped.take(stats.ok ? stats.value : []);
      hasOthers = existing.some(({ name }) => name !== own?.name && !peers.includes(name));
    },
    warnings: () => dropped.warnings(hasOthers),
  };
}

function logNew(logger: Logger, foreign: readonly Subscription[], known: readonly Subscription[]): void {
  for (const subscription of foreign)
    if (!known.some(({ name }) => name === subscription.name)) logger.error(describeForeign(subscription).text);
}

function logFailure(logger: Logger, error: string, isLate: boolean): void {
  // Mask credentials in the error, because the subscription's address contains this member's token.
  logger[isLate ? 'error' : 'info']('cannot link subscriptions, trying again', ['err', maskedText(error)]);
}

/**
 * Runs `work` one call at a time. A call made during a run queues one more run, because the current run may have
 * started too early to see whatever prompted the call.
 */
function oneAtATime<T>(work: () => Promise<T>): () => Promise<T> {
  let running: Promise<T> | undefined;
  let next: Promise<T> | undefined;
  const run = (): Promise<T> => {
    if (running !== undefined) {
      next ??= running.then(() => {
        next = undefined;
        return run();
      });
      return next;
    }
    running = work().finally(() => {
      running = undefined;
    });
    return running;
  };
  return run;
}

function describeForeign(subscription: Subscription): Warning {
  const { name, db, rp } = subscription;
  const summary = `the subscription ${name} also sends the points of ${db}.${rp} to this member, so they arrive twice`;
  const advice = `; unless another program needs it, run: ${dropStatement(subscription)}`;
  return { ...warning('subscription-twice', [name], summary, advice), idParts: [name, `${db}.${rp}`] };
}

export interface InfluxState {
  readonly existing: readonly Subscription[];
  readonly databases: readonly { readonly db: string; readonly rp: string }[];
}

function lacksSubscriptions(error: string): boolean {
  return error.startsWith(`${listStatement}: `) && versionWithoutSubscriptions(error) !== null;
}

async function readState(client: InfluxClient): Promise<Result<InfluxState, string>> {
  // This comes first, because InfluxDB 3 refuses to list its databases to a token that may only read.
  const subscriptions = await client.query(listStatement);
  if (!subscriptions.ok) return err(`${listStatement}: ${subscriptions.error}`);

  const listed = await client.query('SHOW DATABASES');
  if (!listed.ok) return listed;
  const databases: { db: string; rp: string }[] = [];
  for (const [db] of listed.value.flatMap((series) => series.values)) {
    if (typeof db !== 'string') continue;
    const policies = await client.query(`SHOW RETENTION POLICIES ON ${quoteName(db)}`);
    // The database was dropped after it was listed.
    if (!policies.ok && policies.error.startsWith('database not found')) continue;
    if (!policies.ok) return policies;
    for (const [rp] of policies.value.flatMap((series) => series.values))
      if (typeof rp === 'string') databases.push({ db, rp });
  }
  const existing = subscriptions.value.flatMap((series) =>
    series.values.map((row): Subscription => {
      const column = (name: string): unknown => row[series.columns.indexOf(name)];
      const destinations = column('destinations');
      return {
        db: series.name,
        rp: String(column('retention_policy')),
        name: String(column('name')),
        destinations: Array.isArray(destinations) ? destinations.map(String) : [],
      };
    }),
  );
  return ok({ existing, databases });
}
