/**
 * The oracle (invariant 11). It compares what a cluster's receivers were told with what a standalone member has told
 * its own, for each handler and alert. The milder the faults, the more must be alike.
 */
import type { AlertEvent } from '../../alerts/model/event.ts';
import { farNs } from '../../alerts/publishing/place.ts';
import type { Delivery } from '../sim-receiver.ts';
import { delayPerMemberMs } from '../task-cluster.ts';
import type { TaskRunReport } from '../task-run.ts';
import { checkDerived } from './check-derived.ts';
import { checkHistory } from './check-history.ts';
import { checkSaves } from './check-saves.ts';
import { checkOwnHandlers, checkSharedIds, ownHandlers } from './check-shared-id.ts';
import { soundValue } from './fleet.ts';
import { drawOraclePlan } from './own-handlers.ts';
import { outages, type Action, type Plan } from './plan.ts';
import { play, type Outcome } from './play.ts';
import { scriptHandler } from './script-handlers.ts';
import { idOf, phases, shortWindow } from './scripts.ts';

/** What one handler was told of one alert. */
interface Story {
  readonly handler: string;
  readonly id: string;
  readonly task: string;
  readonly told: readonly Delivery[];
  readonly expected: readonly Delivery[];
}

interface Run {
  readonly plan: Plan;
  readonly cluster: Outcome;
  readonly reference: Outcome;
}

/** Returns what is wrong with the story. */
type Check = (story: Story, run: Run) => string | undefined;

const unfiltered: ReadonlySet<string> = new Set(['alerts/post', scriptHandler]);
const pager = 'alerts/pager';
const judged: ReadonlySet<string> = new Set([
  ...unfiltered,
  ...ownHandlers,
  'alerts/changed',
  'alerts/critical',
  pager,
]);
const isShared = (task: string): boolean => task.startsWith('twin');
const holdingActions: ReadonlySet<Action['kind']> = new Set(['silence', 'acknowledge']);

const checks: Readonly<Record<Plan['faultLevel'], readonly Check[]>> = {
  lag: [isExact, keepsOnePace, hasSameChanges, fitsItsWindow, wasComputed, hasLastingLevels, endsRight],
  'one-good-member': [hasSameChanges, fitsItsWindow, hasNoDuplicate, wasComputed, hasLastingLevels, endsRight],
  'any-fault': [hasNoSwappedRecovery, wasComputed, hasLastingLevels, endsRight],
};

/** Marks the failures that block a release: a lasting false OK, a lost lasting CRITICAL and a wrong final level. */
const serious = '(serious)';
export const isSerious = (violation: string): boolean => violation.includes(serious);

export function runOracle(seed: number): Promise<TaskRunReport> {
  return judgePlan(drawOraclePlan(seed));
}

export async function judgePlan(drawn: Plan): Promise<TaskRunReport> {
  const cluster = await play(drawn, 'cluster');
  const plan = { ...drawn, actions: new Map([...drawn.actions].filter(([at]) => !cluster.refused.includes(at))) };
  const run = { plan, cluster, reference: await play(plan, 'reference', cluster.pausesMs) };
  const violations = storiesOf(run).flatMap((story) => {
    const faultLevel = isRefilled(story, plan) || isRevived(story, plan) ? 'any-fault' : plan.faultLevel;
    const problem = problemOf(
      story,
      [...checks[faultLevel], endsOnlyWhenFine, awaitsLatePoints, hasNoLastingFalseOk],
      run,
    );
    if (problem === undefined) return [];
    const alike = story.told.findIndex(({ event }, at) => !isTwin(event, story.expected[at]?.event));
    const from = Math.max(0, (alike < 0 ? story.told.length : alike) - 2);
    const [told, expected] = [story.told, story.expected].map((all) => all.slice(from).map(describe).join(', '));
    return [`${plan.faultLevel}: ${story.handler} ${story.id} ${problem}\n  told: ${told}\n  right: ${expected}`];
  });
  const others = [...checkDerived(plan, run.cluster, run.reference), ...checkHistory(plan, run.cluster)];
  others.push(...sharedIdProblems(run));
  if (cluster.saves !== null) others.push(...checkSaves(plan, cluster.saves));
  return { violations: [...violations, ...others], deliveries: run.cluster.deliveries.length };
}

