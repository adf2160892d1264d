/** Reads the findings about each task's health: from a member that judges its own, or else from the app's survey of it. */
import { useMemo } from 'react';
import type { Reading } from '../../../../electron/contract/firing.ts';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { listTasks } from '../../../../member/api/routes/tasks.ts';
import type { ReportedReceiver, TaskFindings } from '../../../../member/api/task-health.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { catalogs, type Catalog } from '../../../shared/api/catalog.ts';
import type { Source } from '../../../shared/api/source.ts';
import { useLives, usePicked, useValues } from '../../../shared/api/use-source.ts';
import { useHost, useMemberNames } from '../../../shared/app/lab-context.tsx';
import type { Live } from '../../../shared/query/live.ts';
import { hasHiddenScript } from '../../../shared/tasks/task-facts.ts';
import { useStable } from '../../../ui/use-stable.ts';

interface TaskReport {
  readonly id: string;
  readonly health: TaskFindings;
  readonly isInputUnseen?: boolean | undefined;
  readonly receivers?: readonly ReportedReceiver[] | null | undefined;
}

export interface Findings {
  /** By the task's ID. */
  readonly tasks: ReadonlyMap<string, TaskReport>;
}

function toFindings(tasks: readonly TaskReport[]): Findings {
  return { tasks: new Map(tasks.map((task) => [task.id, task])) };
}

async function fetchFindings({ get }: Reading) {
  const list = await get(listTasks({ fields: ['health'] }));
  return list.ok ? ok(toFindings(list.value.tasks)) : list;
}

async function fetchWithReceivers({ get }: Reading) {
  const list = await get(listTasks({ fields: ['health', 'receivers'] }));
  return list.ok ? ok(toFindings(list.value.tasks)) : list;
}

/** More tasks are read less often. */
const everyMs = (value: Findings | null): number => Math.min(10_000, 2_000 + 12 * (value?.tasks.size ?? 0));
const plainFindings: Source<Findings> = { name: 'findings', read: fetchFindings, everyMs };
const findingsWithReceivers: Source<Findings> = { name: 'findings-with-receivers', read: fetchWithReceivers, everyMs };

/** If the login can't see the scripts, only the members can say where a task sends. */
export function useFindingsSource(): Source<Findings> {
  const areHidden = usePicked(catalogs, useMemberNames(), hidesScripts, { isPassive: true });
  return [...areHidden.values()].includes(true) ? findingsWithReceivers : plainFindings;
}

/** A member's first task stands for all of its tasks. */
function hidesScripts({ value }: Live<Catalog>): boolean {
  return value?.tasks.slice(0, 1).some(hasHiddenScript) === true;
}

/** Whether no member of a connection responds. */
function useIsLost(): boolean {
  return useHost(
    ({ connection, members }) => connection !== null && members.every(({ process }) => process !== 'running'),
  );
}

/** The members whose findings count: those that respond, or all of them while the connection is lost. */
function useReporting(): readonly LabMember[] {
  const members = useHost((host) => host.members);
  return useIsLost() ? members : members.filter(({ process }) => process === 'running');
}

/** The members whose findings count, and that judge their own tasks. Only those report the tasks' states. */
export function useJudging(): readonly string[] {
  const judging = useReporting().filter(({ report }) => Boolean(report?.tasks?.states));
  return useStable(judging.map(({ name }) => name));
}

/** The members whose findings count, and that the app has surveyed without an error. */
function useSurveyed(): readonly LabMember[] {
  return useReporting().filter(({ survey }) => survey?.error === null);
}

/** While the connection is lost: when the oldest of the findings that are still shown was read. Otherwise null. */
export function useKeptFindingsAt(): number | null {
  const isLost = useIsLost();
  const judging = useJudging();
  const surveyTimes = useSurveyed().flatMap(({ seenAt }) => seenAt ?? []);
  const lives = useLives(useFindingsSource(), isLost ? judging : [], { isPassive: true });
  const readTimes = [...lives.values()].flatMap(({ readAt }) => readAt ?? []);

  const times = [...surveyTimes, ...readTimes];
  return isLost && times.length > 0 ? Math.min(...times) : null;
}

/** By the member's name. One that does not respond is missing, unless none does. */
export function useFindings(): ReadonlyMap<string, Findings> {
  const judged = useValues(useFindingsSource(), useJudging());
  const surveyed = useStable(
    useSurveyed().map(({ name, survey }) => ({
      name,
      tasks: (survey?.tasks ?? []).map(({ id, findings, isInputUnseen }) => ({ id, health: findings, isInputUnseen })),
    })),
  );

  return useMemo(() => {
    // A member's own findings come last, so they replace those of its survey.
    const fromSurveys = surveyed.map(({ name, tasks }) => [name, toFindings(tasks)] as const);
    return new Map([...fromSurveys, ...judged]);
  }, [judged, surveyed]);
}
