/** The first step of a rule: which data it watches. */
import { useState, type ReactElement } from 'react';
import { topicFor, withField, type Rule } from '../../../shared/rules/rule.ts';
import { listed } from '../../../state/selectors/words.ts';
import { NameField, SelectField, TextField } from '../../../ui/fields.tsx';
import { takeFor, groupingsOf, measurementOf, withMeasurement, type KnownMeasurement } from './measurements.ts';
import { NamesField } from './typed-field.tsx';

export interface RulePartProps {
  readonly rule: Rule;
  readonly set: (part: Partial<Rule>) => void;
  readonly known: readonly KnownMeasurement[];
}

const everything = '';

const sorted = (names: readonly string[]): readonly string[] => [...new Set(names)].toSorted();
const keyOf = ({ db, rp, name }: KnownMeasurement): string => `${db}.${rp}.${name}`;

export function WatchFields(props: RulePartProps): ReactElement {
  const { rule, set, known } = props;
  const at = measurementOf(rule, known);
  // While the user types, the text must stay a text, even if it is a known name for a moment.
  const [isTyping, setTyping] = useState(false);
  const move = (next: Rule): void =>
    // Until the user chooses a topic, it follows the measurement, so that a queue's alerts don't end up in cpu-alerts.
    set({ ...next, topic: rule.topic === topicFor(rule.measurement) ? topicFor(next.measurement) : rule.topic });
  const name = (measurement: string): void => {
    const next = measurementOf({ ...rule, measurement }, known) ?? known.find((one) => one.name === measurement);
    // What was chosen for a known measurement says nothing about one that has not arrived yet.
    const reset = at === undefined ? {} : { field: '', only: null, each: rule.each.filter((tag) => tag === 'host') };
    move(next === undefined ? { ...rule, measurement, ...reset } : withMeasurement(rule, next));
  };
  const choose = (key: string): void => {
    const next = known.find((one) => keyOf(one) === key);
    setTyping(next === undefined);
    if (next === undefined) name('');
    else move(withMeasurement(rule, next));
  };
  const isNew = isTyping || at === undefined;
  return (
    <>
      {isNew ? (
        <TextField
          label="Measurement"
          value={rule.measurement}
          ref={(input) => void (isTyping && input?.focus())}
          onFocus={() => setTyping(true)}
          onBlur={() => setTyping(false)}
          onChange={name}
        />
      ) : (
        <SelectField
          label="Measurement"
          value={keyOf(at)}
          options={[
            ...known
              .map((one) => ({ value: keyOf(one), name: `${one.name} · ${one.db}.${one.rp}` }))
              .toSorted((a, b) => a.name.localeCompare(b.name)),
            { value: '', name: 'Another name…' },
          ]}
          onChange={choose}
        />
      )}
      {rule.kind !== 'deadman' && (
        <NameField
          label="Field"
          value={rule.field}
          known={at?.fields ?? []}
          onChange={(field) =>
            set({
              ...withField(rule, field),
              take: takeFor(rule, field, at),
              isCounter: at?.counters.includes(field) ?? rule.isCounter,
            })
          }
        />
      )}
      <TagFields {...props} />
      <PlaceFields {...props} isNeeded={isNew && (isTyping || rule.measurement !== '')} />
    </>
  );
}

/** A known measurement brings its place. Once these fields have the focus, they stay, whatever is typed in them. */
function PlaceFields({
  rule,
  set,
  known,
  isNeeded,
}: RulePartProps & { readonly isNeeded: boolean }): ReactElement | null {
  const [isUsed, setUsed] = useState(false);
  if (!isNeeded && !isUsed) return null;
  return (
    <div className="contents" onFocus={() => setUsed(true)}>
      <NameField
        label="Database"
        value={rule.db}
        known={sorted(known.map(({ db }) => db))}
        onChange={(db) => set({ db })}
      />
      <NameField
        label="Retention policy"
        value={rule.rp}
        known={sorted(known.filter(({ db }) => db === rule.db).map(({ rp }) => rp))}
        onChange={(rp) => set({ rp })}
      />
    </div>
  );
}

function TagFields({ rule, set, known }: RulePartProps): ReactElement {
  const at = measurementOf(rule, known);
  const tags = [...(at?.tags ?? [])];
  const filters = tags.flatMap(([tag, values]) =>
    values.length < 2 && rule.only?.tag !== tag ? [] : values.map((value) => ({ tag, value })),
  );
  const exclusions = filters.map((filter) => ({ ...filter, isNot: true }) as const);

  return (
    <>
      <SelectField
        label="Only where"
        value={rule.only === null ? everything : JSON.stringify(rule.only)}
        options={withValue(
          [null, ...filters, ...exclusions].map((only) => ({
            value: only === null ? everything : JSON.stringify(only),
            name: filterText(only),
          })),
          rule.only === null ? everything : JSON.stringify(rule.only),
          filterText(rule.only),
        )}
        onChange={(text) => set({ only: text === everything ? null : (JSON.parse(text) as Rule['only']) })}
      />
      {at === undefined || tags.length === 0 ? (
        <NamesField
          label="One alert for each"
          placeholder="tags, such as host"
          value={rule.each}
          onChange={(each) => set({ each })}
        />
      ) : (
        <SelectField
          label="One alert for each"
          value={JSON.stringify(rule.each)}
          options={withValue(
            groupingsOf(at).map((each) => ({
              value: JSON.stringify(each),
              name: each.length === 0 ? 'measurement' : listed(each),
            })),
            JSON.stringify(rule.each),
            listed(rule.each),
          )}
          onChange={(text) => set({ each: JSON.parse(text) as readonly string[] })}
        />
      )}
    </>
  );
}

function filterText(only: Rule['only']): string {
  return only === null ? 'all points' : `${only.tag} ${only.isNot ? 'is not' : 'is'} ${only.value}`;
}

interface Option {
  readonly value: string;
  readonly name: string;
}

/** Adds the current value to the options if the data does not contain it, so that it can always be selected. */
function withValue(options: readonly Option[], value: string, name: string): readonly Option[] {
  return options.some((option) => option.value === value) ? options : [...options, { value, name }];
}