/** The standalone member is judged too, because it would share such a false OK. */
function sharedIdProblems({ plan, cluster, reference }: Run): readonly string[] {
  const ofCluster = checkSharedIds(plan, cluster, (second) => canSend(plan, second));
  // The cluster's own handlers are compared with these.
  const alone = [...checkSharedIds(plan, reference, () => true), ...checkOwnHandlers(plan, reference)];
  const ofReference = alone.map((problem) => `alone, ${problem}`);
  return [...ofCluster, ...ofReference].map((problem) => `${plan.faultLevel}: ${problem} ${serious}`);
}

/**
 * After a clear of an ID that two tasks share, either may take over the other's level ("Shared IDs" in delivery-guarantees.md).
 * Which task says what is then open, but nothing may be invented or sent twice.
 */
function problemOf(story: Story, all: readonly Check[], run: Run): string | undefined {
  const { id, task, told, expected } = story;
  const [clearedAt] =
    [...run.plan.actions].find(([, one]) => isShared(task) && one.kind === 'clear' && id === idOf(task, one.host)) ??
    [];
  const problems = all.map((check) => {
    if (clearedAt === undefined || check === wasComputed || check === hasNoDuplicate) return check(story, run);
    const isBefore = ({ atMs }: Delivery): boolean => atMs < 1000 * clearedAt;
    const earlier = { ...story, told: told.filter(isBefore), expected: expected.filter(isBefore) };
    return check === endsRight || check === hasNoLastingFalseOk ? undefined : check(earlier, run);
  });
  const found = problems.filter((one) => one !== undefined);
  return found.find(isSerious) ?? found[0];
}

function storiesOf({ cluster, reference }: Run): readonly Story[] {
  const stories = new Map<string, Story>();
  for (const { handler, event } of [...reference.judged, ...cluster.judged]) {
    const { id, task } = event;
    // Whether an event changes an ID that two tasks share depends on which of them a member has run first.
    const isJudged = judged.has(handler) && !(isShared(task) && (handler === 'alerts/changed' || handler === pager));
    if (!isJudged || stories.has(`${handler} ${id} ${task}`)) continue;
    const of = (outcome: Outcome) =>
      outcome.judged.filter((one) => one.handler === handler && one.event.id === id && one.event.task === task);
    stories.set(`${handler} ${id} ${task}`, { handler, id, task, told: of(cluster), expected: of(reference) });
  }
  return [...stories.values()];
}

function describe({ event, atMs, member }: Delivery): string {
  return `${event.level} of ${(event.timeNs / 1_000_000_000n) % 1_000_000n} from ${member} at ${(atMs / 1000).toFixed(1)}`;
}

const isTwin = (a: Pick<AlertEvent, 'level' | 'timeNs'>, b: AlertEvent | undefined): boolean =>
  a.level === b?.level && a.timeNs === b.timeNs;

/** The longest time that a level may need: a delay for each owner and two more, and two evaluations. */
function patienceMs({ redundancy }: Plan): number {
  return (redundancy + 2) * delayPerMemberMs + 2 * 1000 * phases;
}

function isExact({ task, told, expected }: Story, { plan }: Run): string | undefined {
  // A member that lags looks like a witness of missing data until it has noticed its gap, so a deadman may end late.
  if (task === 'unaligned' || task === 'deadman') return undefined;
  // After a clear, each member's interval begins anew, and the receiver hears one of them.
  if (task === 'interval' && [...plan.actions.values()].some(({ kind }) => kind === 'clear')) return undefined;
  // Points that were held back on time may come later from a member that lags, if they have the current level.
  const mayRepeat = task === 'points' && [...plan.actions.values()].some(({ kind }) => holdingActions.has(kind));
  const isExtra = (one: Delivery): boolean => mayRepeat && isRepeat(one) && !twinsIn(expected, one).some(isRepeat);
  // What was held back or cleared carries the time of some member's last evaluation.
  const isReleased = ({ event, atMs }: Delivery): boolean =>
    task === 'child' || isCleared(event) || plan.actions.get(Math.floor((atMs - 500) / 1000))?.kind === 'end-silences';
  const isAlike = (a: Delivery, b: Delivery | undefined): boolean =>
    a.event.level === b?.event.level &&
    (a.event.previousLevel === b.event.previousLevel || isShared(task)) &&
    (a.event.timeNs === b.event.timeNs || isReleased(b));
  const left = told.filter((one) => !isExtra(one));
  return left.length === expected.length && left.every((one, at) => isAlike(one, expected[at])) ? undefined : 'differs';
}

