/** What the app has found out about a server that doesn't judge its own tasks: an original, or a member before 0.10.0. */
import { z } from 'zod';
import { taskFindings } from '../../member/api/task-health.ts';
import { shownReport } from './verdict/report.ts';

const surveyedTask = z.object({
  id: z.string(),
  /** The name of a rule that Chronograf has made, or else the ID. */
  name: z.string(),
  findings: taskFindings,
  /** True if it has had data, but none since the app began to watch. The counters don't say how long ago that was. */
  isInputUnseen: z.boolean().exactOptional(),
  /** Equal on two servers that have the same script, vars and databases. Empty if they have not been read. */
  digest: z.string(),
  changedAt: z.number(),
  /** Such as `telegraf.autogen`. */
  databases: z.array(z.string()),
  /** The kinds of the handlers that send its alerts. */
  services: z.array(z.string()),
  hasOwnHandlers: z.boolean(),
});

export const survey = z.object({
  isOriginal: z.boolean(),
  /** Why the last reading has failed, or is incomplete. The rest may then be from an earlier one, or empty. */
  error: z.string().nullable(),
  tasks: z.array(surveyedTask),
  warnings: shownReport.shape.warnings,
  unlisted: z.number(),
  /**
   * Only an original is asked for these. The start is an estimate. `databases` has the points a second that each one
   * gets. Without `[stats]`, that is null until the second reading.
   */
  server: z
    .object({
      version: z.string(),
      startedAt: z.number().nullable(),
      databases: z.record(z.string(), z.number()).nullable(),
    })
    .nullable(),
  /** Why its subscriptions in InfluxDB can't be checked. */
  influxError: z.string().nullable(),
});

export type Survey = z.infer<typeof survey>;
export type SurveyedTask = z.infer<typeof surveyedTask>;

export const isEnabled = ({ findings }: SurveyedTask): boolean => findings[0]?.state !== 'off';
export const isWorking = (task: SurveyedTask): boolean => isEnabled(task) && task.findings[0]?.state !== 'broken';

/** Null if the server has not said. */
export function pointsPerSecond(found: Survey | undefined): number | null {
  const rates = found?.server?.databases;
  return rates ? Object.values(rates).reduce((sum, rate) => sum + rate, 0) : null;
}

/** How many of the enabled tasks on these servers use each database or service. The most used comes first. */
export function usesOf(
  surveys: readonly Survey[],
  what: 'databases' | 'services',
): readonly (readonly [string, number])[] {
  const enabled = surveys.flatMap(({ tasks }) => tasks).filter(isEnabled);
  return tasksBy(enabled, what).map(([name, { size }]) => [name, size]);
}

/** The IDs of the tasks that use each database or service. The most used comes first. */
export function tasksBy(
  tasks: readonly Pick<SurveyedTask, 'id' | 'databases' | 'services'>[],
  what: 'databases' | 'services',
): readonly (readonly [string, ReadonlySet<string>])[] {
  const users = new Map<string, Set<string>>();
  for (const task of tasks) {
    for (const name of task[what]) users.set(name, (users.get(name) ?? new Set<string>()).add(task.id));
  }
  return [...users].sort(([nameA, a], [nameB, b]) => b.size - a.size || nameA.localeCompare(nameB));
}

/** What these originals don't show, in sentences. */
export function unseenTexts(surveys: readonly Survey[]): readonly string[] {
  const reasons = new Set(surveys.flatMap(({ influxError }) => influxError ?? []));
  return [
    'InfluxData’s Kapacitor does not report whether an alert has arrived. Only a test message shows that a service works.',
    ...Array.from(reasons, (reason) => `The subscriptions were not checked, because ${reason.replace(/\.$/, '')}.`),
  ];
}
