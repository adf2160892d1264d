/** A field for a number, a duration or names. While the text is invalid, the form can't be saved. */
import { useState, type InputHTMLAttributes, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import { parseDuration } from '../../../../member/tick/text/duration.ts';
import { classes } from '../../../ui/class-names.ts';
import { Field, SelectField, TextField } from '../../../ui/fields.tsx';
import { useReportUnread } from '../../../ui/unread-fields.ts';
import { secondsOf } from '../../../shared/rules/rule.ts';
import { numberText, spaced } from '../../../shared/rules/rule-words.ts';

interface Typed<T> {
  readonly text: string;
  /**
   * The value that the field had right after `text` was typed. If something else has changed the value since, the field
   * shows the new value instead of `text`.
   */
  readonly value: T;
}

interface TypedText {
  readonly text: string;
  readonly error: string | null;
  /** Call it with each text that the user types. */
  readonly type: (text: string) => void;
}

/** Keeps the text of a field for `value`. `format` writes a value as text, and `read` parses a text. */
function useTyped<T>(
  { label, value, onChange }: FieldProps<T>,
  format: (value: T) => string,
  read: (text: string) => { readonly value: T } | { readonly error: string },
): TypedText {
  const [typed, setTyped] = useState<Typed<T> | null>(null);
  const text = typed !== null && Object.is(typed.value, value) ? typed.text : format(value);
  const now = read(text);
  useReportUnread(label, 'error' in now);

  return {
    text,
    error: 'error' in now ? now.error : null,
    type: (next) => {
      const answer = read(next);
      setTyped({ text: next, value: 'error' in answer ? value : answer.value });
      if (!('error' in answer)) onChange(answer.value);
    },
  };
}

interface FieldProps<T> {
  readonly label: string;
  readonly value: T;
  readonly onChange: (value: T) => void;
  readonly className?: string;
}

export function DurationField({
  value,
  onChange,
  none,
  ...field
}: FieldProps<string> & { readonly autoFocus?: boolean; readonly none?: string | undefined }): ReactElement {
  const read = (typed: string) => (none !== undefined && typed.trim() === '' ? { value: '' } : readDuration(typed));
  const { text, error, type } = useTyped({ ...field, value, onChange }, spaced, read);
  return <TextField {...field} value={text} placeholder={none} error={error} onChange={type} />;
}

const usualDurations = ['10s', '30s', '1m', '5m', '15m', '1h'];

const otherDuration = 'other';

/** Offers the usual durations, and lets the user type any other. With `none`, an empty value is allowed under that name. */
export function DurationChoice({ none, ...field }: FieldProps<string> & { readonly none?: string }): ReactElement {
  const [isTyping, setTyping] = useState(false);
  if (isTyping) return <DurationField {...field} none={none} autoFocus />;

  const durations = [...new Set([...(none === undefined ? [] : ['']), ...usualDurations, field.value])].toSorted(
    (a, b) => secondsOf(a) - secondsOf(b),
  );

  return (
    <SelectField
      {...field}
      options={[
        ...durations.map((value) => ({ value, name: spaced(value) || (none ?? '') })),
        { value: otherDuration, name: 'Other…' },
      ]}
      onChange={(value) => (value === otherDuration ? setTyping(true) : field.onChange(value))}
    />
  );
}

/** Names that are separated by commas. */
export function NamesField({
  label,
  value,
  onChange,
  placeholder,
}: FieldProps<readonly string[]> & { readonly placeholder: string }): ReactElement {
  const { text, type } = useTyped(
    { label, value: value.join(', '), onChange: (names) => onChange(namesIn(names)) },
    (names) => names,
    (typed) => ({ value: namesIn(typed).join(', ') }),
  );
  return <TextField label={label} value={text} placeholder={placeholder} onChange={type} />;
}

function namesIn(text: string): readonly string[] {
  return text
    .split(',')
    .map((name) => name.trim())
    .filter((name) => name !== '');
}

function readDuration(text: string): { readonly value: string } | { readonly error: string } {
  const written = text.replaceAll(/\s+/g, '').replaceAll('min', 'm');
  const parsed = parseDuration(written);
  return parsed.ok && parsed.value > 0n ? { value: written } : { error: 'Enter a duration, such as 10 s or 5 min.' };
}

/** A number input that may be left empty. Up and Down change the value by one step, or by ten steps with Shift. */
export function NumberInput({
  label,
  value,
  onChange,
  step,
  unit,
  glyph,
  problem = null,
}: FieldProps<number | null> & {
  readonly step: number;
  readonly unit: string;
  readonly glyph: ReactNode;
  /** What is wrong with the value, although it is a number. */
  readonly problem?: string | null;
}): ReactElement {
  const { text, error, type } = useTyped(
    { label, value, onChange },
    (number) => (number === null ? '' : numberText(number)),
    readNumber,
  );

  const onKeyDown = (event: KeyboardEvent): void => {
    const direction = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (direction === undefined) return;
    event.preventDefault();
    onChange(stepped(value ?? 0, direction * step * (event.shiftKey ? 10 : 1)));
  };

  const parts: InputHTMLAttributes<HTMLInputElement> = {
    role: 'spinbutton',
    inputMode: 'decimal',
    'aria-valuenow': value ?? undefined,
    'aria-valuetext': value === null ? 'none' : `${numberText(value)}${unit}`,
    placeholder: 'none',
  };

  return (
    <Field label={label} error={error ?? problem}>
      {(field) => (
        <span
          className={classes(
            'flex h-7 min-w-0 items-center gap-2 rounded-sm bg-sunken px-[9px] shadow-line-ctl',
            'focus-within:shadow-[inset_0_0_0_1px_var(--kl-focus),0_0_0_3px_var(--kl-focus-soft)]',
            'has-aria-invalid:shadow-[inset_0_0_0_1px_var(--kl-dead)]',
          )}
        >
          {glyph}
          <input
            {...parts}
            {...field}
            autoComplete="off"
            value={text}
            onChange={(event) => type(event.target.value)}
            onKeyDown={onKeyDown}
            className="num min-w-0 flex-1 bg-transparent outline-none placeholder:text-ink-3"
          />
          {unit !== '' && <span className="text-ink-3">{unit.trim()}</span>}
        </span>
      )}
    </Field>
  );
}

function readNumber(text: string): { readonly value: number | null } | { readonly error: string } {
  const written = text.trim().replace('−', '-');
  if (written === '') return { value: null };

  // Such a comma marks thousands for some people, and decimals for others.
  if (/^[-+]?[1-9]\d{0,2},\d{3}$/.test(written))
    return { error: `Enter ${written.replace(',', '')} or ${written.replace(',', '.')}.` };

  const value = Number(written.replace(',', '.'));
  return Number.isFinite(value) ? { value } : { error: 'Enter a plain number, such as 2000 or 0.5.' };
}

/** Adds `by` to the value and rounds the sum, so that floating-point errors don't build up (0.1 + 0.2 gives 0.3). */
export function stepped(value: number, by: number): number {
  return Number((value + by).toPrecision(12));
}
