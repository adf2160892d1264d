/** Evaluates an alert's terms on the rows that reach their nodes, with the engine's own lambdas. */
import { grouped } from '../../base/grouped.ts';
import type { Result } from '../../base/result.ts';
import type { TaskType } from '../../pipeline/definition.ts';
import type { Batch } from '../../pipeline/engine/batch.ts';
import { Expressions } from '../../pipeline/engine/expressions.ts';
import type { Group } from '../../pipeline/engine/groups.ts';
import type { MachineContext } from '../../pipeline/engine/machine.ts';
import { valueAt } from '../../pipeline/engine/result-rows.ts';
import { withFields, type Rows } from '../../pipeline/engine/rows.ts';
import type { AlertNode } from '../../pipeline/nodes/alert/alert.ts';
import { AlertTemplates } from '../../pipeline/nodes/alert/templates.ts';
import { toLambda, type Term } from '../../pipeline/nodes/alert/terms.ts';
import type { Tags } from '../drill/real-series.ts';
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
  /** The ID of its alert. */
  readonly id: string;
  readonly measurement: string;
  readonly tags: Tags;
  /** Those of the charted value, oldest first. */
  readonly curve: Reading[];
  readonly latest: Map<Term, Reading>;
}

interface WatchedTerm {
  readonly term: Term;
  expressions?: Result<Expressions, string>;
}

export class Readings implements Observer {
  readonly groups = new Map<string, GroupReadings>();
  readonly #charted: Term | undefined;
  readonly #byParent: ReadonlyMap<string | undefined, readonly WatchedTerm[]>;
  /** A query's values count from when it runs, because that is when they page. */
  readonly #isQueried: boolean;
  readonly #alert: AlertNode;
  #templates: Result<AlertTemplates, string> | undefined;

  constructor({ alert, own, terms }: Charted, type: TaskType) {
    const watched = terms.map((term) => ({ term }));
    this.#charted = own[0];
    this.#byParent = grouped(watched, ({ term }) => term.node.parents[0]?.name);
    this.#isQueried = type === 'batch';
    this.#alert = alert;
  }

  rows(of: MachineContext, rows: Rows, selected: Int32Array, count: number): void {
    if (of.isStopped) return;

    for (const watched of this.#byParent.get(of.name) ?? []) {
      this.#evaluate(watched, of, { rows, selected, count }, (part, row, reading) =>
        this.#add(watched.term, of, of.groups.at(part.groups[row] ?? 0), part.name, reading),
      );
    }
  }

  /** A batch has one level, so it gives one reading: that of the point which decides. */
  batch(of: MachineContext, batch: Batch): void {
    if (of.isStopped) return;

    const { group, name, seconds } = batch.header;
    for (const watched of this.#byParent.get(of.name) ?? []) {
      const readings: Reading[] = [];
      for (const part of batch.parts()) this.#evaluate(watched, of, part, (_part, _row, one) => readings.push(one));
      if (readings.length === 0) continue;

      const isWorse = (a: Reading, b: Reading): boolean => severity(watched.term, a) >= severity(watched.term, b);
      const deciding = readings.reduce((kept, next) => (isWorse(next, kept) !== this.#alert.isAll ? next : kept));
      this.#add(watched.term, of, group, name, {
        ...deciding,
        atMs: this.#isQueried ? deciding.atMs : 1_000 * seconds,
      });
    }
  }

  #evaluate(
    watched: WatchedTerm,
    { environment }: MachineContext,
    { rows, selected, count }: { readonly rows: Rows; readonly selected: Int32Array; readonly count: number },
    onReading: (rows: Rows, row: number, reading: Reading) => void,
  ): void {
    const { test, value, threshold = test } = watched.term;
    const lambdas = [test, value, threshold].map(toLambda);
    watched.expressions ??= Expressions.compile(lambdas, ['#met', '#value', '#threshold'], environment);
    if (!watched.expressions.ok) return;

    const queriedMs = this.#isQueried ? Number(environment.clock.wallNs() / 1_000_000n) : undefined;

    // AND and OR skip terms, so a term may fail alone where its rule doesn't.
    const ignoreError = (): void => undefined;
    watched.expressions.value.evaluate(rows, selected, count, undefined, ignoreError, (part, evaluated) => {
      const results = withFields(part, evaluated.results);
      for (const row of evaluated.selected.subarray(0, evaluated.count)) {
        const found = valueAt(results, row, '#value');
        onReading(part, row, {
          atMs: queriedMs ?? 1_000 * (part.seconds[row] ?? 0) + Math.floor((part.nanos[row] ?? 0) / 1e6),
          value: asNumber(found) ?? (typeof found === 'object' ? '' : String(found)),
          threshold: asNumber(valueAt(results, row, '#threshold')),
          isMet: valueAt(results, row, '#met') === true,
        });
      }
    });
  }

  #add(
    term: Term,
    { environment }: MachineContext,
    { id: key, tags }: Group,
    measurement: string,
    reading: Reading,
  ): void {
    let group = this.groups.get(key);
    if (group === undefined) {
      this.#templates ??= AlertTemplates.parse(this.#alert, environment, '');
      const subject = { name: measurement, group: key, tags: tags.toRecord() };
      // The alert node itself reports a template that fails.
      const id = this.#templates.ok ? this.#templates.value.renderId(subject, () => undefined) : key;
      group = { key, id, measurement, tags: subject.tags, curve: [], latest: new Map() };
      this.groups.set(key, group);
    }

    // Several series of one group may have the same time. The worst of them is what fires.
    const last = group.latest.get(term);
    const isSameMoment = last?.atMs === reading.atMs;
    if (
      last !== undefined &&
      (reading.atMs < last.atMs || (isSameMoment && severity(term, reading) < severity(term, last)))
    )
      return;

    group.latest.set(term, reading);
    if (term !== this.#charted) return;
    if (isSameMoment) group.curve.pop();
    group.curve.push(reading);
  }
}

function asNumber(value: unknown): number | undefined {
  const isNumber = typeof value === 'number' || typeof value === 'bigint';
  return isNumber && Number.isFinite(Number(value)) ? Number(value) : undefined;
}

function severity({ operator }: Term, { value, isMet }: Reading): number {
  if (operator === undefined || typeof value !== 'number') return Number(isMet);
  return operator.startsWith('>') ? value : -value;
}
