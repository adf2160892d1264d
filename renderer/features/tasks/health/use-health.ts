/** Gathers what the members say about each task, and diagnoses it. */
import { useMemo } from 'react';
import type { Firing } from '../../../../member/api/firing-account.ts';
import { grouped } from '../../../../member/base/grouped.ts';
import { belongsAt } from '../../../../member/base/placement.ts';
import { firingLists, useFiring } from '../../../shared/alerts/use-firing.ts';
import { backlogReport, backlogRows } from '../../../shared/api/backlogs.ts';
import { catalogs as catalogLists, useCatalogs, type Catalog } from '../../../shared/api/catalog.ts';
import { loadedDefinitions, notReported } from '../loaded-definitions.ts';
import { taskFigures, type TaskFigures } from '../task-figures.ts';
import { taskDetail, taskPath, type ListedTask } from '../../../shared/api/tasks.ts';
import { topicList, topicsPath } from '../../../shared/api/topics.ts';
import { useEachLive, useLive, useLivePaths, type Live } from '../../../shared/api/use-live.ts';
import { useLives, useValues } from '../../../shared/api/use-source.ts';
import { useHost, useLacks } from '../../../shared/app/lab-context.tsx';
import { factsOf, isFromChronograf, type TaskFacts } from '../../../shared/tasks/task-facts.ts';
import { wallNow } from '../../../ui/clock.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { taskRows, type TaskRow } from '../task-rows.ts';
import { diagnose, type Diagnosis } from './diagnosis.ts';
import { reportsOn, taskWarnings } from './task-reports.ts';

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
}

const slowly = { everyMs: 10_000 };
/** The text of an error takes a request of its own, so only this many are read. */
const mostErrorTexts = 10;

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
    ...useLives(firingLists, useFiring().members).values(),
    ...[...useLives(loadedDefinitions, members).values()].filter(({ value }) => value !== notReported),
  ]);
}

/** `rows` is null until a member's tasks have been read. `deliveryReadAt` adds to `useOldestReading`. */
export function useHealth(members: readonly string[]): { rows: readonly HealthRow[] | null; deliveryReadAt: number } {
  const { delivery, readAt } = useDelivery(members);
  const rows = useRows(members, delivery);
  const isExercise = useHost(({ exercise }) => exercise !== undefined);
  const shown = useMemo(() => (isExercise ? rows && rows.map(withoutDiagnoses) : rows), [isExercise, rows]);
  return { rows: shown, deliveryReadAt: readAt };
}

function withoutDiagnoses(row: HealthRow): HealthRow {
  return { ...row, diagnoses: [{ kind: 'unknown', text: 'A task’s problems are hidden in an exercise.' }] };
}

function useRows(
  members: readonly string[],
  delivery: ReturnType<typeof useDelivery>['delivery'],
): readonly HealthRow[] | null {
  const [catalogs, figures, loaded] = [
    useCatalogs(members),
    useValues(taskFigures, members),
    useValues(loadedDefinitions, members),
  ];
  const rows = useMemo(() => taskRows(new Map(Array.from(catalogs, ([name, { tasks }]) => [name, tasks]))), [catalogs]);
  const { alerts, capable } = useFiring();
  const lastErrors = useLastErrors(figures, capable);
  const addresses = useAddresses();
  const warnings = useStable(taskWarnings(useHost((host) => host.members)));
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
    const inline = grouped(delivery.inline, (topic) => topic.split(':')[1]);
    const handled = new Set(delivery.handled);
    return rows.map((row): HealthRow => {
      const { id, model } = row;
      const facts = factsOf(model);
      const own = new Map<string, TaskFigures>();
      for (const [member, all] of figures) for (const one of [all.get(id) ?? []].flat()) own.set(member, one);
      const topics = [...facts.topics, ...(inline.get(id) ?? [])];
      const isDeaf = delivery.handled !== null && !inline.has(id) && !topics.some((topic) => handled.has(topic));
      const diagnoses = diagnose({
        row,
        facts,
        members: read.filter((name) => belongsAt(model.members ?? [], addresses[name] ?? name)),
        stops: new Map(stops.get(id)?.map(({ member, error }) => [member, error])),
        figures: own,
        lastError: lastErrors[id] ?? null,
        failingHandler: delivery.failing.find(({ topic }) => topics.includes(topic)) ?? null,
        deafTopics: isDeaf ? facts.topics : [],
        reported: reportsOn(
          { id, topics, isFed: [...own.values()].some(({ recent }) => (recent?.input ?? 0) > 0) },
          warnings,
        ),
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
        source: owned.has(id) ? '[load] folder' : sourceOf(model, catalog),
        stoppedOn: stops.get(id)?.map(({ member }) => member) ?? [],
        pointsPerSecond: rates.length === 0 || model.type === 'batch' ? null : Math.max(...rates),
        errors: worst?.errors ?? null,
        worstNode: worst?.worstNode ?? null,
        firing: firing && (firing.get(id) ?? []),
      };
    });
  }, [addresses, alerts, capable, catalogs, delivery, figures, lastErrors, loaded, rows, warnings]);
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

/** `handled` has the topics with handlers, or is null if that is unknown. `inline` has the topics of scripts' own handlers. */
function useDelivery(members: readonly string[]) {
  const ours = useLacks('alerts') ? [] : members;
  const reports = [...useEachLive(ours, '/cluster/topics', backlogReport, slowly)];
  const list = useLive(ours[0] ?? null, topicsPath, topicList, slowly);
  const listed = list.value?.topics;
  const topics = useHost((host) => host.topics);
  const backlogs = backlogRows(
    new Map(reports.flatMap(([member, { value }]) => (value === null ? [] : [[member, value]]))),
  );
  const isKnown =
    listed !== undefined &&
    listed.every(({ id }) => id.startsWith('main:') || topics.some(({ topic }) => topic === id));
  const delivery = useStable({
    failing: backlogs.flatMap(({ state, topic, handler, lastError }) =>
      state === 'failing' ? [{ topic, handler, error: lastError?.text ?? '' }] : [],
    ),
    handled: isKnown ? topics.filter(({ handlers }) => handlers > 0).map(({ topic }) => topic) : null,
    inline: listed?.map(({ id }) => id).filter((id) => id.startsWith('main:')) ?? [],
  });
  return { delivery, readAt: oldestOf([list, ...reports.map(([, live]) => live)]) };
}

/** By task ID. They are read from the first member on which any task has errors. */
function useLastErrors(
  figures: ReadonlyMap<string, ReadonlyMap<string, TaskFigures>>,
  capable: readonly string[],
): Readonly<Record<string, string>> {
  const { member, tasks } = useMemo(() => {
    const each = capable.map((name) => ({
      member: name,
      tasks: [...(figures.get(name) ?? [])].filter(([, { errors }]) => errors > 0).slice(0, mostErrorTexts),
    }));
    return each.find((one) => one.tasks.length > 0) ?? { member: null, tasks: [] };
  }, [capable, figures]);
  const details = useLivePaths(
    member,
    tasks.map(([id]) => taskPath(id)),
    taskDetail,
    { everyMs: 30_000 },
  );
  return useStable(
    Object.fromEntries(
      tasks.flatMap(([id, { worstNode }]) => {
        const error = details.get(taskPath(id))?.value?.['last-errors']?.[worstNode ?? '']?.error;
        return error === undefined ? [] : [[id, error]];
      }),
    ),
  );
}
