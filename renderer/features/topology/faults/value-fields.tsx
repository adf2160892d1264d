/** The fields of a fault's small editor. */
import { useState, type ReactElement } from 'react';
import type { LinkFaultKind } from '../../../../electron/contract/link-faults.ts';
import { mostClockErrorMs } from '../../../../electron/contract/member-faults.ts';
import { wayText } from '../../../state/selectors/fault-switches.ts';
import { divisionText, splitsOf } from '../../../state/selectors/splits.ts';
import { TextField } from '../../../ui/fields.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import type { Switchboard, SwitchRow } from './use-switchboard.ts';

interface ValueFieldsProps {
  readonly row: SwitchRow;
  readonly board: Switchboard;
  readonly onDone: () => void;
}

const wide = '*:flex-1 *:justify-center';

export function ValueFields({
  row: { id, values, edit },
  board: { state, targets },
  onDone,
}: ValueFieldsProps): ReactElement {
  const { link } = targets;
  const amount = (label: string, value: number, range: Range, onChange: (value: number) => void): ReactElement => (
    <Amount label={label} value={value} range={range} onChange={onChange} onDone={onDone} />
  );
  const direction = (kind: LinkFaultKind): ReactElement | null =>
    link && (
      <Segmented
        label="Direction"
        className={wide}
        isTight
        value={values.ways[kind]}
        segments={(['both', 'back', 'there'] as const).map((value) => ({ value, label: wayText(link, value) }))}
        onChange={(way) => edit({ ways: { ...values.ways, [kind]: way } })}
      />
    );
  const clockErrorMs = Math.abs(values.clockAheadMs);
  return (
    <>
      {id === 'clock' && (
        <>
          {amount('Error in seconds', clockErrorMs / 1_000, [0.001, mostClockErrorMs / 1_000], (seconds) =>
            edit({ clockAheadMs: Math.sign(values.clockAheadMs) * Math.round(seconds * 1_000) }),
          )}
          <Segmented
            label="Direction"
            className={wide}
            value={values.clockAheadMs > 0 ? 'ahead' : 'behind'}
            segments={['ahead', 'behind'].map((value) => ({ value, label: value }))}
            onChange={(way) => edit({ clockAheadMs: way === 'ahead' ? clockErrorMs : -clockErrorMs })}
          />
        </>
      )}
      {id === 'delay' && (
        <div className="grid grid-cols-2 gap-2">
          {amount('Delay in ms', values.delayMs, [1, 60_000], (delayMs) => edit({ delayMs }))}
          {amount('Jitter in ms', values.jitterMs, [0, 60_000], (jitterMs) => edit({ jitterMs }))}
        </div>
      )}
      {id === 'loss' &&
        amount('Loss in percent', Number((values.loss * 100).toFixed(2)), [1, 100], (loss) =>
          edit({ loss: loss / 100 }),
        )}
      {(id === 'cut' || id === 'delay' || id === 'loss') && direction(id)}
      {id === 'split' && (
        <div role="radiogroup" aria-label="Sides">
          {splitsOf(state.members, state.owners, targets.member).map((split) => (
            <label key={split.id} className="grid grid-cols-[auto_1fr] items-center gap-x-2 py-1">
              <input
                type="radio"
                name="sides"
                checked={split.id === values.split}
                onChange={() => edit({ split: split.id })}
                className="accent-(--kl-solid)"
              />
              {split.name} <span className="num col-2 text-xs text-ink-3">{divisionText(split.sides)}</span>
            </label>
          ))}
        </div>
      )}
      {id === 'inbox-503' && (
        <Segmented
          label="Status"
          className={wide}
          value={values.status}
          segments={[
            { value: '503', label: '503 unavailable' },
            { value: '429', label: '429 rate limit' },
          ]}
          onChange={(status) => edit({ status })}
        />
      )}
      {id === 'inbox-slow' &&
        amount('Seconds until it answers', values.answerMs / 1_000, [0.001, 60], (seconds) =>
          edit({ answerMs: Math.round(seconds * 1_000) }),
        )}
    </>
  );
}

type Range = readonly [least: number, most: number];

interface AmountProps {
  readonly label: string;
  readonly value: number;
  readonly range: Range;
  readonly onChange: (value: number) => void;
  readonly onDone: () => void;
}

/** Takes its number on Enter or when it loses the focus. Otherwise typing 350 would cause faults of 3 and 35 first. */
function Amount({ label, value, range: [least, most], onChange, onDone }: AmountProps): ReactElement {
  const [typed, setTyped] = useState<string | null>(null);
  const isValid = typed === null || (typed.trim() !== '' && Number(typed) >= least && Number(typed) <= most);
  const take = (): void => {
    if (typed === null || !isValid) return;
    onChange(Number(typed));
    setTyped(null);
  };
  return (
    <TextField
      label={label}
      inputMode="decimal"
      value={typed ?? String(value)}
      error={isValid ? null : `Enter a number from ${least} to ${most}.`}
      onChange={setTyped}
      onBlur={take}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' || !isValid) return;
        event.preventDefault();
        take();
        onDone();
      }}
    />
  );
}
