import { ArrowUp, UserRound } from 'lucide-react';
import { useMemo, useRef, useState, type ReactElement, type ReactNode } from 'react';
import { actText } from '../../../../member/api/history-text.ts';
import { historyPage, type HistoryEntry, type HistoryPage } from '../../../../member/api/history.ts';
import { historyPageSize } from '../../../../member/base/history-words.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { Cell, HeadCell, RowGrid } from '../../../shared/screen/row-grid.tsx';
import { Time } from '../../../shared/text/time.tsx';
import { counted, dayAndTime, figure } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { EntryInspector } from './entry-inspector.tsx';
import { actSubject, changeSummary, outcomeLooks } from './entry-words.ts';
import { shownEntries, withOlder, type Entries } from './held-entries.ts';
import { pathOf, type Search } from './history-filter.ts';
import type { HistoryReading } from './use-history.ts';

type Answer = NonNullable<HistoryReading['answer']>;

interface Held extends Entries {
  /** The members that could not be asked for a further page. Null until the user has asked for one. */
  readonly notAsked: HistoryPage['not-asked'] | null;
}

/** The rows are held while the pointer is over them, while they are scrolled, and once there are further pages. */
function useHeldEntries({ page, member }: Answer, search: Search) {
  const api = useMemberApi();
  const [held, setHeld] = useState<Held | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  const newest: Held = { entries: page.entries, next: page.next, notAsked: null };
  const base = held ?? newest;
  const readOlder = async (): Promise<void> => {
    const older = await api.read(member, pathOf([...search, ['before', base.next ?? '']]), historyPage);
    setFailure(older.ok ? null : older.error.message);
    if (!older.ok) return;
    const notAsked = [...(base.notAsked ?? []), ...older.value['not-asked']];
    setHeld({ ...withOlder(base, older.value), notAsked });
  };
  return {
    ...useMemo(() => shownEntries(held ?? page, page), [held, page]),
    base,
    failure,
    readOlder,
    setHolding: (isHolding: boolean): void =>
      setHeld((known) => (isHolding ? (known ?? newest) : known?.notAsked ? known : null)),
    showNew: (): void => setHeld(newest),
  };
}

interface HistoryListProps {
  readonly answer: Answer;
  readonly search: Search;
  /** Names the members whose part of these pages may be missing. */
  readonly missing: (notAsked: HistoryPage['not-asked']) => ReactNode;
}

export function HistoryList({ answer, search, missing }: HistoryListProps): ReactElement {
  const { isNarrow } = useFrame();
  const { entries, unseen, hasOlder, base, failure, readOlder, setHolding, showNew } = useHeldEntries(answer, search);
  const box = useRef<HTMLDivElement>(null);
  const [picked, setPicked] = useState<HistoryEntry | null>(null);
  const [isOpen, setOpen] = useState(false);
  const chosen = entries.find(({ key }) => key === picked?.key) ?? picked;
  const grid = (): HTMLElement | null | undefined => box.current?.querySelector('[role=grid]');
  const holdIfRead = (isPointedAt: boolean): void => setHolding(isPointedAt || (grid()?.scrollTop ?? 0) > 0);
  const showNewest = (): void => {
    showNew();
    grid()?.scrollTo({ top: 0 });
    grid()?.focus();
    holdIfRead(box.current?.matches(':hover') === true);
  };
  const close = (): void => (setOpen(false), grid()?.focus());
  return (
    <>
      {missing([...answer.page['not-asked'], ...(base.notAsked ?? [])])}
      <div className="relative flex min-h-0 flex-1" onKeyDown={({ key }) => key === 'Escape' && close()}>
        <div
          ref={box}
          className="relative flex min-h-0 min-w-0 flex-1 flex-col"
          onPointerEnter={() => holdIfRead(true)}
          onPointerLeave={() => holdIfRead(false)}
          onScrollCapture={({ currentTarget }) => holdIfRead(currentTarget.matches(':hover'))}
        >
          {unseen > 0 && (
            <Button
              icon={ArrowUp}
              onClick={showNewest}
              className="absolute top-0.5 right-4 z-20 h-6 rounded-full text-xs"
            >
              {figure(unseen)}
              {unseen === answer.page.entries.length && answer.page.next !== null && ' or more'} new
            </Button>
          )}
          <RowGrid
            label="History"
            columns="116px minmax(0,2fr) minmax(0,3fr)"
            head={
              <>
                <HeadCell className="text-ink-1">Newest first</HeadCell>
                <HeadCell>Alert</HeadCell>
                <HeadCell>What happened</HeadCell>
              </>
            }
            rows={entries}
            rowPx={48}
            chosen={chosen?.key ?? null}
            onChoose={setPicked}
            onKey={({ key }, row) => key === 'Enter' && row !== undefined && (setOpen(true), true)}
            propsOf={(row) => ({ onClick: () => (setPicked(row), setOpen(true)) })}
          >
            {(entry) => <EntryCells entry={entry} />}
          </RowGrid>
          <div className="flex min-h-10 shrink-0 items-center gap-3 border-t border-line-1 pr-4 pl-5 text-xs text-ink-2">
            <span role="status" className="num min-w-0 flex-1">
              {counted(entries.length, 'entry', 'entries')}
              {base.next === null ? '.' : ' so far.'}
              {hasOlder && ` Only the newest ${historyPageSize} are kept up to date.`}
              {failure !== null && <span className="text-dead"> The next page could not be read: {failure}</span>}
            </span>
            {base.next !== null && <Button onClick={readOlder}>Show older</Button>}
          </div>
        </div>
        {chosen !== null && isOpen && (
          <EntryInspector entry={chosen} addresses={answer.page.members} isDrawer={isNarrow} onClose={close} />
        )}
      </div>
    </>
  );
}

function EntryCells({ entry }: { readonly entry: HistoryEntry }): ReactElement {
  const isChange = entry.kind === 'change';
  const { icon, ink } = isChange ? outcomeLooks[entry.outcome] : { icon: UserRound, ink: 'text-ink-1' };
  const [subject, detail, text] = isChange
    ? [entry.id, `${entry.topic} · ${entry.message}`, changeSummary(entry)]
    : [actSubject(entry), entry.reason, actText(entry)];
  return (
    <>
      <Cell className="text-xs">
        <Time at={Date.parse(entry.time)} format={(at) => dayAndTime(at, wallNow())} className="num text-ink-2" />
      </Cell>
      <Cell className="flex gap-2">
        <span className="w-3.5 shrink-0 pt-[3px]">{isChange && <SeverityGlyph of={entry.level} size={14} />}</span>
        <span className="min-w-0">
          {isChange && <span className="sr-only">{entry.level} </span>}
          <span title={subject} className={classes('block truncate', isChange && 'font-[550]')}>
            {subject}
          </span>{' '}
          <span title={detail} className="block truncate text-xs text-ink-2">
            {detail}
          </span>
        </span>
      </Cell>
      <Cell title={text} className={classes('flex gap-1.5 text-xs', ink)}>
        <Icon of={icon} size={13} className="mt-0.5 shrink-0" />
        <span className="line-clamp-2 whitespace-normal [overflow-wrap:anywhere]">{text}</span>
      </Cell>
    </>
  );
}
