/**
 * Writes cluster events to the member's log: which members were suspected, died and came back, whose alerts this member
 * took over, and what was delivered twice or lost. A healthy cluster logs nothing. For events that come in bursts, such
 * as many takeovers from a dead member, the first is logged immediately, followed by one line per minute with a count.
 */
import type { HandlerBacklog } from '../../alerts/delivery/handler-backlogs.ts';
import type { MemberStatus, Observation } from '../../base/cores/observation.ts';
import type { LogField, LogValue } from './log-event.ts';
import type { Logger } from './log.ts';

type Of<Kind extends Observation['kind']> = Extract<Observation, { readonly kind: Kind }>;

/** The information about this member that the log needs. */
export interface LoggedMember {
  readonly memberId: string;
  clusterView(): {
    readonly members: readonly { readonly id: string; readonly rpc: string; readonly status: MemberStatus }[];
  };
  readonly topics: { handlerBacklogs(): readonly HandlerBacklog[] };
  readonly observations: { watch(listener: (observation: Observation) => void): () => void };
}

interface Line {
  readonly level: 'info' | 'error';
  readonly message: string;
  readonly fields: readonly LogField[];
}

interface Burst {
  readonly line: Line;
  /** Number of events since the last log line. */
  count: number;
  timer: NodeJS.Timeout;
}

const burstMs = 60_000;
/** A backlog is logged this long after a failure, and then once a minute. Most failures are over before that. */
const firstBacklogMs = 10_000;

export class ClusterLog {
  readonly #member: LoggedMember;
  readonly #logger: Logger;
  readonly #unwatch: () => void;
  readonly #bursts = new Map<string, Burst>();
  /** Runs from a handler's failure until no handler has a backlog any more. */
  #backlogTimer: NodeJS.Timeout | undefined;
  readonly #warned = new Set<string>();
  /**
   * Each member's RPC address. The log shows it, because people recognize hosts more easily than IDs. Addresses of
   * removed members are kept.
   */
  readonly #addresses = new Map<string, string>();
  /**
   * Each member's last known status. It is stored here because gossip eventually forgets a dead member, but the log
   * must still report when that member returns.
   */
  readonly #statuses = new Map<string, MemberStatus>();

  constructor(member: LoggedMember, logger: Logger) {
    this.#member = member;
    this.#logger = logger;
    this.#learnAddresses();
    for (const { id, status } of member.clusterView().members)
      if (status === 'dead' || status === 'left') this.#statuses.set(id, status);
    this.#unwatch = member.observations.watch((observation) => this.#tell(observation));
  }

