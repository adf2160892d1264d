import { Film, FlaskConical, LayoutGrid, Lock, Menu, Plug, Plus, Presentation, Search, SunMoon, X } from 'lucide-react';
import { useEffect, useRef, type ReactElement } from 'react';
import { VerdictMark } from '../shared/verdict/verdict-mark.tsx';
import { Chip, Kbd } from '../ui/chip.tsx';
import { classes } from '../ui/class-names.ts';
import { Mark } from '../ui/glyphs.tsx';
import { Icon } from '../ui/icon.tsx';
import { Spoken } from '../ui/spoken.tsx';
import { themeOf } from '../shared/app/appearance.ts';
import { hueOf, useTabs, useTabsState, type ClusterTab } from '../shared/app/cluster-tabs.ts';
import { useFrame } from '../shared/app/frame-context.tsx';
import { isMac, keyText } from '../shared/app/keys.ts';
import { useHost, useIsPast } from '../shared/app/lab-context.tsx';
import { goHome, session, useSession } from '../shared/app/session.ts';
import { FaultButtons } from './fault-buttons.tsx';

/**
 * Shows the app's name, the tabs, and controls for the command palette, presenter mode and theme. The minimize,
 * maximize and close buttons are in the native window frame.
 */
export function TitleBar({ isLabOpen }: { readonly isLabOpen: boolean }): ReactElement {
  const { isNarrow } = useFrame();
  const isPast = useIsPast();
  const isDark = useSession((state) => state.theme === 'dark');
  const hasFaults = useHost((host) => host.faults.length > 0);
  const isCrowded = useTabsState((state) => state.tabs.length > (hasFaults ? 2 : 3));
  return (
    <header data-region="title" className="col-span-full flex items-stretch border-b border-line-1 pl-3">
      <div
        className={classes(
          'flex shrink-0 items-center gap-[9px] font-semibold tracking-[-.01em]',
          isNarrow ? 'w-[41px]' : 'w-[196px]',
        )}
      >
        <Mark />
        {!isNarrow && <span>Kapacitor Lab</span>}
      </div>
      <Tabs />
      <div className="ml-auto flex shrink-0 items-stretch pr-2">
        {isLabOpen && !isPast && <FaultButtons />}
        {isNarrow || isCrowded ? (
          <Tool label="Command palette" icon={Search} onClick={openPalette} />
        ) : (
          <PaletteField />
        )}
        {isLabOpen && !isPast && (
          <Tool label="Presenter mode" icon={Presentation} onClick={() => session.setState({ isPresenting: true })} />
        )}
        {isDark && window.desktop !== undefined && /Linux/.test(navigator.userAgent) && (
          <Tool label="Menu" icon={Menu} onClick={() => void window.desktop?.showMenu()} />
        )}
        <Tool
          label="Theme"
          icon={SunMoon}
          onClick={() => session.setState({ theme: themeOf(session.getState().theme) === 'dark' ? 'light' : 'dark' })}
        />
      </div>
    </header>
  );
}

function openPalette(): void {
  session.setState({ isPaletteOpen: true });
}

/** On first start there is nothing to switch to, so the tabs stay hidden until the first lab is running. */
function Tabs(): ReactElement {
  const tabs = useTabs();
  const open = useTabsState((state) => state.tabs);
  const isReturning = useTabsState(
    ({ list }) => list?.clusters.some(({ usedAt }, index) => index > 0 || usedAt !== null) === true,
  );
  const status = useHost((host) => host.lab.status);
  const cluster = useSession((state) => state.cluster);
  const isListShown = useSession((state) => state.isListShown);
  const isFirstStart =
    open.length === 1 && open[0]?.isFilm === false && !isReturning && status !== 'running' && !isListShown;
  return (
    <>
      <div
        role="tablist"
        aria-label="Labs and connections"
        className="-mb-px flex min-w-0 items-stretch overflow-x-auto [scrollbar-width:thin]"
        onWheel={({ currentTarget, deltaY }) => currentTarget.scrollBy(deltaY, 0)}
      >
        <button
          type="button"
          role="tab"
          aria-selected={isListShown || isFirstStart}
          aria-label="Home"
          onClick={() => !isFirstStart && goHome()}
          className={tabClasses(isListShown || isFirstStart)}
        >
          <Icon of={LayoutGrid} />
        </button>
        {!isFirstStart &&
          open.map((tab) => <LabTab key={tab.name} tab={tab} isOn={!isListShown && tab.name === cluster} />)}
      </div>
      {!isFirstStart && <Tool label="New lab" icon={Plus} onClick={() => void tabs.create()} />}
    </>
  );
}

