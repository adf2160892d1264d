/**
 * Warns when the members' *setups* differ: their tasks, their services or their users (rule D41). Such members may page
 * differently, or not at all after a failover.
 *
 * Every two seconds, it has `SetupExchange` fetch what has changed, compares the setups, and notes since when each
 * difference has lasted. Members also exchange their logins and script topics this way. Times are of the monotonic
 * clock.
 */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { feedOf } from '../../alerts/model/script-topic.ts';
import type { ClusterComparison, WhyUnknown } from '../../api/cluster-routes.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { Observation } from '../../base/cores/observation.ts';
import { warningKeys, type Warning } from '../../health/warnings/warning.ts';
import { awaitsChange, type TaskChangeTimes } from '../../cluster/awaited-changes.ts';
import type { Cluster, SeenMember } from '../../cluster/cluster.ts';
import {
  findDifferences,
  findInlineTasks,
  findOtherVersions,
  type OtherVersion,
  mayDiffer,
  type ComparedMember,
  type ServiceUse,
} from '../../cluster/differences.ts';
import type { Logins, OfferedUsers, ReportedUser } from '../../cluster/logins.ts';
import type { Setup, SetupAnswer, SetupRequest } from '../../cluster/setup.ts';
import type { ClockPort, Timer } from '../ports.ts';
import { SetupExchange, type LoginsSource, type SetupExchangeOptions } from './setup-exchange.ts';

export interface SetupWatchOptions extends Omit<SetupExchangeOptions, 'key' | 'logins'> {
  readonly cluster: Pick<Cluster, 'members' | 'settings' | 'handlers'>;
  readonly self: MemberId;
  readonly clock: Pick<ClockPort, 'nowMs' | 'startTimer'>;
  readonly ownersOf: (topic: string) => readonly MemberId[];
  /** The script topics that this member runs. Returns the same object until they change. */
  readonly scriptTopics: () => ReadonlySet<string> | undefined;
  /** The handlers in the scripts that this member shares. */
  readonly scriptHandlers: () => readonly HandlerSpec[];
  /** The IDs of the tasks that are live in the cluster's table. */
  readonly sharedTasks: () => ReadonlySet<string>;
  /** When each shared task was last saved or deleted. */
  readonly taskChangeTimes: () => TaskChangeTimes;
  readonly observe: (observation: Observation) => void;
}

/** What the tasks and the configuration contribute. */
export interface SetupSource {
  /** See `SetupExchangeOptions`. */
  readonly key: string;
  /** How long a difference must last before monitoring counts it. */
  readonly graceMs: Millis;
  /** Returns the same object until the setup changes. */
  own(): Setup;
  /** Null if the handler reads no settings. */
  serviceOf(handler: HandlerSpec): Omit<ServiceUse, 'owners'> | null;
  readonly logins?: LoginsSource;
}

const intervalMs = 2_000;
/**
 * After `hurry`, the exchange waits this long. Two hurried exchanges are also `pausePerScriptMs` apart for each script
 * topic.
 */
const hurriedMs = 20;
const pausePerScriptMs = 1;
/** How long a login, a removal or a start waits for a member that doesn't answer. */
const shareLimitMs = 3_000;

export class SetupWatch {
  readonly #options: SetupWatchOptions;
  /** Null before `start`. */
  #running: { readonly source: SetupSource; readonly exchange: SetupExchange } | null = null;
  /** The next regular check. Defined exactly from `start` to `stop`. */
  #timer: Timer | undefined;
  /** True while an early exchange is planned. */
  #isHurried = false;
  /** When the last early exchange was. */
  #hurriedAtMs = -Infinity;
  /** The setups that were compared last. Null if the members or the handlers have changed since. */
  #compared: readonly (Setup | null)[] | null = null;
  /** All members, this one included, as they were last compared. Empty for a standalone member. */
  #members: readonly ComparedMember[] = [];
  /** The result of that comparison. */
  #differences: readonly Warning[] = [];
  /** By task, the members that run another version of it. */
  #otherVersions: ReadonlyMap<string, readonly OtherVersion[]> = new Map();
  /** Empty unless this member shares tasks, because it would not run what the table has. */
  #changeTimes: TaskChangeTimes = new Map();
  /** Since when each subject of each difference has existed, by its `warningKeys`. */
  #sinceMs = new Map<string, Millis>();
  /** See `lasting`. */
  #lasting: readonly Warning[] = [];

  constructor(options: SetupWatchOptions) {
    this.#options = options;
  }

