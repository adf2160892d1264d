/** The dock’s row of tabs. */
import { useRef, type KeyboardEvent, type ReactElement } from 'react';
import { useAreOriginals, useHost, useIsLab, useIsPast } from '../../shared/app/lab-context.tsx';
import { session, setPane, type DockTab } from '../../shared/app/session.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { dockTabsFor } from '../places.tsx';

/** The tabs that this cluster has. Originals keep no events, so they get no timeline. */
export function useDockTabs(): ReturnType<typeof dockTabsFor> {
  const areOriginals = useAreOriginals();
  return dockTabsFor(useIsLab()).filter(({ id }) => id !== 'timeline' || !areOriginals);
}

export function DockTabs({ isOpen, active }: { readonly isOpen: boolean; readonly active: DockTab }): ReactElement {
  const memberCount = useHost((host) => host.members.length);
  const dockTabs = useDockTabs();
  const isPast = useIsPast();
  const list = useRef<HTMLDivElement>(null);

  const hasPlaybackTools = isOpen && isPast;
  const hasLogTools = isOpen && active === 'logs';

  const open = (tab: DockTab): void => {
    session.setState({ dockTab: tab });
    setPane({ isDockOpen: true });
  };

  const onKey = (event: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step === undefined) return;

    event.preventDefault();
    const activeIndex = dockTabs.findIndex(({ id }) => id === active);
    const next = dockTabs[(activeIndex + step + dockTabs.length) % dockTabs.length];
    if (next === undefined) return;

    open(next.id);
    list.current?.querySelector<HTMLElement>(`[data-tab="${next.id}"]`)?.focus();
  };

  return (
    <div ref={list} role="tablist" aria-label="Dock" onKeyDown={onKey} className="flex items-center gap-0.5">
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
                hasPlaybackTools && (isOn ? '@max-[800px]:sr-only' : '@max-[1080px]:sr-only'),
                hasLogTools && !isOn && '@max-[800px]:sr-only',
              )}
            >
              {name}
            </span>
            {tab === 'terminals' && (
              <span aria-hidden="true" className="num font-normal text-ink-3">
                {memberCount}
              </span>
            )}
          </button>
        );
      })}
    </div>
  );
}
