/**
 * Checks what the receiver of a `group` handler was told against the truth about the hosts (rule D39). It reads only
 * the events that the receiver accepted, and shares no code with the handler.
 */
import { levelRank } from '../../alerts/model/level.ts';
import type { TaskRunReport } from '../task-run.ts';
import { judgePromise } from './promises.ts';
import {
  expirySeconds,
  groupOf,
  intervalSeconds,
  playNight,
  racks,
  waitSeconds,
  type HostTruth,
  type Night,
} from './play.ts';

type Message = Night['messages'][number];

/** How many seconds the receiver may be behind the truth. A failover takes several delays, and a split more. */
const slackIn = { calm: 2, 'slow-receiver': 10, 'one-fault': 16, splits: 24 } as const;
/** How long it takes members to agree that an alert is stale. */
const staleSeconds = 12;
/** While a member is down, an alert of a task that nobody else runs may open a group for this long. */
const doubtSeconds = 120 + waitSeconds;

/** `checked` names the kind of each sentence that could be compared with what was sent. */
export async function runGroups(
  seed: number,
  { mayAcknowledgeHosts = true } = {},
): Promise<TaskRunReport & { readonly checked: readonly string[] }> {
  const night = await playNight(seed, mayAcknowledgeHosts);
  const verdicts = night.promises.flatMap((promise) => judgePromise(night, promise, slackIn[night.faultLevel]));
  const violations = racks.flatMap((rack) => {
    const judge = new RackJudge(night, rack);
    const broken = verdicts.filter(({ promise, isKept }) => promise.rack === rack && !isKept);
    const found = [
      ...judge.violations(),
      ...broken.map(({ promise, kind }) => `at ${promise.at.toFixed(1)} s, "${kind}" is false`),
    ];
    return found.length === 0
      ? []
      : [
          `${rack}, ${night.faultLevel}, remind ${night.remind}, ok-wait ${night.okWait}: ${found[0]}\n${judge.story()}`,
        ];
  });
  return { deliveries: night.messages.length, violations, checked: verdicts.map(({ kind }) => kind) };
}

const isOpen = ({ level }: HostTruth): boolean => level !== 'OK';
const isLive = (host: HostTruth): boolean => isOpen(host) && !host.isHeld && !host.isStale;
const rankOf = (message: Message | undefined): number => levelRank(message?.event.level ?? 'OK');
const isReminder = ({ event }: Message): boolean => event.message.startsWith('Reminder: ');
const names = (message: Message | undefined, { id }: HostTruth): boolean =>
  message?.event.message.includes(id) === true;

class RackJudge {
  readonly #night: Night;
  readonly #rack: string;
  readonly #slack: number;
  readonly #messages: readonly Message[];

  constructor(night: Night, rack: string) {
    this.#night = night;
    this.#rack = rack;
    this.#slack = slackIn[night.faultLevel];
    this.#messages = night.messages.filter(({ event }) => event.id === groupOf(rack));
  }

