/** The second step of a rule: when it fires. */
import type { ReactElement } from 'react';
import { spaced, takeName, unitOf } from '../../../shared/rules/rule-words.ts';
import {
  amountOf,
  calculations,
  comparisons,
  firingSide,
  hasDividingInterval,
  isFromSums,
  percentileOf,
  recoveryProblem,
  withAmount,
  withFittingInterval,
  withKind,
  withTimes,
  type Comparison,
  type Rule,
} from '../../../shared/rules/rule.ts';
import { oppositeLevels, unreachableLevel } from '../../../shared/rules/unreachable-level.ts';
import { Button } from '../../../ui/button.tsx';
import { NameField, SelectField } from '../../../ui/fields.tsx';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { measurementOf } from './measurements.ts';
import { DurationChoice, NumberInput } from './typed-field.tsx';
import type { RulePartProps } from './watch-fields.tsx';

const comparisonNames: Readonly<Record<Comparison, string>> = {
  '<': 'below',
  '<=': 'at most',
  '>': 'above',
  '>=': 'at least',
  '==': 'equal to',
  '!=': 'different from',
};
const directionNames = { either: 'changing by more than', up: 'rising by more than', down: 'falling by more than' };

export const comparisonName = (is: Comparison): string => comparisonNames[is];

const eachPoint = { value: 'point', name: 'value of each point' } as const;

/** The other choices for a rule's `take`, which is what it calculates from the values in a window. */
const windowed = calculations.map((take) => ({
  value: take,
  name: percentileOf(take) === undefined ? takeName(take) : take,
}));

/** One choice of the field *Is*. */
interface Condition {
  readonly value: string;
  readonly name: string;
  readonly apply: (rule: Rule) => Rule;
}

const conditions: readonly Condition[] = [
  ...comparisons.map((is) => ({
    value: is,
    name: comparisonName(is),
    apply: ({ limits: { warn, crit }, ...rule }: Rule) =>
      withKind({ ...rule, limits: { warn: { ...warn, is }, crit: { ...crit, is } } }, 'threshold'),
  })),
  ...(['either', 'up', 'down'] as const).map((direction) => ({
    value: direction,
    name: directionNames[direction],
    apply: (rule: Rule) => withKind({ ...rule, direction }, 'relative'),
  })),
  { value: 'silent', name: 'not arriving', apply: (rule) => withKind(rule, 'deadman') },
];

/** The value of *Is* while the two levels compare in different ways. */
const mixedCondition = '';

function chosenCondition({ kind, direction, limits: { warn, crit } }: Rule): string {
  if (kind !== 'threshold') return kind === 'deadman' ? 'silent' : direction;
  if (warn.value === null) return crit.is;
  return crit.value === null || warn.is === crit.is ? warn.is : mixedCondition;
}

