/**
 * Says whether a rule would still reach its pager. The headline, *Tasks*, `status`, `ok-to-stop`, `problems.tick` and
 * `/metrics` only show what this finds. A guess never pages: only data that a script has declared raises an alert.
 *
 * Trouble counts after these times:
 *
 * - A node fails: after two errors, if it has not worked since the task started. Otherwise it must fail for a minute,
 *   or ten times over ten seconds. A node with `.quiet()` doesn't count.
 * - Declared data is missing: after `expect_data`, and only if the task has had data before. At an alert node, the
 *   longest window or query interval is added.
 * - A query has no answer: after three of its intervals, and at least a minute. Unless `[[influxdb]]` has a `timeout`,
 *   the query is cancelled after ten intervals, but no sooner than ten minutes.
 * - Points are dated 1970: once their time has stood still for ten seconds, in a task with a window or a
 *   `stateDuration`.
 * - A task is cut off: after a minute, if it had reached a handler for ten minutes. A silence counts if it is not
 *   weekly, and was set for over a day.
 * - A handler in a script can't send: at once, unless its alert node has another receiver with the same or a better
 *   role. It raises an alert only if the node has had that receiver for ten minutes.
 * - A handler's test fails: at once. It ends when a test from the same member or a real alert gets through, or when the
 *   handler is edited.
 */
import { beatOverdueMs } from '../../base/rules/heartbeat.ts';
import { causes, lackingTopics, taskStates, type Cause, type TaskState } from './causes.ts';
import { findIncompleteReceiver } from './incomplete.ts';
import type { Failures, TaskRecord } from './record.ts';

/** One thing that the judge has found about a task. */
export type TaskFinding = {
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
interface Symptom {
  readonly cause: Cause;
  readonly error?: string | undefined;
}

/**
 * Returns a task's findings, worst first. The first one is the task's state. The others follow, so that a worse
 * finding never ends the alert of another.
 */
export function judgeTask(record: TaskRecord): readonly [TaskFinding, ...TaskFinding[]] {
  if (!record.isEnabled) {
    const cause = record.unfed === null ? 'disabled' : 'needed';
    return [describeSymptom({ cause }, record)];
  }

  const symptoms: Symptom[] = [];
  if (record.stop === null) symptoms.push(...nodeSymptoms(record), ...dataSymptoms(record));
  else symptoms.push({ cause: 'stopped', error: record.stop });
  symptoms.push(...receiverSymptoms(record));

  const findings = symptoms.map((symptom) => describeSymptom(symptom, record));
  findings.sort((a, b) => taskStates.indexOf(a.state) - taskStates.indexOf(b.state));

  const [worst, ...others] = findings;
  if (worst === undefined) return [describeSymptom({ cause: 'ready' }, record)];
  return [worst, ...others];
}

function describeSymptom({ cause, error = '' }: Symptom, record: TaskRecord): TaskFinding {
  const { state, text } = causes[cause];
  const lacksHandler = cause === 'unheard' || cause === 'receiver-lost';
  const topic = lacksHandler ? lackingTopics(record)[0] : undefined;

  return {
    state,
    cause,
    text: text(record),
    ...(error !== '' && { error }),
    ...(topic !== undefined && { topic }),
  };
}

/**
 * Whether errors are more than a bad point. A node that has worked must fail for a minute, or ten times over ten
 * seconds.
 */
function isPersistent({ count, spanMs, hasWorked }: Failures): boolean {
  if (count < 2) return false;
  if (!hasWorked) return true;
  return spanMs >= minuteMs || (count >= 10 && spanMs >= 10_000);
}

function* nodeSymptoms(record: TaskRecord): Iterable<Symptom> {
  const { failures, lostWrites, lastError, query, misdatedMs, fatalText } = record;
  const isFailing = failures !== null && isPersistent(failures);
  const isQueryHanging = query !== null && query.waitedMs > Math.max(minuteMs, 3 * query.everyMs);
  const isLosingWrites = lostWrites !== null && isPersistent(lostWrites);

  if (fatalText !== undefined) yield { cause: 'unrenderable' };
  if (isFailing) yield { cause: 'failing', error: failures.error };
  if (isQueryHanging) yield { cause: 'query-unanswered' };
  if (misdatedMs >= 10_000) yield { cause: 'misdated' };

  if (isLosingWrites) yield { cause: 'output-lost', error: lostWrites.error };
  else if (lastError !== null && !isFailing) yield { cause: 'some-errors', error: lastError.error };
}

/** A script that declares `expect_data` has set its own limit. */
function hasStoppedBeating({ isHeartbeat, hasAlerts, expectedMs, supply, silentMs }: TaskRecord): boolean {
  const lacksData = supply !== null && supply !== 'fed';
  return isHeartbeat && hasAlerts && expectedMs === null && lacksData && silentMs > beatOverdueMs;
}

function dataSymptoms(record: TaskRecord): readonly Symptom[] {
  const { supply, expectedMs, source, receivers, isBehindPeers, isNew } = record;
  if (hasStoppedBeating(record)) return [{ cause: 'beat-overdue' }];
  if (source?.state === 'gap') return [{ cause: 'source-gap' }];

  const expectsRegularData = expectedMs !== 0;
  const outages: Symptom[] = [];
  if (supply === 'overdue') outages.push({ cause: 'overdue' });
  if (source?.state === 'stopped' && expectsRegularData) outages.push({ cause: 'source-stopped' });
  if (outages.length > 0) return outages;

  const wouldBeMissed = expectsRegularData && receivers?.length !== 0;
  if (wouldBeMissed) {
    if (supply === 'blind') return [{ cause: 'blind' }];
    if (isBehindPeers) return [{ cause: 'behind-peers' }];
    if (source?.state === 'paused') return [{ cause: 'source-paused' }];
  }

  if (supply === 'waiting') return [{ cause: isNew ? 'new' : 'waiting' }];
  if (supply === 'quiet' || supply === 'blind' || source?.state === 'resting') return [{ cause: 'quiet' }];
  return [];
}

function* receiverSymptoms({ receivers, unusable, hasAlerts, cutMs, shortMs, supply }: TaskRecord): Iterable<Symptom> {
  if (!hasAlerts) {
    yield { cause: 'no-alerts' };
    return;
  }

  const hasLostReceiver = shortMs >= minuteMs;
  if (hasLostReceiver) yield { cause: 'receiver-lost' };

  if (receivers === null) {
    yield { cause: 'unverified' };
    return;
  }

  if (unusable.length > 0) yield { cause: 'unusable' };

  const incomplete = findIncompleteReceiver({ receivers });
  if (incomplete !== undefined) yield { cause: incomplete.isSpare ? 'spare-incomplete' : 'incomplete' };

  const refusing = receivers.find(({ isRefusing }) => isRefusing === true);
  if (refusing !== undefined) yield { cause: 'refused', error: refusing.error };

  const isCutOff = cutMs >= minuteMs;
  if (receivers.length === 0) {
    if (!hasLostReceiver) yield { cause: isCutOff ? 'receiver-lost' : 'unheard' };
  } else if (isCutOff) {
    yield { cause: 'long-silence' };
  } else if (receivers.every(({ silence }) => silence !== 'none')) {
    yield { cause: 'silenced' };
  }

  const lacksEvidence = supply === null || receivers.some(({ isRefusing }) => isRefusing === null);
  if (lacksEvidence) yield { cause: 'unverified' };
}
