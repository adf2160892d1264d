/**
 * Says whether a rule would still reach its pager. The headline, *Tasks*, `status`, `ok-to-stop`, `problems.tick` and
 * `/metrics` only show what this finds. A guess never pages: only data that a script has declared raises an alert.
 */
import { causes, lackingTopics, taskStates, type Cause, type TaskState } from './causes.ts';
import type { Failures, TaskRecord } from './record.ts';

export type Finding = {
  readonly state: TaskState;
  readonly cause: Cause;
  /** A clause about the task. Every reader sees it, so it quotes no error (rule D27). */
  readonly text: string;
  readonly error?: string;
  /** A topic that needs a handler. */
  readonly topic?: string;
};

const minuteMs = 60_000;

/** A cause, and the error behind it. */
type Found = readonly [cause: Cause, error?: string | undefined];

/** The first finding is the task's state. The others follow, so that a worse one never ends the alert of another. */
export function judgeTask(record: TaskRecord): readonly [Finding, ...Finding[]] {
  const { isEnabled, unfed, stop } = record;
  const findingOf = ([cause, error = '']: Found): Finding => {
    const { state, text } = causes[cause];
    const [topic] = cause === 'unheard' || cause === 'receiver-lost' ? lackingTopics(record) : [];
    return { state, cause, text: text(record), ...(error !== '' && { error }), ...(topic !== undefined && { topic }) };
  };
  if (!isEnabled) return [findingOf([unfed === null ? 'disabled' : 'needed'])];
  const running: readonly Found[] = stop === null ? [...ofNodes(record), ...ofData(record)] : [['stopped', stop]];
  const [worst = findingOf(['ready']), ...others] = [...running, ...ofReceivers(record)]
    .map(findingOf)
    .sort((a, b) => taskStates.indexOf(a.state) - taskStates.indexOf(b.state));
  return [worst, ...others];
}

/** One bad point says nothing. A node that has worked must fail for a minute, or ten times over ten seconds. */
function lasts({ count, spanMs, hasWorked }: Failures): boolean {
  return count >= 2 && (!hasWorked || spanMs >= minuteMs || (count >= 10 && spanMs >= 10_000));
}

function* ofNodes({ failures, lostWrites, lastError, query, misdatedMs, fatalText }: TaskRecord): Iterable<Found> {
  if (fatalText !== undefined) yield ['unrenderable'];
  const isFailing = failures !== null && lasts(failures);
  if (isFailing) yield ['failing', failures.error];
  if (query !== null && query.waitedMs > Math.max(minuteMs, 3 * query.everyMs)) yield ['query-unanswered'];
  if (misdatedMs >= 10_000) yield ['misdated'];
  if (lostWrites !== null && lasts(lostWrites)) yield ['output-lost', lostWrites.error];
  else if (lastError !== null && !isFailing) yield ['some-errors', lastError.error];
}

function* ofData({ supply, expectedMs, source, receivers, isBehindPeers, isNew }: TaskRecord): Iterable<Found> {
  if (source?.state === 'gap') return yield ['source-gap'];
  if (supply === 'overdue') yield ['overdue'];
  const isMissed = expectedMs !== 0 && receivers?.length !== 0;
  if (source?.state === 'stopped' && expectedMs !== 0) yield ['source-stopped'];
  else if (supply === 'overdue') return;
  else if (isMissed && supply === 'blind') yield ['blind'];
  else if (isMissed && isBehindPeers) yield ['behind-peers'];
  else if (isMissed && source?.state === 'paused') yield ['source-paused'];
  else if (supply === 'waiting') yield [isNew ? 'new' : 'waiting'];
  else if (supply === 'quiet' || supply === 'blind' || source?.state === 'resting') yield ['quiet'];
}

function* ofReceivers({ receivers, unusable, hasAlerts, cutMs, shortMs, supply }: TaskRecord): Iterable<Found> {
  if (!hasAlerts) return yield ['no-alerts'];
  const isShort = shortMs >= minuteMs;
  if (isShort) yield ['receiver-lost'];
  if (receivers === null) return yield ['unverified'];
  if (unusable.length > 0) yield ['unusable'];
  const refusing = receivers.find(({ isRefusing }) => isRefusing === true);
  if (refusing !== undefined) yield ['refused', refusing.error];
  const isCut = cutMs >= minuteMs;
  if (receivers.length === 0) {
    if (!isShort) yield [isCut ? 'receiver-lost' : 'unheard'];
  } else if (isCut) yield ['long-silence'];
  else if (receivers.every(({ silence }) => silence !== 'none')) yield ['silenced'];
  if (supply === null || receivers.some(({ isRefusing }) => isRefusing === null)) yield ['unverified'];
}
