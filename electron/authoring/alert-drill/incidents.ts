/** Proposes incidents that may make an alert fire, from the constants in its script. */
import { partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { namesField } from '../backtest/stream-query.ts';
import { numbersIn, type AlertPath } from './alert-path.ts';
import { isPercentage, type RealField, type RealSeries } from './real-series.ts';

/** A field either has another value, or goes on from its own at another rate. */
export type FieldChange =
  | { readonly name: string; readonly value: number | string | boolean }
  | { readonly name: string; readonly perSecond: number };

export interface Incident {
  readonly targets: readonly RealSeries[];
  /** Without any, the targets stop. */
  readonly changes: readonly FieldChange[];
}

/** A `narrow` value is just beyond a limit, and shows where that lies. A `wide` one fires soon, also behind a mean. */
export type Margin = 'narrow' | 'wide';

/** A text that no real point has. */
export const madeUp = 'made-up';

const mostIncidents = 60;
const mostLimits = 4;
/** Fills a disk within half a day. */
const slowRise = 0.002;

/** The lowest and the highest limit, and a value well above both that is still a percentage if they are. */
export function limitRange(limits: readonly number[]) {
  const low = limits.length === 0 ? 0 : Math.min(...limits);
  const high = limits.length === 0 ? 0 : Math.max(...limits);
  const above = high >= 50 && high < 100 ? (high + 100) / 2 : high + Math.max(1, high / 2);
  return { low, high, above };
}

/** The likeliest come first. The fields take turns, so that each is tried before the list ends. */
export function proposeIncidents(
  path: AlertPath,
  candidates: readonly RealSeries[],
  margin: Margin,
): readonly Incident[] {
  const fields = candidates.flatMap((series) =>
    series.fields.filter(({ name }) => namesField(path.nodes, name)).map((field) => ({ series, field })),
  );
  const largest = Math.max(0, ...fields.map(({ field }) => Number(field.value) || 0));
  const choices = fields.map(({ series, field }) => ({ series, changes: fieldChanges(path, field, largest, margin) }));

  const single: Incident[] = [];
  for (let turn = 0; turn < mostIncidents; turn++) {
    for (const { series, changes } of choices) {
      const change = changes[turn];
      if (change !== undefined) single.push({ targets: [series], changes: [change] });
    }
  }

  const distinct = new Map(fields.map(({ field }) => [field.name, fieldChanges(path, field, largest, 'wide')]));
  const combined = [0, 1, 2, 3].map((turn) => ({
    targets: candidates,
    changes: [...distinct.values()].flatMap((changes) => changes[turn] ?? changes[0] ?? []),
  }));

  const changed = [...single.slice(0, mostIncidents), ...(fields.length > 1 ? combined : [])];
  const gap = { targets: candidates, changes: [] };
  return path.nodes.some(({ kind }) => kind === 'stats') ? [gap, ...changed] : [...changed, gap];
}

/** `largest` is the largest value among the script's fields, such as a total that this field is divided by. */
function fieldChanges(path: AlertPath, field: RealField, largest: number, margin: Margin): readonly FieldChange[] {
  const { name, type } = field;
  if (type === 'bool') return [{ name, value: field.value !== true }];
  if (type === 'string') {
    const texts = path.parts.flatMap((part) => (part.kind === 'string' ? [part.value] : []));
    return Array.from(new Set([...texts, madeUp]), (value) => ({ name, value }));
  }

  const current = Number(field.value);
  const { crit, warn } = path.alert;
  const limits = [...new Set(numbersIn([...partsOf(crit ?? warn), ...path.parts]))];
  const { low, high, above } = limitRange(limits);
  const isBounded = margin === 'narrow' && isPercentage(name) && current >= 0 && current <= 100;

  // A limit itself comes last, because it would still fire after >= has become <=.
  const nearest = limits.slice(0, mostLimits);
  const beside = [...nearest.flatMap(valuesAround), 0, largest].filter((value) => !nearest.includes(value));
  beside.sort((a, b) => Math.abs(a - current) - Math.abs(b - current));
  const narrow = [...beside, ...nearest];

  const likely = margin === 'wide' ? [above, low / 2, 0, ...narrow] : narrow;
  const extremes = isBounded ? [100] : [above * 10, above * 1e3, 1e13, -above];
  const values = [...likely, ...extremes]
    .map((value) => (type === 'int' ? Math.round(value) : value))
    .filter((value) => !isBounded || value <= 100);
  const steady = Array.from(new Set(values), (value) => ({ name, value }));

  const firstRate = margin === 'wide' ? above : high + 1;
  const rates = isBounded ? [slowRise] : [firstRate, 0, slowRise, above * 1e3, 1e10];
  const rising = rates.filter((rate) => rate !== field.perSecond).map((perSecond) => ({ name, perSecond }));

  return takesRates(path) ? [...rising, ...steady] : [...steady, ...rising];
}

function valuesAround(limit: number): readonly number[] {
  const step = limit > 0 && limit < 1 ? limit / 20 : 1;
  const values = [limit + step, limit - step].filter((value) => value >= 0);
  return values.map((value) => Number(value.toPrecision(15)));
}

function takesRates({ nodes }: AlertPath): boolean {
  return nodes.some((node) => /derivative|difference|spread/i.test(node instanceof QueryNode ? node.query : node.kind));
}
