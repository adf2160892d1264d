/** Finds a level that a rule can never reach. This module has no side effects. */
import { spaced } from './rule-words.ts';
import {
  amountOf,
  hasDividingInterval,
  nodeOf,
  secondsOf,
  type Comparison,
  type Rule,
  type RuleLevel,
} from './rule.ts';
import { isPercentage } from '../../../electron/authoring/alert-drill/real-series.ts';

const comparers: Readonly<Record<Comparison, (value: number, limit: number) => boolean>> = {
  '<': (value, limit) => value < limit,
  '<=': (value, limit) => value <= limit,
  '>': (value, limit) => value > limit,
  '>=': (value, limit) => value >= limit,
  '==': (value, limit) => value === limit,
  '!=': (value, limit) => value !== limit,
};

const levelNames = { warn: 'WARNING', crit: 'CRITICAL' } as const;

/** A sentence that says which level is out of reach, and why. Null if the rule can reach all of its levels. */
export function unreachableLevel(rule: Rule): string | null {
  if (rule.kind === 'relative' && !hasDividingInterval(rule)) return intervalProblem(rule);

  const levels = (['warn', 'crit'] as const).filter((level) => amountOf(rule, level) !== null);
  const limits = levels.flatMap((level) => amountOf(rule, level) ?? []);

  // A few values are tried in place of all that the rule can get. 0 and 100 are the ends of a percentage.
  const { isPossible, because } = possibleValues(rule);
  const values = samplesAround([0, 100, ...limits]).filter(isPossible);

  const unreached = levels.find((level) => !values.some((value) => isReached(rule, level, value)));
  if (unreached !== undefined) return `${levelNames[unreached]} can never be reached${because}.`;

  const canOnlyWarn = values.some((value) => isReached(rule, 'warn', value) && !isReached(rule, 'crit', value));
  if (levels.length < 2 || canOnlyWarn) return null;
  return 'WARNING can never be reached, because every such value is already CRITICAL. Check the comparisons, or swap the numbers.';
}

/** For a relative rule whose test interval doesn't divide `ago`. Its script then rounds `ago` to whole intervals. */
function intervalProblem({ ago, every }: Rule): string {
  const cause = `It is tested every ${spaced(every)}, which doesn’t divide ${spaced(ago)}.`;
  const roundsToZero = 2 * secondsOf(ago) < secondsOf(every);
  return roundsToZero
    ? `Its levels can never be reached, because it compares each window with itself. ${cause}`
    : `It doesn’t compare with the value from ${spaced(ago)} earlier. ${cause}`;
}

/** A remark on two levels that compare in opposite directions, which may be an intended band. */
export function oppositeLevels({ kind, limits: { warn, crit } }: Rule): string | null {
  const comparisons = [warn, crit].filter(({ value }) => value !== null).map(({ is }) => is);
  const firesBelow = comparisons.some((is) => is.startsWith('<'));
  const firesAbove = comparisons.some((is) => is.startsWith('>'));
  if (kind !== 'threshold' || !firesBelow || !firesAbove) return null;

  return 'The two levels compare in opposite directions. Unless you mean a band, choose one under “Is”.';
}

/** `value` is what the rule compares, such as the mean, or for a relative rule its change. */
export function isReached(rule: Rule, level: RuleLevel, value: number): boolean {
  const limit = amountOf(rule, level);
  return limit !== null && comparers[rule.kind === 'relative' ? '>' : rule.limits[level].is](value, limit);
}

function possibleValues(rule: Rule): { readonly isPossible: (value: number) => boolean; readonly because: string } {
  if (rule.kind === 'threshold' && rule.take === 'count')
    return {
      isPossible: (value) => Number.isInteger(value) && value >= 0,
      because: ', because a number of points is a whole number from 0 up',
    };
  // The name only suggests a percentage, and some go higher, such as a container's CPU.
  if (rule.kind === 'threshold' && nodeOf(rule.take) !== 'sum' && isPercentage(rule.field))
    return { isPossible: (value) => value >= 0 && value <= 100, because: ` if ${rule.field} stays within 0 to 100 %` };
  return { isPossible: () => true, because: '' };
}

/** A comparison changes its result only at its limit, so the values at, beside and between the limits stand for all. */
function samplesAround(limits: readonly number[]): readonly number[] {
  return limits.flatMap((limit) => [
    Math.ceil(limit) - 1,
    Math.floor(limit) + 1,
    ...limits.map((other) => (limit + other) / 2),
  ]);
}