/** An owner that is down may have sent events without telling the one that takes over, or that returns (rule D25). */
function withoutExcused({ told, expected }: Story, { faults }: Plan): readonly Delivery[] {
  const isUntold = (first: Delivery, again: Delivery): boolean =>
    faults.some(({ kind, member, from, to, disk }) => {
      // Such a machine runs until its removal has ended.
      const lostMs = 1000 * from + (disk === 'installed' ? delayPerMemberMs : 0);
      const isSenderLost = ['crash', 'stop'].includes(kind) && first.member === `m${member}` && first.atMs <= lostMs;
      const wasAway = faults.some(
        (one) => again.member === `m${one.member}` && 1000 * one.to > first.atMs && one.from <= from,
      );
      const isJustBefore = kind === 'crash' && first.atMs > 1000 * from - delayPerMemberMs;
      const hasJustReturned = kind === 'stop' && again.atMs >= 1000 * to && again.atMs < 1000 * to + delayPerMemberMs;
      if (hasJustReturned && again.atMs - first.atMs < delayPerMemberMs) return true;
      return isSenderLost && (isJustBefore || (wasAway && again.atMs < 1000 * to));
    });
  return told.filter((again, at) => {
    const before = twinsIn(told.slice(0, at), again);
    return before.length < twinsIn(expected, again).length || !before.some((first) => isUntold(first, again));
  });
}

function twinsIn(all: readonly Delivery[], { event }: Delivery): readonly Delivery[] {
  return all.filter((one) => isTwin(one.event, event));
}

function hasSameChanges(story: Story, { plan }: Run): string | undefined {
  const changes = (all: readonly Delivery[]): string =>
    all
      .map(({ event }) => event.level)
      .filter((level, at, levels) => level !== (levels[at - 1] ?? 'OK'))
      .join();
  if (story.task === 'unaligned') return undefined;
  return changes(withoutExcused(story, plan)) === changes(story.expected) ? undefined : 'has other changes';
}

function hasNoDuplicate(story: Story, { plan, cluster }: Run): string | undefined {
  const left = withoutExcused(story, plan);
  // Two points may have one time. Both are events, even if the standalone member has held them back.
  const timesWritten = ({ event }: Delivery): number => {
    const at = (Number(event.timeNs / 1_000_000_000n) - cluster.firstSeconds) / plan.stride;
    return plan.points
      .flat()
      .filter((one) => one.name === 'm' && one.at === at && story.id === idOf('points', one.host)).length;
  };
  const twice = left.find((one) => {
    const count = twinsIn(left, one).length;
    return count > Math.max(1, twinsIn(story.expected, one).length) && count > timesWritten(one);
  });
  return twice && `has ${describe(twice)} twice`;
}

/** Members evaluate an unaligned window at different times. Each level must be right for its time. */
function fitsItsWindow({ task, id, told }: Story, { plan, cluster }: Run): string | undefined {
  if (task !== 'unaligned') return undefined;
  const wrong = told.find(({ event, atMs }) => {
    if (plan.pauseAt !== null && atMs > 1000 * plan.pauseAt) return false;
    const end = (Number(event.timeNs / 1_000_000_000n) - cluster.firstSeconds) / plan.stride;
    const window = plan.points.slice(Math.max(0, end - shortWindow), end).flat();
    const own = window.filter(({ name, host }) => name === 'm' && id === `${task}:${host}`);
    const max = Math.max(...own.map(({ value }) => value));
    const limits = [...plan.actions].flatMap(([second, one]) =>
      one.kind === 'edit' && one.task === task && 1000 * second < atMs ? one.limit : [],
    );
    const levelWith = (limit: number): string => (max > limit ? 'CRITICAL' : max > 3 ? 'WARNING' : 'OK');
    // An event that was held back may be older than the edit.
    return !isCleared(event) && ![5, ...limits].map(levelWith).includes(event.level);
  });
  return wrong && `has ${describe(wrong)}, which its window doesn't have`;
}

/** The reference is edited too, and would share a false OK. So both are compared with the data. */
function endsOnlyWhenFine({ task, told, expected }: Story, { plan, cluster }: Run): string | undefined {
  if (task !== 'held') return undefined;
  const wrong = [...expected, ...(plan.faultLevel === 'any-fault' ? [] : told)].find(({ event }) => {
    const second = (Number(event.timeNs / 1_000_000_000n) - cluster.firstSeconds) / plan.stride;
    return event.level === 'OK' && !isCleared(event) && soundValue(plan, second) > 3;
  });
  return wrong && `has ${describe(wrong)}, although the fault goes on`;
}

