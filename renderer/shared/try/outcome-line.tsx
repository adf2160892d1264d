import { Check, CircleX, TriangleAlert } from 'lucide-react';
import type { ReactElement } from 'react';
import { Icon } from '../../ui/icon.tsx';
import type { TrySentence } from './try-words.ts';

const tones = {
  fine: [Check, 'text-alive'],
  warning: [TriangleAlert, 'text-suspect'],
  error: [CircleX, 'text-dead'],
} as const;

/** The outcome of a run, in one sentence of at most two lines. */
export function OutcomeLine({ label, of }: { readonly label: string; readonly of: TrySentence }): ReactElement {
  const { tone, strong, rest } = of;
  const [icon, ink] = tones[tone];
  return (
    <span className="flex min-w-0 items-center gap-1.5 text-xs text-ink-2">
      <Icon of={icon} size={13} className={ink} />
      <span role="status" aria-label={label} title={strong + rest} className="line-clamp-2 min-w-0">
        {strong !== '' && <b className="font-semibold text-ink-1">{strong}</b>}
        {rest}
      </span>
    </span>
  );
}
