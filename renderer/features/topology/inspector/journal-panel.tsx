/**
 * During playback, the inspector becomes a journal: what happened around the selected time, and what each member
 * believed then.
 */
import { Flag, Inbox, ListFilter, Undo2 } from 'lucide-react';
import { useMemo, useState, type ReactElement } from 'react';
import { useLab, useMoment, useWorldNow } from '../../../shared/app/lab-context.tsx';
import { useRecordedHost } from '../../../shared/past-view/use-recorded-host.ts';
import { faultIcons } from '../../../shared/icons/fault-icons.ts';
import { journalAround, type JournalLine } from '../../../state/selectors/journal.ts';
import { minuteClock, numberOf } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { Chip, RoundFigure } from '../../../ui/chip.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { LoadingPanel } from '../../../ui/panels.tsx';
import { BeliefSection } from './belief-matrix.tsx';

export function JournalPanel(): ReactElement {
  const [showsRoutine, setShowsRoutine] = useState(false);
  const isReading = useMoment((moment) => moment.isReading);

  return (
    <>
      <div className="flex h-[42px] shrink-0 items-center gap-2 border-b border-line-1 pr-2.5 pl-4">
        <h2 className="font-medium">Journal</h2>
        <span className="text-xs text-ink-3">around this moment</span>
        <Button
          look="ghost"
          bare
          icon={ListFilter}
          iconSize={15}
          aria-label="Show routine entries, such as probes"
          title="Show routine entries, such as probes"
          aria-pressed={showsRoutine}
          onClick={() => setShowsRoutine(!showsRoutine)}
          className={classes('ml-auto', showsRoutine && 'bg-press')}
        />
      </div>
      {isReading ? <LoadingPanel what="Reading the journal" /> : <Lines showsRoutine={showsRoutine} />}
      <div className="shrink-0 border-t border-line-1">
        <BeliefSection />
      </div>
    </>
  );
}

/**
 * The `ref` callback for the line that marks the selected time. That line gets a new key whenever the time changes, so
 * React remounts it and calls this again.
 */
function scrollToMiddle(marker: HTMLLIElement | null): void {
  marker?.scrollIntoView?.({ block: 'center' });
}

function Lines({ showsRoutine }: { readonly showsRoutine: boolean }): ReactElement {
  // The film is the lab's recorded history. It is null until it has been read.
  const { film } = useLab().feed.replay;
  const at = useMoment((moment) => moment.at) ?? 0;
  const host = useRecordedHost();
  const statusLog = useWorldNow((world) => world.statusLog);

  const lines = useMemo(
    () => (film === null || host === null ? [] : journalAround({ film, host, statusLog }, at, showsRoutine)),
    [film, host, statusLog, at, showsRoutine],
  );

  const earlierLines = lines.filter((line) => line.at <= at);
  const laterLines = lines.filter((line) => line.at > at);

  return (
    <ol aria-label="Journal lines" tabIndex={0} className="min-h-0 flex-1 overflow-y-auto py-[7px]">
      {earlierLines.map((line) => (
        <Line key={line.key} line={line} />
      ))}
      <li
        key={`${at} ${showsRoutine}`}
        ref={scrollToMiddle}
        aria-label="Moment shown"
        className="flex h-[22px] items-center gap-2 pl-4"
      >
        <Chip tone="focus" className="num h-[18px]">
          {minuteClock(at)}
        </Chip>
        <span className="h-0.5 flex-1 bg-focus" />
      </li>
      {laterLines.map((line) => (
        <Line key={line.key} line={line} isLater />
      ))}
    </ol>
  );
}

function Line({ line, isLater = false }: { readonly line: JournalLine; readonly isLater?: boolean }): ReactElement {
  const { replay } = useLab().feed;
  return (
    <li>
      <button
        type="button"
        onClick={() => replay.goTo(line.at)}
        title={line.text}
        className={classes(
          'flex h-[25px] w-full items-center gap-2.5 px-4 text-start text-xs hover:bg-hover',
          isLater ? 'text-ink-3' : line.isStrong && 'font-medium',
        )}
      >
        <span className="num w-[52px] shrink-0 font-normal text-ink-3">{minuteClock(line.at)}</span>
        <span className="grid w-5 shrink-0 place-items-center">
          <Source by={line.by} />
        </span>
        <span className="overflow-hidden text-ellipsis whitespace-nowrap">{line.text}</span>
      </button>
    </li>
  );
}

/** The symbol for who has caused a line: the inbox, a marker, a member or a fault. */
function Source({ by }: Pick<JournalLine, 'by'>): ReactElement {
  if (typeof by === 'string') return <Icon of={by === 'inbox' ? Inbox : Flag} size={12} className="text-ink-2" />;
  if ('member' in by) return <RoundFigure>{numberOf(by.member)}</RoundFigure>;
  if (by.fault === 'healed') return <Icon of={Undo2} size={12} className="text-ink-2" />;
  return <Icon of={faultIcons[by.fault]} size={12} className="text-fault" />;
}