  /** Call this once the tasks have started. Until then, the other members keep what they knew of this one. */
  start(given: SetupSource): void {
    const source = withScripts(given, this.#options.scriptTopics);
    const exchange = new SetupExchange({ ...this.#options, key: source.key, logins: source.logins });
    this.#running = { source, exchange };

    const check = (): void => {
      this.#timer = this.#options.clock.startTimer(intervalMs, check);
      this.#update(source, exchange);
      this.#noteLasting(source.graceMs);
    };

    check();
  }

  /** Call this before the tasks stop, or the other members would take them for missing. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }

  /** Until two members know that both run a script, both send its alerts. So such news doesn't wait for the next check. */
  hurry(): void {
    const { clock, scriptTopics } = this.#options;
    const count = scriptTopics()?.size ?? 0;
    if (this.#isHurried || this.#timer === undefined || count === 0) return;

    this.#isHurried = true;

    // Each exchange lists all tasks, so a deployment of hundreds must not make one for each.
    const pauseMs = this.#hurriedAtMs + count * pausePerScriptMs - clock.nowMs();
    clock.startTimer(Math.max(hurriedMs, pauseMs), () => {
      this.#isHurried = false;
      this.#hurriedAtMs = clock.nowMs();
      if (this.#running !== null && this.#timer !== undefined)
        this.#update(this.#running.source, this.#running.exchange);
    });
  }

  /** Call this when the members or the cluster's table have changed. */
  clusterChanged(): void {
    this.#compared = null;
  }

  /**
   * Exchanges the setup with every other member at once, and gives `done` those that have saved this member's endings.
   * It doesn't wait for a member that is taken for dead, unless all are, as after a start.
   */
  share(done: (confirmed: readonly MemberId[]) => void): void {
    const peers = this.#others();
    if (this.#running === null || this.#timer === undefined || peers.length === 0) return done([]);

    const { source, exchange } = this.#running;
    const living = peers.filter(({ seen }) => seen.status === 'alive');
    const awaited = new Set((living.length > 0 ? living : peers).map(({ record }) => record.id));
    const confirmed: MemberId[] = [];

    const finish = (): void => {
      awaited.clear();
      limit.cancel();
      done([...confirmed]);
    };

    const limit = this.#options.clock.startTimer(shareLimitMs, finish);
    const own = source.own();
    for (const { record } of peers)
      exchange.callNow(own, record.id, (hasAnswered) => {
        if (hasAnswered) confirmed.push(record.id);
        if (awaited.delete(record.id) && awaited.size === 0) finish();
      });
  }

  /** The other members' entries for this name, as they last reported them. */
  usersNamed(name: string): readonly ReportedUser[] {
    return this.othersLogins().flatMap(({ logins }) => logins?.users.filter((user) => user.name === name) ?? []);
  }

  /** Every other member, with the logins that it has last reported. */
  othersLogins(): readonly { readonly id: MemberId; readonly api: string; readonly logins: Logins | null }[] {
    return this.#others().map(({ record: { id, api } }) => ({
      id,
      api,
      logins: this.#running?.exchange.setupOf(id)?.logins ?? null,
    }));
  }

  /** See `SetupExchange`. */
  askForUsers(id: MemberId, done: (offer: OfferedUsers | null) => void): void {
    if (this.#running === null || this.#timer === undefined) return done(null);
    this.#running.exchange.askForUsers(this.#running.source.own(), id, done);
  }

  /** Saves the endings in a request. Call `answer` from `done`. */
  takeIn({ endings = [] }: SetupRequest, done: () => void): void {
    const logins = this.#running?.source.logins;
    if (logins === undefined) done();
    else logins.takeIn(endings, done);
  }

  answer(from: MemberId, request: SetupRequest): SetupAnswer {
    this.hurry();
    const own = this.#timer === undefined ? undefined : this.#running?.source.own();
    return this.#running?.exchange.answer(from, request, own) ?? { kind: 'setup', version: '', tasks: [], options: [] };
  }

  /** The members that run a version of this task which was saved later than this member's. */
  newerOn(task: string): readonly string[] {
    return this.#otherVersions.get(task)?.flatMap(({ member, isNewer }) => (isNewer ? member : [])) ?? [];
  }

  /** The members that run any other version of it. */
  differsOn(task: string): readonly string[] {
    return this.#otherVersions.get(task)?.map(({ member }) => member) ?? [];
  }

  /** Whether another member runs this task. One that has not reported yet may. */
  mayRun(member: MemberId, task: string): boolean {
    return this.#running?.exchange.setupOf(member)?.tasks.some(({ id }) => id === task) ?? true;
  }

  /** Whether the member is away, and will take a change of this shared task when it returns. */
  awaitsChange(member: MemberId, task: string): boolean {
    const compared = this.#members.find(({ id }) => id === member);
    return compared?.isAway === true && awaitsChange(compared.setup, task, this.#changeTimes);
  }

  /** All present differences, even those that a rollout will end in a moment. */
  differences(): readonly Warning[] {
    return this.#differences;
  }

  /** Whether another owner may send this handler's events with other settings, such as a newer key. */
  mayDiffer(handler: HandlerSpec): boolean {
    const service = this.#running?.source.serviceOf(handler) ?? null;
    return (
      service !== null && mayDiffer(this.#members, { ...service, owners: this.#options.ownersOf(feedOf(handler)) })
    );
  }

  /** The differences that have outlasted the grace period, each with only the subjects that have. */
  lasting(): readonly Warning[] {
    return this.#lasting;
  }

  /** Null for a member that has nobody to be compared with. */
  comparison(): ClusterComparison | null {
    const others = this.#others();
    if (others.length === 0) return null;

    const unknown = others.flatMap((member) => {
      const why = this.#whyUnknown(member);
      return why === null ? [] : [{ id: member.record.id, api: member.record.api, ...why }];
    });

    const differences = this.#differences.map(({ text }) => text);
    const result = differences.length > 0 ? 'different' : unknown.length > 0 ? 'unknown' : 'same';
    const areAllKnown = this.#members.every(({ setup }) => setup !== null);
    const inline = findInlineTasks(this.#members, areAllKnown);

    return { result, differences, unknown, ...(inline.length > 0 && { inline }) };
  }

  /** Why the member's setup could not be compared, or null if it was. */
  #whyUnknown({ record, seen }: SeenMember): WhyUnknown | null {
    if (seen.status !== 'alive') return { code: 'not-answering', reason: 'it is not answering' };

    const exchange = this.#running?.exchange;
    const isCompared = exchange?.isCurrent(record.id) === true && this.#compared?.includes(exchange.setupOf(record.id));
    return isCompared === true ? null : { code: 'not-reported', reason: 'it has not reported its latest setup yet' };
  }

  #others(): readonly SeenMember[] {
    return this.#options.cluster.members().filter(({ record }) => record.id !== this.#options.self);
  }

  #update(source: SetupSource, exchange: SetupExchange): void {
    const others = this.#others();
    if (others.length === 0) {
      exchange.clear();
      this.#members = [];
      this.#differences = [];
      return this.#sinceMs.clear();
    }

    const peers = others.map(({ record, seen }) => ({ id: record.id, isAlive: seen.status === 'alive' }));
    exchange.update(source.own(), peers, (own) => this.#compare(source, exchange, own));
  }

  /** Does nothing unless a setup, the members or the handlers have changed. */
  #compare(source: SetupSource, exchange: SetupExchange, own: Setup): void {
    const { cluster, self, ownersOf, sharedTasks, taskChangeTimes } = this.#options;
    const members = cluster.members().map(({ record: { id, api }, seen }) => ({
      id,
      api,
      isAway: seen.status !== 'alive',
      setup: id === self ? own : exchange.setupOf(id),
    }));

    const setups = members.map(({ setup }) => setup);
    const before = this.#compared;
    if (before !== null && setups.every((setup, index) => setup === before[index])) return;

    this.#compared = setups;
    this.#members = members;
    this.#changeTimes = own.sharesTasks === true ? taskChangeTimes() : new Map();
    this.#otherVersions = findOtherVersions(members, self);

    const uses = [...cluster.handlers(), ...this.#options.scriptHandlers()].flatMap((handler) => {
      const service = source.serviceOf(handler);
      return service === null ? [] : { ...service, owners: ownersOf(feedOf(handler)) };
    });

    this.#differences = findDifferences({
      members,
      redundancy: cluster.settings().redundancy,
      uses,
      sharedTasks: sharedTasks(),
      changeTimes: this.#changeTimes,
    });

    const nowMs = this.#options.clock.nowMs();
    const keys = this.#differences.flatMap(warningKeys);
    this.#sinceMs = new Map(keys.map((key) => [key, this.#sinceMs.get(key) ?? nowMs]));
  }

  /** Only lasting differences are logged, because a rollout would fill the log with passing ones. */
  #noteLasting(graceMs: Millis): void {
    const { clock, observe } = this.#options;
    const latestMs = clock.nowMs() - graceMs;
    const before = this.#lasting.map(({ text }) => text);

    this.#lasting = this.#differences.flatMap((difference) => {
      const isOld = warningKeys(difference).map((key) => (this.#sinceMs.get(key) ?? Infinity) <= latestMs);
      return isOld.includes(true) ? { ...difference, subjects: difference.subjects.filter((_, at) => isOld[at]) } : [];
    });

    const now = this.#lasting.map(({ text }) => text);
    for (const reason of before) if (!now.includes(reason)) observe({ kind: 'health-restored', reason });
    for (const reason of now) if (!before.includes(reason)) observe({ kind: 'health-warning', reason });
  }
}

/** Adds the script topics to the source's setup. */
function withScripts(source: SetupSource, scriptTopics: SetupWatchOptions['scriptTopics']): SetupSource {
  let last: { readonly given: Setup; readonly topics: unknown; readonly setup: Setup } | undefined;
  return {
    ...source,
    own() {
      const given = source.own();
      const topics = scriptTopics();
      if (last?.given !== given || last.topics !== topics)
        last = { given, topics, setup: { ...given, scripts: [...(topics ?? [])].sort() } };

      return last.setup;
    },
  };
}
