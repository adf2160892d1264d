/** Evaluates the terms of all alert nodes on the rows that reach their nodes, with the engine's own lambdas. */
import { grouped } from '../../../member/base/values/grouped.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import type { TagSet } from '../../../member/influx/tag-table.ts';
import type { TaskType } from '../../../member/pipeline/task-types.ts';
import type { Batch } from '../../../member/pipeline/engine/batch.ts';
import { Expressions } from '../../../member/pipeline/engine/expressions.ts';
import { Grouper, groupingOf } from '../../../member/pipeline/engine/grouper.ts';
import { GroupTable, type Group } from '../../../member/pipeline/engine/groups.ts';
import type { MachineContext } from '../../../member/pipeline/engine/machine.ts';
import { valueAt } from '../../../member/pipeline/engine/result-rows.ts';
import { withFields, withGroups, type Rows } from '../../../member/pipeline/engine/rows.ts';
import type { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { AlertTemplates } from '../../../member/pipeline/nodes/alert/definition/templates.ts';
import { toLambda, type Term } from '../../../member/pipeline/nodes/alert/definition/terms.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import type { Tags } from '../alert-drill/real-series.ts';
import type { Observer } from '../preview/world.ts';
import type { Charted } from './rule-reading.ts';

export interface Reading {
  readonly atMs: number;
  readonly value: number | string;
  readonly threshold: number | undefined;
  readonly isMet: boolean;
}

export interface GroupReadings {
  readonly key: string;
  readonly measurement: string;
  readonly tags: Tags;
  /** The IDs that each alert node gives it, by the node's name. An ID may use tags that the group lacks. */
  readonly ids: Map<string, Set<string>>;
  /** For the first term of each chart. Oldest first. */
  readonly curves: Map<Term, Reading[]>;
  readonly latest: Map<Term, Reading>;
  /** See `Trace`. */
  queryLagMs: number;
}

interface WatchedTerm {
  readonly alert: AlertNode;
  readonly term: Term;
  expressions?: Result<Expressions, string>;
  /** A filter in `from()` gets points that have no group yet. */
  grouper?: Grouper;
}

interface Selection {
  readonly rows: Rows;
  readonly selected: Int32Array;
  readonly count: number;
}

export const timeOf = (rows: Rows, row: number): number =>
  1_000 * (rows.seconds[row] ?? 0) + Math.floor((rows.nanos[row] ?? 0) / 1e6);

export const wallMsOf = ({ environment }: MachineContext): number => Number(environment.clock.wallNs() / 1_000_000n);

export function curveOf({ own: [term] }: Charted, { curves }: GroupReadings): readonly Reading[] {
  return (term && curves.get(term)) ?? [];
}

export class Readings implements Observer {
  readonly groups = new Map<string, GroupReadings>();
  readonly #charted: ReadonlySet<Term | undefined>;
  /** Both are by the name of the node that feeds them. */
  readonly #terms: ReadonlyMap<string | undefined, readonly WatchedTerm[]>;
  readonly #alerts: ReadonlyMap<string | undefined, readonly AlertNode[]>;
  /** A query's values count from when it runs, because that is when they page. */
  readonly #isQueried: boolean;
  readonly #sourceGroups = new GroupTable();
  /** For each alert node, its templates, and the groups for which an ID was rendered from these tags. */
  readonly #naming = new Map<
    AlertNode,
    { readonly templates: Result<AlertTemplates, string>; readonly done: WeakMap<TagSet, GroupReadings> }
  >();

  constructor(charts: readonly Charted[], type: TaskType) {
    const termsByAlert = new Map(charts.map(({ alert, terms }) => [alert, terms]));
    const watched = [...termsByAlert].flatMap(([alert, terms]) => terms.map((term) => ({ alert, term })));
    this.#charted = new Set(charts.map(({ own }) => own[0]));
    this.#terms = grouped(watched, ({ term }) => term.node.parents[0]?.name);
    this.#alerts = grouped([...termsByAlert.keys()], ({ parents }) => parents[0]?.name);
    this.#isQueried = type === 'batch';
  }

  rows(of: MachineContext, rows: Rows, selected: Int32Array, count: number): void {
    if (of.isStopped) return;

    for (const alert of this.#alerts.get(of.name) ?? [])
      for (const row of selected.subarray(0, count)) {
        const group = this.#groupOf(of.groups.at(rows.groups[row] ?? 0), rows.name);
        this.#name(alert, of, group, rows.name, rows.tagTable.at(rows.tagIds[row] ?? 0));
        if (this.#isQueried) group.queryLagMs = wallMsOf(of) - timeOf(rows, row);
      }

    for (const watched of this.#terms.get(of.name) ?? []) {
      const { alert, term } = watched;
      const input = this.#inputOf(watched, { rows, selected, count });
      if (input === null) continue;

      const table = term.node instanceof FromNode ? this.#sourceGroups : of.groups;
      this.#evaluate(watched, of, input, (part, row, reading) => {
        const group = this.#groupOf(table.at(part.groups[row] ?? 0), part.name);
        // A filter keeps a healthy group from the alert node, which would name it.
        if (term.node !== alert) this.#name(alert, of, group, part.name, part.tagTable.at(part.tagIds[row] ?? 0));
        this.#add(term, group, reading);
      });
    }
  }

  /** A batch has one level, so it gives one reading: that of the point which decides. */
  batch(of: MachineContext, batch: Batch): void {
    if (of.isStopped) return;

    const { group: source, name, tags, seconds } = batch.header;
    for (const alert of this.#alerts.get(of.name) ?? []) {
      const group = this.#groupOf(source, name);
      this.#name(alert, of, group, name, tags);
      if (this.#isQueried) group.queryLagMs = wallMsOf(of) - (alert.isAll ? 1_000 * seconds : firstTimeOf(batch));
    }

    for (const watched of this.#terms.get(of.name) ?? []) {
      const { alert, term } = watched;
      const readings: Reading[] = [];
      for (const part of batch.parts()) this.#evaluate(watched, of, part, (_part, _row, one) => readings.push(one));
      if (readings.length === 0) continue;

      const isWorse = (a: Reading, b: Reading): boolean => severity(term, a) >= severity(term, b);
      const deciding = readings.reduce((kept, next) => (isWorse(next, kept) !== alert.isAll ? next : kept));
      const group = this.#groupOf(source, name);
      if (term.node !== alert) this.#name(alert, of, group, name, tags);
      this.#add(term, group, { ...deciding, atMs: this.#isQueried ? deciding.atMs : 1_000 * seconds });
    }
  }

  /** What a term is tested on. Null if its `from()` selects other points. */
  #inputOf(watched: WatchedTerm, given: Selection): Selection | null {
    const { node } = watched.term;
    if (!(node instanceof FromNode)) return given;

    const { rows, selected, count } = given;
    const isSelected =
      [rows.database, ''].includes(node.database) &&
      [rows.retentionPolicy, ''].includes(node.retentionPolicy) &&
      [rows.name, ''].includes(node.measurement);
    if (!isSelected) return null;

    watched.grouper ??= new Grouper(this.#sourceGroups, groupingOf(node.dimensions, [], node.isByMeasurement));
    return { ...given, rows: withGroups(rows, watched.grouper.groupsOf(rows, selected, count)) };
  }

  #evaluate(
    watched: WatchedTerm,
    of: MachineContext,
    { rows, selected, count }: Selection,
    onReading: (rows: Rows, row: number, reading: Reading) => void,
  ): void {
    const { test, value, threshold = test } = watched.term;
    const lambdas = [test, value, threshold].map(toLambda);
    watched.expressions ??= Expressions.compile(lambdas, ['#met', '#value', '#threshold'], of.environment);
    if (!watched.expressions.ok) return;

    const queriedMs = this.#isQueried ? wallMsOf(of) : undefined;

    // AND and OR skip terms, so a term may fail alone where its rule doesn't.
    const ignoreError = (): void => undefined;
    watched.expressions.value.evaluate(rows, selected, count, undefined, ignoreError, (part, evaluated) => {
      const results = withFields(part, evaluated.results);
      for (const row of evaluated.selected.subarray(0, evaluated.count)) {
        const found = valueAt(results, row, '#value');
        onReading(part, row, {
          atMs: queriedMs ?? timeOf(part, row),
          value: asNumber(found) ?? (typeof found === 'object' ? '' : String(found)),
          threshold: asNumber(valueAt(results, row, '#threshold')),
          isMet: valueAt(results, row, '#met') === true,
        });
      }
    });
  }

  #groupOf(source: Group, measurement: string): GroupReadings {
    const key = source.id;
    const known = this.groups.get(key);
    if (known !== undefined) return known;

    const tags = source.tags.toRecord();
    const group = { key, measurement, tags, ids: new Map(), curves: new Map(), latest: new Map(), queryLagMs: 0 };
    this.groups.set(key, group);
    return group;
  }

  #name(alert: AlertNode, { environment }: MachineContext, group: GroupReadings, name: string, tags: TagSet): void {
    let naming = this.#naming.get(alert);
    if (naming === undefined) {
      naming = { templates: AlertTemplates.parse(alert, environment, ''), done: new WeakMap() };
      this.#naming.set(alert, naming);
    }
    if (naming.done.get(tags) === group) return;
    naming.done.set(tags, group);

    // The alert node itself reports a template that fails.
    const subject = { name, group: group.key, tags: tags.toRecord() };
    const id = naming.templates.ok ? naming.templates.value.renderId(subject, () => undefined) : group.key;
    group.ids.set(alert.name, (group.ids.get(alert.name) ?? new Set()).add(id));
  }

  #add(term: Term, group: GroupReadings, reading: Reading): void {
    // Several series of one group may have the same time. The worst of them is what fires.
    const last = group.latest.get(term);
    const isSameMoment = last?.atMs === reading.atMs;
    if (
      last !== undefined &&
      (reading.atMs < last.atMs || (isSameMoment && severity(term, reading) < severity(term, last)))
    )
      return;

    group.latest.set(term, reading);
    if (!this.#charted.has(term)) return;

    const curve = group.curves.get(term) ?? [];
    group.curves.set(term, curve);
    if (isSameMoment) curve.pop();
    curve.push(reading);
  }
}

/** The event of a batch has the time of one of its points. */
function firstTimeOf(batch: Batch): number {
  const [first] = batch.parts();
  return first === undefined ? 1_000 * batch.header.seconds : timeOf(first.rows, first.selected[0] ?? 0);
}

function asNumber(value: unknown): number | undefined {
  const isNumber = typeof value === 'number' || typeof value === 'bigint';
  return isNumber && Number.isFinite(Number(value)) ? Number(value) : undefined;
}

function severity({ operator }: Term, { value, isMet }: Reading): number {
  if (operator === undefined || typeof value !== 'number') return Number(isMet);
  return operator.startsWith('>') ? value : -value;
}
