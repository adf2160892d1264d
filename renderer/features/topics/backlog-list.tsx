import type { ReactElement } from 'react';
import { backlogRows, getBacklogs, type BacklogRow } from './backlogs.ts';
import { useAnswering, useEachLive } from '../../shared/api/use-live.ts';
import { useLacks } from '../../shared/app/lab-context.tsx';
import { age, counted, listed } from '../../state/selectors/words.ts';
import { Chip } from '../../ui/chip.tsx';
import { useNow } from '../../ui/use-now.ts';
import { positionIn, VisibleRows, type RowPlace } from '../../ui/visible-rows.tsx';

/** The handlers that are behind or have had a failure, inline ones too. Nothing is shown while there are none. */
export function BacklogList(): ReactElement | null {
  const answering = useAnswering();
  const areOriginals = useLacks('members');
  const lives = [...useEachLive(areOriginals ? [] : answering, getBacklogs)];
  const rows = backlogRows(new Map(lives.flatMap(([member, { value }]) => (value === null ? [] : [[member, value]]))));
  const stale = lives.filter(([, { error }]) => error !== null).map(([member]) => member);
  if (rows.length === 0) return null;
  return (
    <section aria-label="Backlogs" tabIndex={0} className="max-h-1/3 shrink-0 overflow-y-auto border-b border-line-1">
      <ul className="divide-y divide-line-1">
        <VisibleRows as="li" rows={rows} keyOf={({ topic, handler }) => `${topic}\n${handler}`} rowPx={56}>
          {(row, place, index) => <Backlog row={row} place={{ ...place, ...positionIn(rows, index) }} />}
        </VisibleRows>
      </ul>
      {stale.length > 0 && (
        <p className="px-5 pb-2 text-xs text-ink-2">No answer from {listed(stale)}, so this may be out of date.</p>
      )}
    </section>
  );
}

function Backlog({ row, place }: { readonly row: BacklogRow; readonly place: RowPlace }): ReactElement {
  const now = useNow(1000);
  const { handler, topic, isInline, state, waiting, oldest, lastError, givenUp } = row;
  return (
    <li {...place} className="px-5 py-2 text-xs text-ink-2 [overflow-wrap:anywhere]">
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <span>
          <b className="text-sm font-[550] text-ink-1">{handler}</b> {isInline ? 'inline in' : 'on topic'} {topic}
        </span>
        {state !== 'idle' && <Chip tone={state === 'failing' ? 'dead' : 'suspect'}>{state}</Chip>}
        <span className="num">
          {waiting === 0 ? 'Nothing waiting' : `${counted(waiting, 'event')} waiting`}
          {oldest !== null && `; the oldest, ${oldest.event}, for ${age(oldest.ms)}`}
        </span>
        {givenUp > 0 && <Chip tone="dead">gave up on {counted(givenUp, 'event')}</Chip>}
      </div>
      {lastError !== null && (
        <p className="mt-1">
          <span className="num">
            Last error, {age(now - lastError.at)} ago on {lastError.member}:
          </span>{' '}
          <span className="mono select-text">{lastError.text}</span>
        </p>
      )}
    </li>
  );
}
