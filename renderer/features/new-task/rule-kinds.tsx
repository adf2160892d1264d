import { useRef, type KeyboardEvent, type ReactElement } from 'react';
import type { RuleKind } from '../../shared/rules/rule.ts';
import { classes } from '../../ui/class-names.ts';

const kinds = [
  {
    kind: 'threshold',
    name: 'Threshold',
    text: 'a value is too high or low',
    picture: (
      <>
        <path d="M2 14h40" stroke="var(--kl-suspect-fill)" strokeDasharray="3 3" />
        <path d="M2 6c5 0 7-2 11 0s5 12 10 12 5-11 9-12 7 0 10 0" stroke="currentColor" />
      </>
    ),
  },
  {
    kind: 'relative',
    name: 'Relative',
    text: 'a value rises or falls',
    picture: (
      <>
        <path d="M2 8c6-3 10 2 16 0s12-2 24 0" stroke="var(--kl-ink-3)" strokeDasharray="3 3" />
        <path d="M2 9c6-3 10 2 16 0s8 9 24 9" stroke="currentColor" />
      </>
    ),
  },
  {
    kind: 'deadman',
    name: 'Deadman',
    text: 'data stops arriving',
    picture: (
      <>
        <path d="M2 11h5l3-6 4 12 3-6h6" stroke="currentColor" />
        <path d="M27 11h15" stroke="var(--kl-ink-3)" strokeDasharray="1 4" />
      </>
    ),
  },
] as const;

export function RuleKinds({
  value,
  onChange,
}: {
  readonly value: RuleKind;
  readonly onChange: (kind: RuleKind) => void;
}): ReactElement {
  const group = useRef<HTMLDivElement>(null);
  const move = (event: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const next = (kinds.findIndex(({ kind }) => kind === value) + step + kinds.length) % kinds.length;
    onChange(kinds[next]?.kind ?? value);
    group.current?.querySelectorAll('button')[next]?.focus();
  };
  return (
    <div ref={group} role="radiogroup" aria-label="Kind of rule" onKeyDown={move} className="grid grid-cols-3 gap-2">
      {kinds.map(({ kind, name, text, picture }) => (
        <button
          key={kind}
          type="button"
          role="radio"
          aria-label={name}
          aria-checked={kind === value}
          tabIndex={kind === value ? 0 : -1}
          onClick={() => onChange(kind)}
          className={classes(
            'flex min-w-0 flex-col items-start gap-0.5 rounded-md px-2.5 py-2 text-start whitespace-normal',
            kind === value
              ? 'bg-focus-soft shadow-[inset_0_0_0_1.5px_var(--kl-focus)]'
              : 'text-ink-2 shadow-line hover:bg-hover',
          )}
        >
          <svg
            width="44"
            height="22"
            viewBox="0 0 44 22"
            fill="none"
            strokeWidth="1.6"
            strokeLinecap="round"
            strokeLinejoin="round"
            aria-hidden="true"
          >
            {picture}
          </svg>
          <span className="font-[550] text-ink-1">{name}</span>
          <span className={classes('text-2xs', kind === value ? 'text-ink-2' : 'text-ink-3')}>{text}</span>
        </button>
      ))}
    </div>
  );
}
