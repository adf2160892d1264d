/**
 * The title bar: the app’s name, the tabs, and the buttons for the command palette, presenter mode and the theme. The
 * minimize, maximize and close buttons are in the native window frame.
 */
import { Menu, Presentation, Search, SunMoon } from 'lucide-react';
import type { ReactElement } from 'react';
import { themeOf } from '../../shared/app/appearance.ts';
import { useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { isMac, keyText } from '../../shared/app/keys.ts';
import { useHost, useIsPast } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { Kbd } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Mark } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { FaultButtons } from './fault-buttons.tsx';
import { TabStrip } from './tab-strip.tsx';
import { TitleButton } from './title-button.tsx';

export function TitleBar({ isLabOpen }: { readonly isLabOpen: boolean }): ReactElement {
  const { isNarrow } = useFrame();
  const isPast = useIsPast();
  const isDark = useSession((state) => state.theme === 'dark');
  const hasFaults = useHost((host) => host.faults.length > 0);
  const isCrowded = useTabsState((state) => state.tabs.length > (hasFaults ? 2 : 3));

  // On Linux, the desktop app hides its native menu bar in the dark theme, so a button opens the menu.
  const hasMenuButton = isDark && window.desktop !== undefined && /Linux/.test(navigator.userAgent);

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
      <TabStrip />
      <div className="ml-auto flex shrink-0 items-stretch pr-2">
        {isLabOpen && !isPast && <FaultButtons />}
        {isNarrow || isCrowded ? (
          <TitleButton label="Command palette" icon={Search} onClick={openPalette} />
        ) : (
          <PaletteField />
        )}
        {isLabOpen && !isPast && (
          <TitleButton
            label="Presenter mode"
            icon={Presentation}
            onClick={() => session.setState({ isPresenting: true })}
          />
        )}
        {hasMenuButton && <TitleButton label="Menu" icon={Menu} onClick={() => void window.desktop?.showMenu()} />}
        <TitleButton label="Theme" icon={SunMoon} onClick={toggleTheme} />
      </div>
    </header>
  );
}

function toggleTheme(): void {
  const isDark = themeOf(session.getState().theme) === 'dark';
  session.setState({ theme: isDark ? 'light' : 'dark' });
}

function openPalette(): void {
  session.setState({ isPaletteOpen: true });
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
