/** The handler form. Its fields come from the handler kind's definition, and each edits one YAML key. */
import { qualities as qualityLevels } from '../../../member/handlers/options.ts';
import { Check } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { formatGoDuration } from '../../../member/base/time/duration.ts';
import type { JsonValue } from '../../../member/base/cores/store.ts';
import type { FormField } from '../../../member/handlers/form.ts';
import { listOf, recordOf, textOf } from '../../../member/handlers/json-parts.ts';
import { parseOptionDuration } from '../../../member/handlers/options.ts';
import { handlerKind, handlerKinds } from '../../../member/handlers/registry.ts';
import { isUntilOk, untilOk } from '../../../member/handlers/until-ok.ts';
import { matcherOf } from '../../shared/alerts/handler-match.ts';
import { useHasService } from '../../shared/api/known-services.ts';
import { useAreOriginals } from '../../shared/app/lab-context.tsx';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { CheckField, LongTextField, NameField, SelectField, TextField } from '../../ui/fields.tsx';
import { FoldButton } from '../../ui/fold.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useReportUnread } from '../../ui/unread-fields.ts';
import { EventLine } from './event-line.tsx';
import type { Refusal } from './use-editing.ts';
import { isUnknown, receivedBy, type RecentEvent } from './who-gets-it.ts';

interface HandlerFormProps {
  readonly handler: HandlerSpec;
  /** The topics that a new handler can choose from. Null for a saved one, which keeps its name and topic. */
  readonly topics: readonly string[] | null;
  readonly events: readonly RecentEvent[];
  /** The fields for what the handler's service lacks. */
  readonly service: ReactElement | null;
  /** Why the last save has failed. It is shown here if it is about a field. */
  readonly refusal: Refusal | null;
  /** Sets a YAML key. A null value removes the key. */
  readonly onSet: (path: readonly string[], value: JsonValue) => void;
  readonly onKind: (kind: string) => void;
}

const allKinds = handlerKinds
  .map(({ kind, form, service }) => ({ value: kind, name: form.title, section: service?.name }))
  .toSorted((a, b) => a.name.localeCompare(b.name));

export function HandlerForm({
  handler,
  topics,
  events,
  service,
  refusal,
  onSet,
  onKind,
}: HandlerFormProps): ReactElement {
  const [isWhole, setWhole] = useState(false);
  const { kind, options } = handler;
  const { fields = [], alternative } = handlerKind(kind)?.form ?? {};
  const errorAt = (field: string): string | null => (refusal?.field === field ? refusal.message : null);
  const shown = fields.filter(
    ({ name, isRare }) => isWhole || !isRare || options?.[name] !== undefined || errorAt(`options.${name}`) !== null,
  );
  const isLastAlone = (shown.length - 1 - shown.findLastIndex(isWide)) % 2 === 1;
  const [hasService, areOurs] = [useHasService(), !useAreOriginals()];
  const kinds = allKinds.filter(
    ({ value, section }) =>
      value === kind || (value === 'group' ? areOurs : section === undefined || hasService(section)),
  );
  const choices = handlerKind(kind) === undefined ? [{ value: kind, name: kind || 'Choose one' }, ...kinds] : kinds;
  return (
    <div className="grid min-w-0 content-start gap-3 py-3.5 pr-4 pl-5">
      {topics !== null && (
        <>
          <NameField
            label="For the topic"
            error={errorAt('topic')}
            value={handler.topic}
            known={topics}
            onChange={(name) => onSet(['topic'], name)}
          />
          <TextField label="Name" error={errorAt('id')} value={handler.id} onChange={(id) => onSet(['id'], id)} />
        </>
      )}
      <SelectField label="Type" error={errorAt('kind')} value={kind} options={choices} onChange={onKind} />
      {alternative && kinds.some(({ value }) => value === alternative.kind) && (
        <div className="grid justify-items-start gap-2 rounded-md bg-grey-soft px-3 py-2.5 text-xs text-ink-2">
          <p>{alternative.reason}</p>
          <Button onClick={() => onKind(alternative.kind)}>Use {handlerKind(alternative.kind)?.form.title}</Button>
        </div>
      )}
      {service}
      <div className="grid grid-cols-2 gap-3">
        {shown.map((field, index) => (
          <OptionField
            key={`${kind} ${field.name}`}
            field={field}
            value={options?.[field.name]}
            refusal={errorAt(`options.${field.name}`)}

            // A last field that has no neighbour takes the whole width.
            className={classes((isWide(field) || (index === shown.length - 1 && isLastAlone)) && 'col-span-2')}
            onChange={(value) => onSet(['options', field.name], value)}
          />
        ))}
      </div>
      {shown.length < fields.length && (
        <Button look="ghost" className="-mx-2 justify-self-start text-xs" onClick={() => setWhole(true)}>
          More options
        </Button>
      )}
      <MatchField
        handler={handler}
        refusal={errorAt('match')}
        events={events}
        onChange={(match) => onSet(['match'], match || null)}
      />
      {((areOurs && handler.match !== '' && kind !== 'group') || isUntilOk(handler)) && (
        <CheckField
          label="Then send each change, until the alert recovers"
          isOn={isUntilOk(handler)}
          onChange={(isOn) => onSet(['options', untilOk], isOn || null)}
        />
      )}
    </div>
  );
}

