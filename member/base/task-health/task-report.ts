/** Sums up the judged tasks of one member: as warnings, and as counts. */
import { fewNames } from '../few-names.ts';
import { grouped } from '../grouped.ts';
import { finding, warning, type Warning } from '../warning.ts';
import { warningCodes, type WarningCode } from '../warnings.ts';
import { taskStates, troubledStates, type Cause, type Finding } from './judge.ts';
import type { TaskRecord } from './record.ts';

export interface JudgedTask {
  readonly id: string;
  /** What people call it, if that is not its ID. */
  readonly name?: string;
  readonly record: TaskRecord;
  readonly findings: readonly [Finding, ...Finding[]];
}

/** Tasks with equal wordings share one warning. */
interface Wording extends Pick<Warning, 'impact' | 'remedy'> {
  readonly code: WarningCode;
  /** A whole summary, or what follows "1 task" and what follows "2 tasks". */
  readonly says: string | readonly [one: string, several: string];
  /** Set if `/health` lists the warning. It follows the tasks and their errors. */
  readonly advice?: string;
  /** For a code whose other warnings are not about single tasks. */
  readonly namesTasks?: true;
}

const is = (what: string) => [`is ${what}`, `are ${what}`] as const;
const has = (what: string) => [`has ${what}`, `have ${what}`] as const;
const orIntended = 'If it is meant to be so, choose That is intended, or run kapacitor-lab intended.';
const longestError = 200;
const mostListed = 100;

const ofAnyTask: Partial<Record<Cause, (task: JudgedTask) => Wording>> = {
  stopped: () => ({ code: 'task-stopped', says: is('stopped with an error'), advice: 'correct the script and reload' }),
  failing: ({ record }) => ({ code: 'task-failing', ...aboutFailures(record) }),
  overdue: () => ({ code: 'data-overdue', says: is('missing expected data'), advice: 'check the writers' }),
  'query-unanswered': () => ({ code: 'query-unanswered', says: is('waiting for an answer from InfluxDB') }),
  misdated: () => ({ code: 'points-from-1970', says: is('getting points that are dated 1970') }),
  'output-lost': () => ({ code: 'output-lost', says: is('losing every write to InfluxDB') }),
};

/** These count only for tasks with alerts. A refusal and a gap have warnings of their own, about a handler and a database. */
const ofRules: typeof ofAnyTask = {
  'receiver-lost': ({ record: { unheard } }) => ({
    code: 'task-cut-off',
    says: ['has lost its last handler', 'have lost their last handler'],
    remedy: `Give ${unheard.length === 0 ? 'the script' : `the topic ${fewNames(unheard)}`} a handler, or correct the script. ${orIntended}`,
  }),
  'long-silence': () => ({
    code: 'task-cut-off',
    says: is('silenced completely, for over a day'),
    remedy: `End or narrow the silence. ${orIntended}`,
  }),
  'source-stopped': ({ record }) => ({ code: 'no-data', says: `the data for ${record.source?.name} has stopped` }),
  'behind-peers': () => blindness(has('had no data lately, while other members have')),
  blind: () => blindness(has('had no data for much longer than usual')),
  needed: ({ id, name = id, record }) => ({
    code: 'topic-unfed',
    says: `the task ${name} is disabled, so nothing feeds the topic ${record.unfed}`,
  }),
  disabled: () => ({ code: 'task-disabled', says: is('disabled') }),
  silenced: () => ({ code: 'task-silenced', says: is('silenced completely') }),
  'source-paused': ({ record }) => ({
    code: 'data-awaited',
    says: `the steady data for ${record.source?.name} has stopped`,
    remedy: `Check the writers, and InfluxDB's subscriptions. ${orIntended}`,
  }),
  waiting: idleness,
  quiet: idleness,
};

function blindness(says: Wording['says']): Wording {
  const remedy = `Check the writers, and the names of the measurement, its tags and its fields. ${orIntended}`;
  return { code: 'no-data', says, impact: 'risks', remedy, namesTasks: true };
}

function idleness({ record: { source, supply } }: JudgedTask): Wording {
  if (source === null)
    return { code: 'task-idle', says: has(`had no data ${supply === 'waiting' ? 'yet' : 'lately'}`) };
  const when = source.state === 'unwritten' ? 'since the start' : 'lately';
  return { code: 'data-awaited', says: `no data has come for ${source.name} ${when}`, impact: 'none' };
}

function aboutFailures({ failures }: TaskRecord): Omit<Wording, 'code'> {
  const { node = '', error = '' } = failures ?? {};
  const isQuery = node.startsWith('query');
  const what = isQuery
    ? /\b40[13]\b|auth/i.test(error)
      ? 'the login in [[influxdb]], and what it may read'
      : 'the query, and the address and login in [[influxdb]]'
    : /^http_post|autoscale/.test(node)
      ? 'the service that it calls'
      : 'the names and types of the fields';
  return {
    says: is(`failing on every ${isQuery ? 'query' : 'point'}`),
    advice: `check ${what}`,
    remedy: `Check ${what}. ${error === '' ? "The server's log" : 'kapacitor show TASK'} has the error.`,
  };
}

