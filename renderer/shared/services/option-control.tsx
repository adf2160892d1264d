/** The input for one option of a service, with the reference's help. */
import type { ReactElement } from 'react';
import type { Field } from '../../../member/base/config/config-fields.ts';
import { CheckField, LongTextField, TextField } from '../../ui/fields.tsx';
import { Marked } from '../../ui/marked.tsx';
import { masked, tableOf, textOf, valueOf } from './entries.ts';

export interface OptionControlProps {
  readonly name: string;
  readonly field: Field<unknown>;
  /** What the member has. */
  readonly held: unknown;
  /** Undefined while the option is untouched. Null restores the file's value. */
  readonly draft: string | null | undefined;
  readonly onDraft: (draft: string | null | undefined) => void;
  readonly isOff: boolean;
  /** Why a member has refused the draft. */
  readonly refusal?: string | undefined;
  /** True if the name and the help are shown elsewhere. */
  readonly isBare?: boolean;
}

export function OptionControl(props: OptionControlProps): ReactElement {
  const { name, field, held, draft, onDraft, isOff, refusal, isBare = false } = props;
  const text = draft ?? (field.secret ? '' : textOf(masked(held)));
  const value = typeof draft === 'string' ? valueOf(field, draft, held) : null;
  const help = <Marked text={field.help} />;
  const words = isBare ? { className: 'relative [&>label]:sr-only' } : { hint: help };
  const common = { ...words, label: name, error: value?.ok === false ? value.error : refusal, disabled: isOff };
  if (field.secret) {
    const secret = {
      ...common,
      type: 'password',
      autoComplete: 'off',
      placeholder: held === true || (typeof held === 'string' && held !== '') ? 'set, and never shown' : 'not set',
    };
    // A field that was emptied again must not erase the secret.
    if (field.kind !== 'map')
      return <TextField {...secret} value={text} onChange={(next) => onDraft(next || undefined)} />;
    const parts = tableOf(text, false) ?? {};
    const change = (next: object): void => onDraft(Object.values(next).some(Boolean) ? textOf(next) : undefined);
    return (
      <div className="grid grid-cols-2 gap-3">
        {field.keys.map((key) => (
          <TextField
            key={key}
            {...secret}
            label={`${name} ${key}`}
            {...(isBare && { hint: key })}
            value={textOf(parts[key])}
            onChange={(next) => change({ ...parts, [key]: next })}
          />
        ))}
      </div>
    );
  }
  if (field.kind === 'bool')
    return (
      <CheckField label={name} isOn={text === 'true'} isOff={isOff} onChange={(isOn) => onDraft(String(isOn))}>
        <span>
          {name} <span className="text-xs text-ink-3">{help}</span>
        </span>
      </CheckField>
    );
  const lines = { strings: 'one on each line', map: 'name: value' };
  if (field.kind === 'strings' || field.kind === 'map')
    return <LongTextField {...common} rows={2} placeholder={lines[field.kind]} value={text} onChange={onDraft} />;
  if (name.endsWith('template') || textOf(held).includes('\n'))
    return <LongTextField {...common} rows={2} value={text} onChange={onDraft} />;
  return <TextField {...common} isMono placeholder={field.choices.join(', ')} value={text} onChange={onDraft} />;
}
