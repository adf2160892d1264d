/** What has happened to the members and who has changed what, from their own records, so also while the app was closed. */
import { Pencil } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { changeLines } from '../../../electron/contract/change-lines.ts';
import { inList } from '../../../electron/contract/verdict/problem.ts';
import type { MemberEvent } from '../../../member/api/member-events.ts';
import { useMemberEvents } from '../../shared/api/member-events.ts';
import { useMemberNames, useWorldParts } from '../../shared/app/lab-context.tsx';
import { dayAndTime } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { StatusGlyph, type StatusShape } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { eventLines } from './event-lines.ts';
import { Named } from '../../shared/tasks/rule-names.tsx';
import { positionIn, VisibleRows } from '../../ui/visible-rows.tsx';

const shapes: Readonly<Record<MemberEvent['kind'], StatusShape>> = {
  started: 'alive',
  restarted: 'alive',
  returned: 'alive',
  joined: 'alive',
  stopped: 'left',
  removed: 'left',
  died: 'dead',
  'warning-began': 'suspect',
  'warning-ended': 'left',
};

export function EventList(): ReactElement {
  const [until, setUntil] = useState<number | null>(null);
  const all = useMemberNames();
  const names = useWorldParts(({ host }) =>
    Object.fromEntries(host?.members.map(({ id, name }) => [id ?? name, name]) ?? []),
  );
  const pages = useMemberEvents(until === null ? {} : { until: new Date(until).toISOString() }, 5_000);
  const now = useNow(5000);
  const { lines, read, from } = useMemo(() => {
    // Before this time, some member's page has ended.
    const lasts = pages.flatMap((page) => [
      page.more && page.events.at(-1),
      page['more-changes'] && page.changes.at(-1),
    ]);
    const cut = Math.max(0, ...lasts.map((last) => (last ? Date.parse(last.time) + 1 : 0)));
    const changed = changeLines(new Map(pages.map(({ name, changes }) => [name, changes])));
    const merged = eventLines(
      new Map(pages.map(({ name, events }) => [name, events])),
      ({ member, api }) => names[member] ?? api,
    );
    const both = [...merged, ...changed.map((line) => ({ ...line, kind: 'change' as const }))].sort(
      (a, b) => b.at - a.at,
    );
    return { lines: both.filter(({ at }) => at >= cut), read: pages.map(({ name }) => name), from: cut };
  }, [pages, names]);
  const missing = all.filter((name) => !read.includes(name));
  return (
    <div
      tabIndex={0}
      role="group"
      aria-label="Events of the members"
      className="h-full overflow-y-auto px-5 py-2 text-xs"
    >
      {missing.length > 0 && (
        <p className="pb-1.5 text-ink-3">
          The events of {inList(missing)} are not shown. They come from current members that answer.
        </p>
      )}
      {lines.length === 0 && missing.length === 0 && (
        <p className="text-ink-3">Nothing has happened to the members in this time.</p>
      )}
      <ol>
        <VisibleRows as="li" rows={lines} keyOf={({ at, text }) => `${at} ${text}`} rowPx={20}>
          {({ at, kind, text }, place, index) => (
            <li
              {...place}
              {...positionIn(lines, index)}
              className="grid grid-cols-[132px_18px_minmax(0,1fr)] items-baseline py-0.5"
            >
              <span className="num text-ink-3">{dayAndTime(at, now)}</span>
              {kind === 'change' ? (
                <Icon of={Pencil} size={10} className="text-ink-2" />
              ) : (
                <StatusGlyph of={shapes[kind]} size={10} />
              )}
              <span className="break-words select-text">
                <Named text={text} />
              </span>
            </li>
          )}
        </VisibleRows>
      </ol>
      <div className="flex gap-2 pt-1.5 empty:hidden">
        {until !== null && <Button onClick={() => setUntil(null)}>Newest</Button>}
        {from > 0 && <Button onClick={() => setUntil(from)}>Older</Button>}
      </div>
    </div>
  );
}
