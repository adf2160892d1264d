import { Zap } from 'lucide-react';
import type { ReactElement } from 'react';
import { isPaused } from '../../../electron/contract/stoppage.ts';
import { ownFaults } from '../../state/selectors/own-faults.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { RemedyButton } from '../alerts/remedy.tsx';
import { useHost, useIsLost } from '../app/lab-context.tsx';

/** Shows at once what the user has broken. The verdict follows when the members notice. */
export function OwnFaults({ isLarge = false }: { readonly isLarge?: boolean }): ReactElement | null {
  const text = useHost((host) => (host.lab.status === 'running' && !host.exercise ? ownFaults(host).join(' ') : ''));
  const canResume = useHost(({ data }) => isPaused(data)) && !isLarge;
  if (useIsLost() || text === '') return null;
  return (
    <div
      role="note"
      aria-label="What you have done"
      title={text}
      className={classes(
        'flex shrink-0 items-center gap-2 text-ink-2',
        isLarge ? 'py-3 text-[20px] leading-7' : 'max-w-[36%] text-xs leading-4',
      )}
    >
      <Icon of={Zap} size={isLarge ? 20 : 13} className="text-fault" />
      <span className={isLarge ? 'line-clamp-4' : 'line-clamp-2'}>{text}</span>
      {canResume && <RemedyButton of={{ cause: 'paused' }} />}
    </div>
  );
}