function tabClasses(isOn: boolean): string {
  return classes(
    'relative flex shrink-0 items-center gap-2 border-x px-3.5 font-medium whitespace-nowrap -outline-offset-2',
    isOn ? 'border-line-1 bg-canvas' : 'border-transparent text-ink-2 hover:text-ink-1',
  );
}

const middleButton = 1;

function LabTab({ tab, isOn }: { readonly tab: ClusterTab; readonly isOn: boolean }): ReactElement {
  const tabs = useTabs();
  const connection = useTabsState(
    (state) => state.list?.clusters.find(({ name }) => name === tab.name)?.connection ?? null,
  );
  const count = useTabsState((state) => state.tabs.length);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isOn) button.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isOn]);
  const kind = tab.isFilm
    ? ['read-only']
    : connection === null
      ? ['lab']
      : [connection.isProduction ? 'production' : 'connection', ...(connection.isReadOnly ? ['read-only'] : [])];
  return (
    <button
      type="button"
      role="tab"
      ref={button}
      aria-selected={isOn}
      onClick={({ target }) =>
        target instanceof Element && target.closest('[data-close]') ? tabs.close(tab.name) : tabs.open(tab.name)
      }
      onKeyDown={({ key }) => key === 'Delete' && tabs.close(tab.name)}
      onAuxClick={(event) => event.button === middleButton && tabs.close(tab.name)}
      className={tabClasses(isOn)}
    >
      <Spoken layout="through" name={[tab.name, ...kind].join(', ')}>
        <span
          className={classes('absolute top-0 right-[-1px] left-0 h-0.5', !isOn && 'opacity-70')}
          style={{ background: hueOf(tab) }}
        />
        <Icon
          of={tab.isFilm ? Film : connection === null ? FlaskConical : connection.isReadOnly ? Lock : Plug}
          size={14}
        />
        <span title={tab.name} className="max-w-56 truncate">
          {tab.name}
        </span>
        {!tab.isFilm && <VerdictMark of={tab.handle} />}
        {connection === null
          ? !tab.isFilm && count <= 4 && <span className="text-xs font-normal text-ink-3">Lab</span>
          : connection.isProduction && <Chip tone="line">production</Chip>}
      </Spoken>
      {/* A tab may not contain a button. The keyboard closes it with Delete. */}
      {count > 1 && (
        <span
          data-close
          aria-hidden="true"
          title="Close tab"
          className="-mr-1.5 grid size-5 place-items-center rounded-xs text-ink-3 hover:bg-hover hover:text-ink-1"
        >
          <Icon of={X} size={13} />
        </span>
      )}
    </button>
  );
}

function Tool({
  label,
  icon,
  onClick,
}: {
  readonly label: string;
  readonly icon: typeof Search;
  readonly onClick: () => void;
}): ReactElement {
  return (
    <button
      type="button"
      aria-label={label}
      title={label}
      onClick={onClick}
      className="grid w-8 shrink-0 place-items-center text-ink-2 hover:text-ink-1"
    >
      <Icon of={icon} size={16} />
    </button>
  );
}

function PaletteField(): ReactElement {
  const isOpen = useSession((state) => state.isPaletteOpen);
  return (
    <button
      type="button"
      aria-expanded={isOpen}
      aria-haspopup="dialog"
      onClick={openPalette}
      className={classes(
        'mr-2 flex h-[26px] w-60 items-center gap-2 self-center rounded-sm bg-hover pr-1.5 pl-[9px]',
        'text-xs text-ink-2 shadow-line-1 hover:bg-press',
      )}
    >
      <Spoken layout="through" name="Command palette">
        <Icon of={Search} size={14} />
        <span aria-hidden="true">Find or run a command</span>
        <span className="ml-auto flex items-center gap-[5px]">
          <Kbd isHint>{isMac ? '⌘' : keyText('Ctrl')}</Kbd> <Kbd isHint>K</Kbd>
        </span>
      </Spoken>
    </button>
  );
}
