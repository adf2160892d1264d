/** Whether a handler keeps up: in a few words for its row, and in full for a drawer. */
import { CircleAlert, CircleX, Hourglass, RefreshCw, type LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { age, coarseAge, counted } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import type { BacklogRow } from './backlogs.ts';
import { isFailingLine, type HandlerLine } from './topic-blocks.ts';

/** `isKnown` is false if no member that sends for the handler has been read. */
export function DeliverySummary({
  line,
  isKnown,
}: {
  readonly line: HandlerLine;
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
    return <Trouble icon={CircleAlert} ink="text-suspect" text={`Gave up on ${counted(backlog.givenUp, 'event')}`} />;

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

/** Nothing is shown for a handler that has had no trouble. */
export function HandlerBacklog({ line }: { readonly line: HandlerLine }): ReactElement | null {
  const now = useNow(5000);
  const { handler, backlog, trouble } = line;
  if (backlog === undefined && trouble === undefined) return null;

  return (
    <section
      aria-label={`Backlog of ${handler.id}`}
      className={classes(
        'mt-3 mr-4 ml-5 grid gap-1 rounded-md px-3 py-2.5 text-xs text-ink-2 [overflow-wrap:anywhere]',
        isFailingLine(line) ? 'bg-dead-soft' : 'bg-grey-soft',
      )}
    >
      {backlog !== undefined && (
        <p className="num font-medium text-ink-1">
          {backlog.waiting === 0 ? 'Nothing waiting' : `${counted(backlog.waiting, 'event')} waiting`}
          {backlog.oldest !== null && `; the oldest, ${backlog.oldest.event}, for ${age(backlog.oldest.ms)}`}
          {backlog.givenUp > 0 && `; gave up on ${counted(backlog.givenUp, 'event')}`}
        </p>
      )}
      {backlog?.lastError && (
        <p>
          Last error, {age(Math.max(0, now - backlog.lastError.at))} ago on {backlog.lastError.member}:{' '}
          <span className="mono select-text">{backlog.lastError.text}</span>
        </p>
      )}
      {trouble !== undefined && (
        <p>
          {backlog === undefined && <Named text={trouble.problem.text} />} {trouble.problem.remedy}
        </p>
      )}
    </section>
  );
}
