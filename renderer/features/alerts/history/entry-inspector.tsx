/** All that the history says about one entry. */
import { History, Route, X } from 'lucide-react';
import type { ReactElement } from 'react';
import { actText, remarksOn } from '../../../../member/api/history-text.ts';
import type { HistoryAct, HistoryChange, HistoryEntry, HistoryPage } from '../../../../member/api/history.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { openAlert } from '../../../shared/app/session.ts';
import { Section } from '../../../shared/screen/inspector-parts.tsx';
import { capital, dayAndTime, zone } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { SeverityChip } from '../../../ui/chip.tsx';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { AlertFacts, HandlerItem, InspectorPane } from '../inspector-pane.tsx';
import { MatchChips } from '../silences/silence-list.tsx';
import { hasGivenUp, isAboutSilence, resultWords } from './entry-words.ts';
import { openHistoryOf } from './open-history.ts';
import { useMemberNames } from './use-history.ts';

interface InspectorProps {
  readonly entry: HistoryEntry;
  readonly addresses: HistoryPage['members'];
  readonly isDrawer: boolean;
  readonly onClose: () => void;
}

interface DetailsProps<Entry> {
  readonly entry: Entry;
  readonly nameOf: (member: string) => string;
  readonly now: number;
}

const timeText = (time: string, now: number): string =>
  `${dayAndTime(Date.parse(time), now)} ${zone(Date.parse(time))}`;

export function EntryInspector({ entry, addresses, isDrawer, onClose }: InspectorProps): ReactElement {
  const shared = { nameOf: useMemberNames(addresses), now: useNow(1000) };
  const isChange = entry.kind === 'change';
  const trace = useHost((host) =>
    isChange
      ? host.alerts.find(
          ({ topic, event, level, at }) =>
            event === entry.id &&
            topic === entry.topic &&
            level === entry.level &&
            Math.abs(at - Date.parse(entry['event-time'])) <= 1,
        )?.key
      : undefined,
  );
  return (
    <InspectorPane label="History entry" isDrawer={isDrawer}>
      <Section>
        <div className="mt-1 flex items-center gap-2">
          {isChange && <SeverityChip of={entry.level} />}
          <h2 className="line-clamp-3 min-w-0 flex-1 text-md font-semibold">{isChange ? entry.id : actText(entry)}</h2>
          {isChange && <CopyButton label="Copy ID" text={entry.id} />}
          <Button look="ghost" bare icon={X} aria-label="Close inspector" onClick={onClose} />
        </div>
        <p className="mt-1.5 text-sm whitespace-pre-wrap select-text">{isChange ? entry.message : entry.reason}</p>
        {!isAboutSilence(entry) && (
          <div className="mt-2.5 flex flex-wrap gap-2">
            <Button icon={History} onClick={() => openHistoryOf(entry)}>
              Only this alert
            </Button>
            {trace !== undefined && (
              <Button icon={Route} onClick={() => openAlert(trace)}>
                Show trace
              </Button>
            )}
          </div>
        )}
      </Section>
      {isChange ? <ChangeDetails entry={entry} {...shared} /> : <ActDetails entry={entry} {...shared} />}
    </InspectorPane>
  );
}

function ChangeDetails({ entry, nameOf, now }: DetailsProps<HistoryChange>): ReactElement {
  return (
    <>
      <Section title="What each handler did" className="grid gap-1.5">
        <ul aria-label="Handlers" className="grid gap-1.5 empty:hidden">
          {entry.handlers.map((result, index) => {
            const { text, note } = resultWords(result, nameOf(result.member), now);
            const { handler, kind, error } = result;
            return (
              <HandlerItem key={index} id={handler} kind={kind} text={text} isBad={hasGivenUp(result)} error={error}>
                {note && <p>{note}</p>}
              </HandlerItem>
            );
          })}
        </ul>
        {remarksOn(entry).map((remark) => (
          <p key={remark}>{capital(remark)}.</p>
        ))}
        {entry.member !== undefined && <p>{nameOf(entry.member)} keeps this alert for itself.</p>}
      </Section>
      <Section>
        <AlertFacts alert={entry}>
          <dt>Time</dt>
          <dd className="num">{timeText(entry.time, now)}</dd>
          <dt>Data</dt>
          <dd className="num">from {timeText(entry['event-time'], now)}</dd>
          <dt>Before</dt>
          <dd>{entry['previous-level']}</dd>
        </AlertFacts>
      </Section>
    </>
  );
}

function ActDetails({ entry, nameOf, now }: DetailsProps<HistoryAct>): ReactElement {
  return (
    <Section>
      <dl className="grid grid-cols-[64px_1fr] gap-y-1 [&>dt]:text-ink-3">
        <dt>Time</dt>
        <dd className="num">{timeText(entry.time, now)}</dd>
        <dt>Login</dt>
        <dd>{entry.login || 'none, so nobody has checked the name'}</dd>
        <dt>Through</dt>
        <dd>{nameOf(entry.member)}</dd>
        <dt>{isAboutSilence(entry) ? 'Matches' : 'Alert'}</dt>
        <dd className="flex min-w-0 flex-wrap gap-y-1 overflow-hidden">
          <MatchChips match={entry} />
        </dd>
      </dl>
    </Section>
  );
}
