/** Describes a series (series.md) that makes a rule fire and recover, again and again. This module has no side effects. */
import { formatFloatPlain } from '../../../member/base/plain-float.ts';
import { seriesField, seriesKey } from '../../../member/base/series/read-series.ts';
import { parseDuration } from '../../../member/tick/text/duration.ts';
import { amountOf, type Rule } from './rule.ts';
import { isPercentage } from './rule-words.ts';
import { isReached } from './unreachable-level.ts';

export function madeUpSeries(rule: Rule): { readonly name: string; readonly text: string } {
  const { measurement, only, each } = rule;
  const field = rule.field || 'value';
  const tags = { ...Object.fromEntries(each.map((tag) => [tag, 'made-up'])), ...(only && { [only.tag]: only.value }) };
  return {
    name: `form-${measurement}-${field}`.replaceAll(/[^\w.-]+/g, '_').slice(0, 100),
    text: `every 1s\n${seriesKey(measurement, tags)}\n  ${seriesField(field)}: ${stepsOf(rule)}, repeat\n`,
  };
}

function secondsOf(duration: string): number {
  const ns = parseDuration(duration);
  return ns.ok ? Math.ceil(Number(ns.value) / 1e9) : 0;
}

const numberOf = (value: number): string => formatFloatPlain(Number(value.toPrecision(12)));

function stepsOf(rule: Rule): string {
  // Each value lasts until a whole window has held nothing else.
  const hold = secondsOf(rule.over) + secondsOf(rule.every) + 1;
  if (rule.kind === 'deadman') return `1 for 10s, gap for ${2 * secondsOf(rule.silence) + 5}s`;
  if (rule.take === 'count') return `1 for ${hold}s, gap for ${hold}s`;
  // A sum adds up one point for each second of the window.
  const share = rule.take === 'sum' ? Math.max(1, secondsOf(rule.over)) : 1;
  const [calm, bad] = (rule.kind === 'relative' ? changed(rule) : crossing(rule)).map((value) =>
    numberOf(value / share),
  );
  if (rule.kind === 'relative') return `${calm} for ${secondsOf(rule.ago) + 2 * hold}s, ${bad} for ${hold}s`;
  return `${calm} for ${hold}s, to ${bad} over 5s, ${bad} for ${hold}s, to ${calm} over 5s`;
}

/** From 100, a change is the same as a number and as a percentage. */
function changed({ changes, direction }: Rule): readonly number[] {
  const by = 1.5 * Math.max(changes.warn ?? 0, changes.crit ?? 0, 10);
  return [100, direction === 'down' ? 100 - by : 100 + by];
}

/** A value that reaches no level, and one that reaches the worst. */
function crossing(rule: Rule): readonly number[] {
  const limits = (['warn', 'crit'] as const).flatMap((level) => amountOf(rule, level) ?? []);
  if (limits.length === 0) return [10, 90];
  const [low, high] = [Math.min(...limits), Math.max(...limits)];
  const above = isPercentage(rule.field) && high < 100 ? (high + 100) / 2 : high + (Math.abs(high) / 2 || 1);
  const values = [low - (Math.abs(low) / 2 || 1), above, (low + high) / 2, ...limits];
  const worst = amountOf(rule, 'crit') === null ? 'warn' : 'crit';
  return [
    values.find((value) => !isReached(rule, 'warn', value) && !isReached(rule, 'crit', value)) ?? low,
    values.find((value) => isReached(rule, worst, value)) ?? high,
  ];
}
