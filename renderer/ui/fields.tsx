/** Form fields with a label above. An error appears below its field, and screen readers read it out with the field. */
import { ChevronDown } from 'lucide-react';
import {
  useId,
  useState,
  type InputHTMLAttributes,
  type ReactElement,
  type ReactNode,
  type Ref,
  type TextareaHTMLAttributes,
} from 'react';
import { classes } from './class-names.ts';
import { Icon } from './icon.tsx';

interface FieldProps {
  readonly label: string;
  /** A message explaining why the value is invalid. */
  readonly error?: string | null | undefined;
  /** Short help text. */
  readonly hint?: ReactNode;
  readonly className?: string;
}

interface Parts {
  readonly id: string;
  readonly 'aria-invalid': boolean | undefined;
  readonly 'aria-describedby': string | undefined;
}

/** The style of every control that the user can type into. */
export const control =
  'min-w-0 w-full rounded-sm bg-sunken text-ink-1 shadow-line-ctl outline-none placeholder:text-ink-3 ' +
  'focus:shadow-[inset_0_0_0_1px_var(--kl-focus),0_0_0_3px_var(--kl-focus-soft)] ' +
  // Use `[readonly]`, because Tailwind's `read-only:` variant would also match every `<select>` element.
  'aria-invalid:shadow-[inset_0_0_0_1px_var(--kl-dead)] disabled:shadow-line [&[readonly]]:shadow-line';

export function Field({
  label,
  error = null,
  hint,
  className,
  children,
}: FieldProps & { readonly children: (parts: Parts) => ReactElement }): ReactElement {
  const id = useId();
  const noteId = `${id}-note`;
  const hasNote = error !== null || hint !== undefined;
  return (
    <div className={classes('grid min-w-0 content-start gap-1', className)}>
      <label htmlFor={id} className="text-xs text-ink-2">
        {label}
      </label>
      {children({
        id,
        'aria-invalid': error === null ? undefined : true,
        'aria-describedby': hasNote ? noteId : undefined,
      })}
      {hasNote && (
        <span id={noteId} className={classes('text-xs', error === null ? 'text-ink-3' : 'text-dead')}>
          {error ?? hint}
        </span>
      )}
    </div>
  );
}

type InputProps = Omit<InputHTMLAttributes<HTMLInputElement>, 'onChange' | 'value' | 'className' | 'id'>;

export function TextField({
  label,
  error,
  hint,
  className,
  value,
  onChange,
  isMono = false,
  ...rest
}: FieldProps &
  InputProps & {
    readonly value: string;
    readonly onChange: (value: string) => void;
    readonly isMono?: boolean;
    readonly ref?: Ref<HTMLInputElement>;
  }): ReactElement {
  return (
    <Field label={label} error={error} hint={hint} {...(className === undefined ? {} : { className })}>
      {(parts) => (
        <input
          type="text"
          spellCheck={false}
          autoComplete="off"
          {...rest}
          {...parts}
          value={value}
          onChange={(event) => onChange(event.target.value)}
          className={classes(control, 'h-7 px-[9px]', isMono && 'mono')}
        />
      )}
    </Field>
  );
}

/** A multiline text field that grows with its content. */
export function LongTextField({
  label,
  error,
  hint,
  className,
  value,
  onChange,
  ...rest
}: FieldProps &
  Omit<TextareaHTMLAttributes<HTMLTextAreaElement>, 'onChange' | 'value' | 'className' | 'id'> & {
    readonly value: string;
    readonly onChange: (value: string) => void;
  }): ReactElement {
  return (
    <Field label={label} error={error} hint={hint} {...(className === undefined ? {} : { className })}>
      {(parts) => (
        <textarea
          spellCheck={false}
          rows={1}
          {...rest}
          {...parts}
          value={value}
          onChange={(event) => onChange(event.target.value)}
          className={classes(
            control,
            'mono field-sizing-content max-h-40 resize-none px-[9px] py-[5px] leading-[18px]',
          )}
        />
      )}
    </Field>
  );
}

/** A native select control for a list of known values. */
export function SelectField<V extends string>({
  label,
  error,
  hint,
  className,
  value,
  options,
  onChange,
  isOff = false,
}: FieldProps & {
  readonly value: V;
  readonly options: readonly { readonly value: V; readonly name: string }[];
  readonly onChange: (value: V) => void;
  readonly isOff?: boolean;
}): ReactElement {
  return (
    <Field label={label} error={error} hint={hint} {...(className === undefined ? {} : { className })}>
      {(parts) => (
        <span className="relative grid min-w-0">
          <select
            {...parts}
            value={value}
            disabled={isOff}
            onChange={(event) => {
              const chosen = options.find((option) => option.value === event.target.value);
              if (chosen !== undefined) onChange(chosen.value);
            }}
            className={classes(control, 'h-7 appearance-none truncate pr-6 pl-[9px] [&>option]:bg-overlay')}
          >
            {options.map((option) => (
              <option key={option.value} value={option.value}>
                {option.name}
              </option>
            ))}
          </select>
          <Icon of={ChevronDown} size={14} className="pointer-events-none absolute top-[7px] right-2 text-ink-2" />
        </span>
      )}
    </Field>
  );
}

/** The value of the last option. No name can hold a line break. */
const another = '\n';

/** Offers the names that are known, and lets the user type any other. */
export function NameField({
  value,
  known,
  onChange,
  ...field
}: FieldProps & {
  readonly value: string;
  readonly known: readonly string[];
  readonly onChange: (value: string) => void;
}): ReactElement {
  const list = useId();
  // While the user types, the text must stay a text, even if it is a known name for a moment.
  const [isTyping, setTyping] = useState(false);
  if (isTyping || known.length === 0 || (value !== '' && !known.includes(value)))
    return (
      <>
        <TextField
          {...field}
          value={value}
          list={list}
          ref={(input) => void (isTyping && input?.focus())}
          onFocus={() => setTyping(true)}
          onBlur={() => setTyping(false)}
          onChange={onChange}
        />
        <datalist id={list}>
          {known.map((name) => (
            <option key={name} value={name} />
          ))}
        </datalist>
      </>
    );
  const options = [
    ...(value === '' ? [{ value, name: 'choose' }] : []),
    ...known.map((name) => ({ value: name, name })),
    { value: another, name: 'Another name…' },
  ];
  const choose = (name: string): void => {
    setTyping(name === another);
    onChange(name === another ? '' : name);
  };
  return <SelectField {...field} value={value} options={options} onChange={choose} />;
}

export function CheckField({
  label,
  isOn,
  onChange,
  isOff = false,
  children,
}: {
  readonly label: string;
  readonly isOn: boolean;
  readonly onChange: (isOn: boolean) => void;
  readonly isOff?: boolean;
  /** The visible text, if it differs from the label. */
  readonly children?: ReactNode;
}): ReactElement {
  return (
    <label className={classes('inline-flex min-h-6 items-center gap-2', isOff && 'text-ink-3')}>
      <input
        type="checkbox"
        aria-label={label}
        checked={isOn}
        disabled={isOff}
        onChange={(event) => onChange(event.target.checked)}
        className="size-4 shrink-0 accent-(--kl-solid)"
      />
      {children ?? label}
    </label>
  );
}
