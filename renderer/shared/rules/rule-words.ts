/** A rule as one sentence. Missing parts are shown as blanks. */
import { isPercentage } from '../../../member/authoring/drill/real-series.ts';
import type { StoryPart } from '../../state/selectors/story-parts.ts';
import { listed } from '../../state/selectors/words.ts';
import { amountOf, missingIn, percentileOf, type Comparison, type Rule, type RuleLevel } from './rule.ts';

const gap = '…';

export const comparisonWords: Readonly<Record<Comparison, string>> = {
  '<': 'is below',
  '<=': 'is at most',
  '>': 'is above',
  '>=': 'is at least',
  '==': 'equals',
  '!=': 'differs from',
};

export const directionWords: Readonly<Record<Rule['direction'], string>> = {
  either: 'changes by more than',
  up: 'rises by more than',
  down: 'falls by more than',
};

/** The unit of the thresholds, as far as the calculation or the field's name tells it. */
export function unitOf(rule: Rule): string {
  if ((rule.kind === 'relative' && rule.isPercent) || rule.take === 'ratio') return ' %';
  if (rule.take === 'rate') return ' /s';
  return rule.take !== 'count' && isPercentage(rule.field) ? ' %' : '';
}

export function ruleSentence(rule: Rule): readonly StoryPart[] {
  const subject =
    rule.each.length === 0 ? 'the data' : `${/^[aeio]/i.test(rule.each[0] ?? '') ? 'an' : 'a'} ${listed(rule.each)}`;
  if (rule.kind === 'deadman')
    return [
      'Critical when ',
      { strong: subject },
      ' has sent no ',
      { strong: rule.measurement || gap },
      ' points for ',
      { strong: spaced(rule.silence) },
      '.',
    ];
  const whose = rule.each.length === 0 ? '' : ` of ${subject}`;
  const value: readonly StoryPart[] = [
    `the ${takeWords[rule.take]} `,
    { strong: `${rule.field || gap}${rule.take === 'ratio' ? ` to ${rule.whole || gap}` : ''}${whose}` },
    rule.take === 'point' ? ' ' : ` over ${spaced(rule.over)} `,
  ];
  const since = rule.kind === 'relative' ? ` within ${spaced(rule.ago)}` : '';
  const amount = (level: RuleLevel): readonly StoryPart[] => {
    const number = rule.kind === 'relative' ? rule.changes[level] : rule.limits[level].value;
    const verb = rule.kind === 'relative' ? directionWords[rule.direction] : comparisonWords[rule.limits[level].is];
    return [`${verb} `, { strong: number === null ? gap : `${numberText(number)}${unitOf(rule)}` }];
  };
  const hasWarn = (rule.kind === 'relative' ? rule.changes.warn : rule.limits.warn.value) !== null;
  const hasCrit = (rule.kind === 'relative' ? rule.changes.crit : rule.limits.crit.value) !== null;
  if (hasCrit && !hasWarn) return ['Critical when ', ...value, ...amount('crit'), `${since}.`];
  const critical = hasCrit ? [' Critical when it ', ...amount('crit'), '.'] : [];
  return ['Warn when ', ...value, ...amount('warn'), hasWarn ? `${since}.` : since, ...critical];
}

/** The condition of the rule's highest level in a few words, such as `p99 ms above 500`. */
export function shortCondition(rule: Rule): string {
  if (rule.kind === 'deadman') return `no points for ${spaced(rule.silence)}`;

  const level = amountOf(rule, 'crit') === null ? 'warn' : 'crit';
  const amount = amountOf(rule, level);
  if (amount === null) return '';

  const take = percentileOf(rule.take) === undefined ? takeWords[rule.take] : rule.take;
  const value = rule.take === 'point' ? rule.field : `${take} ${rule.field}`;
  const verb = rule.kind === 'relative' ? directionWords[rule.direction] : comparisonWords[rule.limits[level].is];
  return `${value} ${verb.replace(/^is /, '')} ${numberText(amount)}${unitOf(rule)}`;
}

const takeWords: Readonly<Record<Rule['take'], string>> = {
  point: 'value of',
  mean: 'mean',
  median: 'median',
  max: 'highest',
  min: 'lowest',
  sum: 'sum of',
  count: 'number of',
  last: 'newest',
  p90: '90th percentile',
  p95: '95th percentile',
  p99: '99th percentile',
  rate: 'rate of',
  ratio: 'ratio of',
};

export function takeName(take: Rule['take']): string {
  return takeWords[take].replace(' of', '');
}

/** Formats a duration for display: `10s` becomes `10 s`, and `5m` becomes `5 min`. */
export function spaced(duration: string): string {
  return duration.replaceAll(/(\d)([a-zµ]+)/g, (_, digit, unit) => `${digit} ${unit === 'm' ? 'min' : unit} `).trim();
}

/** Formats a number for display, with a typographic minus sign (U+2212) instead of a hyphen. */
export function numberText(value: number): string {
  return String(value).replace('-', '−');
}

/** What the rule lacks, as a request. */
export function askFor(rule: Rule): string {
  return `Enter ${listed(missingIn(rule)).replace('a threshold', 'a warning or critical threshold')}.`;
}