  /** Logs a non-fatal problem. Each one is logged only once. */
  warn(warning: string): void {
    if (this.#warned.has(warning)) return;
    this.#warned.add(warning);
    this.#write(error('warning', ['warning', warning]));
  }

  dispose(): void {
    this.#unwatch();
    clearTimeout(this.#backlogTimer);
    for (const { timer } of this.#bursts.values()) clearTimeout(timer);
  }

  #tell(observation: Observation): void {
    switch (observation.kind) {
      case 'status':
        return this.#write(this.#status(observation));
      case 'member-added':
        return this.#memberChanged(observation, 'joined the cluster');
      case 'member-removed':
        return this.#memberChanged(observation, 'was removed from the cluster');
      case 'owner-took-over':
        return this.#tookOver(observation);
      case 'delivered-twice':
        return this.#burst(`twice ${observation.cause}`, () => this.#twice(observation));
      case 'change-missed':
        return this.#burst(`missed ${observation.topic}`, () => missed(observation));
      case 'publications-dropped': {
        const { reason, count } = observation;
        return this.#burst(`dropped ${reason}`, () => error('alerts were dropped', ['reason', reason]), count);
      }
      case 'handler-attempt':
        if (observation.error !== null)
          this.#backlogTimer ??= setTimeout(() => this.#backlogs(), firstBacklogMs).unref();
        return undefined;
      case 'delivery-dropped': {
        const { topic, handler, event, level, reason, error: last, isForNow } = observation;
        const outlook: LogField[] = isForNow === true ? [['sent-again', 'while its level lasts']] : [];
        const what: LogField[] = [
          ['handler', `${topic}/${handler}`],
          ['reason', reason],
          ['event', event],
          ['level', level],
        ];
        return this.#burst(`gave up ${topic} ${handler} ${reason}`, () =>
          reason === 'merged'
            ? info('merged a repeated alert, because its receiver is failing', ...what)
            : error('gave up on an alert', ...what, ['err', last ?? ''], ...outlook),
        );
      }
      case 'ok-waiting':
        return this.#burst(`waiting ${observation.topic} ${observation.handler}`, () => waitingOk(observation));
      case 'address-conflict':
        return this.#burst(`conflict ${observation.member}`, () => conflict(observation));
      case 'handler-set-aside': {
        const { topic, handler, reason } = observation;
        return this.#write(error('handler is not in use', ['topic', topic], ['handler', handler], ['reason', reason]));
      }
      case 'clock-differs':
        return this.#burst('clock', () => this.#wrongClock(observation));
      case 'settings-mismatch':
        return this.#write(
          error('members differ in a setting; the largest value applies', ['setting', observation.setting]),
        );
      case 'health-warning':
        return this.warn(observation.reason);
      case 'health-restored':
        this.#warned.delete(observation.reason);
        return this.#write(info('warning cleared', ['warning', observation.reason]));
      default:
    }
  }

  #status({ member, status }: Of<'status'>): Line | null {
    const previous = this.#statuses.get(member);
    this.#statuses.set(member, status);
    // A member that is alive when it is first seen has not come back from a failure, so there is nothing to log.
    if (member === this.#member.memberId || (previous === undefined && status === 'alive')) return null;
    // After a member has been removed from the cluster, gossip still reports its status as `left`. There is no need to
    // log that.
    if (!this.#member.clusterView().members.some(({ id }) => id === member)) return null;
    this.#learnAddresses();
    const who = this.#who(member);
    if (status === 'alive')
      return info(previous === 'suspect' ? 'member is responding again' : 'member is back', ...who);
    const texts: Record<Exclude<MemberStatus, 'alive'>, Line> = {
      suspect: info('member is not responding and is now suspect', ...who),
      dead: error('member is dead', ...who),
      left: info('member has stopped', ...who),
    };
    return texts[status];
  }

  #memberChanged({ member, by }: Of<'member-added' | 'member-removed'>, what: string): void {
    this.#learnAddresses();
    const isSelf = member === this.#member.memberId;
    this.#write(info(`${isSelf ? 'this member' : 'member'} ${what}`, ...this.#who(member), ['by', this.#name(by)]));
  }

