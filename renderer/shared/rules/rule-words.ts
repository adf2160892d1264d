/** A rule as one sentence. Missing parts are shown as blanks. */
import { isPercentage } from '../../../electron/authoring/alert-drill/real-series.ts';
import type { StoryPart } from '../../state/selectors/story-parts.ts';
import { listed } from '../../state/selectors/words.ts';
import {
  amountOf,
  firingSide,
  holdOf,
  missingIn,
  percentileOf,
  recoveryOf,
  type Comparison,
  type Rule,
  type RuleLevel,
  type RulePart,
} from './rule.ts';

const gap = '…';

const comparisonWords: Readonly<Record<Comparison, string>> = {
  '<': 'is below',
  '<=': 'is at most',
  '>': 'is above',
  '>=': 'is at least',
  '==': 'equals',
  '!=': 'differs from',
};

const directionWords: Readonly<Record<Rule['direction'], string>> = {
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
  return rule.kind === 'deadman' ? deadmanSentence(rule) : [...levelSentences(rule), ...recoverySentence(rule)];
}

function recoverySentence(rule: Rule): readonly StoryPart[] {
  const recovery = recoveryOf(rule);
  if (recovery === null) return [];

  const verb = comparisonWords[firingSide(rule) === '>' ? '<=' : '>='];
  return [` OK again when it ${verb} `, { strong: numberText(recovery) + unitOf(rule) }, '.'];
}

function levelSentences(rule: Rule): readonly StoryPart[] {
  const value = valueParts(rule);
  const within = rule.kind === 'relative' ? ` within ${spaced(rule.ago)}` : '';
  const hasWarn = amountOf(rule, 'warn') !== null;
  const hasCrit = amountOf(rule, 'crit') !== null;
  if (hasCrit && !hasWarn) return ['Critical when ', ...value, ...levelParts(rule, 'crit'), `${within}.`];

  const critical = hasCrit ? [' Critical when it ', ...levelParts(rule, 'crit'), '.'] : [];
  return ['Warn when ', ...value, ...levelParts(rule, 'warn'), hasWarn ? `${within}.` : within, ...critical];
}

function deadmanSentence(rule: Rule): readonly StoryPart[] {
  const subject = { strong: subjectWords(rule) };
  const measurement = { strong: rule.measurement || gap };

  return [
    'Critical when ',
    subject,
    ' has sent no ',
    measurement,
    ' points for ',
    { strong: spaced(rule.silence) },
    '.',
  ];
}

/** What each alert is about, as in `a host`. */
function subjectWords({ each: tags }: Rule): string {
  if (tags.length === 0) return 'the data';

  const article = /^[aeio]/i.test(tags[0] ?? '') ? 'an' : 'a';
  return `${article} ${listed(tags)}`;
}

/** As in `the mean usage_idle of a host over 10 s`. */
function valueParts(rule: Rule): readonly StoryPart[] {
  const field = rule.field || gap;
  const divisor = rule.take === 'ratio' ? ` to ${rule.whole || gap}` : '';
  const whose = rule.each.length === 0 ? '' : ` of ${subjectWords(rule)}`;
  const period = rule.take === 'point' ? ' ' : ` over ${spaced(rule.over)} `;
  return [`the ${takeWords[rule.take]} `, { strong: field + divisor + whose }, period];
}

/** As in `is below 10 %`. */
function levelParts(rule: Rule, level: RuleLevel): readonly StoryPart[] {
  const amount = amountOf(rule, level);
  const verb = rule.kind === 'relative' ? directionWords[rule.direction] : comparisonWords[rule.limits[level].is];
  const hold = holdOf(rule) === '' ? [] : [' for at least ', { strong: spaced(rule.hold) }];
  return [`${verb} `, { strong: amount === null ? gap : numberText(amount) + unitOf(rule) }, ...hold];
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
  const missing = missingIn(rule).map((part) => partWords[part]);
  return `Enter ${listed(missing)}.`;
}

const partWords: Readonly<Record<RulePart, string>> = {
  database: 'a database',
  measurement: 'a measurement',
  field: 'a field',
  whole: 'a second field',
  threshold: 'a warning or critical threshold',
};