function isWide({ shape }: FormField): boolean {
  return shape === 'lines' || shape === 'list' || shape === 'map' || shape === 'json' || shape === 'flag';
}

interface OptionFieldProps {
  readonly field: FormField;
  readonly value: JsonValue | undefined;
  readonly className: string;
  readonly refusal: string | null;
  readonly onChange: (value: JsonValue) => void;
}

const qualities = [
  { value: '0', name: 'At most once' },
  { value: '1', name: 'At least once' },
  { value: '2', name: 'Exactly once' },
] as const;

function OptionField({ field, value, className, refusal, onChange }: OptionFieldProps): ReactElement {
  const { label, help, shape } = field;
  if (shape === 'flag') {
    return (
      <div className={className}>
        <CheckField label={label} isOn={value === true} onChange={(isOn) => onChange(isOn || null)} />
      </div>
    );
  }
  if (shape === 'quality') {
    const level = typeof value === 'string' ? qualityLevels[value] : value;
    const known = qualities.find((quality) => quality.value === JSON.stringify(level)) ?? qualities[1];
    return (
      <SelectField
        label={label}
        className={className}
        value={known.value}
        options={qualities}
        onChange={(next) => onChange(Number(next))}
      />
    );
  }
  return (
    <TypedField
      field={field}
      refusal={refusal}
      value={value}
      className={className}
      onChange={onChange}
      hint={help ?? undefined}
    />
  );
}

/** A field whose text may be incomplete while the user types, such as a duration. Only complete values are used. */
function TypedField({
  field: { label, shape },
  value,
  className,
  hint,
  refusal,
  onChange,
}: OptionFieldProps & { readonly hint: string | undefined }): ReactElement {
  const written = textFor(shape, value);
  const [typed, setTyped] = useState({ text: written, from: written });
  // If this option has since been changed elsewhere, such as in the YAML editor, show that value instead of the typed
  // text.
  const text = typed.from === written ? typed.text : written;
  const change = (next: string): void => {
    const read = valueOf(shape, next);
    setTyped({ text: next, from: read === undefined ? written : textFor(shape, read ?? undefined) });
    if (read !== undefined) onChange(read);
  };
  const isUnread = valueOf(shape, text) === undefined;
  useReportUnread(label, isUnread && text !== written);
  const error = isUnread ? mistakes[shape] : refusal;
  const shared = { label, className, hint, error, value: text, onChange: change };
  return shape === 'json' || shape === 'map' || shape === 'lines' ? (
    <LongTextField {...shared} />
  ) : (
    <TextField {...shared} />
  );
}

const mistakes: Readonly<Partial<Record<FormField['shape'], string>>> = {
  duration: 'Must be a duration such as 30s or 5m.',
  number: 'Must be a whole number.',
  json: 'Must be valid JSON.',
  map: 'Enter one name and value per line, such as Accept: text/plain.',
};

