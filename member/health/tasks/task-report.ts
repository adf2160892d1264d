/** Sums up the judged tasks of one member: as warnings, and as counts. */
import { fewNames } from '../../base/few-names.ts';
import { grouped } from '../../base/grouped.ts';
import { roleRank, type SendingRoute } from '../routes/route.ts';
import { finding, harmlessCause, warning, type Warning } from '../warnings/warning.ts';
import { isWarningCode, warningCodes } from '../warnings/warnings.ts';
import { causes, taskStates, troubledStates, unheardText, type Cause, type CauseRow, type Wording } from './causes.ts';
import type { Finding } from './judge.ts';
import type { TaskRecord } from './record.ts';
import { unusableName, unusableWarnings } from './unusable.ts';
import { distinctTopics } from './ways.ts';

export interface JudgedTask {
  readonly id: string;
  /** What people call it, if that is not its ID. */
  readonly name?: string;
  readonly record: TaskRecord;
  readonly findings: readonly [Finding, ...Finding[]];
  /** One of its nodes that has lost a receiver is CRITICAL. */
  readonly isCritical?: boolean;
}

type Worded = Omit<Wording, 'code'> & Pick<Warning, 'code' | 'cause' | 'severity'>;

const longestError = 200;
const mostListed = 100;

export function taskWarnings(tasks: readonly JudgedTask[]): readonly Warning[] {
  const all = tasks.flatMap((task) =>
    task.findings.flatMap((one) => {
      const { cause, error = '' } = one;
      const wording = wordingOf(task, one);
      const node = cause === 'failing' && error !== '' ? `${task.record.failures?.node}: ` : '';
      return wording === undefined
        ? []
        : {
            id: task.id,
            name: task.name ?? task.id,
            isCritical: task.isCritical,
            wording,
            error: node + shortened(error),
          };
    }),
  );
  all.sort((a, b) => warningCodes.indexOf(a.wording.code) - warningCodes.indexOf(b.wording.code));
  const alike = [...grouped(all, ({ wording }) => JSON.stringify(wording)).values()];
  const unheard = tasks.flatMap(({ record, findings }) =>
    record.isEnabled && findings.every(({ state }) => state !== 'cut') ? record.unheard : [],
  );
  return [
    ...unusableWarnings(tasks),
    ...alike.flatMap((own) =>
      own.slice(0, 1).map(({ wording }) => {
        const isCritical = wording.severity === 'warning' && own.some((task) => task.isCritical === true);
        return aboutTasks(isCritical ? { ...wording, severity: 'critical' } : wording, own);
      }),
    ),
    ...distinctTopics(unheard).map((one) =>
      finding(causes.unheard.warning.code, [one.topic], unheardText({ unheard: [one] })),
    ),
  ];
}

function wordingOf(task: JudgedTask, { cause, state, error }: Finding): Worded | undefined {
  const { id, name = id, record } = task;
  const row: CauseRow = causes[cause];
  const code = row.warning?.code ?? '';
  // A broken task gets no data to its alert, which is not worth a second line.
  const isExplained = (state === 'waiting' || state === 'quiet') && !raisesAlerts(task);
  if (!isWarningCode(code) || !row.wording || isExplained || !(record.hasAlerts || row.isOfAnyTask)) return undefined;
  const own = { code, ...row.wording(record, name) };
  if (cause === 'receiver-lost') return { ...own, ...alertForLoss(record) };
  const isOutage = cause === 'failing' && record.failures?.node.startsWith('query') === true && isNoAnswer(error);
  return isOutage ? { ...own, cause: { code: 'influxdb-unreachable' } } : own;
}

/** Only a loss that is certain raises an alert. A receiver that can't send explains it, if it is as good as the lost one. */
function alertForLoss({ shortfalls: [worst], unusable }: TaskRecord): Pick<Warning, 'cause' | 'severity'> {
  if (worst === undefined) return {};
  const isAsGood = ({ end }: SendingRoute): boolean => roleRank(end.destination.role) >= roleRank(worst.before.role);
  const explaining = unusable.find(({ route }) => isAsGood(route));
  return {
    severity: worst.kind === 'cut' ? 'warning' : 'none',
    ...(explaining && { cause: { code: 'handler-unusable', name: unusableName(explaining.route) } }),
  };
}

/** An answer with a status below 500 shows that InfluxDB is there. */
function isNoAnswer(error: string | undefined): boolean {
  return !/ [1-4]\d\d$/.test(harmlessCause(error) ?? ' 400');
}

/** One warning about these tasks. It names only the first few, because there may be thousands. */
export function aboutTasks(
  { code, says, advice, namesTasks, ...rest }: Worded,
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
    record.receivers?.some(({ silence, route }) => silence === 'none' && route.end.obstacle === null) === true;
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
    : [
        aboutTasks(
          { code: 'task-growing', says: ['is keeping ever more groups', 'are keeping ever more groups'], advice },
          growing,
        ),
      ];
}
