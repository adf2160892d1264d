/** Gathers what the members say about each task, and diagnoses it. */
import { useMemo } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import type { ReportedReceiver } from '../../../../member/api/task-health.ts';
import { grouped } from '../../../../member/base/grouped.ts';
import { belongsAt } from '../../../../member/base/placement.ts';
import { firingLists, useFiring } from '../../../shared/alerts/use-firing.ts';
import { catalogs as catalogLists, useCatalogs, type Catalog } from '../../../shared/api/catalog.ts';
import { useScriptSharing } from '../editor/use-script-sharing.ts';
import { loadedDefinitions, notReported } from '../loaded-definitions.ts';
import { taskFigures, type TaskFigures } from '../../../shared/api/task-figures.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useAnswering, type Live } from '../../../shared/api/use-live.ts';
import { useLives, useValues } from '../../../shared/api/use-source.ts';
import { useHost, useLacks } from '../../../shared/app/lab-context.tsx';
import { factsOf, type TaskFacts } from '../../../shared/tasks/task-facts.ts';
import { wallNow } from '../../../ui/clock.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { taskRows, type TaskRow } from '../task-rows.ts';
import { diagnose, type Diagnosis } from './diagnosis.ts';
import { useFindings, useFindingsSource, useJudging } from './use-findings.ts';
import { isFromChronograf } from '../../../../member/base/rule-name.ts';

export interface HealthRow extends TaskRow {
  readonly key: string;
  readonly facts: TaskFacts;
  readonly diagnoses: readonly [Diagnosis, ...Diagnosis[]];
  readonly source: string;
  readonly stoppedOn: readonly string[];
  /** These are the highest of all members, or null if they are unknown. */
  readonly pointsPerSecond: number | null;
  readonly errors: number | null;
  readonly worstNode: string | null;
  /** Null if the members don't say which task has raised an alert. */
  readonly firing: readonly Firing[] | null;
  /** Where the members say that it sends. Only a login that can't see the script asks them. */
  readonly reportedReceivers: readonly ReportedReceiver[] | null;
}

export const loadSource = '[load] folder';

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
  return useMemo(() => (isExercise ? rows && rows.map(withoutDiagnoses) : rows), [isExercise, rows]);
}

function withoutDiagnoses(row: HealthRow): HealthRow {
  return { ...row, diagnoses: [{ kind: 'unknown', text: 'A task’s problems are hidden in an exercise.' }] };
}

function useRows(members: readonly string[]): readonly HealthRow[] | null {
  const [catalogs, figures, loaded] = [
    useCatalogs(members),
    useValues(taskFigures, members),
    useValues(loadedDefinitions, members),
  ];
  const rows = useMemo(() => taskRows(new Map(Array.from(catalogs, ([name, { tasks }]) => [name, tasks]))), [catalogs]);
  const { alerts, capable } = useFiring();
  const [addresses, sharesHandlers] = [useAddresses(), useScriptSharing()];
  const [findings, answering, areOriginals] = [useFindings(), useAnswering(), useLacks('alerts')];
  return useMemo(() => {
    if (catalogs.size === 0) return null;
    const firing = alerts !== null && capable.length > 0 ? grouped(alerts, ({ task }) => task) : null;
    const owned = grouped(
      [...loaded.values()].flat().filter(({ kind }) => kind === 'task'),
      ({ id }) => id,
    );
    const stopped = [...catalogs].flatMap(([member, { tasks }]) =>
      tasks.filter(({ error }) => error !== '').map(({ id, error }) => ({ member, id, error })),
    );
    const [stops, read, [catalog]] = [grouped(stopped, ({ id }) => id), [...catalogs.keys()], catalogs.values()];
    const away = answering.length === 0 ? [] : read.filter((name) => !answering.includes(name));
    return rows.map((row): HealthRow => {
      const { id, model } = row;
      const facts = factsOf(model);
      const own = new Map<string, TaskFigures>();
      for (const [member, all] of figures) for (const one of [all.get(id) ?? []].flat()) own.set(member, one);
      const reports = [...findings.values()].flatMap(({ tasks }) => tasks.get(id) ?? []);
      const diagnoses = diagnose({
        row,
        facts,
        members: read.filter((name) => belongsAt(model.members ?? [], addresses[name] ?? name)),
        away,
        findings: new Map(
          [...findings]
            .map(([member, all]) => [member, all.tasks.get(id)?.health ?? []] as const)
            .filter(([, { length }]) => length > 0),
        ),
        isInputUnseen: reports.some(({ isInputUnseen }) => isInputUnseen),
        areOriginals,
        sharesHandlers,
        isEditedSinceLoad: owned.get(id)?.some(({ edited }) => edited) === true,
        now: wallNow(),
      });
      const [worst] = [...own.values()].sort((a, b) => b.errors - a.errors);
      const rates = [...own.values()].flatMap(({ recent }) =>
        recent === null ? [] : [(1_000 * recent.input) / recent.ms],
      );
      return {
        ...row,
        key: id,
        facts,
        diagnoses,
        source: owned.has(id) ? loadSource : sourceOf(model, catalog),
        stoppedOn: stops.get(id)?.map(({ member }) => member) ?? [],
        pointsPerSecond: rates.length === 0 || model.type === 'batch' ? null : Math.max(...rates),
        errors: worst?.errors ?? null,
        worstNode: worst?.worstNode ?? null,
        firing: firing && (firing.get(id) ?? []),
        reportedReceivers: reports.find(({ receivers }) => receivers)?.receivers ?? null,
      };
    });
  }, [addresses, alerts, answering, areOriginals, capable, catalogs, figures, findings, loaded, rows, sharesHandlers]);
}

/** The `host:port` of each member's API, by the member's name. */
function useAddresses(): Readonly<Record<string, string>> {
  const members = useHost((host) => host.members);
  return useStable(Object.fromEntries(members.map(({ name, api }) => [name, api.replace(/^\w+:\/\/|\/.*/g, '')])));
}

function sourceOf({ id, script, 'template-id': template }: ListedTask, catalog: Catalog | undefined): string {
  if (isFromChronograf(id)) return 'Chronograf';
  if (template) return `Template: ${template}`;
  const twin = template === undefined ? catalog?.templates.find((one) => one.script === script) : undefined;
  return twin === undefined ? 'Script' : `Like template ${twin.id}`;
}
