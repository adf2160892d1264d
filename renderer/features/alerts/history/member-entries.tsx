/** The history that the members keep, a page at a time. */
import { useMemo, useState, type ReactElement, type ReactNode } from 'react';
import { type HistoryPage } from '../../../../member/api/history.ts';
import { getHistory } from '../../../../member/api/routes/alerts.ts';
import { historyPageSize } from '../../../../member/base/alerts/history-words.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Foot } from '../../../ui/panels.tsx';
import { shownEntries, withOlder, type Entries } from './held-entries.ts';
import { toQuery, type Search } from './history-filter.ts';
import { HistoryList } from './history-list.tsx';
import { entryRows } from './history-rows.ts';
import type { HistoryReading } from './use-history.ts';

interface Held extends Entries {
  /** The members that could not be asked for a further page. Null until the user has asked for one. */
  readonly notAsked: HistoryPage['not-asked'] | null;
}

interface MemberEntriesProps {
  readonly answer: NonNullable<HistoryReading['answer']>;
  readonly search: Search;
  /** Names the members whose part of these pages may be missing. */
  readonly renderMissing: (notAsked: HistoryPage['not-asked']) => ReactNode;
  readonly empty: ReactNode;
}

/** Once there are further pages, the rows stay held. */
export function MemberEntries({
  answer: { page, member },
  search,
  renderMissing,
  empty,
}: MemberEntriesProps): ReactElement {
  const api = useMemberApi();
  const seen = useHost((host) => host.alerts);
  const [held, setHeld] = useState<Held | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  const newest: Held = { entries: page.entries, next: page.next, notAsked: null };
  const base = held ?? newest;
  const readOlder = async (): Promise<void> => {
    const older = await api.read(member, getHistory({ ...toQuery(search), before: base.next ?? '' }));
    setFailure(older.ok ? null : older.error.message);
    if (!older.ok) return;
    const notAsked = [...(base.notAsked ?? []), ...older.value['not-asked']];
    setHeld({ ...withOlder(base, older.value), notAsked });
  };
  const { entries, unseen, hasOlder } = useMemo(() => shownEntries(held ?? page, page), [held, page]);
  return (
    <>
      {renderMissing([...page['not-asked'], ...(base.notAsked ?? [])])}
      <HistoryList
        rows={useMemo(() => entryRows(entries, seen), [entries, seen])}
        addresses={page.members}
        empty={empty}
        holding={{
          unseen,
          mayBeMore: unseen === page.entries.length && page.next !== null,
          setHolding: (isHolding) =>
            setHeld((known) => (isHolding ? (known ?? newest) : known?.notAsked ? known : null)),
          showNew: () => setHeld(newest),
        }}
        foot={
          <Foot>
            <span role="status" className="num min-w-0 flex-1">
              {counted(entries.length, 'entry', 'entries')}
              {base.next === null ? '.' : ' so far.'}
              {hasOlder && ` Only the newest ${historyPageSize} are kept up to date.`}
              {failure !== null && <span className="text-dead"> The next page could not be read: {failure}</span>}
            </span>
            {base.next !== null && <Button onClick={readOlder}>Show older</Button>}
          </Foot>
        }
      />
    </>
  );
}
