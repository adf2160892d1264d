/**
 * The dock below the map and inspector, with tabs for Timeline, Inbox, Terminals, Logs and Commands. The user can resize it by
 * dragging its top edge or with the arrow keys.
 */
import { ChevronDown, ChevronUp, History, Maximize2, Minimize2 } from 'lucide-react';
import { Suspense, useRef, type ReactElement } from 'react';
import { useIsPast } from '../../shared/app/lab-context.tsx';
import { session, setPane, useSession } from '../../shared/app/session.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { EmptyPanel } from '../../ui/panels.tsx';
import { DockEdge } from './dock-edge.tsx';
import { DockTabs, useDockTabs } from './dock-tabs.tsx';
import { useDockSize } from './use-dock-size.ts';

export function Dock(): ReactElement {
  const box = useRef<HTMLElement>(null);
  const dockTabs = useDockTabs();
  const chosenId = useSession((state) => state.dockTab);
  const shownTab = dockTabs.find(({ id }) => id === chosenId) ?? dockTabs[0];
  const shownId = shownTab?.id ?? chosenId;

  const wantsOpen = useSession((state) => state.panes[state.screen].isDockOpen);
  const wantsMaximised = useSession((state) => state.isDockMaximised);

  // If the chosen tab is a timeline that this cluster lacks, the dock stays closed unless it is maximised.
  const lacksChosenTimeline = chosenId === 'timeline' && shownTab?.id !== 'timeline';
  const isOpen = wantsOpen && (wantsMaximised || !lacksChosenTimeline);
  const isMaximised = wantsOpen && wantsMaximised;
  const style = useDockSize(box, { isOpen, isMaximised });

  const isPast = useIsPast();
  const isLiveOnly = shownTab?.isLive === true;
  const hasNothingToShow = isPast && isLiveOnly;

  const toggleOpen = (): void => {
    // The shown tab becomes the chosen one, or a missing timeline would keep the dock closed.
    session.setState({ isDockMaximised: false, dockTab: shownId });
    setPane({ isDockOpen: !isOpen });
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
      {isMaximised && <h1 className="sr-only">{shownTab?.name}</h1>}
      {isOpen && !isMaximised && <DockEdge box={box} tab={chosenId} />}
      <div
        className={classes(
          '@container flex h-(--kl-h-docktabs) shrink-0 items-center gap-0.5 pr-2.5 pl-3',
          isOpen && 'border-b border-line-1',
        )}
      >
        <DockTabs isOpen={isOpen} active={shownId} />
        <div className="ml-auto flex min-w-0 items-center gap-1.5">
          {/* Tools that don't fit scroll, so the dock's own buttons stay visible. The padding is for focus rings. */}
          <div className="relative -m-1 flex min-w-0 items-center gap-1.5 overflow-x-auto p-1 [scrollbar-width:none]">
            <Suspense>{isOpen && !hasNothingToShow && shownTab?.tools}</Suspense>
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
            onClick={toggleOpen}
          />
        </div>
      </div>
      {isOpen && (
        <div role="tabpanel" aria-label={shownTab?.name} className="relative min-h-0 flex-1 overflow-hidden">
          <Suspense>{hasNothingToShow ? <PresentOnly name={shownTab?.name} /> : shownTab?.body}</Suspense>
        </div>
      )}
    </section>
  );
}

function PresentOnly({ name = '' }: { readonly name?: string | undefined }): ReactElement {
  return <EmptyPanel icon={History} title={`The ${name} tab shows live data only`} />;
}