/** `known` are the measurements in the data, and `step` is how much one key press changes a threshold. */
export function ConditionFields(props: RulePartProps & { readonly step: number }): ReactElement {
  const { rule, set, known, step } = props;
  const chosen = chosenCondition(rule);
  const testsValues = rule.kind !== 'deadman';
  const measurement = measurementOf(rule, known);
  const otherFields = (measurement?.fields ?? []).filter((field) => field !== rule.field);

  // A ratio divides the rule's field by the field `whole`. If there is only one other field, that is proposed.
  const proposedWhole = otherFields.length === 1 ? otherFields.join() : rule.whole;

  const setCalculation = (take: Rule['take'], whole: string): void => {
    const fields = take === 'ratio' ? [rule.field, whole] : [rule.field];
    set({ take, whole, isCounter: measurement?.counters.some((name) => fields.includes(name)) ?? rule.isCounter });
  };

  return (
    <>
      {testsValues && (
        <div className="grid auto-cols-fr grid-flow-col gap-4">
          <SelectField
            label="When the"
            value={rule.take}
            options={rule.kind === 'threshold' ? [eachPoint, ...windowed] : windowed}
            onChange={(take) => setCalculation(take, proposedWhole)}
          />
          {rule.take !== 'point' && (
            <DurationChoice label="Over" value={rule.over} onChange={(over) => set(withTimes(rule, { over }))} />
          )}
        </div>
      )}
      <SelectField
        label={testsValues ? 'Is' : 'When the data is'}
        value={chosen}
        options={
          chosen === mixedCondition ? [{ value: chosen, name: 'compared for each level' }, ...conditions] : conditions
        }
        onChange={(next) => set(conditions.find((condition) => condition.value === next)?.apply(rule) ?? {})}
      />
      {testsValues ? (
        (['warn', 'crit'] as const).map((level) => (
          <NumberInput
            key={level}
            label={level === 'warn' ? 'Warning at' : 'Critical at'}
            glyph={<SeverityGlyph of={level === 'warn' ? 'WARNING' : 'CRITICAL'} size={13} />}
            value={amountOf(rule, level)}
            onChange={(amount) => set(withAmount(rule, level, amount))}
            step={step}
            unit={unitOf(rule)}
          />
        ))
      ) : (
        <DurationChoice label="For" value={rule.silence} onChange={(silence) => set({ silence })} />
      )}
      {rule.kind === 'threshold' && <FlappingFields {...props} />}
      {testsValues && rule.take === 'ratio' && (
        <NameField
          label={`Divide ${rule.field || 'it'} by`}
          value={rule.whole}
          known={otherFields}
          onChange={(whole) => setCalculation('ratio', whole)}
        />
      )}
      {testsValues && <RareFields {...props} />}
      <LevelWarnings {...props} />
    </>
  );
}

/** The two ways to keep a value near its threshold from paging again and again. */
function FlappingFields({ rule, set, step }: RulePartProps & { readonly step: number }): ReactElement {
  return (
    <>
      <DurationChoice label="For at least" none="no time" value={rule.hold} onChange={(hold) => set({ hold })} />
      {firingSide(rule) !== null && (
        <NumberInput
          label="Recovers at"
          glyph={<SeverityGlyph of="OK" size={13} />}
          value={rule.recovery}
          problem={recoveryProblem(rule)}
          onChange={(recovery) => set({ recovery })}
          step={step}
          unit={unitOf(rule)}
        />
      )}
    </>
  );
}

/** Warns of levels that can't be reached or that contradict each other, and offers to mend a change's timing. */
function LevelWarnings({ rule, set }: RulePartProps): ReactElement {
  const unreachable = unreachableLevel(rule);
  const opposite = unreachable === null ? oppositeLevels(rule) : null;

  return (
    <>
      <p role="status" aria-label="Unreachable level" className="col-span-full text-xs text-suspect empty:hidden">
        {unreachable}
      </p>
      {rule.kind === 'relative' && !hasDividingInterval(rule) && (
        <Button className="col-span-full justify-self-start" onClick={() => set(withFittingInterval(rule))}>
          Test it every {spaced(withFittingInterval(rule).every)}
        </Button>
      )}
      {opposite !== null && (
        <p role="note" className="col-span-full text-xs text-ink-2">
          {opposite}
        </p>
      )}
    </>
  );
}

/** What only rates, ratios and changes need. */
function RareFields({ rule, set }: RulePartProps): ReactElement {
  return (
    <>
      {isFromSums(rule.take) && (
        <SelectField
          label="Each point has"
          value={rule.isCounter ? 'total' : 'amount'}
          options={[
            { value: 'amount', name: 'only what is new' },
            { value: 'total', name: 'a running total' },
          ]}
          onChange={(has) => set({ isCounter: has === 'total' })}
        />
      )}
      {rule.kind === 'relative' && (
        <>
          <DurationChoice label="Within" value={rule.ago} onChange={(ago) => set(withTimes(rule, { ago }))} />
          <SelectField
            label="Measure change"
            value={rule.isPercent ? 'percent' : 'absolute'}
            options={[
              { value: 'percent', name: 'as a percentage' },
              { value: 'absolute', name: 'as a number' },
            ]}
            onChange={(unit) => set({ isPercent: unit === 'percent' })}
          />
        </>
      )}
    </>
  );
}
