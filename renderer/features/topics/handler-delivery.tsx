/** Whether a handler keeps up: in full, for its drawer. */
import type { ReactElement } from 'react';
import { isFailingLine } from '../../shared/alerts/delivery-summary.tsx';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { age, counted } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { useNow } from '../../ui/use-now.ts';
import type { HandlerLine } from './topic-blocks.ts';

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
          {backlog.givenUp > 0 && `; failed to send ${counted(backlog.givenUp, 'event')}`}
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