/** The errors never stop, so an OK comes from a range whose points InfluxDB had not got yet. */
function awaitsLatePoints({ task, told }: Story): string | undefined {
  if (task !== 'slowErrors') return undefined;
  const wrong = told.find(({ event }) => event.level === 'OK' && !isCleared(event));
  return wrong && `has ${describe(wrong)}, although the errors go on ${serious}`;
}

/** One member's repeats are enough. Each change may bring another member to the front. */
function keepsOnePace({ task, handler, told, expected }: Story): string | undefined {
  if (task !== 'unaligned' || !unfiltered.has(handler)) return undefined;
  const changes = told.filter((one) => !isRepeat(one)).length;
  return told.filter(isRepeat).length > expected.length + 2 * changes ? 'is repeated too often' : undefined;
}

/** One member's swapped points may page, but must not end an alert. */
function hasNoSwappedRecovery({ id, handler, told }: Story, { plan }: Run): string | undefined {
  if (id !== 'changes:mute' || !unfiltered.has(handler)) return undefined;
  const swapped = told.find(({ event, atMs }, at) => {
    const backNs = (told[at - 1]?.event.timeNs ?? 0n) - event.timeNs;
    const recent = plan.faults.filter(({ from, to }) => 1000 * from < atMs && atMs < 1000 * to + patienceMs(plan));
    const hasContact = recent.every(({ kind }) => ['swap', 'late', 'lag', 'gap', 'ahead'].includes(kind));
    return event.level === 'OK' && backNs > 0n && backNs < farNs / 2n && hasContact;
  });
  return swapped && `ends with ${describe(swapped)}, which newer data has overtaken`;
}

function isRepeat({ event }: Delivery): boolean {
  return event.level === event.previousLevel;
}

/** An edit can empty a window. A member that then gets its backlog is warm sooner than the reference. */
function isRefilled({ task }: Story, { actions, faults }: Plan): boolean {
  const isKept = (second: number): boolean =>
    faults.some(({ kind, from, to }) => ['lag', 'stop'].includes(kind) && from <= second && second < to);
  const isEdited = [...actions].some(([second, one]) => one.kind === 'edit' && one.task === task && isKept(second));
  return isEdited && ['window', 'longWindow'].includes(task);
}

/** "Rarely duplicated" in delivery-guarantees.md: to a deadman, the backlog of a member that was stopped during a clear is new data. */
function isRevived({ task, id }: Story, { actions, faults }: Plan): boolean {
  const isStopped = (second: number): boolean =>
    faults.some(({ kind, from, to }) => kind === 'stop' && from <= second && second < to);
  return (
    task === 'deadman' &&
    [...actions].some(([second, one]) => one.kind === 'clear' && id === idOf(task, one.host) && isStopped(second))
  );
}

function isCleared({ message }: AlertEvent): boolean {
  return message.endsWith('cleared by hand');
}

function wasComputed({ id, told }: Story, { cluster }: Run): string | undefined {
  const made = cluster.computed.filter(({ event }) => event === id);
  const invented = told.find(({ event }) => !isCleared(event) && !made.some((one) => isTwin(one, event)));
  return invented && `has ${describe(invented)}, which no member has computed`;
}

