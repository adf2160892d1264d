/**
 * An alert rule as shown in the form. `rule-script.ts` converts it to and from TICKscript. Durations use script syntax,
 * such as `10s`.
 */
import { formatDuration, parseDuration } from '../../../member/tick/text/duration.ts';

export type RuleKind = 'threshold' | 'relative' | 'deadman';

export const calculations = [
  'mean',
  'median',
  'max',
  'min',
  'sum',
  'count',
  'last',
  'p90',
  'p95',
  'p99',
  'rate',
  'ratio',
] as const;
/** `point` tests each point as it arrives, without a window. A relative rule can't use it. */
export type Calculation = (typeof calculations)[number] | 'point';

/** The percentile that a calculation stands for, if any. */
export const percentileOf = (take: Calculation): string | undefined => /^p(\d+)$/.exec(take)?.[1];
/** A rate and a ratio are computed from the sums of their fields. */
export const isFromSums = (take: Calculation): boolean => take === 'rate' || take === 'ratio';

/** The node that reduces a window to one value. */
export function nodeOf(take: Calculation): string {
  if (take === 'point') return 'eval';
  if (isFromSums(take)) return 'sum';
  return percentileOf(take) === undefined ? take : 'percentile';
}

export const comparisons = ['<', '<=', '>', '>=', '==', '!='] as const;
export type Comparison = (typeof comparisons)[number];

export type RuleLevel = 'warn' | 'crit';

export interface Limit {
  readonly is: Comparison;
  /** Null means that the rule does not have this level. */
  readonly value: number | null;
}

export interface Rule {
  readonly kind: RuleKind;
  /** The comment above the script, without its slashes. Empty if there is none. */
  readonly title: string;
  readonly db: string;
  readonly rp: string;
  readonly measurement: string;
  /** The rule applies only to points with this tag value. Null means all points. */
  readonly only: { readonly tag: string; readonly value: string; readonly isNot?: true } | null;
  /** The tags to group by. Each combination of tag values has its own alert. */
  readonly each: readonly string[];
  /** The field whose values the rule checks. Not used by deadman rules. */
  readonly field: string;
  /** What is calculated from the field's values in each window. */
  readonly take: Calculation;
  /** Used by ratios: the field that counts as 100 %. */
  readonly whole: string;
  /** Used by rates and ratios: whether the fields are running totals, of which only the increase counts. */
  readonly isCounter: boolean;
  /** The window's length, and how often it is tested. */
  readonly over: string;
  readonly every: string;
  /**
   * Whether a threshold rule's windows are aligned to the clock. It can be false only if the rule was parsed from a
   * handwritten script.
   */
  readonly isAligned: boolean;
  /** Used by threshold rules: the threshold for each level. */
  readonly limits: Readonly<Record<RuleLevel, Limit>>;
  /** Used by threshold rules: how long a threshold must be crossed before its level is raised. Empty for at once. */
  readonly hold: string;
  /** Used by threshold rules: an alert lasts until the value is back at this one. See `recoveryOf`. */
  readonly recovery: number | null;
  /** Used by relative rules: how much the value must change. Null means that the rule does not have this level. */
  readonly changes: Readonly<Record<RuleLevel, number | null>>;
  readonly direction: 'either' | 'up' | 'down';
  readonly isPercent: boolean;
  /** Used by relative rules: the current value is compared with the value from this long ago. */
  readonly ago: string;
  /** Used by deadman rules: how long data must be missing before the rule fires. */
  readonly silence: string;
  /** The script's `expect_data`, or empty. A deadman has none, because it alerts on missing data itself. */
  readonly expectData: string;
  readonly onlyChanges: boolean;
  /**
   * The human-readable message: a template such as `{{ .ID }} is {{ .Level }}`. If it is empty, the members generate
   * their own.
   */
  readonly message: string;
  /** Empty if the rule has no topic. */
  readonly topic: string;
}

/** What a member sends if the rule has no message. */
export const plainMessage = '{{ .ID }} is {{ .Level }}';

