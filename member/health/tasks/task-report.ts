/** Sums up the judged tasks of one member: as warnings, and as counts. */
import { fewNames } from '../../base/text/few-names.ts';
import { grouped } from '../../base/values/grouped.ts';
import { isSetUp, roleRank } from '../routes/route.ts';
import { finding, harmlessCause, warning, type Warning } from '../warnings/warning.ts';
import { isWarningCode, warningCodes } from '../warnings/warnings.ts';
import { causes, taskStates, troubledStates, unheardText, type Cause, type CauseRow, type Wording } from './causes.ts';
import type { TaskFinding } from './judge.ts';
import type { TaskRecord } from './record.ts';
import { unusableName, unusableWarnings } from './unusable.ts';
import { distinctTopics } from './receiver-status.ts';

/** A task with its facts, and the judge's findings about it, worst first. */
export interface JudgedTask {
  readonly id: string;
  /** What people call it, if that is not its ID. */
  readonly name?: string;
  readonly record: TaskRecord;
  readonly findings: readonly [TaskFinding, ...TaskFinding[]];
  /** One of its nodes that has lost a receiver is CRITICAL. */
  readonly isCritical?: boolean;
}

/** All that a warning says, apart from the tasks that it is about. */
type WarningWording = Omit<Wording, 'code'> & Pick<Warning, 'code' | 'cause' | 'severity'>;

/** A finding of one task that is worth a warning. */
interface WordedFinding {
  readonly id: string;
  readonly name: string;
  readonly isCritical: boolean;
  readonly wording: WarningWording;
  readonly error: string;
}

const longestError = 200;
const mostListed = 100;
const levelsLeftOut = {
  effect: "Those alerts go nowhere. The topic's other alerts reach a receiver.",
  remedy: 'If somebody should hear of them, add a handler for those levels, such as one for a chat.',
};

/** All warnings about these tasks, their scripts' handlers and their topics. */
export function taskWarnings(tasks: readonly JudgedTask[]): readonly Warning[] {
  return [...unusableWarnings(tasks), ...findingWarnings(tasks), ...unheardTopicWarnings(tasks)];
}

/** Turns the findings into warnings. Tasks whose findings have the same wording share one. */
function findingWarnings(tasks: readonly JudgedTask[]): readonly Warning[] {
  const findings = tasks.flatMap(wordFindings);
  findings.sort((a, b) => warningCodes.indexOf(a.wording.code) - warningCodes.indexOf(b.wording.code));
  const byWording = grouped(findings, ({ wording }) => JSON.stringify(wording));

  return Array.from(byWording.values(), (group) => {
    const { wording } = group[0];
    const isCritical = wording.severity === 'warning' && group.some((task) => task.isCritical);
    return warningAboutTasks(isCritical ? { ...wording, severity: 'critical' } : wording, group);
  });
}

function unheardTopicWarnings(tasks: readonly JudgedTask[]): readonly Warning[] {
  // A task that is cut off has a warning of its own.
  const unheardTasks = tasks.filter(
    ({ record, findings }) =>
      record.isEnabled && record.unheard.length > 0 && findings.every(({ state }) => state !== 'cut'),
  );
  if (unheardTasks.length === 0) return [];

  const heardTopics = new Set(
    tasks.flatMap(({ record }) => record.receivers ?? []).map(({ route }) => route.via[0]?.topic),
  );
  const topics = distinctTopics(unheardTasks.flatMap(({ record }) => record.unheard));

  return topics.map((unheard) => {
    const { topic } = unheard;
    if (!heardTopics.has(topic))
      return finding(causes.unheard.warning.code, [topic], unheardText({ unheard: [unheard] }));

    // The topic works, but its handlers' matches leave out all levels of these tasks.
    const leftOut = unheardTasks.filter(({ record }) => record.unheard.some((one) => one.topic === topic));
    const names = fewNames(leftOut.map(({ id, name }) => name ?? id));
    const summary = `no handler of the topic ${topic} matches the levels of ${names}`;
    return { ...finding(causes.unheard.warning.code, [topic], summary), ...levelsLeftOut };
  });
}

function wordFindings(task: JudgedTask): readonly WordedFinding[] {
  const { id, name = id, isCritical = false, record } = task;

  return task.findings.flatMap((taskFinding) => {
    const wording = chooseWording(task, taskFinding);
    if (wording === undefined) return [];

    const { cause, error = '' } = taskFinding;
    const nodePrefix = cause === 'failing' && error !== '' ? `${record.failures?.node}: ` : '';
    return { id, name, isCritical, wording, error: nodePrefix + shortened(error) };
  });
}

/** The wording of a finding's warning. Undefined if it gets no warning. */
function chooseWording(task: JudgedTask, { cause, state, error }: TaskFinding): WarningWording | undefined {
  const { id, name = id, record } = task;
  const row: CauseRow = causes[cause];
  const code = row.warning?.code ?? '';
  if (!isWarningCode(code) || row.wording === undefined) return undefined;
  if (!record.hasAlerts && !row.isOfAnyTask) return undefined;

  // A broken task gets no data to its alert, which is not worth a second line.
  const lacksData = state === 'waiting' || state === 'quiet';
  if (lacksData && !raisesAlerts(task)) return undefined;

  const wording = { code, ...row.wording(record, name) };
  if (cause === 'receiver-lost') return { ...wording, ...alertForLoss(record) };

  const isQueryFailing = cause === 'failing' && record.failures?.node.startsWith('query') === true;
  if (isQueryFailing && isInfluxOutage(error)) return { ...wording, cause: { code: 'influxdb-unreachable' } };
  return wording;
}

