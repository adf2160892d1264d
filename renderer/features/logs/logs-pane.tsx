import { useVirtualizer } from '@tanstack/react-virtual';
import { ArrowDown, ChevronDown, ScrollText, SearchX } from 'lucide-react';
import { memo, useCallback, useEffect, useRef, useState, type KeyboardEvent, type ReactElement } from 'react';
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import type { LogLine } from '../../../electron/contract/notices.ts';
import {
  presentHost,
  useHost,
  useIsLab,
  useIsPast,
  useLab,
  useMoment,
  useWorldParts,
} from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { Time } from '../../shared/text/time.tsx';
import { countUntil } from '../../state/replay/film.ts';
import { clock, figure, numberOf } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { RoundFigure } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { EmptyPanel } from '../../ui/panels.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { FilteredLines, levels, partsOf, taskOf, type LogFilter } from './log-filter.ts';
import { logsOf, type LogState } from './log-store.ts';
import { OriginalLog } from './original-log.tsx';

const filterStore = createStore<Omit<LogFilter, 'member'>>(() => ({ text: '', level: null, task: null }));
const rowPx = 20;
const withMs = (at: number): string => clock(at, 3);

export function LogsTools(): ReactElement {
  const filter = useStore(filterStore);
  const member = useSession((state) => state.logMember);
  const names = useHost((host) => host.members.map((each) => each.name).join('\n'));
  const tasks = useTasks();
  return (
    <>
      <Choice
        label="Filter by member"
        value={member ?? 'All members'}
        items={[
          { name: 'All members', isChecked: member === null, run: () => session.setState({ logMember: null }) },
          ...names
            .split('\n')
            .map((name) => ({ name, isChecked: name === member, run: () => session.setState({ logMember: name }) })),
        ]}
      />
      <Choice
        label="Filter by level"
        value={filter.level === null ? 'All levels' : `${filter.level} and above`}
        items={[
          { name: 'All levels', isChecked: filter.level === null, run: () => filterStore.setState({ level: null }) },
          ...levels.slice(1).map((level) => ({
            name: `${level} and above`,
            isChecked: filter.level === level,
            run: () => filterStore.setState({ level }),
          })),
        ]}
      />
      {tasks.length > 0 && (
        <Choice
          label="Filter by task"
          value={filter.task ?? 'All tasks'}
          items={[
            { name: 'All tasks', isChecked: filter.task === null, run: () => filterStore.setState({ task: null }) },
            ...tasks.map((task) => ({
              name: task,
              isChecked: filter.task === task,
              run: () => filterStore.setState({ task }),
            })),
          ]}
        />
      )}
      <SearchField
        label="Filter lines"
        value={filter.text}
        onChange={(text) => filterStore.setState({ text })}
        className="h-[26px] w-44"
      />
    </>
  );
}

function Choice({
  label,
  value,
  items,
}: {
  readonly label: string;
  readonly value: string;
  readonly items: readonly { readonly name: string; readonly isChecked: boolean; readonly run: () => void }[];
}): ReactElement {
  return (
    <ButtonMenu
      label={label}
      groups={[items]}
      trigger={
        <button
          type="button"
          className="flex h-[26px] items-center gap-1.5 rounded-sm bg-sunken px-2 text-xs shadow-line hover:bg-overlay"
        >
          <Spoken name={label}>
            {value}
            <Icon of={ChevronDown} size={13} />
          </Spoken>
        </button>
      }
    />
  );
}

/** The live log or, during playback, the full log for the last hour. */
function useLines(): LogState {
  const { bridge, feed } = useLab();
  const live = useStore(logsOf(bridge));
  const isPast = useIsPast();
  const isReading = useMoment((moment) => moment.isReading);
  return isPast ? { lines: feed.replay.film?.lines ?? [], isRead: !isReading } : live;
}

function useTasks(): readonly string[] {
  const { lines } = useLines();
  // Collect task names from the newest lines only. That is enough, because a running task logs regularly.
  const names = new Set(lines.slice(-tasksFrom).map(taskOf));
  return [...names].filter((name) => name !== null).toSorted();
}

const tasksFrom = 2_000;

