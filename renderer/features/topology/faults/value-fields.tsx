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

export function ValueFields(props: ValueFieldsProps): ReactElement | null {
  switch (props.row.id) {
    case 'clock':
      return <ClockFields {...props} />;
    case 'cut':
      return <DirectionField kind="cut" {...props} />;
    case 'delay':
      return <DelayFields {...props} />;
    case 'loss':
      return <LossFields {...props} />;
    case 'split':
      return <SidesField {...props} />;
    case 'inbox-503':
      return <StatusField {...props} />;
    case 'inbox-slow':
      return <AnswerTimeField {...props} />;
    default:
      return null;
  }
}

function ClockFields({ row: { values, edit }, onDone }: ValueFieldsProps): ReactElement {
  const errorMs = Math.abs(values.clockAheadMs);
  const sign = Math.sign(values.clockAheadMs);

  return (
    <>
      <Amount
        label="Error in seconds"
        value={errorMs / 1_000}
        range={[0.001, mostClockErrorMs / 1_000]}
        onChange={(seconds) => edit({ clockAheadMs: sign * Math.round(seconds * 1_000) })}
        onDone={onDone}
      />
      <Segmented
        label="Direction"
        className={wide}
        value={sign > 0 ? 'ahead' : 'behind'}
        segments={['ahead', 'behind'].map((value) => ({ value, label: value }))}
        onChange={(way) => edit({ clockAheadMs: way === 'ahead' ? errorMs : -errorMs })}
      />
    </>
  );
}

function DelayFields(props: ValueFieldsProps): ReactElement {
  const {
    row: { values, edit },
    onDone,
  } = props;

  return (
    <>
      <div className="grid grid-cols-2 gap-2">
        <Amount
          label="Delay in ms"
          value={values.delayMs}
          range={[1, 60_000]}
          onChange={(delayMs) => edit({ delayMs })}
          onDone={onDone}
        />
        <Amount
          label="Jitter in ms"
          value={values.jitterMs}
          range={[0, 60_000]}
          onChange={(jitterMs) => edit({ jitterMs })}
          onDone={onDone}
        />
      </div>
      <DirectionField kind="delay" {...props} />
    </>
  );
}

function LossFields(props: ValueFieldsProps): ReactElement {
  const { row, onDone } = props;
  const lossPercent = Number((row.values.loss * 100).toFixed(2));

  return (
    <>
      <Amount
        label="Loss in percent"
        value={lossPercent}
        range={[1, 100]}
        onChange={(typed) => row.edit({ loss: typed / 100 })}
        onDone={onDone}
      />
      <DirectionField kind="loss" {...props} />
    </>
  );
}

/** Chooses the direction of a link's fault. `there` is from the link's first member to its second. */
function DirectionField({
  kind,
  row: { values, edit },
  board,
}: ValueFieldsProps & { readonly kind: LinkFaultKind }): ReactElement | null {
  const { link } = board.targets;
  if (link === null) return null;

  return (
    <Segmented
      label="Direction"
      className={wide}
      isTight
      value={values.ways[kind]}
      segments={(['both', 'back', 'there'] as const).map((value) => ({ value, label: wayText(link, value) }))}
      onChange={(way) => edit({ ways: { ...values.ways, [kind]: way } })}
    />
  );
}

function SidesField({ row: { values, edit }, board: { state, targets } }: ValueFieldsProps): ReactElement {
  return (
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
  );
}

function StatusField({ row: { values, edit } }: ValueFieldsProps): ReactElement {
  return (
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
  );
}

function AnswerTimeField({ row: { values, edit }, onDone }: ValueFieldsProps): ReactElement {
  return (
    <Amount
      label="Seconds until it answers"
      value={values.answerMs / 1_000}
      range={[0.001, 60]}
      onChange={(seconds) => edit({ answerMs: Math.round(seconds * 1_000) })}
      onDone={onDone}
    />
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

/**
 * A number field that passes its value on at Enter, or when it loses the focus. Otherwise typing 350 would cause
 * faults of 3 and 35 first.
 */
function Amount({ label, value, range: [least, most], onChange, onDone }: AmountProps): ReactElement {
  // Null while the field shows `value`, and nothing typed is waiting to be passed on.
  const [typed, setTyped] = useState<string | null>(null);
  const isValid = typed === null || (typed.trim() !== '' && Number(typed) >= least && Number(typed) <= most);

  const commit = (): void => {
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
      onBlur={commit}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' || !isValid) return;
        event.preventDefault();
        commit();
        onDone();
      }}
    />
  );
}
