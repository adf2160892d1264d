/**
 * Starts a member from its configuration. Resources are opened in an order that leaves nothing behind after a failure.
 * The network ports come first (if one is in use, the member exits before writing anything), then the store, the member
 * and its tasks. Finally the API starts serving requests. Shutdown uses the reverse order.
 */
import { join } from 'node:path';
import { timerMs } from '../base/time/duration.ts';
import { errorText } from '../base/errors/error-text.ts';
import { LineProtocolParser } from '../influx/line-protocol/parse.ts';
import { healthyMember, type MemberFaults } from '../api/member-faults.ts';
import type { MemberLinks } from '../api/private-channel.ts';
import { protectedModeText } from '../api/protected-mode.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { version } from '../base/commands/version.ts';
import type { MemberConfig } from '../config/config.ts';
import { tightenFolder } from '../io/files/private-files.ts';
import { openGossipSockets, type GossipSockets } from '../io/gossip/gossip-sockets.ts';
import { openApiServer, type ApiServer, type ApiServerOptions } from '../http/api-server.ts';
import { openSslCipher, unusableCiphers } from '../http/ciphers.ts';
import { HttpsCertificate, type CertificateSource } from '../http/https-certificate.ts';
import { OwnerGate } from '../http/owner-gate.ts';
import type { Router } from '../http/router.ts';
import { refusingWrites } from '../http/routes/write.ts';
import { AuditLog } from '../io/log/audit-log.ts';
import type { Log } from '../io/log/log.ts';
import { tableBytesLimit } from '../io/heap/heap.ts';
import { openStore, type DurableStore } from '../io/store/lmdb-store.ts';
import { hasStore } from '../io/store/store-file.ts';
import {
  advertised,
  directIp,
  isLocalOnly,
  listening,
  memberAddresses,
  type MemberAddresses,
} from './member-addresses.ts';
import { readOwnCertificates } from './own-certificates.ts';
import { createSystemRandom } from '../io/crypto/system-random.ts';
import { setClockAhead, systemClock } from '../io/clock/system-clock.ts';
import { openRpc, type RpcService } from '../io/rpc/rpc-service.ts';
import type { Restrictions } from './restrictions.ts';
import { startServices, type Services } from './services.ts';

export interface RunOptions {
  readonly config: MemberConfig;
  readonly restrictions: Restrictions;
  readonly log: Log;
  readonly isLabMember: boolean;
  /** See `LoadedConfig`. */
  readonly hasHostname: boolean;
  readonly hasInfluxdb: boolean;
  readonly mistyped: readonly string[];
  /** The faults that a lab has set on this member's links before it started. */
  readonly links?: MemberLinks | undefined;
  readonly faults?: MemberFaults | undefined;
  readonly commandLine: readonly string[];
  /** Called if the store fails or an invariant is violated. The process must then exit. */
  readonly onFatal: (reason: string) => void;
  /** Called if the member must not run because its ID is in use or its data is too old. A restart would not help. */
  readonly onStayOut: (reason: string) => void;
}

export interface RunningDaemon extends Pick<
  Services,
  'memberId' | 'redirectAlerts' | 'savedServices' | 'reload' | 'stop'
> {
  readonly clusterId: string;
  readonly addresses: { readonly api: string; readonly rpc: string; readonly gossip: string };
  setLinkFaults(links: MemberLinks): void;
  setFaults(faults: MemberFaults): void;
}

/** The ports and the store, which are opened before the services start and closed after they stop. */
interface Opened {
  readonly api: ApiServer;
  readonly gossip: GossipSockets;
  readonly rpc: RpcService;
  readonly store: DurableStore;
}

