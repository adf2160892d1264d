/** How the window words a problem and its consequences. The members' own words are for a log. */
import type { HostState, LabMember } from '../../../electron/contract/state.ts';
import type { RootProblem } from '../../../electron/contract/verdict/folding.ts';
import { tasksOf, type Problem } from '../../../electron/contract/verdict/problem.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { counted, figure } from './words.ts';

/** A member names no more subjects than this in one warning. */
const mostSubjects = 100;

export const stoppedDataCodes: ReadonlySet<string> = new Set(['no-data', 'data-overdue']);

export function problemTitle({ code, text, subjects: [name] }: Problem): string {
  if (code !== 'influxdb-unreachable' || name === undefined) return text.replace(/\.$/, '');
  return name === 'default' ? 'InfluxDB can’t be reached' : `InfluxDB “${name}” can’t be reached`;
}

export interface AffectedTasks {
  readonly ids: readonly string[];
  /** True if there may be more than the members have named. */
  readonly isPartial: boolean;
}

export function affectedTasks(problems: readonly Problem[]): AffectedTasks {
  return {
    ids: [...new Set(problems.flatMap(tasksOf))],
    isPartial: problems.some(({ subjects }) => subjects.length >= mostSubjects),
  };
}

export function taskCountText({ ids, isPartial }: AffectedTasks): string {
  return isPartial ? `${figure(ids.length)}+ tasks` : counted(ids.length, 'task');
}

/** The consequences of an InfluxDB outage that leave a task without data. */
export function starvedBy({ code, consequences }: RootProblem): readonly Problem[] {
  return code === 'influxdb-unreachable' ? consequences.filter((problem) => problem.code !== 'output-lost') : [];
}

/** If no member reaches InfluxDB, the headline counts the tasks that this has left without data. */
export function causeHeadline(cause: RootProblem, { members }: Pick<HostState, 'members'>): string {
  const isEverywhere = members.every(({ name, process }) => process !== 'running' || cause.members.includes(name));
  if (cause.code !== 'influxdb-unreachable' || !isEverywhere) return cause.headline;

  const { ids, isPartial } = affectedTasks(starvedBy(cause));
  if (ids.length === 0)
    return cause.consequences.length === 0 ? `${problemTitle(cause)}, so tasks may get no data.` : cause.headline;

  const total = Math.max(ids.length, ...members.map(countMemberTasks));
  const share = `${isPartial ? 'at least ' : ''}${figure(ids.length)} of ${counted(total, 'task')}`;
  return `${problemTitle(cause)}, so ${share} ${ids.length === 1 ? 'gets' : 'get'} no data.`;
}

export function countMemberTasks({ survey, report }: LabMember): number {
  return survey?.tasks.length ?? Object.values(report?.tasks?.states ?? {}).reduce((sum, count) => sum + count, 0);
}

export interface ConsequenceGroup {
  readonly title: string;
  readonly problems: readonly [Problem, ...Problem[]];
}

/** The sources whose data has stopped share one line. */
export function groupConsequences(consequences: readonly Problem[]): readonly ConsequenceGroup[] {
  const groups = grouped(consequences, (problem) => (problem.code === 'no-data' ? problem.code : problem));

  return Array.from(groups.values(), (problems) => {
    const [first] = problems;
    const sourceCount = new Set(problems.map(({ facts }) => facts?.source)).size;

    if (sourceCount > 1) return { title: `Data has stopped in ${sourceCount} databases`, problems };
    return { title: first.facts?.unit === 'query' ? 'Queries fail' : problemTitle(first), problems };
  });
}