export function taskWarnings(tasks: readonly JudgedTask[]): readonly Warning[] {
  const all = tasks.flatMap((task) =>
    task.findings.flatMap(({ cause, state, error = '' }) => {
      // A broken task gets no data to its alert, which is not worth a second line.
      const isExplained = (state === 'waiting' || state === 'quiet') && !raisesAlerts(task);
      const wording = (ofAnyTask[cause] ?? (task.record.hasAlerts ? ofRules[cause] : undefined))?.(task);
      const node = cause === 'failing' && error !== '' ? `${task.record.failures?.node}: ` : '';
      return wording === undefined || isExplained ? [] : { ...task, wording, error: node + shortened(error) };
    }),
  );
  all.sort((a, b) => warningCodes.indexOf(a.wording.code) - warningCodes.indexOf(b.wording.code));
  const alike = [...grouped(all, ({ wording }) => JSON.stringify(wording)).values()];
  const unheard = tasks.flatMap(({ record, findings }) =>
    record.isEnabled && findings.every(({ state }) => state !== 'cut') ? record.unheard : [],
  );
  return [
    ...alike.flatMap((own) => own.slice(0, 1).map(({ wording }) => aboutTasks(wording, own))),
    ...Array.from(new Set(unheard), (topic) => finding('topic-unheard', [topic], `the topic ${topic} has no handler`)),
  ];
}

/** One warning about these tasks. It names only the first few, because there may be thousands. */
export function aboutTasks(
  { code, says, advice, namesTasks, ...rest }: Wording,
  tasks: readonly { readonly id: string; readonly name?: string; readonly error: string }[],
): Warning {
  const ids = tasks.map(({ id }) => id);
  const names = tasks.map(({ id, name = id }) => name).sort((a, b) => (a.toLowerCase() < b.toLowerCase() ? -1 : 1));
  const lead =
    typeof says === 'string' ? says : ids.length === 1 ? `1 task ${says[0]}` : `${ids.length} tasks ${says[1]}`;
  const summary = namesTasks ? `${lead}: ${fewNames(names)}` : lead;
  const named = tasks.map(({ id, error }) => (error === '' ? id : `${id} (${error})`));
  const made =
    advice === undefined ? finding(code, ids, summary) : warning(code, ids, summary, `: ${fewNames(named)}; ${advice}`);
  return { ...made, ...rest, names };
}

function shortened(error: string): string {
  return error.length > longestError ? `${error.slice(0, longestError)}…` : error;
}

/** Whether a point that reached it would be judged, as far as is known. */
export function raisesAlerts({ record, findings }: JudgedTask): boolean {
  const blocking: readonly Cause[] = ['stopped', 'failing', 'query-unanswered', 'misdated'];
  return record.isEnabled && record.hasAlerts && !findings.some(({ cause }) => blocking.includes(cause));
}

/** Whether it selects data from outside at present. */
export function isFed({ record, findings }: JudgedTask): boolean {
  const lacksData = findings.some(({ state }) => state === 'overdue' || state === 'blind');
  return record.intake === 'selected' && record.source === null && !record.isInternal && !lacksData;
}

export function isTroubled({ state, cause }: { readonly state: string; readonly cause: string }): boolean {
  return troubledStates.some((one) => one === state) || cause === 'needed' || cause === 'source-paused';
}

/** The field `tasks` of a member's report. */
export function taskCountsOf(tasks: readonly JudgedTask[]) {
  const running = tasks.filter(({ record }) => record.isEnabled && record.hasAlerts && record.stop === null);
  const fed = running.filter(isFed);
  const isHeard = ({ record }: JudgedTask): boolean =>
    record.receivers?.some(({ silence }) => silence === 'none') === true;
  const byState = grouped(tasks, ({ findings }) => findings[0].state);
  return {
    running: running.length,
    fed: fed.length,
    heard: fed.filter((task) => raisesAlerts(task) && isHeard(task)).length,
    states: Object.fromEntries(taskStates.map((state) => [state, byState.get(state)?.length ?? 0])),
    unwired: running.flatMap(({ id, record }) => (record.receivers?.length === 0 ? id : [])).slice(0, mostListed),
  };
}

/** `growthOf` gives the numbers of a task whose groups keep growing. */
export function growthWarnings(
  tasks: readonly Pick<JudgedTask, 'id' | 'name'>[],
  growthOf: (id: string) => { readonly from: number; readonly to: number } | undefined,
): readonly Warning[] {
  const growing = tasks.flatMap((task) => {
    const growth = growthOf(task.id);
    return growth === undefined ? [] : { ...task, error: `from ${growth.from} to ${growth.to}` };
  });
  const advice = 'add |barrier().idle(6h).delete(TRUE) after each groupBy, or group by tags with fewer values';
  return growing.length === 0
    ? []
    : [aboutTasks({ code: 'task-growing', says: is('keeping ever more groups'), advice }, growing)];
}