  #wrongClock({ member, aheadMs }: Of<'clock-differs'>): Line {
    const difference: LogField = ['ahead', duration(aheadMs)];
    return error(
      'refused to change a handler, because the clocks of the members differ',
      ...this.#who(member),
      difference,
    );
  }

  #backlogs(): void {
    const failing = this.#member.topics.handlerBacklogs().filter(({ isFailing }) => isFailing);
    for (const { topic, handler, waiting, oldest, lastError } of failing)
      this.#write(
        error(
          'alerts are waiting for their receiver',
          ['handler', `${topic}/${handler}`],
          ['waiting', waiting],
          ['oldest', oldest?.event ?? ''],
          ['waited', duration(oldest?.ageMs ?? 0)],
          ['err', lastError?.message ?? ''],
        ),
      );
    this.#backlogTimer = failing.length === 0 ? undefined : setTimeout(() => this.#backlogs(), burstMs).unref();
  }

  #tookOver({ silent, unable = [], waitedMs, topic, event }: Of<'owner-took-over'>): void {
    const reason = silent
      .map((id) => {
        const status = this.#statusOf(id);
        return `${this.#name(id)} ${status === 'left' ? 'has stopped' : `is ${status}`}`;
      })
      .concat(unable.map((id) => `${this.#name(id)} did not get through to the receiver`))
      .join(', ');
    this.#burst(`took over ${reason}`, () =>
      info(
        'took over an alert',
        ['reason', reason],
        ['topic', topic],
        ['event', event],
        ['waited', duration(waitedMs)],
      ),
    );
  }

  #twice({ by, cause, topic, event }: Of<'delivered-twice'>): Line {
    const members = by.map((id) => this.#name(id));
    return info('an alert was sent twice', ['cause', cause], ['by', members], ['topic', topic], ['event', event]);
  }

  #write(line: Line | null): void {
    if (line !== null) this.#logger[line.level](line.message, ...line.fields);
  }

  /** Logs the first event in a burst and counts the rest. `make` is called only for the first event. */
  #burst(key: string, make: () => Line, count = 1): void {
    const running = this.#bursts.get(key);
    if (running !== undefined) {
      running.count += count;
      return;
    }
    const line = make();
    this.#write(count === 1 ? line : withCount(line, count));
    this.#bursts.set(key, { line, count: 0, timer: this.#later(key) });
  }

  #later(key: string): NodeJS.Timeout {
    return setTimeout(() => this.#continueBurst(key), burstMs).unref();
  }

  #continueBurst(key: string): void {
    const burst = this.#bursts.get(key);
    if (burst === undefined || burst.count === 0) {
      this.#bursts.delete(key);
      return;
    }
    this.#write(withCount({ ...burst.line, message: `again: ${burst.line.message}` }, burst.count));
    burst.count = 0;
    burst.timer = this.#later(key);
  }

  #who(member: string): readonly LogField[] {
    const address = this.#addressOf(member);
    return address === undefined
      ? [['member', member]]
      : [
          ['member', member],
          ['address', address],
        ];
  }

  #name(member: string): string {
    return this.#addressOf(member) ?? member;
  }

  #addressOf(member: string): string | undefined {
    if (!this.#addresses.has(member)) this.#learnAddresses();
    return this.#addresses.get(member);
  }

  #learnAddresses(): void {
    for (const { id, rpc } of this.#member.clusterView().members) this.#addresses.set(id, rpc);
  }

  #statusOf(member: string): string {
    const seen = this.#member.clusterView().members.find(({ id }) => id === member);
    return seen === undefined ? 'removed' : seen.status === 'alive' ? 'slow' : seen.status;
  }
}

/**
 * Creates the summary line for a burst. Keeps only the first field, which is the same for all of the burst's events,
 * and adds the count.
 */
function withCount(line: Line, count: number): Line {
  return { ...line, fields: [...line.fields.slice(0, 1), ['count', count]] };
}

function missed({ topic, event, level, eventTime }: Of<'change-missed'>): Line {
  const what = 'a change of level was dropped, because a newer one had been sent';
  return error(what, ['topic', topic], ['event', event], ['level', level], ['time', eventTime]);
}

function waitingOk({ topic, event, handler, holder }: Of<'ok-waiting'>): Line {
  const what = 'an OK waits, because another rule has a fault with the same ID';
  return info(what, ['handler', `${topic}/${handler}`], ['event', event], ['task', holder]);
}

function conflict({ member, ours, theirs }: Of<'address-conflict'>): Line {
  const message = 'member announced a different address: it has moved, or two members have the same ID';
  return info(message, ['member', member], ['known', ours], ['announced', theirs]);
}

function duration(ms: number): LogValue {
  return { durationNs: BigInt(Math.round(ms)) * 1_000_000n };
}

function info(message: string, ...fields: readonly LogField[]): Line {
  return { level: 'info', message, fields };
}

function error(message: string, ...fields: readonly LogField[]): Line {
  return { level: 'error', message, fields };
}
