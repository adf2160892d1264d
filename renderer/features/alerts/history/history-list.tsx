/** The one list of History, with the details of the chosen row beside it. */
import { Route, UserRound } from 'lucide-react';
import { useRef, useState, type ReactElement, type ReactNode } from 'react';
import { accountOf } from '../../../../electron/contract/alert-account.ts';
import { actText, lastedText } from '../../../../member/api/history-text.ts';
import type { HistoryPage } from '../../../../member/api/history.ts';
import { useHasOriginalApi, useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { session, useSession } from '../../../shared/app/session.ts';
import { gridIn, HeldGrid, type Holding } from '../../../shared/screen-parts/held-grid.tsx';
import { Cell, HeadCell, RowGrid } from '../../../shared/screen-parts/row-grid.tsx';
import { valueWords } from '../../../shared/rule-view/view-words.ts';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { Time } from '../../../shared/text/time.tsx';
import { handledBy, hasFailed, outcomeText } from '../../../state/selectors/alerts.ts';
import { counted, dayAndTime } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { wallNow } from '../../../ui/clock.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { EntryInspector } from './entry-inspector.tsx';
import { actSubject, changeSummary, latenessOf, outcomeLooks } from './entry-words.ts';
import { subjectOf, traceRow, type HistoryRow } from './history-rows.ts';

/** The chosen row. Another screen can choose one through the key of its trace, even if the list lacks it. */
function useChosen(rows: readonly HistoryRow[]) {
  const [picked, setPicked] = useState<{ readonly row: HistoryRow; readonly isOpen: boolean } | null>(null);
  const alertKey = useSession((state) => state.alertKey);
  const isAsked = alertKey !== null && alertKey !== picked?.row.trace?.key;
  const asked = useHost((host) => (isAsked ? host.alerts.find(({ key }) => key === alertKey) : undefined));
  const choose = (row: HistoryRow, isOpen: boolean): void => {
    setPicked({ row, isOpen });
    session.setState({ alertKey: isOpen ? (row.trace?.key ?? null) : null });
  };
  if (asked !== undefined)
    return { chosen: rows.find(({ trace }) => trace?.key === alertKey) ?? traceRow(asked), isOpen: true, choose };
  return { chosen: rows.find(({ key }) => key === picked?.row.key) ?? picked?.row, isOpen: !!picked?.isOpen, choose };
}

interface HistoryListProps {
  readonly rows: readonly HistoryRow[];
  readonly holding: Holding;
  readonly addresses?: HistoryPage['members'];
  /** Shown instead of the grid while there are no rows. */
  readonly empty: ReactNode;
  readonly foot?: ReactNode;
}

export function HistoryList({ rows, holding, addresses = {}, empty, foot }: HistoryListProps): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const { chosen, isOpen, choose } = useChosen(rows);
  const close = (): void => (chosen && choose(chosen, false), gridIn(box)?.focus());
  return (
    <div className="relative flex min-h-0 flex-1" onKeyDown={({ key }) => key === 'Escape' && isOpen && close()}>
      <HeldGrid box={box} holding={holding} holdsUnderPointer={rows.length > 0}>
        {rows.length === 0 ? (
          empty
        ) : (
          <RowGrid
            label="History"
            columns="var(--columns)"
            className="[--columns:116px_minmax(0,2fr)_minmax(0,3fr)] @max-[600px]:[--columns:minmax(0,1fr)_auto]"
            head={
              <>
                <HeadCell className="text-ink-1 @max-[600px]:order-1">Newest first</HeadCell>
                <HeadCell>Alert</HeadCell>
                <HeadCell className="@max-[600px]:sr-only">What happened</HeadCell>
              </>
            }
            rows={rows}
            rowPx={48}
            chosen={chosen?.key ?? null}
            onChoose={(row) => choose(row, isOpen)}
            onKey={({ key }, row) => key === 'Enter' && row !== undefined && (choose(row, true), true)}
            propsOf={(row) => ({ onClick: () => choose(row, true) })}
          >
            {(row) => <Cells row={row} />}
          </RowGrid>
        )}
        {rows.length > 0 && foot}
      </HeldGrid>
      {chosen !== undefined && isOpen && (
        <EntryInspector row={chosen} rows={rows} addresses={addresses} onClose={close} />
      )}
    </div>
  );
}

