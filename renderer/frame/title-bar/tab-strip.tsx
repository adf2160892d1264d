/** The title bar’s tabs: Home, and one for each open lab, connection or film. */
import { Film, FlaskConical, LayoutGrid, Lock, Plug, Plus, X, type LucideIcon } from 'lucide-react';
import { useEffect, useRef, type MouseEvent, type ReactElement } from 'react';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import { hueOf, useTabs, useTabsState, type ClusterTab } from '../../shared/app/cluster-tabs.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { goHome, useSession } from '../../shared/app/session.ts';
import { VerdictMark } from '../../shared/verdict/verdict-mark.tsx';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { TitleButton } from './title-button.tsx';

/** On first start there is nothing to switch to, so the tabs stay hidden until the first lab is running. */
export function TabStrip(): ReactElement {
  const tabs = useTabs();
  const open = useTabsState((state) => state.tabs);
  const isReturningUser = useTabsState(({ list }) => list !== null && hasUsedApp(list.clusters));
  const status = useHost((host) => host.lab.status);
  const cluster = useSession((state) => state.cluster);
  const isOnHome = useSession((state) => state.isListShown);

  const hasOneLab = open.length === 1 && open[0]?.isFilm === false;
  const isFirstStart = hasOneLab && !isReturningUser && status !== 'running' && !isOnHome;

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
          aria-selected={isOnHome || isFirstStart}
          aria-label="Home"
          onClick={() => !isFirstStart && goHome()}
          className={tabClasses(isOnHome || isFirstStart)}
        >
          <Icon of={LayoutGrid} />
        </button>
        {!isFirstStart &&
          open.map((tab) => <LabTab key={tab.name} tab={tab} isActive={!isOnHome && tab.name === cluster} />)}
      </div>
      {!isFirstStart && <TitleButton label="New lab" icon={Plus} onClick={() => void tabs.create()} />}
    </>
  );
}

/** A new installation has one lab, which has never been started. `usedAt` is a cluster's last start. */
function hasUsedApp(clusters: readonly { readonly usedAt: number | null }[]): boolean {
  return clusters.length > 1 || clusters.some(({ usedAt }) => usedAt !== null);
}

function tabClasses(isActive: boolean): string {
  return classes(
    'relative flex shrink-0 items-center gap-2 border-x px-3.5 font-medium whitespace-nowrap -outline-offset-2',
    isActive ? 'border-line-1 bg-canvas' : 'border-transparent text-ink-2 hover:text-ink-1',
  );
}

const middleButton = 1;

function LabTab({ tab, isActive }: { readonly tab: ClusterTab; readonly isActive: boolean }): ReactElement {
  const tabs = useTabs();
  const connection = useTabsState(
    (state) => state.list?.clusters.find(({ name }) => name === tab.name)?.connection ?? null,
  );
  const tabCount = useTabsState((state) => state.tabs.length);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isActive) button.current?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [isActive]);

  const { icon, words } = describeTab(tab, connection);
  const showsLabWord = connection === null && !tab.isFilm && tabCount <= 4;

  const onClick = ({ target }: MouseEvent): void => {
    const isOnClose = target instanceof Element && target.closest('[data-close]') !== null;
    if (isOnClose) tabs.close(tab.name);
    else tabs.open(tab.name);
  };

  return (
    <button
      type="button"
      role="tab"
      ref={button}
      aria-selected={isActive}
      onClick={onClick}
      onKeyDown={({ key }) => (key === 'Delete' || key === 'Backspace') && tabs.close(tab.name)}
      onAuxClick={(event) => event.button === middleButton && tabs.close(tab.name)}
      className={tabClasses(isActive)}
    >
      <Spoken layout="through" name={[tab.name, ...words].join(', ')}>
        <span
          className={classes('absolute top-0 right-[-1px] left-0 h-0.5', !isActive && 'opacity-70')}
          style={{ background: hueOf(tab) }}
        />
        <Icon of={icon} size={14} />
        <span title={tab.name} className="max-w-56 truncate">
          {tab.name}
        </span>
        {!tab.isFilm && <VerdictMark of={tab.handle} />}
        {showsLabWord && <span className="text-xs font-normal text-ink-3">Lab</span>}
        {connection?.isProduction === true && <Chip tone="line">production</Chip>}
      </Spoken>
      {/* A tab may not contain a button. The keyboard closes it with Delete. */}
      {tabCount > 1 && (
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

/** A tab's icon, and the words that screen readers say in its place. */
function describeTab(
  { isFilm }: ClusterTab,
  connection: ConnectionSettings | null,
): { readonly icon: LucideIcon; readonly words: readonly string[] } {
  if (isFilm) return { icon: Film, words: ['read-only'] };
  if (connection === null) return { icon: FlaskConical, words: ['lab'] };

  const kind = connection.isProduction ? 'production' : 'connection';
  return connection.isReadOnly ? { icon: Lock, words: [kind, 'read-only'] } : { icon: Plug, words: [kind] };
}
