/** A member's warnings and health problems, for operators and monitoring tools. */
import { growthWarnings } from '../health/tasks/task-report.ts';
import { topicHandlerName } from '../health/tasks/unusable.ts';
import { quoting, warning, warningTexts, type Warning } from '../health/warnings/warning.ts';
import { warningKinds } from '../health/warnings/warnings.ts';
import type { AlertHandlers } from '../services/handlers/alert-handlers.ts';
import { pageObstacle, type MemberConfig } from '../config/config.ts';
import { alertSections } from '../config/alert-sections.ts';
import { retiredHandlerNotes, retiredSectionNotes } from '../health/warnings/retired-services.ts';
import type { GossipSockets } from '../io/gossip/gossip-sockets.ts';
import { isLoopback, parseListenAddress } from '../io/network/listen-address.ts';
import type { LiveConfig } from '../services/config/live-config.ts';
import type { InfluxKeepers } from '../io/influx/influx-keepers.ts';
import type { Intake } from '../io/intake/intake.ts';
import type { WriteQueue } from '../io/intake/write-queue.ts';
import type { LoadService } from '../services/load/load-service.ts';
import type { MemoryLimiter } from '../services/tasks/memory-limiter.ts';
import type { EnduringStore } from '../io/store/enduring-store.ts';
import type { DurableStore } from '../io/store/lmdb-store.ts';
import type { TaskApi } from '../services/tasks/task-api.ts';
import type { Member } from './compose/member.ts';

interface WarningParts {
  readonly options: SetUp & {
    readonly store: Pick<DurableStore, 'boltPath'>;
    readonly api: { warnings(): readonly Warning[] };
  };
  readonly intake: Pick<Intake, 'unread' | 'future'>;
  readonly writes: Pick<WriteQueue, 'warnings'>;
  readonly enduring: EnduringStore;
  readonly memory: MemoryLimiter;
  readonly member: Member;
  readonly tasks: Pick<TaskApi, 'catalog' | 'view'>;
  readonly handlers: Pick<AlertHandlers, 'obstacle'>;
  readonly live: LiveConfig;
  readonly keepers: InfluxKeepers;
  readonly load: LoadService | null;
  readonly sharing: { warnings(): readonly Warning[] };
  readonly sharedServices: { warnings(): readonly Warning[] };
  readonly access: Readonly<Record<'logins' | 'copy', { warnings(): readonly Warning[] }>>;
}

interface SetUp {
  readonly config: Pick<MemberConfig, 'rpc'>;
  readonly addresses: { readonly gossip: string };
  readonly gossip: Pick<GossipSockets, 'advertise'>;
}

/** Problems that do not stop the member, but that people and monitoring tools should know about. */
export function warningsOf(parts: WarningParts): readonly Warning[] {
  const { setups, tasks } = parts.member;
  return [...ownWarnings(parts), ...setups.differences(), ...tasks.warmUpWarnings()];
}

/** The warnings that don't pass by themselves. Monitoring counts only these, so that a restart or a rollout pages nobody. */
export function lastingWarnings(parts: WarningParts, own = ownWarnings(parts)): readonly Warning[] {
  return [...own, ...parts.member.setups.lasting()];
}

/** Those that this member finds without comparing itself with the others. */
export function ownWarnings(parts: WarningParts): readonly Warning[] {
  const { member, tasks, live, keepers, load, options } = parts;
  const isInCluster = member.clusterView().state !== 'uninitialized';
  const pageIsOff = pageObstacle(live.current());
  const mistakes = setUpMistakes(options, isInCluster);
  return [
    ...parts.enduring.warnings(),
    ...parts.memory.warnings(),
    ...member.versionMismatches(),
    ...member.warnings(),
    ...handlerWarnings(parts),
    ...retiredSectionNotes(alertSections(live.current())),
    ...retiredHandlerNotes([...member.handlers.all(), ...member.handlers.inOwnScripts()]),
    ...mistakes,
    ...(pageIsOff === null ? [] : [quoting('page-needs-logins', [], '', pageIsOff)]),
    ...(tasks.catalog().tasks.size === 0 ? leftBehind(options.store.boltPath) : []),
    ...parts.intake.unread.warnings(),
    ...parts.intake.future.warnings(),
    ...parts.writes.warnings(),
    ...keepers.warnings(),
    ...options.api.warnings(),
    ...parts.access.logins.warnings(),
    ...parts.access.copy.warnings(),
    ...(load?.warnings() ?? []),
    ...parts.sharing.warnings(),
    ...parts.sharedServices.warnings(),
    ...growthWarnings(
      tasks.view.runner.growing().map((id) => ({ id })),
      (id) => tasks.view.runner.growth(id),
    ),
  ];
}

