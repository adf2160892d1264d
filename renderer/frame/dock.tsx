/**
 * The dock below the map and inspector, with tabs for Timeline, Inbox, Terminals, Logs and Commands. The user can resize it by
 * dragging its top edge or with the arrow keys.
 */
import { ChevronDown, ChevronUp, History, Maximize2, Minimize2 } from 'lucide-react';
import {
  Suspense,
  useEffect,
  useRef,
  type KeyboardEvent,
  type PointerEvent,
  type ReactElement,
  type RefObject,
} from 'react';
import { useFrame } from '../shared/app/frame-context.tsx';
import { useAreOriginals, useHost, useIsLab, useIsPast } from '../shared/app/lab-context.tsx';
import { dockLimits, session, setPane, useSession, type DockTab } from '../shared/app/session.ts';
import { Button } from '../ui/button.tsx';
import { classes } from '../ui/class-names.ts';
import { Icon } from '../ui/icon.tsx';
import { EmptyPanel } from '../ui/panels.tsx';
import { dockTabsFor } from './places.tsx';

/**
 * The dock's minimum height while the timeline shows the past. It leaves room for the overview of the last hour below
 * the timeline.
 */
const pastPx = 300;

/** The height reserved above the dock: enough for the header and a few rows. */
const screenPx = 244;

/** The header, the headline, and 296 px for the map. */
const mapPx = 392;
/** An editor keeps 15 lines below the header and its own bar, and a rule's view its headline and its chart. */
const editorPx = 448;
/** A lesson's card needs more room than the map beside it. In a slim window, it lies below the map. */
const lessonPx = { beside: 440, below: 560 };
/** A student works in the terminals, so they get twelve lines before the map gets its room. */
const exerciseTerminals = 'min(310px, 100% - 48px)';

/** Originals keep no events, so their timeline would always be empty. */
function useDockTabs(): ReturnType<typeof dockTabsFor> {
  const areOriginals = useAreOriginals();
  return dockTabsFor(useIsLab()).filter(({ id }) => id !== 'timeline' || !areOriginals);
}

/** The height that the dock leaves to the screen above it. */
function useReservedPx(hasEditor: boolean): number {
  const { isSlim } = useFrame();
  const isOnMap = useSession(({ screen }) => screen === 'topology');
  const hasLesson = useHost((host) => host.scenario !== null);

  if (!isOnMap) return hasEditor ? editorPx : screenPx;
  if (hasLesson) return isSlim ? lessonPx.below : lessonPx.beside;
  return mapPx;
}

/** Closes the dock if a lesson doesn't fit above it. The user may open it again. */
function useRoomForLesson(dock: RefObject<HTMLElement | null>, reservedPx: number): void {
  const isOnMap = useSession(({ screen }) => screen === 'topology');
  const isLessonShown = useHost((host) => host.scenario !== null) && isOnMap;
  const { isLow } = useFrame();

  useEffect(() => {
    if (!isLessonShown) return;

    session.setState({ isDockMaximised: false });
    const roomPx = dock.current?.parentElement?.clientHeight ?? Infinity;
    if (isLow && roomPx < reservedPx + dockLimits.smallest) setPane({ isDockOpen: false });
  }, [dock, isLessonShown, isLow, reservedPx]);
}

export function Dock(): ReactElement {
  const isExercise = useHost((host) => host.exercise !== undefined);
  const hasEditor = useSession(({ screen }) => screen === 'tasks' || screen === 'configuration');
  const reservedPx = useReservedPx(hasEditor);
  const dockTabs = useDockTabs();
  const isLeftOut =
    useSession(({ dockTab }) => dockTab === 'timeline') && dockTabs.every(({ id }) => id !== 'timeline');
  const isOpen = useSession((state) => state.panes[state.screen].isDockOpen && (state.isDockMaximised || !isLeftOut));
  const isMaximised = useSession((state) => state.isDockMaximised) && isOpen;
  const active = useSession((state) => state.dockTab);
  const height = useSession((state) => state.dockHeights[state.dockTab]);
  const box = useRef<HTMLElement>(null);
  useRoomForLesson(box, reservedPx);
  const pane = dockTabs.find((each) => each.id === active) ?? dockTabs[0];
  const isPast = useIsPast();
  const isHidden = isPast && pane?.isLive === true;
  const style = !isOpen
    ? { height: dockLimits.closed }
    : isMaximised
      ? { flex: '1 1 0' }
      : {
          height: isPast && active === 'timeline' ? Math.max(height, pastPx) : height,
          maxHeight: `calc(100% - ${reservedPx}px)`,
          minHeight: isExercise && active === 'terminals' && !hasEditor ? exerciseTerminals : dockLimits.smallest,
        };
  return (
    <section
      ref={box}
      data-region="dock"
      role="region"
      aria-label="Dock"
      style={style}
      className="relative flex min-h-0 shrink-0 flex-col border-t border-line-2 bg-canvas"
    >
      {/* The screen's own heading is hidden with the screen. */}
      {isMaximised && <h1 className="sr-only">{pane?.name}</h1>}
      {isOpen && !isMaximised && <Edge box={box} tab={active} />}
      <div
        className={classes(
          '@container flex h-(--kl-h-docktabs) shrink-0 items-center gap-0.5 pr-2.5 pl-3',
          isOpen && 'border-b border-line-1',
        )}
      >
        <DockTabs isOpen={isOpen} active={pane?.id ?? active} />
        <div className="ml-auto flex min-w-0 items-center gap-1.5">
          {/* Tools that don't fit scroll, so the dock's own buttons stay visible. The padding is for focus rings. */}
          <div className="relative -m-1 flex min-w-0 items-center gap-1.5 overflow-x-auto p-1 [scrollbar-width:none]">
            <Suspense>{isOpen && !isHidden && pane?.tools}</Suspense>
          </div>
          {isOpen && (
            <Button
              look="ghost"
              bare
              icon={isMaximised ? Minimize2 : Maximize2}
              iconSize={14}
              aria-label={isMaximised ? 'Restore dock' : 'Maximise dock'}
              onClick={() => session.setState({ isDockMaximised: !isMaximised })}
            />
          )}
          <Button
            look="ghost"
            bare
            icon={isOpen ? ChevronDown : ChevronUp}
            iconSize={16}
            aria-label={isOpen ? 'Close dock' : 'Open dock'}
            onClick={() => {
              session.setState({ isDockMaximised: false, dockTab: pane?.id ?? active });
              setPane({ isDockOpen: !isOpen });
            }}
          />
        </div>
      </div>
      {isOpen && (
        <div role="tabpanel" aria-label={pane?.name} className="relative min-h-0 flex-1 overflow-hidden">
          <Suspense>{isHidden ? <PresentOnly name={pane?.name} /> : pane?.body}</Suspense>
        </div>
      )}
    </section>
  );
}