/** In a narrow list, what happened goes below the alert's ID, in place of the message. */
function Cells({ row }: { readonly row: HistoryRow }): ReactElement {
  const { entry } = row;
  const { id, topic, level } = subjectOf(row);
  const [tested] = entry?.kind === 'change' ? (entry.tested ?? []) : [];
  const [subject, detail] =
    entry === null
      ? [id, topic]
      : entry.kind === 'change'
        ? [id, [lastedText(entry) && `OK ${lastedText(entry)}`, topic, entry.message].filter(Boolean).join(' · ')]
        : [actSubject(entry), entry.reason];
  return (
    <>
      <Cell className="text-xs @max-[600px]:order-1 @max-[600px]:self-end">
        <Time at={row.at} format={(at) => dayAndTime(at, wallNow())} className="num text-ink-2" />
      </Cell>
      <Cell className="flex gap-2 @max-[600px]:self-end">
        <span className="w-3.5 shrink-0 pt-[3px]">{level !== null && <SeverityGlyph of={level} size={14} />}</span>
        <span className="min-w-0">
          {level !== null && <span className="sr-only">{level} </span>}
          <span title={subject} className={classes('flex items-baseline gap-2', level !== null && 'font-[550]')}>
            <span className="truncate">{subject}</span>
            {tested && (
              <span title={tested.name} className="num shrink-0 text-xs font-normal text-ink-2">
                <span className="@max-[600px]:sr-only"> {tested.name}</span> {valueWords(tested.value)}
              </span>
            )}
          </span>{' '}
          <span title={detail} className="block truncate text-xs text-ink-2 @max-[600px]:hidden">
            <Named text={detail} />
          </span>
        </span>
      </Cell>
      <Happened row={row} />
    </>
  );
}

function Happened({ row: { entry, trace } }: { readonly row: HistoryRow }): ReactElement {
  const [isLab, areOriginals] = [useIsLab(), useHasOriginalApi()];
  const late = latenessOf(entry?.kind === 'change' ? entry : null, trace);
  const sender = useHost((host) => {
    const by = trace !== null && (isLab || entry === null) ? handledBy(host, trace) : null;
    if (by === null) return '';
    if (by.member !== null) return `${by.member} ${by.text}`;
    return entry === null && (late === null || trace?.outcome !== 'once') ? by.text : '';
  });
  const times = useHost((host) => (trace === null ? 0 : accountOf(host, trace).times));
  // What a group or another topic has taken never reaches the inbox itself.
  const isPassedOn = entry?.kind === 'change' && entry.outcome === 'accepted' && trace?.outcome === 'unsent';
  const isToldAsHeld = entry?.kind === 'change' && entry.outcome === 'held';
  // An original doesn't say what its handlers have done, and the list says so once.
  if (areOriginals && entry?.kind === 'change')
    return (
      <Cell className="text-xs text-ink-2 @max-[600px]:order-2 @max-[600px]:col-span-2 @max-[600px]:self-start">
        {entry.level === 'OK' ? 'Ended' : 'Raised'}
        {entry.task !== '' && <Named text={` by ${entry.task}`} />}
        {entry.repeats > 0 && `, ${counted(entry.repeats, 'repeat')}`}
      </Cell>
    );
  const { icon, ink, text } =
    entry === null
      ? { icon: Route, ink: 'text-ink-2', text: sender }
      : entry.kind === 'change'
        ? { ...outcomeLooks[entry.outcome], text: `${sender && `${sender} · `}${changeSummary(entry)}` }
        : { icon: UserRound, ink: 'text-ink-1', text: actText(entry) };
  return (
    <Cell
      title={[late, text].filter(Boolean).join(' · ')}
      className={classes(
        'flex gap-2 text-xs @max-[600px]:order-2 @max-[600px]:col-span-2 @max-[600px]:self-start',
        ink,
      )}
    >
      <Icon of={icon} size={13} className="mt-0.5 shrink-0" />
      <span className="line-clamp-2 whitespace-normal [overflow-wrap:anywhere] @max-[600px]:line-clamp-1">
        {late !== null && <b className="font-[550] text-suspect">{late}</b>}
        {late !== null && text !== '' && ' · '}
        {text}
      </span>
      {/* Only a lab's inbox adds something to what the members have recorded. */}
      {trace !== null && (isLab || entry === null) && !isPassedOn && !isToldAsHeld && (
        <span
          className={classes(
            'ml-auto shrink-0',
            hasFailed(trace)
              ? 'font-[550] text-dead'
              : times > 1 && !trace.inline
                ? 'font-[550] text-warning'
                : 'font-normal text-ink-2',
          )}
        >
          {' '}
          {outcomeText(trace, times)}
        </span>
      )}
    </Cell>
  );
}