export async function runMember(options: RunOptions): Promise<Result<RunningDaemon, string>> {
  const { config, log } = options;
  const addresses = memberAddresses(config, options);
  if (!addresses.ok) return addresses;
  const begun: { services: Services | undefined } = { services: undefined };
  let isReady: () => void = () => undefined;
  const ready = new Promise<void>((resolve) => {
    isReady = resolve;
  });
  let isDataCut = false;
  const setFaults = (faults: MemberFaults): void => {
    isDataCut = faults.isDataCut;
    setClockAhead(faults.clockAheadMs);
  };
  setFaults(options.faults ?? healthyMember);
  const router = (): Router => begun.services?.router ?? noRoutes;
  const opened = await openAll(options, addresses.value, {
    router: () => (isDataCut ? refusingWrites(router()) : router()),
    page: () => begun.services?.page,
    fastWrite: () => (isDataCut ? undefined : begun.services?.fastWrite),
    ...(config.http['auth-enabled'] ? { admit: (entry) => begun.services?.admit?.(entry) ?? notReady } : {}),
    isInCluster: () => begun.services?.isInCluster() === true,
    onAudited: (entry) => begun.services?.noteAudited(entry),
    ready,
  });
  if (!opened.ok) return opened;
  const setLinkFaults = ({ outgoing, incoming }: MemberLinks): void => {
    opened.value.gossip.setLinkFaults(outgoing, incoming);
    opened.value.rpc.setLinkFaults(outgoing, incoming);
  };
  if (options.links !== undefined) setLinkFaults(options.links);
  const told = {
    api: advertised(addresses.value.api, opened.value.api.address.port),
    rpc: advertised(addresses.value.rpc, opened.value.rpc.port),
    gossip: advertised(addresses.value.gossip, opened.value.gossip.bindPort),
  };
  const services = await startServices({
    ...opened.value,
    ...options,
    addresses: told,
    ip: directIp(addresses.value, { gossip: opened.value.gossip.advertise.host, rpc: opened.value.rpc.ip }),
    isReachableFromOutside: !isLocalOnly(addresses.value.rpc),
    apiPort: opened.value.api.address.port,
    // The cache must fit the largest fleet that fits the heap. It shrinks when memory is short.
    parser: new LineProtocolParser({ seriesBytesLimit: 4 * tableBytesLimit() }),
  });
  if (!services.ok) {
    await closeAll(opened.value);
    return services;
  }
  // A new member's ID must be on disk before any other member sees it.
  await opened.value.store.commit({ durability: 'sync', writes: [] });
  begun.services = services.value;
  isReady();
  log.info(
    'listening on',
    ['service', 'http'],
    ['addr', listening(addresses.value.api, opened.value.api.address.port)],
    ['protocol', config.http['https-enabled'] ? 'https' : 'http'],
  );
  return ok({
    memberId: services.value.memberId,
    clusterId: services.value.clusterId(),
    addresses: told,
    setLinkFaults,
    setFaults,
    redirectAlerts: (redirect) => services.value.redirectAlerts(redirect),
    savedServices: () => services.value.savedServices(),
    reload: () => services.value.reload(),
    stop: () => stop(opened.value, services.value, config),
  });
}

/** A mistyped key for logins, TLS or secrets stops only a first start. A member that has a store must go on paging. */
function checkSpelling({ config, mistyped, log }: RunOptions): Result<void, string> {
  if (mistyped.length > 0 && !hasStore(config.storage.boltdb))
    return err(`${mistyped.join(' ')} A new member doesn't start with a mistyped key for logins, TLS or secrets`);

  const effect = config.http['allow-without-login'] ? ', and [http] allow-without-login has no effect' : '';
  for (const mistake of mistyped) log.error(`a key for logins, TLS or secrets is ignored${effect}`, ['err', mistake]);
  return ok(undefined);
}

/**
 * A placeholder router until the services have started. Requests that arrive before then wait for `ready`, so they
 * never reach it.
 */
const noRoutes: Router = { find: () => undefined, list: () => new Map() };
const notReady = err({ status: 503, message: 'the member is starting' } as const);

/** The API server's options that depend on the services, which start after the port is bound. */
type Routing = Pick<ApiServerOptions, 'router' | 'page' | 'fastWrite' | 'admit' | 'isInCluster' | 'ready'> & {
  readonly onAudited: Services['noteAudited'];
};

async function openAll(
  options: RunOptions,
  addresses: MemberAddresses,
  routing: Routing,
): Promise<Result<Opened, string>> {
  const { config, log } = options;
  const spelling = checkSpelling(options);
  if (!spelling.ok) return spelling;
  const serverOptions = apiOptions(options, addresses, routing);
  if (!serverOptions.ok) return serverOptions;
  const certificates = readOwnCertificates(config);
  if (!certificates.ok) return certificates;
  const api = await openApiServer(addresses.api.bind, serverOptions.value);
  if (!api.ok) return api;
  const random = createSystemRandom();
  const onError = (text: string): void => log.error(text);
  const gossip = await openGossipSockets({
    bindHost: addresses.gossip.bind.host,
    bindPort: addresses.gossip.bind.port,
    advertise: addresses.gossip.advertise,
    random,
    onError,
  });
  if (!gossip.ok) {
    await api.value.close(0);
    return err(`[cluster] bind-address: ${gossip.error}`);
  }
  const rpc = await openRpc(addresses.rpc.bind, {
    random,
    isLogging: config.rpc['enable-grpc-logging'],
    certificates: certificates.value,
  });
  if (!rpc.ok) {
    await Promise.all([api.value.close(0), closeGossip(gossip.value)]);
    return err(`[rpc] bind-address: ${rpc.error}`);
  }
  const store = openStore(config.storage.boltdb);
  if (!store.ok) {
    await Promise.all([api.value.close(0), closeGossip(gossip.value), closeRpc(rpc.value)]);
    return store;
  }
  tightenFolders(config, log);
  if (store.value.boltPath !== undefined) {
    const scheme = config.http['https-enabled'] ? 'https' : 'http';
    const url = `${scheme}://${advertised(addresses.api, api.value.address.port)}`;
    log.info(
      'cannot read the database of an original Kapacitor; copy its tasks, templates and topic handlers while it runs',
      ['path', store.value.boltPath],
      ['store', store.value.path],
      ['command', `kapacitor-lab import --from URL --to ${url}`],
    );
  }
  return ok({ api: api.value, gossip: gossip.value, rpc: rpc.value, store: store.value });
}

