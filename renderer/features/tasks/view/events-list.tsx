/** The events that a replay has raised, and where they would go. */
import type { ReactElement } from 'react';
import type { RuleView } from '../../../../member/base/rules/rule-view.ts';
import { Time } from '../../../shared/text/time.tsx';
import { figure } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { rowLook } from './groups-table.tsx';

export function EventsList({ view: { events, eventCount } }: { readonly view: RuleView }): ReactElement {
  if (events.length === 0)
    return <p className="border-t border-line-1 px-6 py-3 text-ink-2">The replay raises no event.</p>;

  return (
    <>
      <ul aria-label="Events that would fire">
        {events.map(({ atMs, level, id, name, message, goesTo }, index) => (
          <li key={index} title={`${id} goes to ${goesTo}`} className={classes(rowLook, 'py-1 select-text')}>
            <SeverityGlyph of={level} size={14} />
            <span className="sr-only">{level} </span>
            <Time at={atMs} className="num shrink-0 text-xs text-ink-2" />{' '}
            <b className="max-w-[30%] truncate font-[550]">{name}</b>{' '}
            <span className="line-clamp-2 min-w-0 flex-1 text-ink-2 wrap-anywhere">{message}</span>{' '}
            <span className="max-w-[25%] truncate text-xs text-ink-3">{goesTo}</span>
          </li>
        ))}
      </ul>
      {eventCount > events.length && (
        <p className="px-6 py-2 text-xs text-ink-3">
          {figure(eventCount - events.length)} earlier ones are not listed.
        </p>
      )}
    </>
  );
}