export function LogsPane(): ReactElement {
  const [{ bridge }, isLab] = [useLab(), useIsLab()];
  useEffect(() => {
    const stop = logsOf(bridge).follow();
    // A lab's log stays complete. A server sends its log only while this pane is open.
    return isLab ? undefined : stop;
  }, [bridge, isLab]);
  const originals = useWorldParts((world) =>
    (presentHost(world).connection?.reach ?? []).flatMap(({ member, report, isOurs }) =>
      !isOurs && report?.cause === null ? member : [],
    ),
  );
  return (
    <div className="flex h-full flex-col">
      {originals.length > 0 && <OriginalLog servers={originals} />}
      <div className="min-h-0 flex-1">
        <FilteredLog isOnRequest={originals.length > 0} />
      </div>
    </div>
  );
}

function FilteredLog({ isOnRequest }: { readonly isOnRequest: boolean }): ReactElement | null {
  const { lines, isRead } = useLines();
  const filter = useStore(filterStore);
  const member = useSession((state) => state.logMember);
  const [filtered] = useState(() => new FilteredLines());
  const shown = filtered.of(lines, { ...filter, member });
  if (lines.length === 0) {
    if (isOnRequest) return null;
    return (
      <EmptyPanel icon={ScrollText} title={isRead ? 'No logs yet' : 'Reading the logs'}>
        {isRead ? 'Log messages from the members appear here.' : null}
      </EmptyPanel>
    );
  }
  if (shown.length === 0) {
    return (
      <EmptyPanel
        icon={SearchX}
        title="No matching lines"
        action={
          <Button
            onClick={() => {
              filterStore.setState({ text: '', level: null, task: null });
              session.setState({ logMember: null });
            }}
          >
            Clear filter
          </Button>
        }
      />
    );
  }
  return <Lines lines={shown} />;
}

/**
 * Lists the log lines and auto-scrolls to the newest. Scrolling up pauses auto-scroll and shows a count of new lines.
 * During playback, the list scrolls to the lines logged at the time being viewed.
 */
function Lines({ lines }: { readonly lines: readonly LogLine[] }): ReactElement {
  const at = useMoment((moment) => moment.at);
  const place = at === null ? null : countUntil(lines, at);
  const box = useRef<HTMLDivElement>(null);
  const [isFollowing, setFollowing] = useState(true);
  const [pausedAt, setPausedAt] = useState(0);
  const rows = useVirtualizer({
    count: lines.length,
    getScrollElement: () => box.current,
    estimateSize: () => rowPx,
    overscan: 3,
    initialRect: { width: 1000, height: 400 },
  });
  const visible = rows.getVirtualItems();
  const keyOffset = useKeyOffset(visible[0]?.index ?? 0, visible.length);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    if (place !== null) element.scrollTop = place * rowPx - element.clientHeight / 2;
    else if (isFollowing) element.scrollTop = element.scrollHeight;
  }, [isFollowing, lines.length, place]);
  const [opened, setOpened] = useState<LogLine | null>(null);
  const toggle = useCallback(
    (line: LogLine): void => {
      rows.measure();
      setOpened((before) => (before === line ? null : line));
    },
    [rows],
  );
  const pause = (): void => {
    setFollowing(false);
    setPausedAt(lines.length);
  };
  const onScroll = (): void => {
    const element = box.current;
    if (element === null) return;
    const isAtEnd = element.scrollHeight - element.scrollTop - element.clientHeight < rowPx;
    if (isFollowing && !isAtEnd) pause();
    // Don't resume auto-scroll while a line has focus, or that line would scroll out of view.
    else if (isAtEnd && document.activeElement?.parentElement?.closest('[role="log"]') !== element) setFollowing(true);
  };
  const onKey = (event: KeyboardEvent): void => {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (step === undefined || box.current === null) return;
    event.preventDefault();
    if (isFollowing) pause();
    focusLine(box.current, step);
  };
  return (
    <div className="relative h-full">
      <div
        ref={box}
        role="log"
        onKeyDown={onKey}
        aria-label="Log lines"
        aria-live="off"
        tabIndex={0}
        onScroll={onScroll}
        onClick={() => isFollowing && place === null && pause()}
        className="h-full overflow-x-hidden overflow-y-auto py-1 font-mono text-xs leading-5 contain-strict [overflow-anchor:none]"
      >
        <div className="relative" style={{ height: rows.getTotalSize(), paddingTop: visible[0]?.start }}>
          {visible.map(({ index }) => {
            const line = lines[index];
            return line === undefined ? null : (
              <Line
                key={index + keyOffset}
                line={line}
                isLater={place !== null && index >= place}
                onToggle={toggle}
                {...(line === opened && { onOpened: (heightPx: number) => rows.resizeItem(index, heightPx) })}
              />
            );
          })}
          {place !== null && (
            <div aria-hidden="true" className="absolute inset-x-0 h-0.5 bg-focus" style={{ top: place * rowPx }} />
          )}
        </div>
      </div>
      {!isFollowing && place === null && (
        <div className="absolute inset-x-0 bottom-0 flex h-8 items-center gap-3 border-t border-line-1 bg-overlay px-5 text-xs">
          <span className="num text-ink-2">Paused, {figure(Math.max(0, lines.length - pausedAt))} new lines.</span>
          <Button icon={ArrowDown} className="h-6" onClick={() => setFollowing(true)}>
            Resume
          </Button>
        </div>
      )}
    </div>
  );
}

