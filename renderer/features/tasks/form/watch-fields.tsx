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

/** The value of *Only where* for a rule without a filter. Any other value is a filter as JSON. */
const everything = '';
/** The last choice in the list of measurements, which switches to a text field. */
const anotherName = { value: '', name: 'Another name…' };

const sorted = (names: readonly string[]): readonly string[] => [...new Set(names)].toSorted();
const keyOf = ({ db, rp, name }: KnownMeasurement): string => `${db}.${rp}.${name}`;

export function WatchFields(props: RulePartProps): ReactElement {
  const { rule, set, known } = props;
  const measurement = measurementOf(rule, known);

  // A known measurement is chosen from a list, and any other is typed. `isTyping` lasts from the choice of `anotherName`,
  // which focuses the text field, until that loses the focus. So the field stays if a half-typed name is a known one.
  const [isTyping, setTyping] = useState(false);
  const isTextField = isTyping || measurement === undefined;
  const hasUnknownName = measurement === undefined && rule.measurement !== '';

  // Until the user chooses a topic, it follows the measurement, so that a queue's alerts don't end up in cpu-alerts.
  const hasSuggestedTopic = rule.topic === topicFor(rule.measurement);
  const setMeasurement = (next: Rule): void =>
    set({ ...next, topic: hasSuggestedTopic ? topicFor(next.measurement) : rule.topic });

  const typeName = (name: string): void => setMeasurement(withTypedMeasurement(rule, name, known));

  const chooseByKey = (key: string): void => {
    setTyping(key === anotherName.value);

    const chosen = known.find((other) => keyOf(other) === key);
    if (chosen === undefined) typeName('');
    else setMeasurement(withMeasurement(rule, chosen));
  };

  const setField = (field: string): void =>
    set({
      ...withField(rule, field),
      take: takeFor(rule, field, measurement),
      isCounter: measurement?.counters.includes(field) ?? rule.isCounter,
    });

  return (
    <>
      {isTextField ? (
        <TextField
          label="Measurement"
          value={rule.measurement}
          ref={(input) => void (isTyping && input?.focus())}
          onFocus={() => setTyping(true)}
          onBlur={() => setTyping(false)}
          onChange={typeName}
        />
      ) : (
        <SelectField
          label="Measurement"
          value={keyOf(measurement)}
          options={measurementOptions(known)}
          onChange={chooseByKey}
        />
      )}
      {rule.kind !== 'deadman' && (
        <NameField label="Field" value={rule.field} known={measurement?.fields ?? []} onChange={setField} />
      )}
      <TagFields {...props} />
      <PlaceFields {...props} isNeeded={isTyping || hasUnknownName} />
    </>
  );
}

function withTypedMeasurement(rule: Rule, measurement: string, known: readonly KnownMeasurement[]): Rule {
  const inSameDatabase = measurementOf({ ...rule, measurement }, known);
  const next = inSameDatabase ?? known.find(({ name }) => name === measurement);
  if (next !== undefined) return withMeasurement(rule, next);

  const wasKnown = measurementOf(rule, known) !== undefined;
  if (!wasKnown) return { ...rule, measurement };

  // What was chosen for a known measurement says nothing about one that has not arrived yet.
  return { ...rule, measurement, field: '', only: null, each: rule.each.filter((tag) => tag === 'host') };
}

function measurementOptions(measurements: readonly KnownMeasurement[]): readonly Option[] {
  const options = measurements.map((measurement) => {
    const { name, db, rp } = measurement;
    return { value: keyOf(measurement), name: `${name} · ${db}.${rp}` };
  });

  options.sort((a, b) => a.name.localeCompare(b.name));
  return [...options, anotherName];
}

/** The database and the retention policy, which only an unknown measurement needs. Once focused, the fields stay. */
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
  const measurement = measurementOf(rule, known);
  const tags = [...(measurement?.tags ?? [])];

  // A tag with one value filters nothing out, so it is offered only if the rule already uses it.
  const filterTags = tags.filter(([tag, values]) => values.length >= 2 || rule.only?.tag === tag);
  const filters = filterTags.flatMap(([tag, values]) => values.map((value) => ({ tag, value })));
  const exclusions = filters.map((filter) => ({ ...filter, isNot: true }) as const);

  return (
    <>
      <SelectField
        label="Only where"
        value={filterOption(rule.only).value}
        options={including([null, ...filters, ...exclusions].map(filterOption), filterOption(rule.only))}
        onChange={(text) => set({ only: text === everything ? null : (JSON.parse(text) as Rule['only']) })}
      />
      {measurement === undefined || tags.length === 0 ? (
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
          options={including(groupingsOf(measurement).map(groupingOption), groupingOption(rule.each))}
          onChange={(text) => set({ each: JSON.parse(text) as readonly string[] })}
        />
      )}
    </>
  );
}

function filterOption(only: Rule['only']): Option {
  if (only === null) return { value: everything, name: 'all points' };
  return { value: JSON.stringify(only), name: `${only.tag} ${only.isNot ? 'is not' : 'is'} ${only.value}` };
}

function groupingOption(tags: readonly string[]): Option {
  return { value: JSON.stringify(tags), name: tags.length === 0 ? 'measurement' : listed(tags) };
}

interface Option {
  readonly value: string;
  readonly name: string;
}

/** Adds the current value to the options if the data does not contain it, so that it can always be selected. */
function including(options: readonly Option[], current: Option): readonly Option[] {
  return options.some(({ value }) => value === current.value) ? options : [...options, current];
}