/**
 * Says how a lost receiver is alerted. Only a loss that is certain raises an alert. A receiver that can't send
 * explains the loss, if it is as good as the lost one.
 */
function alertForLoss({ shortfalls, unusable }: TaskRecord): Pick<Warning, 'cause' | 'severity'> {
  const [worst] = shortfalls;
  if (worst === undefined) return {};

  const severity = worst.kind === 'cut' ? 'warning' : 'none';
  const lostRank = roleRank(worst.before.role);
  const explaining = unusable.find(({ route }) => roleRank(route.end.destination.role) >= lostRank);
  if (explaining === undefined) return { severity };

  return { severity, cause: { code: 'handler-unusable', name: unusableName(explaining.route) } };
}

/** Whether a query's error shows that InfluxDB is down. An answer with a status below 500 shows that it is there. */
function isInfluxOutage(error: string | undefined): boolean {
  const cause = harmlessCause(error);
  return cause !== undefined && !/ [1-4]\d\d$/.test(cause);
}

/** One warning about these tasks. It names only the first few, because there may be thousands. */
export function warningAboutTasks(
  { code, says, advice, namesTasks, ...overrides }: WarningWording,
  tasks: readonly { readonly id: string; readonly name?: string; readonly error: string }[],
): Warning {
  const ids = tasks.map(({ id }) => id);
  const names = tasks.map(({ id, name = id }) => name).sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));

  const lead = summaryLead(says, tasks.length);
  const summary = namesTasks ? `${lead}: ${fewNames(names)}` : lead;
  if (advice === undefined) return { ...finding(code, ids, summary), ...overrides, names };

  const withErrors = tasks.map(({ id, error }) => (error === '' ? id : `${id} (${error})`));
  const details = `: ${fewNames(withErrors)}; ${advice}`;
  return { ...warning(code, ids, summary, details), ...overrides, names };
}

function summaryLead(says: Wording['says'], taskCount: number): string {
  if (typeof says === 'string') return says;

  const [singular, plural] = says;
  return taskCount === 1 ? `1 task ${singular}` : `${taskCount} tasks ${plural}`;
}

function shortened(error: string): string {
  return error.length > longestError ? `${error.slice(0, longestError)}…` : error;
}

/** Whether a point that reached the task could raise an alert, as far as is known. */
export function raisesAlerts({ record, findings }: JudgedTask): boolean {
  const blocking: readonly Cause[] = ['stopped', 'failing', 'query-unanswered', 'misdated'];
  return record.isEnabled && record.hasAlerts && !findings.some(({ cause }) => blocking.includes(cause));
}

/** Whether the task selects data from outside at present. */
export function isFed({ record, findings }: JudgedTask): boolean {
  const lacksData = findings.some(({ state }) => state === 'overdue' || state === 'blind');
  return record.intake === 'selected' && record.source === null && !record.isInternal && !lacksData;
}

/** Whether a finding needs somebody's attention. */
export function isTroubled({ state, cause }: { readonly state: string; readonly cause: string }): boolean {
  return troubledStates.some((one) => one === state) || cause === 'needed' || cause === 'source-paused';
}

/** Whether one of the task's receivers can send, and is not silenced. */
function isHeard({ record }: JudgedTask): boolean {
  return record.receivers?.some(({ silence, route }) => silence === 'none' && isSetUp(route)) === true;
}

/** Counts the tasks by their health, for the field `tasks` of a member's report. */
export function countTasks(tasks: readonly JudgedTask[]) {
  const running = tasks.filter(({ record }) => record.isEnabled && record.hasAlerts && record.stop === null);
  const fed = running.filter(isFed);
  const heard = fed.filter((task) => raisesAlerts(task) && isHeard(task));
  const unwired = running.filter(({ record }) => record.receivers?.length === 0);
  const byState = grouped(tasks, ({ findings }) => findings[0].state);

  return {
    running: running.length,
    fed: fed.length,
    heard: heard.length,
    states: Object.fromEntries(taskStates.map((state) => [state, byState.get(state)?.length ?? 0])),
    unwired: unwired.slice(0, mostListed).map(({ id }) => id),
  };
}

/** Warns of the tasks that keep ever more groups. `growthOf` gives the numbers of groups for such a task. */
export function growthWarnings(
  tasks: readonly Pick<JudgedTask, 'id' | 'name'>[],
  growthOf: (id: string) => { readonly from: number; readonly to: number } | undefined,
): readonly Warning[] {
  const growing = tasks.flatMap((task) => {
    const growth = growthOf(task.id);
    return growth === undefined ? [] : { ...task, error: `from ${growth.from} to ${growth.to}` };
  });
  if (growing.length === 0) return [];

  const wording: WarningWording = {
    code: 'task-growing',
    says: ['is keeping ever more groups', 'are keeping ever more groups'],
    advice: 'add |barrier().idle(6h).delete(TRUE) after each groupBy, or group by tags with fewer values',
  };
  return [warningAboutTasks(wording, growing)];
}