/**
 * Returns the number to add to a line's index to get its React key. A line keeps its key while it is visible, so it
 * doesn't lose the focus or the text selection. After a jump, such as dragging the scroll bar, the new lines reuse the
 * old keys. React then only updates the text, which is twice as fast as creating new rows.
 */
function useKeyOffset(first: number, count: number): number {
  const [last, setLast] = useState({ first, offset: 0 });
  const moved = first - last.first;
  const offset = last.offset - (Math.abs(moved) > count ? moved : 0);
  if (moved !== 0) setLast({ first, offset });
  return offset;
}

/** Moves focus up or down one line. If no line has focus, the last visible line gets it. */
function focusLine(box: HTMLElement, step: number): void {
  const drawn = [...box.querySelectorAll('button')];
  const at = drawn.findIndex((line) => line === document.activeElement);
  const bottom = box.getBoundingClientRect().bottom;
  const next = at < 0 ? drawn.findLast((line) => line.getBoundingClientRect().bottom <= bottom) : drawn[at + step];
  next?.focus();
}

const inks: Readonly<Record<LogLine['level'], string>> = {
  debug: 'text-ink-3',
  info: 'text-ink-3',
  warn: 'text-warning',
  error: 'text-dead',
};

interface LineProps {
  readonly line: LogLine;
  /** During playback: true if the line was logged after the time being viewed. Such lines are dimmed. */
  readonly isLater: boolean;
  readonly onToggle: (line: LogLine) => void;
  /** Set while the line is shown in full. */
  readonly onOpened?: (heightPx: number) => void;
}

/** One log line. Clicking its timestamp shows the lab at that moment. Clicking its text, or the right arrow, shows all of it. */
const Line = memo(function Line({ line, isLater, onToggle, onOpened }: LineProps): ReactElement {
  const { replay } = useLab().feed;
  const { message, fields } = partsOf(line);
  const isOpen = onOpened !== undefined;
  return (
    <div
      ref={isOpen ? (row) => void (row !== null && onOpened(row.offsetHeight)) : undefined}
      onKeyDown={({ key }) => key === (isOpen ? 'ArrowLeft' : 'ArrowRight') && onToggle(line)}
      className={classes('flex items-start gap-2.5 px-5', isOpen ? 'bg-hover' : 'h-5', isLater && 'text-ink-3')}
    >
      <button
        type="button"
        tabIndex={-1}
        title="Show this moment"
        onClick={() => replay.goTo(line.at)}
        className="flex h-5 shrink-0 items-center gap-2.5 rounded-xs hover:bg-hover"
      >
        <span className="sr-only">Show</span>{' '}
        <Time at={line.at} format={withMs} className="min-w-[74px] text-start text-2xs text-ink-3" />
        <span className="font-sans">
          <RoundFigure>{numberOf(line.member)}</RoundFigure>
        </span>
        <span className={classes('w-10 text-start', inks[line.level])}>{line.level}</span>
      </button>
      <span
        onClick={() => getSelection()?.isCollapsed !== false && onToggle(line)}
        className={classes(
          'min-w-0 flex-1',
          isOpen ? 'wrap-anywhere whitespace-pre-wrap' : 'overflow-hidden text-ellipsis whitespace-pre',
        )}
      >
        {message} <span className="text-ink-3">{fields}</span>
      </span>
    </div>
  );
});
