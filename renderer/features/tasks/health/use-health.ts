/** Gathers what the members say about each task, and diagnoses it. */
import { useMemo } from 'react';
import { firingLists, useFiring } from '../../../shared/alerts/use-firing.ts';
import { catalogs as catalogLists, useCatalogs } from '../../../shared/api/catalog.ts';
import { useTaskCosts } from '../../../shared/api/task-costs.ts';
import { taskFigures } from '../../../shared/api/task-figures.ts';
import { useLastHeard } from '../../../shared/api/use-live.ts';
import { useLives, useValues } from '../../../shared/api/use-source.ts';
import { useHasOriginalApi, useHost, useMemberNames } from '../../../shared/app/lab-context.tsx';
import type { Live } from '../../../shared/query/live.ts';
import { dayAndTime } from '../../../state/selectors/words.ts';
import { wallNow } from '../../../ui/clock.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { useScriptSharing } from '../editor/use-script-sharing.ts';
import { loadedDefinitions, notReported } from '../loaded-definitions.ts';
import { taskRows, withStrandedTasks } from '../task-rows.ts';
import { asKnownAt } from './diagnosis.ts';
import { healthRows, type HealthRow } from './health-rows.ts';
import { useFindings, useFindingsSource, useJudging, useKeptFindingsAt } from './use-findings.ts';

/** Infinite if none has been read. */
const oldestOf = (lives: readonly Live<unknown>[]): number =>
  Math.min(...lives.map(({ readAt }) => readAt ?? Infinity));

/**
 * When the oldest of the shared readings behind the rows was taken. Each is polled at its own pace, and keeps its last
 * value after a failure. The caller renders after every reading.
 */
export function useOldestReading(members: readonly string[]): number {
  return oldestOf([
    ...useLives(catalogLists, members).values(),
    ...useLives(taskFigures, members).values(),
    ...useLives(useFindingsSource(), useJudging()).values(),
    ...useLives(firingLists, useFiring().members).values(),
    ...[...useLives(loadedDefinitions, members).values()].filter(({ value }) => value !== notReported),
  ]);
}

/** Null until a member's tasks have been read. */
export function useHealth(members: readonly string[]): readonly HealthRow[] | null {
  const rows = useRows(members);
  const isExercise = useHost(({ exercise }) => exercise !== undefined);

  // Null unless the connection is lost. The diagnoses then say how old they are.
  const keptAt = useKeptFindingsAt();

  return useMemo(() => {
    if (rows === null) return null;
    if (isExercise) return rows.map(withoutDiagnoses);
    return keptAt === null ? rows : rows.map((row) => withTime(row, keptAt));
  }, [isExercise, keptAt, rows]);
}

function withTime(row: HealthRow, at: number): HealthRow {
  const [worst, ...others] = row.diagnoses;
  const time = dayAndTime(at, wallNow());
  return { ...row, diagnoses: [asKnownAt(worst, time), ...others.map((other) => asKnownAt(other, time))] };
}

function withoutDiagnoses(row: HealthRow): HealthRow {
  return { ...row, diagnoses: [{ kind: 'unknown', text: 'A task’s problems are hidden in an exercise.' }] };
}

function useRows(members: readonly string[]): readonly HealthRow[] | null {
  const catalogs = useCatalogs(members);
  const heard = useLastHeard();
  const all = useMemberNames();
  const away = useMemo(() => all.filter((name) => !heard.includes(name)), [all, heard]);
  const leftOut = useCatalogs(all.filter((name) => !members.includes(name)));

  // A lost member's last counters would pass for the current ones.
  const figures = useValues(taskFigures, heard);
  const costs = useTaskCosts().shares;
  const loaded = useValues(loadedDefinitions, members);
  const { incidents: alerts, capable: membersWithAlertApi } = useFiring();
  const addresses = useAddresses();
  const sharesHandlers = useScriptSharing();
  const findings = useFindings();

  const areOriginals = useHasOriginalApi();

  const rows = useMemo(() => taskRows(withStrandedTasks(catalogs, leftOut)), [catalogs, leftOut]);
  const namesTasks = membersWithAlertApi.length > 0;

  return useMemo(() => {
    if (catalogs.size === 0) return null;

    const readings = {
      catalogs,
      figures,
      costs,
      loaded,
      findings,
      alerts,
      namesTasks,
      addresses,
      away,
      areOriginals,
      sharesHandlers,
    };

    return healthRows(rows, readings, wallNow());
  }, [
    addresses,
    alerts,
    away,
    areOriginals,
    catalogs,
    costs,
    figures,
    findings,
    loaded,
    namesTasks,
    rows,
    sharesHandlers,
  ]);
}

/** The `host:port` of each member's API, by the member's name. */
function useAddresses(): Readonly<Record<string, string>> {
  const members = useHost((host) => host.members);
  return useStable(Object.fromEntries(members.map(({ name, api }) => [name, api.replace(/^\w+:\/\/|\/.*/g, '')])));
}