  violations(): readonly string[] {
    const said = this.#messages.map((message, index) => {
      const problem = this.#falsehood(message) ?? this.#noise(message, this.#messages[index - 1]);
      return problem && `at ${message.at.toFixed(1)} s, ${problem}`;
    });
    const unsaid = this.#night.truth.map((_, second) => {
      const problem = this.#omission(second) ?? this.#missedCrashLoop(second);
      return problem && `at ${second} s, ${problem}`;
    });
    return [...said, ...unsaid].filter((problem) => problem !== null);
  }

  /** The changes of the truth, the acknowledgements and the messages, in order. */
  story(): string {
    const { truth, acknowledged, promises, losses } = this.#night;
    const mark = (host: HostTruth): string =>
      `${host.id}=${host.level}${host.isHeld ? ' (held)' : ''}${host.isStale ? ' (stale)' : ''}` +
      { yes: ' (acknowledged)', maybe: ' (acknowledged?)', no: '' }[host.acknowledged];
    const states = truth.map((_, second) => this.#hostsAt(second).filter(isOpen).map(mark).join(', '));
    const lines = [
      ...states.flatMap((text, at) => (text === states[at - 1] ? [] : [{ at, text: text || 'all OK' }])),
      ...acknowledged
        .filter(({ rack }) => rack === this.#rack)
        .map(({ at, until }) => ({ at, text: `acknowledged until ${until}` })),
      ...promises.filter(({ rack }) => rack === this.#rack),
      ...losses.map((at) => ({ at, text: 'a member is lost' })),
      ...this.#messages.map(({ at, event }) => ({ at, text: `  -> ${event.message}` })),
    ];
    return lines
      .sort((a, b) => a.at - b.at)
      .map(({ at, text }) => `${at.toFixed(1).padStart(7)} ${text}`)
      .join('\n');
  }

  #hostsAt(second: number): readonly HostTruth[] {
    return this.#night.truth[second]?.filter(({ rack }) => rack === this.#rack) ?? [];
  }

  /** The rack in each of the last seconds. */
  #past(at: number, seconds: number): readonly (readonly HostTruth[])[] {
    const first = Math.floor(at - seconds);
    return Array.from({ length: Math.floor(at) - first + 1 }, (_, index) => this.#hostsAt(first + index));
  }

  #acknowledgements(from: number, to: number): Night['acknowledged'] {
    return this.#night.acknowledged.filter(({ rack, at }) => rack === this.#rack && from <= at && at <= to);
  }

  get #hasNoFaults(): boolean {
    return this.#night.faultLevel === 'calm' || this.#night.faultLevel === 'slow-receiver';
  }

  /** Whether this host's task was deleted before the group opened, and the group has not named it up to this OK. */
  #isLeftOut(host: HostTruth, ok: Message): boolean {
    const before = this.#messages.slice(0, this.#messages.indexOf(ok));
    // After a split, the OK may come twice.
    const end = before.findLastIndex((one) => rankOf(one) > 0) + 1;
    const incident = before.slice(before.slice(0, end).findLastIndex((one) => rankOf(one) === 0) + 1, end);
    const wasStale = this.#hostsAt(Math.ceil(incident[0]?.at ?? 0)).some(
      ({ id, isStale }) => id === host.id && isStale,
    );
    return wasStale && (this.#night.faultLevel === 'splits' || !incident.some((one) => names(one, host)));
  }

  #falseOk(message: Message): string | null {
    const isClear = (hosts: readonly HostTruth[]): boolean =>
      hosts.every((host) => !isOpen(host) || this.#isLeftOut(host, message));
    if (!this.#past(message.at, this.#slack).some(isClear)) return 'the OK is false';
    const { okWait } = this.#night;
    const hasWaited = okWait === null || this.#past(message.at - okWait + 1, this.#slack).some(isClear);
    return hasWaited ? null : 'the OK has not waited';
  }

  #falsehood(message: Message): string | null {
    const recent = this.#past(message.at, this.#slack);
    if (rankOf(message) === 0) return this.#falseOk(message);
    const isUnattended = (host: HostTruth): boolean => isOpen(host) && !host.isHeld && host.acknowledged !== 'yes';
    if (isReminder(message) && !recent.flat().some(isUnattended))
      return 'the reminder is only of alerts that are acknowledged or held back';
    if (message.event.message.includes('Only stale') && !recent.flat().some(({ isStale }) => isStale))
      return 'no alert is stale';
    // An alert that is held back keeps the level that it had, even if it has recovered.
    const possible = recent.flat().filter((host) => host.isHeld || levelRank(host.level) >= rankOf(message));
    return possible.length > 0 ? null : 'no host has this level';
  }

  /** A message that was not owed, or not yet. */
  #noise(message: Message, before: Message | undefined): string | null {
    const { faultLevel, losses, remind, okWait } = this.#night;
    const { at, event } = message;
    // One side of a split may not have heard the other side's OK, and goes on with the group that it knows.
    if (faultLevel === 'splits' && event.previousLevel !== 'OK' && before !== undefined) return null;
    if (rankOf(before) === 0 && rankOf(message) > 0) return this.#falseStart(message);
    if (before === undefined) return 'a group that was never sent is OK';
    const mayBeDoubled = losses.some((lost) => before.at - 0.1 <= lost && lost <= before.at + 0.1);
    if (faultLevel === 'splits' || mayBeDoubled) return null;
    const since = this.#past(at, at - before.at + this.#slack);
    const hadQuiet = since.flat().some((host) => host.isHeld || host.isStale);
    const isSame =
      event.message === before.event.message.replace('Reminder: ', '') && event.details === before.event.details;
    const isSteady = new Set(since.map((hosts) => hosts.map(({ level }) => level).join())).size === 1;
    if (isSame && (!hadQuiet || isSteady) && this.#acknowledgements(0, at).length === 0)
      return 'the message is a repeat';
    const isUrgent = rankOf(message) > rankOf(before) || (rankOf(message) > 0 ? hadQuiet : okWait !== null);
    if (isUrgent && !isReminder(message)) return null;
    const apartSeconds = Number(event.timeNs - before.event.timeNs) / 1e9;
    if (apartSeconds < (isReminder(message) ? (remind ?? Infinity) : intervalSeconds) - 0.01)
      return `only ${apartSeconds} s have passed since the last message`;
    const isAcknowledged =
      rankOf(message) === rankOf(before) &&
      this.#acknowledgements(before.at + 1, at - this.#slack).length > 0 &&
      this.#acknowledgements(before.at + 1, at).every(({ until }) => until > at);
    const hasJoined = since.some((hosts, index) =>
      hosts.some((host, which) => isOpen(host) && index > 0 && since[index - 1]?.[which]?.level === 'OK'),
    );
    return isAcknowledged && !hasJoined ? 'the group is acknowledged, and no alert has joined' : null;
  }

  #falseStart({ at }: Message): string | null {
    const recent = this.#past(at, this.#slack).flat();
    if (!recent.some((host) => isOpen(host) && !host.isHeld)) return 'only alerts that are held back are open';
    const doubted = this.#past(at, this.#slack + (this.#hasNoFaults ? 0 : doubtSeconds)).flat();
    if (!doubted.some((host) => isOpen(host) && !host.isStale)) return "only a deleted task's alert is open";
    const mayCount = (hosts: readonly HostTruth[]): boolean => hosts.some((host) => isOpen(host) || host.isHeld);
    if (this.#past(at - waitSeconds + 1, this.#slack).some(mayCount)) return null;
    // Earlier alerts count too, unless the rack has been healthy for an interval since.
    let [counted, healthy] = [0, 0];
    for (let second = Math.floor(at); second >= 0 && healthy <= intervalSeconds + this.#slack; second--)
      [counted, healthy] = mayCount(this.#hostsAt(second)) ? [counted + 1, 0] : [counted, healthy + 1];
    // To a member that lags or is cut off, an alert may have lasted longer.
    const hasLagged = !this.#hasNoFaults && counted > this.#past(at, waitSeconds).filter(mayCount).length;
    return counted >= waitSeconds || hasLagged ? null : 'the group has not waited';
  }

  /** A member that is behind doesn't count short alerts, so this is judged only without faults. */
  #missedCrashLoop(second: number): string | null {
    const last = this.#messages.findLast(({ at }) => at <= second);
    if (!this.#hasNoFaults || rankOf(last) > 0) return null;
    const end = second - this.#slack;
    const seconds = this.#past(end, Math.min(intervalSeconds - 1, end - (last?.at ?? 0)));
    const down = seconds.filter((hosts) => hosts.some(isLive)).length;
    return down > 2 * waitSeconds ? `hosts have been down for ${down} s in all, and nothing was sent` : null;
  }

  /** What the receiver should know by this second, and doesn't. */
  #omission(second: number): string | null {
    const last = this.#messages.findLast(({ at }) => at <= second);
    const lasting = (seconds: number, isSo: (host: HostTruth) => boolean): readonly HostTruth[] => {
      const past = this.#past(second, seconds + this.#slack);
      return this.#hostsAt(second).filter((_, which) => past.every(({ [which]: host }) => host && isSo(host)));
    };
    const isStaleOnly = last?.event.message.includes('Only stale') === true;
    for (const rank of [1, 2, 3]) {
      const [high] = lasting(
        rankOf(last) === 0 ? waitSeconds : 0,
        (one) => isLive(one) && levelRank(one.level) >= rank,
      );
      if (high !== undefined && rankOf(last) < rank) return `the level of ${high.id} has not been sent`;
      if (high !== undefined && isStaleOnly) return `a stale alert hides ${high.id}`;
    }
    const settled = intervalSeconds + waitSeconds;
    const unnamed = lasting(settled, isLive).find((host) => !names(last, host));
    if (unnamed !== undefined) return `${unnamed.id} has not been named`;
    const recovered = lasting(settled, (host) => !isOpen(host) && !host.isHeld);
    const { length } = this.#hostsAt(second);
    const { remind, okWait } = this.#night;
    const clear = lasting(okWait ?? settled, (host) => !isOpen(host) && !host.isHeld);
    if (clear.length === length && rankOf(last) > 0) return 'the OK has not been sent';
    const expiredBy = second - this.#slack - expirySeconds - (okWait ?? 0);
    const acknowledgements = this.#acknowledgements((last?.at ?? 0) - this.#slack, second);
    if (rankOf(last) === 0 || acknowledgements.some(({ until }) => until > expiredBy)) return null;
    const quietSeconds = second - (last?.at ?? 0) - this.#slack;
    const unattended = lasting(okWait ?? 0, (host) => isLive(host) && host.acknowledged === 'no');
    if (quietSeconds > (remind ?? Infinity) && unattended.length > 0) return 'no reminder has been sent';
    const gone = recovered.find((host) => names(last, host));
    if (gone !== undefined) return `the recovery of ${gone.id} has not been sent`;
    // A member that has just started calls nothing stale. If it speaks at an expiry, that news takes another interval.
    const isAtExpiry =
      acknowledgements.length === 0 &&
      this.#acknowledgements(0, second).some(({ until }) => Math.abs(until - (last?.at ?? 0)) <= this.#slack);
    if (!this.#hasNoFaults && isAtExpiry && quietSeconds <= intervalSeconds) return null;
    const stale = lasting(settled + staleSeconds, (host) => isOpen(host) && host.isStale);
    return stale.length > 0 && recovered.length + stale.length === length && !isStaleOnly
      ? 'the message does not say that only stale alerts remain'
      : null;
  }
}