/** Restricts the permissions of the member's folders, because earlier versions left them readable by other users. */
function tightenFolders({ data_dir: dataDir, replay }: MemberConfig, log: Log): void {
  for (const folder of [dataDir, replay.dir, join(dataDir, 'removed')]) {
    try {
      tightenFolder(folder);
    } catch (error) {
      const reason = errorText(error);
      log.error('other users may be able to read a folder of this member', ['folder', folder], ['err', reason]);
    }
  }
}

function apiOptions(
  options: RunOptions,
  addresses: MemberAddresses,
  { onAudited, ...routing }: Routing,
): Result<ApiServerOptions, string> {
  const { config, mistyped } = options;
  const { http } = config;
  const isOpenedOnPurpose = http['allow-without-login'] && mistyped.length === 0;
  const plain: ApiServerOptions = {
    ...routing,
    version: version.compatible,
    logger: options.log.with(['service', 'http']),
    audit: new AuditLog({
      write: options.log.always,
      onEntry: onAudited,
      nowMs: systemClock.nowMs,
      later: (run, delayMs) => void setTimeout(run, delayMs).unref(),
    }),
    now: systemClock.wallMs,
    isAccessLogged: http['log-enabled'],
    isPprofEnabled: http['pprof-enabled'],
    ...(http['owner-secret'] === '' ? {} : { ownerGate: new OwnerGate(http['owner-secret']) }),
    ...(http['auth-enabled'] || isOpenedOnPurpose ? {} : { refusalForOthers: protectedModeText(mistyped) }),
    origins: {
      allowedOrigins: http['allowed-origins'],
      hosts: [config.hostname, ...Object.values(addresses).map(({ advertise }) => advertise.host)],
    },
  };
  if (!http['https-enabled']) return ok(plain);
  const { ciphers } = config.tls;
  if (ciphers.length > 0 && unusableCiphers(ciphers).length === ciphers.length)
    return err(
      '[tls] ciphers: all of them are unknown or too weak; name one such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256',
    );
  const isNewest = config.tls['min-version'].toUpperCase().replace('TLS', '') === '1.3';
  const source: CertificateSource = {
    certFile: http['https-certificate'],
    keyFile: http['https-private-key'] === '' ? http['https-certificate'] : http['https-private-key'],
    settings: {
      minVersion: isNewest ? 'TLSv1.3' : 'TLSv1.2',
      ...(ciphers.length === 0 ? {} : { ciphers: ciphers.map(openSslCipher).join(':') }),
    },
  };
  const certificate = HttpsCertificate.open(source, plain.logger);
  if (!certificate.ok) return err(`[http] https-certificate: ${certificate.error}`);
  return ok({ ...plain, certificate: certificate.value });
}

async function stop(opened: Opened, services: Services, config: MemberConfig): Promise<void> {
  await opened.api.close(timerMs(config.http['shutdown-timeout']));
  await services.stop();
  await closeAll(opened);
}

/**
 * Closes every opened resource. A running member has already closed gossip and RPC, but closing them twice is harmless.
 */
async function closeAll(opened: Opened): Promise<void> {
  await Promise.all([opened.api.close(0), closeGossip(opened.gossip), closeRpc(opened.rpc)]);
  await opened.store.close();
}

function closeGossip(gossip: GossipSockets): Promise<void> {
  return new Promise((resolve) => gossip.close(resolve));
}

function closeRpc(rpc: RpcService): Promise<void> {
  return new Promise((resolve) => rpc.calls.close(resolve));
}