/** A level that lasts must arrive, while a member with all the data can reach an owner and the receiver. */
function hasLastingLevels({ handler, task, told, expected }: Story, { plan }: Run): string | undefined {
  const { faults, good, points } = plan;
  const hasAllData = !faults.some(({ kind, member }) => member === good && kind === 'crash');
  if (handler === 'alerts/critical' || task === 'noRecoveries' || !hasAllData || plan.isStarved) return undefined;
  const missed = expected.filter(({ event: { level }, atMs }, at) => {
    const endMs = expected.slice(at).find(({ event }) => event.level !== level)?.atMs ?? 1000 * points.length;
    const dueMs = atMs + patienceMs(plan);
    const isBlocked = faults.some(({ kind, member, from, to }) => {
      const isOwnerLost = plan.redundancy < 3 && outages.includes(kind);
      return (
        (member === good || kind === 'receiver-down' || isOwnerLost) && 1000 * from < dueMs && 1000 * to > atMs - 1000
      );
    });
    const isActedOn = [...plan.actions.keys()].some((second) => 1000 * second > atMs && 1000 * second < dueMs);
    // The pager is owed a lower level only if it has got the CRITICAL before it, which may have been too short to arrive.
    const isUnowed = handler === pager && level === 'WARNING';
    if (task === 'errors' && isLedByFastClock(plan, atMs, dueMs)) return false;
    if (endMs < dueMs || isBlocked || isActedOn || isUnowed) return false;
    const before = told.findLast((one) => one.atMs <= atMs)?.event.level ?? 'OK';
    return before !== level && !told.some((one) => one.atMs > atMs && one.atMs <= dueMs && one.event.level === level);
  });
  const critical = missed.find(({ event }) => event.level === 'CRITICAL');
  return critical ? `lacks ${describe(critical)} ${serious}` : missed[0] && `lacks ${describe(missed[0])}`;
}

/** "False OK" in delivery-guarantees.md: nobody outvotes a fast clock while most clocks are wrong. */
function isLedByFastClock({ faults, members }: Plan, fromMs: number, toMs: number): boolean {
  const wrong = faults.filter(({ kind, from, to }) => kind === 'clock' && 1000 * from < toMs && 1000 * to > fromMs);
  return 2 * wrong.length > members.length && wrong.some(({ stepMs = 0 }) => stepMs > 0);
}

/** No OK may stand for three delays while most members rightly find CRITICAL, and can send. */
function hasNoLastingFalseOk({ handler, id, task, told, expected }: Story, { plan, cluster }: Run): string | undefined {
  if (!unfiltered.has(handler) || plan.isStarved) return undefined;
  let falseForMs = 0;
  for (const [second, findings] of cluster.critical.entries()) {
    const [last, right] = [told, expected].map((all) => all.findLast(({ atMs }) => atMs <= 1000 * (second + 1)));
    const isFound = 2 * findings.filter((alerts) => alerts.has(`${task} ${id}`)).length > plan.members.length;
    const isFalse = last?.event.level === 'OK' && right?.event.level === 'CRITICAL' && isFound;
    falseForMs = isFalse && canSend(plan, second) && !isSilenceKept(plan, second) ? falseForMs + 1000 : 0;
    if (isFalse && falseForMs > 3 * delayPerMemberMs) return `keeps ${describe(last)} while the fault lasts ${serious}`;
  }
  return undefined;
}

/** "Rarely late" in delivery-guarantees.md: a silence was ended on a member that is out of reach, so the others still obey it. */
function isSilenceKept({ faults, actions, good }: Plan, second: number): boolean {
  const away = faults.find(
    ({ kind, member, from, to }) => member === good && outages.includes(kind) && from <= second && second < to,
  );
  return [...actions].some(
    ([at, { kind }]) => kind === 'end-silences' && at >= (away?.from ?? Infinity) && at <= second,
  );
}

function canSend({ faults, redundancy }: Plan, second: number): boolean {
  const kinds = faults.filter(({ from, to }) => from <= second && second < to).map(({ kind }) => kind);
  return !kinds.includes('receiver-down') && kinds.filter((kind) => outages.includes(kind)).length < redundancy;
}

/** A deleted task's alerts stay on the level that each member had reached. */
function endsRight(
  { handler, id, task, told, expected }: Story,
  { plan, cluster, reference }: Run,
): string | undefined {
  const isDeleted = [...plan.actions.values()].some((action) => action.kind === 'delete' && action.task === task);
  if (handler === 'alerts/critical' || isDeleted) return undefined;
  const [level = 'OK'] = reference.topics.map((topic) => topic.get(id));
  const shown = cluster.topics.map((topic) => topic.get(id) ?? 'OK');
  if (!isShared(task) && shown.some((one) => one !== level))
    return `is shown as ${shown.join()} instead of ${level} ${serious}`;
  const [last, right] = [told, expected].map((all) => all.at(-1)?.event.level ?? 'OK');
  // With the worst faults, only one of the two pagers may have got a CRITICAL. Each must be quiet, or on the true level.
  const mayDiffer = handler === pager && plan.faultLevel === 'any-fault' && right !== 'CRITICAL';
  if (mayDiffer && (last === 'OK' || last === level)) return undefined;
  return task === 'noRecoveries' || last === right ? undefined : `ends on another level ${serious}`;
}
