/**
 * Describes series that make a rule fire and recover. A description gives each field a list of steps, such as
 * `80 for 1m, to 4 over 5s, repeat` (see tests-and-backtests.md). This module has no side effects.
 */
import { formatFloatPlain } from '../../../member/base/go/plain-float.ts';
import { seriesField, seriesKey } from '../../../electron/contract/series/read-series.ts';
import { amountOf, holdOf, isFromSums, recoveryOf, secondsOf, type Rule } from '../rules/rule.ts';
import { unitOf } from '../rules/rule-words.ts';
import { isReached } from '../rules/unreachable-level.ts';

export interface MadeUpSeries {
  readonly name: string;
  readonly text: string;
}

/** One thing for the rule when it is OK, and one for when it is at its worst level. */
type CalmAndBad<T> = Readonly<Record<'calm' | 'bad', T>>;

/** A series with which the rule fires and recovers again and again. */
export function madeUpSeries(rule: Rule): MadeUpSeries {
  return describeSeries(rule, `${cycleSteps(rule)}, repeat`);
}

/** Two series: `raise` makes the rule fire, and `end` ends that. Null unless steady values in a new group can do it. */
export function madeUpIncident(rule: Rule): Readonly<Record<'raise' | 'end', MadeUpSeries>> | null {
  // A group of its own needs a grouping tag (`each`) whose value the rule's filter (`only`) doesn't fix.
  const hasOwnGroup = rule.each.some((tag) => tag !== rule.only?.tag || rule.only.isNot === true);
  if (rule.kind !== 'threshold' || rule.take === 'count' || !hasOwnGroup) return null;

  const { calm, bad } = calmAndBadSteps(rule);
  return { raise: describeSeries(rule, bad), end: describeSeries(rule, calm) };
}

/** The series that the rule watches, with these steps for its field. */
function describeSeries(rule: Rule, steps: string): MadeUpSeries {
  const { measurement, only, each } = rule;
  const field = rule.field || 'value';
  const groupTags = Object.fromEntries(each.map((tag) => [tag, 'made-up']));
  const tags = only === null ? groupTags : { ...groupTags, [only.tag]: passingValue(only) };

  // A ratio needs its divisor too. With a divisor of 100, the field's value is the percentage.
  const hasWhole = rule.kind !== 'deadman' && rule.take === 'ratio' && !['', field].includes(rule.whole);
  const whole = hasWhole ? `  ${seriesField(rule.whole)}: ${steadyStep(rule, 100)}\n` : '';
  return {
    name: `form-${measurement}-${field}`.replaceAll(/[^\w.-]+/g, '_').slice(0, 100),
    text: `every 1s\n${seriesKey(measurement, tags)}\n  ${seriesField(field)}: ${steps}\n${whole}`,
  };
}

/** A tag value that gets through the rule's filter. */
function passingValue({ value, isNot }: NonNullable<Rule['only']>): string {
  if (!isNot) return value;
  return value === 'made-up' ? 'made-up-too' : 'made-up';
}

const seconds = (duration: string): number => Math.ceil(secondsOf(duration));

/** The step for a steady value. A running total rises by that value each second instead. */
function steadyStep({ take, isCounter }: Rule, value: number): string {
  const text = formatFloatPlain(Number(value.toPrecision(12)));
  return isFromSums(take) && isCounter ? `0 rising ${value > 0 ? text : 0}/s` : text;
}

function calmAndBadSteps(rule: Rule): CalmAndBad<string> {
  const { calm, bad } = rule.kind === 'relative' ? changingValues(rule) : crossingValues(rule);

  // A sum adds up one point for each second of the window.
  const summedPoints = rule.take === 'sum' ? Math.max(1, seconds(rule.over)) : 1;
  return { calm: steadyStep(rule, calm / summedPoints), bad: steadyStep(rule, bad / summedPoints) };
}

function cycleSteps(rule: Rule): string {
  // Each value lasts until a whole window has held nothing else, and then for the rule's own hold.
  const hold = seconds(rule.over) + seconds(rule.every) + seconds(holdOf(rule)) + 1;
  if (rule.kind === 'deadman') return `1 for 10s, gap for ${2 * seconds(rule.silence) + 5}s`;
  if (rule.take === 'count') return `1 for ${hold}s, gap for ${hold}s`;

  const { calm, bad } = calmAndBadSteps(rule);
  if (rule.kind === 'relative') return `${calm} for ${seconds(rule.ago) + 2 * hold}s, ${bad} for ${hold}s`;
  if (isFromSums(rule.take)) return `${calm} for ${hold}s, ${bad} for ${hold}s`;
  return `${calm} for ${hold}s, to ${bad} over 5s, ${bad} for ${hold}s, to ${calm} over 5s`;
}

/** A value before and after a change that fires. From 100, a change is the same as a number and as a percentage. */
function changingValues({ changes, direction }: Rule): CalmAndBad<number> {
  const ampleChange = 1.5 * Math.max(changes.warn ?? 0, changes.crit ?? 0, 10);
  return { calm: 100, bad: direction === 'down' ? 100 - ampleChange : 100 + ampleChange };
}

/** A value that reaches no level, and one that reaches the worst. */
function crossingValues(rule: Rule): CalmAndBad<number> {
  const limits = (['warn', 'crit'] as const).flatMap((level) => amountOf(rule, level) ?? []);
  if (limits.length === 0) return { calm: 10, bad: 90 };

  // The calm value lies beyond the recovery threshold too.
  const recovery = recoveryOf(rule);
  const marks = recovery === null ? limits : [...limits, recovery];
  const low = Math.min(...marks);
  const high = Math.max(...marks);
  const margin = (limit: number): number => Math.abs(limit) / 2 || 1;
  const staysBelow100 = unitOf(rule) === ' %' && high < 100;
  const above = staysBelow100 ? (high + 100) / 2 : high + margin(high);

  const candidates = [low - margin(low), above, (low + high) / 2, ...limits];
  const worst = amountOf(rule, 'crit') === null ? 'warn' : 'crit';
  return {
    calm: candidates.find((value) => !isReached(rule, 'warn', value) && !isReached(rule, 'crit', value)) ?? low,
    bad: candidates.find((value) => isReached(rule, worst, value)) ?? high,
  };
}
