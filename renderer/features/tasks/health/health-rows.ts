/** Joins what the members say about each task into its row. This module has no side effects. */
import type { Firing } from '../../../../member/api/firing-account.ts';
import { undoesEdits, type LoadedDefinition } from '../../../../member/api/loaded.ts';
import type { ReportedReceiver } from '../../../../member/api/task-health.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { belongsAt } from '../../../../member/base/cluster/placement.ts';
import { isFromChronograf } from '../../../../member/base/rules/rule-name.ts';
import type { Catalog } from '../../../shared/api/catalog.ts';
import type { TaskFigures } from '../../../shared/api/task-figures.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { factsOf, type TaskFacts } from '../../../shared/tasks/task-facts.ts';
import type { TaskRow } from '../task-rows.ts';
import { diagnose, type Evidence } from './diagnose.ts';
import type { Diagnosis } from './diagnosis.ts';
import { inferredAlerts, namedAlerts } from './task-alerts.ts';
import type { Findings } from './use-findings.ts';

/** A task with its problems, its counters and its open alerts. */
export interface HealthRow extends TaskRow {
  readonly key: string;
  readonly facts: TaskFacts;
  /** Worst first. */
  readonly diagnoses: readonly [Diagnosis, ...Diagnosis[]];
  /** What defines it, such as `Chronograf`. */
  readonly source: string;
  readonly stoppedOn: readonly string[];
  /** These are the highest of all members, or null if they are unknown. */
  readonly pointsPerSecond: number | null;
  /** Its share of one core. */
  readonly cost: number | null;
  readonly errors: number | null;
  readonly worstNode: string | null;
  /** Its open alerts. Null if they are unknown, which on an original includes that none is known to be its own. */
  readonly firing: readonly Firing[] | null;
  /** True if an original has an open alert that this task or another one may have raised. */
  readonly mayBeFiring: boolean;
  /** Where the members say that it sends. Only a login that can't see the script asks them. */
  readonly reportedReceivers: readonly ReportedReceiver[] | null;
}

/** Each map is by the member's name. */
interface Readings {
  readonly catalogs: ReadonlyMap<string, Catalog>;
  readonly figures: ReadonlyMap<string, ReadonlyMap<string, TaskFigures>>;
  readonly loaded: ReadonlyMap<string, readonly LoadedDefinition[]>;
  readonly findings: ReadonlyMap<string, Findings>;
  /** The open alerts. Null until they have been read. */
  readonly alerts: readonly Firing[] | null;
  /** By the task's ID. */
  readonly costs: ReadonlyMap<string, number>;
  /** Whether the members say which task has raised an alert. */
  readonly namesTasks: boolean;
  /** The `host:port` of each member's API. */
  readonly addresses: Readonly<Record<string, string>>;
  /** The members that were lost while others still responded. */
  readonly away: readonly string[];
  readonly areOriginals: boolean;
  readonly sharesHandlers: boolean;
}

export const loadSource = '[load] folder';

export function healthRows(rows: readonly TaskRow[], readings: Readings, now: number): readonly HealthRow[] {
  const { catalogs, findings, addresses, away, areOriginals, sharesHandlers } = readings;
  const [catalog] = catalogs.values();
  const members = [...catalogs.keys()];

  const alertsOf = readings.namesTasks ? namedAlerts(readings.alerts) : inferredAlerts(readings.alerts ?? [], rows);
  const loadedTasks = [...readings.loaded.values()].flat().filter(({ kind }) => kind === 'task');
  const loaded = grouped(loadedTasks, ({ id }) => id);
  const stopped = grouped(stoppedTasks(catalogs), ({ id }) => id);

  return rows.map((row) => {
    const { id, model } = row;
    const facts = factsOf(model);
    const reports = [...findings.values()].flatMap(({ tasks }) => tasks.get(id) ?? []);

    const diagnoses = diagnose({
      row,
      facts,
      members: members.filter((name) => belongsAt(model.members ?? [], addresses[name] ?? name)),
      away,
      findings: findingsAbout(id, findings),
      isInputUnseen: reports.some(({ isInputUnseen }) => isInputUnseen),
      areOriginals,
      sharesHandlers,
      willLoseEdit: loaded.get(id)?.some((definition) => definition.edited && undoesEdits(definition)) === true,
      now,
    });

    return {
      ...row,
      ...highestCounters(model, readings.figures),
      cost: readings.costs.get(id) ?? null,
      key: id,
      facts,
      diagnoses,
      source: loaded.has(id) ? loadSource : sourceName(model, catalog),
      stoppedOn: stopped.get(id)?.map(({ member }) => member) ?? [],
      ...alertsOf(id),
      reportedReceivers: reports.find(({ receivers }) => receivers)?.receivers ?? null,
    };
  });
}

function stoppedTasks(catalogs: Readings['catalogs']) {
  return [...catalogs].flatMap(([member, { tasks }]) =>
    tasks.filter(({ error }) => error !== '').map(({ id }) => ({ member, id })),
  );
}

function findingsAbout(task: string, findings: Readings['findings']): Evidence['findings'] {
  const byMember = [...findings].map(([member, { tasks }]) => [member, tasks.get(task)?.health ?? []] as const);
  return new Map(byMember.filter(([, health]) => health.length > 0));
}

/**
 * The highest figures of any member. `recent` has the points that came in during its `ms`, and is null until known.
 */
function highestCounters({ id, type }: ListedTask, figures: Readings['figures']) {
  const counters = [...figures.values()].flatMap((tasks) => tasks.get(id) ?? []);
  const rates = counters.flatMap(({ recent }) => (recent === null ? [] : (1_000 * recent.input) / recent.ms));
  const [worst] = counters.toSorted((a, b) => b.errors - a.errors);

  return {
    pointsPerSecond: rates.length === 0 || type === 'batch' ? null : Math.max(...rates),
    errors: worst?.errors ?? null,
    worstNode: worst?.worstNode ?? null,
  };
}

function sourceName({ id, script, 'template-id': template }: ListedTask, catalog: Catalog | undefined): string {
  if (isFromChronograf(id)) return 'Chronograf';
  if (template) return `Template: ${template}`;

  // An original doesn't list a task's template, but the task has a copy of its script.
  const alike = template === undefined ? catalog?.templates.find((other) => other.script === script) : undefined;
  return alike === undefined ? 'Script' : `Like template ${alike.id}`;
}