/** The default message for a new rule. */
const usualMessages: Readonly<Record<RuleKind, string>> = {
  threshold: '{{ .ID }} is {{ .Level }}: {{ index .Fields "rounded" }} (limit {{ index .Fields "limit" }})',
  relative: '{{ .ID }} is {{ .Level }}: changed by {{ index .Fields "rounded" }} (limit {{ index .Fields "limit" }})',
  deadman: '{{ .ID }} is {{ if eq .Level "OK" }}sending again{{ else }}silent{{ end }}',
};

export const freshRule: Rule = {
  kind: 'threshold',
  title: '',
  db: 'telegraf',
  rp: 'autogen',
  measurement: '',
  only: null,
  each: [],
  field: '',
  take: 'mean',
  whole: '',
  isCounter: false,
  over: '10s',
  every: '5s',
  isAligned: true,
  limits: { warn: { is: '<', value: null }, crit: { is: '<', value: null } },
  hold: '',
  recovery: null,
  changes: { warn: 20, crit: 50 },
  direction: 'either',
  isPercent: true,
  ago: '5m',
  silence: '1m',
  expectData: '',
  onlyChanges: true,
  message: usualMessages.threshold,
  topic: '',
};

/**
 * Whether a window that is only partly filled could raise a false alert. A sum only grows while its window fills, so
 * half a window proves "above 100", but not "below 100". A rule that needn't wait tests its first points too.
 */
export function needsFullWindow({ kind, take, limits }: Rule): boolean {
  if (take === 'rate') return true;

  const provenSide = provenByPart[take];
  if (provenSide === undefined) return false;
  return kind === 'relative' || usedLimits(limits).some(({ is }) => !is.startsWith(provenSide));
}

const usedLimits = ({ warn, crit }: Rule['limits']): readonly Limit[] =>
  [warn, crit].filter(({ value }) => value !== null);

const provenByPart: Readonly<Partial<Record<Calculation, '<' | '>'>>> = { sum: '>', count: '>', max: '>', min: '<' };

/** The threshold for the given level. Null if the rule does not have this level. */
export function amountOf(rule: Rule, level: RuleLevel): number | null {
  if (rule.kind === 'deadman') return null;
  return rule.kind === 'relative' ? rule.changes[level] : rule.limits[level].value;
}

/** The side on which all levels of a threshold rule fire. Null if there is no such side, as for a band or `==`. */
export function firingSide({ kind, limits: { warn, crit } }: Rule): '<' | '>' | null {
  const side = (['<', '>'] as const).find((sign) => warn.is.startsWith(sign) && crit.is.startsWith(sign));
  return kind === 'threshold' ? (side ?? null) : null;
}

/** The recovery threshold. Null if the rule has none, or has no side to come back from. */
export function recoveryOf(rule: Rule): number | null {
  return firingSide(rule) === null ? null : rule.recovery;
}

export const holdOf = ({ kind, hold }: Rule): string => (kind === 'threshold' ? hold : '');

/** A recovery threshold on the firing side would end an alert whose fault lasts. Null if it is on the other side. */
export function recoveryProblem(rule: Rule): string | null {
  const recovery = recoveryOf(rule);
  const limits = usedLimits(rule.limits).flatMap(({ value }) => value ?? []);
  if (recovery === null || limits.length === 0) return null;

  const firesAbove = firingSide(rule) === '>';
  const nearest = firesAbove ? Math.min(...limits) : Math.max(...limits);
  const isHealthy = firesAbove ? recovery < nearest : recovery > nearest;
  return isHealthy ? null : `The recovery threshold must be ${firesAbove ? 'below' : 'above'} ${nearest}.`;
}

export function withAmount(rule: Rule, level: RuleLevel, value: number | null): Rule {
  if (rule.kind === 'relative') return { ...rule, changes: { ...rule.changes, [level]: value } };
  return withLimit(rule, level, { ...rule.limits[level], value });
}

export function withLimit(rule: Rule, level: RuleLevel, limit: Limit): Rule {
  return { ...rule, limits: followingLimits({ ...rule.limits, [level]: limit }) };
}

