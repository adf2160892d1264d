/** All that is known about one row of History. */
import { Filter, X } from 'lucide-react';
import type { ReactElement } from 'react';
import { actText, remarksOn } from '../../../../member/api/history-text.ts';
import type { HistoryAct, HistoryChange, HistoryPage } from '../../../../member/api/history.ts';
import { lengthText } from '../../../../member/base/time/duration.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHasOriginalApi, useIsLab, useIsPast } from '../../../shared/app/lab-context.tsx';
import { openTask } from '../../../shared/app/session.ts';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { recordedChange } from '../../../shared/rule-view/chart-parts.ts';
import { capital, dayAndTime, zone } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { SeverityChip } from '../../../ui/chip.tsx';
import { CopyButton } from '../../../ui/copy-button.tsx';
import { Fold } from '../../../ui/fold.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { AlertMoment } from '../alert-moment.tsx';
import { useRuleVersions } from '../use-rule-versions.ts';
import { AlertFacts, HandlerItem, InspectorPane } from '../inspector-pane.tsx';
import { MatchChips } from '../silences/silence-list.tsx';
import { hasGivenUp, isAboutSilence, resultWords } from './entry-words.ts';
import { subjectOf, type HistoryRow } from './history-rows.ts';
import { openHistoryOf } from './open-history.ts';
import { Trace, TraceActions } from './trace.tsx';
import { useNameOf } from './use-history.ts';

interface InspectorProps {
  readonly row: HistoryRow;
  /** All rows of the list. */
  readonly rows: readonly HistoryRow[];
  readonly addresses: HistoryPage['members'];
  readonly onClose: () => void;
}

interface DetailsProps<Entry> {
  readonly entry: Entry;
  readonly nameOf: (member: string) => string;
  readonly now: number;
}

const timeText = (time: string, now: number): string =>
  `${dayAndTime(Date.parse(time), now)} ${zone(Date.parse(time))}`;

export function EntryInspector({ row, rows, addresses, onClose }: InspectorProps): ReactElement {
  const shared = { nameOf: useNameOf(addresses), now: useNow(1000) };
  const { isNarrow, isSlim } = useFrame();
  const { entry, trace } = row;
  const { topic, id, level } = subjectOf(row);
  const isAct = entry !== null && entry.kind !== 'change';
  const text = entry === null ? `Topic ${topic}` : entry.kind === 'change' ? entry.message : entry.reason;
  const isPast = useIsPast();
  const isLab = useIsLab();
  const change = entry?.kind === 'change' ? entry : null;
  const rule = useRuleVersions(change ?? { id, topic: '' })[0]?.rule;
  const isWide = trace !== null || change !== null;
  return (
    <InspectorPane label="History entry" isWide={isWide} isDrawer={isWide ? isSlim : isNarrow}>
      <Section>
        <div className="mt-1 flex items-center gap-2">
          {level !== null && <SeverityChip of={level} />}
          <h2 className="line-clamp-3 min-w-0 flex-1 text-md font-semibold">{isAct ? actText(entry) : id}</h2>
          {!isAct && <CopyButton label="Copy ID" text={id} />}
          <Button look="ghost" bare icon={X} aria-label="Close inspector" onClick={onClose} />
        </div>
        <p className="mt-1.5 text-sm whitespace-pre-wrap select-text">{text}</p>
        <div className="mt-2.5 flex flex-wrap gap-2 empty:hidden">
          {!(isAct && isAboutSilence(entry)) && !isPast && (
            <Button icon={Filter} onClick={() => openHistoryOf({ topic, id })}>
              Only this alert
            </Button>
          )}
          {rule !== undefined && !isPast && <Button onClick={() => openTask(rule.id)}>Open the rule</Button>}
          {trace !== null && <TraceActions key={trace.key} alert={trace} />}
        </div>
      </Section>
      {trace !== null && (isLab || change === null) && <Trace alert={trace} />}
      {change !== null && !isPast && (
        <AlertMoment
          key={change.key}
          alert={change}
          change={recordedChange(change, rule?.type === 'batch')}
          entries={rows.flatMap((one) => one.entry ?? [])}
        />
      )}
      {isAct ? <ActDetails entry={entry} {...shared} /> : entry && <ChangeDetails entry={entry} {...shared} />}
      {trace !== null && !isLab && change !== null && (
        <Section>
          <Fold summary="How the members handled it">
            <Trace alert={trace} />
          </Fold>
        </Section>
      )}
    </InspectorPane>
  );
}

function ChangeDetails({ entry, nameOf, now }: DetailsProps<HistoryChange>): ReactElement {
  const areOriginals = useHasOriginalApi();
  return (
    <>
      {!areOriginals && (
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
      )}
      <Section>
        <AlertFacts alert={areOriginals && entry.topic !== '' ? { ...entry, tags: undefined } : entry}>
          <dt>Time</dt>
          <dd className="num">{timeText(entry.time, now)}</dd>
          {!areOriginals && (
            <>
              <dt>Data</dt>
              <dd className="num">from {timeText(entry['event-time'], now)}</dd>
            </>
          )}
          <dt>Before</dt>
          <dd>{areOriginals && entry['previous-level'] === entry.level ? 'unknown' : entry['previous-level']}</dd>
          {entry['duration-ms'] !== undefined && (
            <>
              <dt>Lasted</dt>
              <dd className="num">{lengthText(entry['duration-ms'])}</dd>
            </>
          )}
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