function textFor(shape: FormField['shape'], value: JsonValue | undefined): string {
  if (value === undefined || value === null) return '';
  switch (shape) {
    case 'duration':
      return typeof value === 'number' ? formatGoDuration(BigInt(Math.trunc(value))) : textOf(value);
    case 'list':
      return Array.isArray(value) ? value.map(String).join(', ') : '';
    case 'map':
      return Object.entries(recordOf(value))
        .map(([name, entry]) => `${name}: ${textOf(entry)}`)
        .join('\n');
    case 'json':
      return JSON.stringify(value);
    default:
      return typeof value === 'object' ? JSON.stringify(value) : String(value);
  }
}

/** Null for an empty field. Undefined if the text is not yet a valid value. */
function valueOf(shape: FormField['shape'], text: string): JsonValue | undefined {
  if (text.trim() === '') return null;
  switch (shape) {
    case 'duration': {
      const read = parseOptionDuration(text.trim());
      return read === undefined ? undefined : Number(read);
    }
    case 'number':
      return /^\d+$/.test(text.trim()) ? Number(text) : undefined;
    case 'list':
      return listOf(text.split(',').map((item) => item.trim())).filter((item) => item !== '');
    case 'map': {
      const entries = text.split('\n').filter((line) => line.trim() !== '');
      const pairs = entries.map((line) => /^([^:]+):(.*)/.exec(line));
      return pairs.every((pair) => pair !== null)
        ? Object.fromEntries(pairs.map(([, name = '', entry = '']) => [name.trim(), entry.trimStart()]))
        : undefined;
    }
    case 'json':
      return jsonOf(text);
    default:
      return text;
  }
}

function jsonOf(text: string): JsonValue | undefined {
  try {
    return JSON.parse(text) as JsonValue;
  } catch {
    return undefined;
  }
}

interface MatchFieldProps extends Pick<HandlerFormProps, 'handler' | 'events'> {
  readonly refusal: string | null;
  readonly onChange: (match: string) => void;
}

/** The `match` field. Below it, recent events say whether they match the last valid expression. */
function MatchField({ handler, events, refusal, onChange }: MatchFieldProps): ReactElement {
  const matcher = matcherOf(handler.match);
  const [isOpen, setOpen] = useState(false);
  const [match, setMatch] = useState(handler.match);
  if (matcher.ok && match !== handler.match) setMatch(handler.match);

  const receives = receivedBy({ ...handler, match }, events, []);
  const fits = events.map(({ context }, index) =>
    context === null || isUnknown(match, context) ? null : receives[index] === true,
  );
  const matching = fits.filter((isFitting) => isFitting === true).length;
  const undecided = fits.filter((isFitting) => isFitting === null).length;
  const items = events.map((event, index) => (
    <li key={event.key} className="flex items-center justify-between gap-3">
      <EventLine event={event} /> <Fit isFitting={fits[index] ?? null} />
    </li>
  ));

  return (
    <div className="grid gap-2">
      <LongTextField
        label="Only events that match"
        placeholder="every event"
        value={handler.match}
        onChange={(next) => {
          setOpen(true);
          onChange(next);
        }}
        error={matcher.ok ? refusal : matcher.error}
      />
      {events.length > 0 && (match !== '' || isOpen) && (
        <FoldButton isOpen={isOpen} onChange={setOpen} className="h-6 rounded-sm text-xs">
          {matching} of {counted(events.length, 'recent event')} {matching === 1 ? 'matches' : 'match'}
          {undecided > 0 && `, and ${undecided} may`}
        </FoldButton>
      )}
      {events.length > 0 && isOpen && (
        <ul aria-label="Recent events" className="grid grid-cols-1 gap-1 text-xs whitespace-nowrap text-ink-2">
          {items.reverse()}
        </ul>
      )}
    </div>
  );
}

function Fit({ isFitting }: { readonly isFitting: boolean | null }): ReactElement {
  if (isFitting === null)
    return <span title="The match may read a field or a tag that the app can’t see.">unknown</span>;
  if (!isFitting) return <span className="text-ink-3">does not match</span>;

  return (
    <span className="flex items-center gap-1 font-medium text-alive">
      <Icon of={Check} size={13} />
      matches
    </span>
  );
}
