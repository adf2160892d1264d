/** Whether a handler keeps up, in a few words. */
import { CircleAlert, CircleX, Hourglass, RefreshCw, type LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import { coarseAge, counted } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import type { BacklogRow } from '../api/backlogs.ts';
import type { HandlerProblem } from '../verdict/handler-problems.ts';

export interface Delivery {
  readonly backlog: BacklogRow | undefined;
  readonly trouble: HandlerProblem | undefined;
}

export function isFailingLine({ backlog, trouble }: Delivery): boolean {
  return backlog?.state === 'failing' || trouble !== undefined;
}

/** `isKnown` is false if no member that sends for the handler has been read. */
export function DeliverySummary({
  line,
  isKnown,
}: {
  readonly line: Delivery;
  readonly isKnown: boolean;
}): ReactElement {
  const { backlog, trouble } = line;

  if (backlog?.state === 'failing')
    return (
      <Trouble
        icon={RefreshCw}
        ink="text-dead"
        text={`Failing: ${waitingText(backlog)}`}
        error={backlog.lastError?.text}
      />
    );
  if (backlog?.state === 'behind')
    return <Trouble icon={Hourglass} ink="text-suspect" text={`Behind: ${waitingText(backlog)}`} />;
  if (trouble !== undefined)
    return <Trouble icon={CircleX} ink="text-dead" text={trouble.label} error={backlog?.lastError?.text} />;
  if (backlog !== undefined && backlog.givenUp > 0)
    return (
      <Trouble icon={CircleAlert} ink="text-suspect" text={`Failed to send ${counted(backlog.givenUp, 'event')}`} />
    );

  return <>{isKnown ? 'Nothing waiting' : 'Unknown'}</>;
}

function waitingText({ waiting, oldest }: BacklogRow): string {
  const events = `${counted(waiting, 'event')} waiting`;
  return oldest === null ? events : `${events} for ${coarseAge(oldest.ms)}`;
}

interface TroubleProps {
  readonly icon: LucideIcon;
  readonly ink: string;
  readonly text: string;
  readonly error?: string | undefined;
}

function Trouble({ icon, ink, text, error }: TroubleProps): ReactElement {
  return (
    <div className="flex gap-2">
      <Icon of={icon} size={13} className={classes('mt-1', ink)} />
      <div className="min-w-0">
        <p className={classes('num font-medium', ink)}>{text}</p>
        {error !== undefined && <p className="line-clamp-3 font-mono leading-[18px]">{error}</p>}
      </div>
    </div>
  );
}