function PresentOnly({ name = '' }: { readonly name?: string | undefined }): ReactElement {
  return <EmptyPanel icon={History} title={`The ${name} tab shows live data only`} />;
}

function DockTabs({ isOpen, active }: { readonly isOpen: boolean; readonly active: DockTab }): ReactElement {
  const members = useHost((host) => host.members.length);
  const dockTabs = useDockTabs();
  const isPast = useIsPast();
  const list = useRef<HTMLDivElement>(null);
  const open = (tab: DockTab): void => {
    session.setState({ dockTab: tab });
    setPane({ isDockOpen: true });
  };
  const move = (event: KeyboardEvent): void => {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0;
    if (step === 0) return;
    event.preventDefault();
    const at = dockTabs.findIndex((each) => each.id === active);
    const next = dockTabs[(at + step + dockTabs.length) % dockTabs.length];
    if (next === undefined) return;
    open(next.id);
    list.current?.querySelector<HTMLElement>(`[data-tab="${next.id}"]`)?.focus();
  };
  return (
    <div ref={list} role="tablist" aria-label="Dock" onKeyDown={move} className="flex items-center gap-0.5">
      {dockTabs.map(({ id: tab, name, icon }) => {
        const isOn = isOpen && tab === active;
        return (
          <button
            key={tab}
            type="button"
            role="tab"
            data-tab={tab}
            aria-selected={isOn}
            tabIndex={tab === active ? 0 : -1}
            onClick={() => open(tab)}
            className={classes(
              'flex h-[26px] items-center gap-[7px] rounded-sm px-[9px] text-xs font-medium',
              isOn ? 'bg-press text-ink-1' : 'text-ink-2 hover:bg-hover',
            )}
          >
            <Icon of={icon} size={14} className="text-ink-3" />
            {/* Logs and playback have more tools, so a narrow dock hides tab names, the active one last. */}
            <span
              className={classes(
                isPast && isOpen && (isOn ? '@max-[800px]:sr-only' : '@max-[1080px]:sr-only'),
                isOpen && !isOn && active === 'logs' && '@max-[800px]:sr-only',
              )}
            >
              {name}
            </span>
            {tab === 'terminals' && (
              <span aria-hidden="true" className="num font-normal text-ink-3">
                {members}
              </span>
            )}
          </button>
        );
      })}
    </div>
  );
}

const keyStep = 24;

function Edge({
  box,
  tab,
}: {
  readonly box: { readonly current: HTMLElement | null };
  readonly tab: DockTab;
}): ReactElement {
  const setHeight = (height: number): void => {
    const { dockHeights } = session.getState();
    session.setState({
      dockHeights: {
        ...dockHeights,
        [tab]: Math.min(dockLimits.largest, Math.max(dockLimits.smallest, Math.round(height))),
      },
    });
  };
  const down = (event: PointerEvent<HTMLDivElement>): void => {
    const dock = box.current;
    if (event.button !== 0 || dock === null) return;
    event.preventDefault();
    const [startY, startHeight] = [event.clientY, dock.offsetHeight];
    const scale = dock.getBoundingClientRect().height / Math.max(1, startHeight);
    const move = (moved: globalThis.PointerEvent): void => setHeight(startHeight + (startY - moved.clientY) / scale);
    const up = (): void => {
      window.removeEventListener('pointermove', move);
      window.removeEventListener('pointerup', up);
    };
    window.addEventListener('pointermove', move);
    window.addEventListener('pointerup', up);
  };
  const key = (event: KeyboardEvent): void => {
    const step = event.key === 'ArrowUp' ? keyStep : event.key === 'ArrowDown' ? -keyStep : 0;
    if (step === 0 || box.current === null) return;
    event.preventDefault();
    setHeight(box.current.offsetHeight + step);
  };
  return (
    <div
      role="separator"
      aria-label="Dock height"
      aria-orientation="horizontal"
      aria-valuenow={box.current?.offsetHeight ?? 0}
      tabIndex={0}
      onPointerDown={down}
      onKeyDown={key}
      className="absolute inset-x-0 -top-1 z-10 h-2 cursor-row-resize hover:bg-focus-soft focus-visible:bg-focus-soft"
    />
  );
}
