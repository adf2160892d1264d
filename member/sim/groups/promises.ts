/** Compares each sentence of an acknowledgement's answer with what the receiver got, for as long as nothing else changed. */
import { groupOf, intervalSeconds, waitSeconds, type HostTruth, type Night } from './play.ts';

type Promised = Night['promises'][number];

export interface Verdict {
  readonly promise: Promised;
  readonly kind: string;
  readonly isKept: boolean;
}

/** What a sentence depends on. It must hold for as long as that stays the same. */
type Premise = (hosts: readonly HostTruth[]) => unknown;

const isUnattended = ({ level, isHeld, acknowledged }: HostTruth): boolean =>
  level !== 'OK' && !isHeld && acknowledged === 'no';
const everything: Premise = (hosts) => hosts;
const alertsAlone: Premise = (hosts) => hosts.map(({ level, isHeld, isStale }) => [level, isHeld, isStale]);
const someUnattended: Premise = (hosts) => hosts.some((host) => isUnattended(host) && !host.isStale);

/** A sentence has no verdict if its premise changed before it could turn out false. `slack` is in seconds. */
export function judgePromise(night: Night, promise: Promised, slack: number): readonly Verdict[] {
  const { at, rack, hosts, text } = promise;
  const messages = night.messages.filter(({ event }) => event.id === groupOf(rack));
  const between = (from: number, to: number) => messages.filter((one) => from < one.at && one.at <= to);
  const areNamedBy = (second: number): boolean => {
    const last = between(0, second).at(-1)?.event.message ?? '';
    return hosts.every((host) => last.includes(host));
  };
  const verdicts: Verdict[] = [];
  const judge = (kind: string, premise: Premise, seconds: number, holdsUntil: (end: number) => boolean): void => {
    const end = steadyUntil(night, promise, slack, premise);
    if (end >= at + seconds + slack) verdicts.push({ promise, kind, isKept: holdsUntil(end) });
  };
  judge('names the group', alertsAlone, 0, () => text.includes(groupOf(rack)));
  if (text.includes('is acknowledged too')) {
    judge('is acknowledged too', alertsAlone, 0, (end) => between(at + slack, end).length === 0);
    return verdicts;
  }
  const longestWait = intervalSeconds + waitSeconds;
  const reportedBy = at + longestWait + slack;
  if (text.includes('will still report'))
    judge(
      'will still report',
      alertsAlone,
      longestWait,
      () => between(at - 1, reportedBy).length > 0 && areNamedBy(reportedBy),
    );
  else judge('has nothing to report', alertsAlone, 0, () => areNamedBy(at + slack));
  const [, every, count] = /goes on reminding every (.*), for (\d+) alerts? /.exec(text) ?? [];
  if (every === undefined) {
    const isQuiet = (end: number): boolean =>
      between(at + slack, end).every(({ event }) => !event.message.startsWith('Reminder: '));
    judge('sends no reminders', everything, 0, (end) => text.includes('sends no reminders') && isQuiet(end));
    return verdicts;
  }
  const seconds = every === '1 min' ? 60 : Number.parseInt(every, 10);
  const isRegular = (end: number): boolean =>
    [...between(at, end).map((one) => one.at), end].every(
      (time, index, all) => time - (all[index - 1] ?? at) <= seconds + (night.okWait ?? 0) + slack,
    );
  judge('goes on reminding', someUnattended, seconds, (end) => seconds === night.remind && isRegular(end));
  judge(
    'counts the others',
    everything,
    0,
    () => Number(count) === hostsAt(night, rack, at).filter(isUnattended).length,
  );
  return verdicts;
}

function hostsAt({ truth }: Night, rack: string, at: number): readonly HostTruth[] {
  return truth[Math.floor(at)]?.filter((host) => host.rack === rack) ?? [];
}

/**
 * When the premise, or the group's own acknowledgement, next changes. -Infinity if the member that answered may not
 * have known how things stood.
 */
function steadyUntil(night: Night, { at, rack, hosts }: Promised, slack: number, premise: Premise): number {
  const stateAt = (second: number): string => {
    const withOwn = (host: HostTruth): HostTruth =>
      second < at && hosts.includes(host.id) ? { ...host, acknowledged: 'yes' } : host;
    return JSON.stringify(premise(hostsAt(night, rack, second).map(withOwn)));
  };
  const isInDoubt = ({ level, isStale, acknowledged }: HostTruth): boolean =>
    acknowledged === 'maybe' || (isStale && level !== 'OK');
  const changes = night.acknowledged.flatMap((one) => (one.rack === rack ? [one.at, one.until] : []));
  let end = Math.floor(at - slack);
  while (end < night.truth.length && stateAt(end) === stateAt(at)) end++;
  const first = Math.min(end, ...changes.filter((time) => time >= at - slack));
  return first <= at || hostsAt(night, rack, at).some(isInDoubt) ? -Infinity : first;
}
