/** The rule as a form. Each field updates its line in the script immediately. */
import { useId, type ReactElement, type ReactNode } from 'react';
import {
  amountOf,
  calculations,
  comparisons,
  withAmount,
  withField,
  withKind,
  type Rule,
  type RuleLevel,
} from '../../shared/rules/rule.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { counted, listed } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { CheckField, Field, NameField, SelectField } from '../../ui/fields.tsx';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { measurementOf, type KnownMeasurement } from '../../shared/rules/measurements.ts';
import { MessageField } from './message-field.tsx';
import { RuleKinds } from './rule-kinds.tsx';
import { comparisonWords, directionWords, takeName, unitOf } from '../../shared/rules/rule-words.ts';
import { DurationField, halfOf, NamesField, NumberInput } from './typed-field.tsx';
import { unreachableLevel } from '../../shared/rules/unreachable-level.ts';

interface RuleFormProps {
  readonly rule: Rule;
  readonly onChange: (rule: Rule) => void;
  readonly known: readonly KnownMeasurement[];
  /** How much one key press changes a threshold. */
  readonly step: number;
  /** The message from an event that the rule would have sent. */
  readonly example: string | null;
}

export function RuleForm({ rule, onChange, known, step, example }: RuleFormProps): ReactElement {
  const set = (part: Partial<Rule>): void => onChange({ ...rule, ...part });
  const hasValue = rule.kind !== 'deadman';
  return (
    <div className="grid grid-cols-[minmax(0,1fr)] content-start gap-3.5 py-3.5 pr-4 pl-5">
      <RuleKinds value={rule.kind} onChange={(kind) => onChange(withKind(rule, kind))} />
      <WatchFields rule={rule} set={set} known={known} />
      {hasValue && (
        <div className="grid grid-cols-2 gap-3">
          <SelectField
            label="Take the"
            value={rule.take}
            options={calculations.map((value) => ({ value, name: takeName(value) }))}
            onChange={(take) => set({ take })}
          />
          <DurationField
            label="Over the last"
            value={rule.over}
            onChange={(over) => set({ over, every: halfOf(over) })}
          />
        </div>
      )}
      <Section title={rule.kind === 'deadman' ? 'Alert when no data arrives' : `Alert when the ${takeName(rule.take)}`}>
        {rule.kind === 'relative' && <ChangeFields rule={rule} set={set} />}
        {hasValue ? (
          <Levels rule={rule} onChange={onChange} step={step} />
        ) : (
          <DurationField label="Silent for" value={rule.silence} onChange={(silence) => set({ silence })} />
        )}
        <CheckField
          label="Only when the level changes"
          isOn={rule.onlyChanges}
          onChange={(onlyChanges) => set({ onlyChanges })}
        />
      </Section>
      <Section title="Send">
        <TopicField value={rule.topic} onChange={(topic) => set({ topic })} />
        <MessageField rule={rule} onChange={(message) => set({ message })} example={example} />
      </Section>
    </div>
  );
}

interface PartProps {
  readonly rule: Rule;
  readonly set: (part: Partial<Rule>) => void;
}