/** A script can't keep the comparison of a level without a threshold, so that level takes the other one's. */
export function followingLimits({ warn, crit }: Rule['limits']): Rule['limits'] {
  if (warn.value === null) return { warn: { ...warn, is: crit.is }, crit };
  return crit.value === null ? { warn, crit: { ...crit, is: warn.is } } : { warn, crit };
}

/** Changes the rule's times, and with them its test interval, `every`. */
export function withTimes(rule: Rule, times: Partial<Pick<Rule, 'over' | 'ago'>>): Rule {
  return withFittingInterval({ ...rule, ...times });
}

/** Sets the test interval to half a window, so that windows overlap. If that is no whole second, it is a whole window. */
export function withFittingInterval(rule: Rule): Rule {
  const windowSeconds = secondsOf(rule.over);
  const canBeHalved = windowSeconds % 2 === 0 && windowSeconds > 0;
  const preferred = canBeHalved ? durationOf(windowSeconds / 2) : rule.over;
  return { ...rule, every: rule.kind === 'relative' ? dividingInterval(rule.ago, preferred) : preferred };
}

/** A relative rule compares two windows that end exactly `ago` apart, so its test interval must divide `ago`. */
export function hasDividingInterval({ ago, every }: Pick<Rule, 'ago' | 'every'>): boolean {
  // Whole microseconds divide exactly, which fractions of a second don't.
  const microseconds = (duration: string): number => Math.round(1e6 * secondsOf(duration));
  return microseconds(ago) % microseconds(every) === 0;
}

/** The longest test interval up to `longest` that divides `ago`. */
function dividingInterval(ago: string, longest: string): string {
  if (hasDividingInterval({ ago, every: longest })) return longest;

  const agoSeconds = secondsOf(ago);
  for (let seconds = Math.floor(Math.min(agoSeconds, secondsOf(longest))); seconds >= 1; seconds--)
    if (agoSeconds % seconds === 0) return durationOf(seconds);
  return ago;
}

const durationOf = (seconds: number): string => formatDuration(BigInt(seconds) * 1_000_000_000n);

/**
 * Changes the rule's kind. Also switches to that kind's default message, unless the user has customised the message.
 */
export function withKind(rule: Rule, kind: RuleKind): Rule {
  const isUsual = [usualMessages[rule.kind], plainMessage].includes(rule.message);
  const take = kind === 'relative' && rule.take === 'point' ? 'mean' : rule.take;
  const changed = { ...rule, kind, take, message: isUsual ? usualMessages[kind] : rule.message };
  return kind === rule.kind ? changed : withFittingInterval(changed);
}

/** Sets the field. Until a threshold is entered, its name also decides whether the rule fires on low or on high values. */
export function withField(rule: Rule, field: string): Rule {
  const { warn, crit } = rule.limits;
  if (warn.value !== null || crit.value !== null) return { ...rule, field };

  const isLowBad = /idle|free|avail|remain|expiry/i.test(field);
  const limit: Limit = { is: isLowBad ? '<' : '>', value: null };
  return { ...rule, field, limits: { warn: limit, crit: limit } };
}

export type RulePart = 'database' | 'measurement' | 'field' | 'whole' | 'threshold';

/** What a rule still needs before it can run. */
export function missingIn(rule: Rule): readonly RulePart[] {
  const missing: RulePart[] = [];
  if (rule.db === '' || rule.rp === '') missing.push('database');
  if (rule.measurement === '') missing.push('measurement');
  if (rule.kind === 'deadman') return missing;

  if (rule.field === '') missing.push('field');
  if (rule.take === 'ratio' && rule.whole === '') missing.push('whole');
  if (amountOf(rule, 'warn') === null && amountOf(rule, 'crit') === null) missing.push('threshold');
  return missing;
}

/** The topic that the form suggests for a measurement's alerts. */
export const topicFor = (measurement: string): string => `${measurement.replaceAll(/[^\w.-]+/g, '_') || 'new'}-alerts`;

/** 0 if the text is no duration. */
export function secondsOf(duration: string): number {
  const ns = parseDuration(duration);
  return ns.ok ? Number(ns.value) / 1e9 : 0;
}