/** Otherwise the first sign would be a lost page. */
export function handlerWarnings({ member, handlers }: Pick<WarningParts, 'member' | 'handlers'>): readonly Warning[] {
  return member.handlers.all().flatMap((spec) => {
    const reason = handlers.obstacle(spec);
    const name = topicHandlerName(spec.topic, spec.id);
    return reason === null
      ? []
      : quoting('handler-unusable', [name], `the handler ${name} can't send, because `, reason);
  });
}

/** A member that has replaced an original looks healthy, although it runs none of the original's tasks. */
function leftBehind(boltPath: string | undefined): readonly Warning[] {
  if (boltPath === undefined) return [];
  return [
    warning(
      'original-not-imported',
      [boltPath],
      `this member has no tasks, and can't read the database of InfluxData's Kapacitor ${boltPath}`,
      ': start that server on another port, and run kapacitor-lab import --from ITS_URL --to THIS_URL',
    ),
  ];
}

/** A warning may quote a secret, so `/health` tells a stranger only how many there are. */
export function publicWarnings(warnings: readonly string[]): readonly string[] {
  if (warnings.length === 0) return warnings;
  const count = warnings.length === 1 ? '1 warning' : `${warnings.length} warnings`;
  return [`this member has ${count}; see GET /kapacitor/v1/cluster`];
}

/** The same for `/ready`, whose reasons can name tasks. */
export function publicNotReadyReasons(notReadyReasons: readonly string[]): readonly string[] {
  if (notReadyReasons.length === 0) return notReadyReasons;
  return [
    notReadyReasons.includes(lacksUsers) ? lacksUsers : 'this member is still joining, catching up or warming up',
  ];
}

/** Anybody may read this, because nobody can log in to ask. */
export const lacksUsers = "this member lacks the cluster's users; see its log";

/** Reasons why this member can't be relied on right now. */
export function healthProblems(parts: WarningParts): readonly string[] {
  return warningTexts(ownWarnings(parts).filter(({ code }) => warningKinds[code].failsHealth));
}

/**
 * Finds mistakes in the cluster setup. A member with a join secret is presumably meant to join a cluster, so it is
 * checked even before it has joined one.
 */
export function setUpMistakes({ config, addresses, gossip }: SetUp, isInCluster: boolean): readonly Warning[] {
  const secret = config.rpc['join-secret'];
  const mistakes: Warning[] = [];
  // The placeholder secret from resources/server/kapacitor.conf.
  if (secret === 'CHANGE ME')
    mistakes.push(
      warning(
        'join-secret-default',
        [],
        '[rpc] join-secret is still "CHANGE ME", which anyone can guess',
        ': set it to the same random text on all members and restart them',
      ),
    );
  const named = parseListenAddress(addresses.gossip);
  const { host } = gossip.advertise;
  if ((isInCluster || secret !== '') && named.ok && !isLoopback(named.value.host) && isLoopback(host))
    mistakes.push({
      ...warning(
        'name-is-loopback',
        [named.value.host],
        `${named.value.host} resolves to ${host} on this host, so the other members can't reach this one`,
        ': correct /etc/hosts and restart this member',
      ),
      idParts: [named.value.host, host],
    });
  return mistakes;
}