function Section({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactElement {
  return (
    <>
      <div className="-mr-4 -ml-5 border-t border-line-1" />
      <h2 className="text-xs font-medium text-ink-3">{title}</h2>
      {children}
    </>
  );
}

const everything = '';

const topicFor = (measurement: string): string => `${measurement.replaceAll(/[^\w.-]+/g, '_') || 'new'}-alerts`;

function WatchFields({ rule, set, known }: PartProps & { readonly known: readonly KnownMeasurement[] }): ReactElement {
  const at = measurementOf(rule, known);
  const tags = [...(at?.tags ?? [])];
  const filters = tags.flatMap(([tag, values]) =>
    values.length < 2 && rule.only?.tag !== tag ? [] : values.map((value) => ({ tag, value })),
  );
  const groups = tags.map(([tag]) => [tag]);
  // A host has several disks or interfaces, so each of those tags is also offered together with the host.
  const pairs =
    at?.tags.has('host') === true
      ? groups.filter(([tag]) => tag !== 'host').map((tag) => ['host', ...tag])
      : groups.length === 2
        ? [groups.flat()]
        : [];
  const setMeasurement = (name: string): void => {
    const next = known.find((one) => one.name === name);
    // What was chosen for a known measurement says nothing about one that has not arrived yet.
    const reset = at === undefined ? {} : { field: '', only: null, each: rule.each.filter((tag) => tag === 'host') };
    // Until the user chooses a topic, it follows the measurement, so that a queue's alerts don't end up in cpu-alerts.
    const topic = rule.topic === topicFor(rule.measurement) ? topicFor(name) : rule.topic;
    set({ ...(next === undefined ? { measurement: name, ...reset } : withMeasurement(rule, next)), topic });
  };
  return (
    <>
      <h2 className="text-xs font-medium text-ink-3">Watch</h2>
      <div className="grid grid-cols-2 gap-3">
        <NameField
          label="Measurement"
          value={rule.measurement}
          known={[...new Set(known.map(({ name }) => name))].toSorted()}
          onChange={setMeasurement}
        />
        <NameField
          label="Field"
          value={rule.field}
          known={at?.fields ?? []}
          onChange={(field) => set(withField(rule, field))}
        />
        <SelectField
          label="Only where"
          value={rule.only === null ? everything : JSON.stringify(rule.only)}
          options={withValue(
            [null, ...filters].map((only) => ({
              value: only === null ? everything : JSON.stringify(only),
              name: only === null ? 'all points' : `${only.tag} is ${only.value}`,
            })),
            rule.only === null ? everything : JSON.stringify(rule.only),
            rule.only === null ? '' : `${rule.only.tag} is ${rule.only.value}`,
          )}
          onChange={(text) => set({ only: text === everything ? null : (JSON.parse(text) as Rule['only']) })}
        />
        {at === undefined ? (
          <NamesField label="One alert for each" value={rule.each} onChange={(each) => set({ each })} />
        ) : (
          <SelectField
            label="One alert for each"
            value={JSON.stringify(rule.each)}
            options={withValue(
              [[], ...groups, ...pairs].map((each) => ({
                value: JSON.stringify(each),
                name: each.length === 0 ? 'measurement' : listed(each),
              })),
              JSON.stringify(rule.each),
              listed(rule.each),
            )}
            onChange={(text) => set({ each: JSON.parse(text) as readonly string[] })}
          />
        )}
      </div>
    </>
  );
}

/**
 * The rule for another measurement. The old filter and grouping are replaced, because they may use tags that the new
 * measurement doesn't have.
 */
export function withMeasurement(rule: Rule, known: KnownMeasurement): Rule {
  const tags = [...known.tags];
  // Telegraf reports each CPU core separately, plus a total for all cores, which it tags `cpu-total`.
  const total = tags.find(([tag, values]) =>
    values.length === 0 ? tag === 'cpu' && known.name === 'cpu' : values.length > 1 && values.includes('cpu-total'),
  );
  const group = tags.find(([tag]) => tag === 'host') ?? tags.find(([tag]) => tag !== total?.[0]);
  return {
    ...withField(rule, known.fields[0] ?? ''),
    db: known.db,
    rp: known.rp,
    measurement: known.name,
    only: total === undefined ? null : { tag: total[0], value: 'cpu-total' },
    each: group === undefined ? [] : [group[0]],
  };
}

interface Option {
  readonly value: string;
  readonly name: string;
}

/** Adds the current value to the options if the data does not contain it, so that it can always be selected. */
function withValue(options: readonly Option[], value: string, name: string): readonly Option[] {
  return options.some((option) => option.value === value) ? options : [...options, { value, name }];
}

function ChangeFields({ rule, set }: PartProps): ReactElement {
  return (
    <div className="grid grid-cols-[1fr_1fr] gap-3">
      <SelectField
        label="Direction"
        value={rule.direction}
        options={(['either', 'up', 'down'] as const).map((value) => ({ value, name: directionWords[value] }))}
        onChange={(direction) => set({ direction })}
      />
      <SelectField
        label="Measure change"
        value={rule.isPercent ? 'percent' : 'absolute'}
        options={[
          { value: 'percent', name: 'as a percentage' },
          { value: 'absolute', name: 'as a number' },
        ]}
        onChange={(unit) => set({ isPercent: unit === 'percent' })}
      />
      <DurationField label="Within" value={rule.ago} onChange={(ago) => set({ ago })} />
    </div>
  );
}

const levelWords = { warn: 'warning', crit: 'critical' } as const;

function Levels({
  rule,
  onChange,
  step,
}: {
  readonly rule: Rule;
  readonly onChange: (rule: Rule) => void;
  readonly step: number;
}): ReactElement {
  const unreachable = unreachableLevel(rule);
  return (
    <div className="grid grid-cols-[minmax(0,1fr)] gap-2">
      {(['warn', 'crit'] as const).map((level: RuleLevel) => (
        <div key={level} className="flex items-center gap-2">
          <span className="flex w-[88px] items-center gap-1.5 text-xs">
            <SeverityGlyph of={level === 'warn' ? 'WARNING' : 'CRITICAL'} size={13} />
            {levelWords[level].toUpperCase()}
          </span>
          {rule.kind === 'threshold' && (
            <select
              aria-label={`${levelWords[level]} when`}
              value={rule.limits[level].is}
              onChange={(event) => {
                const is = comparisons.find((each) => each === event.target.value);
                if (is === undefined) return;
                onChange({ ...rule, limits: { ...rule.limits, [level]: { ...rule.limits[level], is } } });
              }}
              className="h-7 w-[118px] rounded-sm bg-sunken px-[7px] shadow-line-ctl [&>option]:bg-overlay"
            >
              {comparisons.map((is) => (
                <option key={is} value={is}>
                  {comparisonWords[is]}
                </option>
              ))}
            </select>
          )}
          <NumberInput
            label={`${levelWords[level]} threshold`}
            value={amountOf(rule, level)}
            onChange={(value) => onChange(withAmount(rule, level, value))}
            step={step}
            unit={unitOf(rule)}
            className="flex-1"
          />
        </div>
      ))}
      <p role="status" aria-label="Unreachable level" className="text-xs text-suspect empty:hidden">
        {unreachable}
      </p>
    </div>
  );
}

/** The topic field. It also accepts new names, because a topic is created when a task first publishes to it. */
function TopicField({
  value,
  onChange,
}: {
  readonly value: string;
  readonly onChange: (topic: string) => void;
}): ReactElement {
  const list = useId();
  const topics = useHost((host) => host.topics);
  const handlers = topics.find(({ topic }) => topic === value)?.handlers ?? 0;
  const hint =
    value === ''
      ? 'Without a topic, nobody is notified.'
      : handlers === 0
        ? 'This topic has no handlers yet, so nobody is notified.'
        : `This topic passes each event to ${counted(handlers, 'handler')}.`;
  return (
    <Field label="Topic" hint={hint}>
      {(parts) => (
        <>
          <input
            {...parts}
            list={list}
            value={value}
            autoComplete="off"
            spellCheck={false}
            onChange={(event) => onChange(event.target.value)}
            className={classes(
              'h-7 w-full min-w-0 rounded-sm bg-sunken px-[9px] shadow-line-ctl outline-none',
              'focus:shadow-[inset_0_0_0_1px_var(--kl-focus),0_0_0_3px_var(--kl-focus-soft)]',
            )}
          />
          <datalist id={list}>
            {topics.map(({ topic }) => (
              <option key={topic} value={topic} />
            ))}
          </datalist>
        </>
      )}
    </Field>
  );
}
