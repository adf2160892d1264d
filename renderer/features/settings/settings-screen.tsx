import {
  Clock,
  FlaskConical,
  Keyboard,
  LifeBuoy,
  Monitor,
  Moon,
  Palette,
  Plug,
  Plus,
  Sun,
  Undo2,
  type LucideIcon,
} from 'lucide-react';
import { createContext, useContext, useRef, useState, type ReactElement, type ReactNode } from 'react';
import { useTabs, useTabsState } from '../../shared/app/cluster-tabs.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { SafetyChips } from '../../shared/connections/safety-chips.tsx';
import { useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { Fact, ScreenHeader } from '../../shared/screen-parts/screen-header.tsx';
import {
  connectTo,
  goHome,
  goTo,
  session,
  useSession,
  type ClockZone,
  type Density,
  type MotionChoice,
  type TextSize,
  type ThemeChoice,
  type TimeStyle,
} from '../../shared/app/session.ts';
import { counted, localZone } from '../../state/selectors/words.ts';
import { Button, SwitchButton } from '../../ui/button.tsx';
import { StatusGlyph, type StatusShape } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { useNow } from '../../ui/use-now.ts';

const shapes: readonly StatusShape[] = ['alive', 'suspect', 'dead', 'left', 'frozen', 'stopped', 'starting'];

/** The text in the search field. Only matching settings are shown. */
const SearchContext = createContext('');

export function SettingsScreen(): ReactElement {
  const [search, setSearch] = useState('');
  const { isNarrow } = useFrame();
  const isLab = useIsLab();
  const list = useRef<HTMLDivElement>(null);
  const version = useHost((host) => host.version);
  const show = (part: string): void =>
    list.current?.querySelector(`[data-part="${part}"]`)?.scrollIntoView?.({ block: 'start' });
  return (
    <>
      <ScreenHeader
        title="Settings"
        facts={<Fact>saved automatically</Fact>}
        actions={<SearchField label="Find a setting" value={search} onChange={setSearch} />}
      />
      <div data-region="canvas" className="flex min-h-0 flex-1">
        {!isNarrow && (
          <nav aria-label="Settings" className="flex w-42 shrink-0 flex-col gap-0.5 border-r border-line-1 p-2">
            <PartLink icon={Palette} name="Appearance" onClick={() => show('Appearance')} />
            <PartLink icon={Clock} name="Time" onClick={() => show('Time')} />
            <PartLink icon={Undo2} name="Confirmations" onClick={() => show('Confirmations')} />
            <PartLink icon={FlaskConical} name="Labs" onClick={() => show('Labs')} />
            <PartLink icon={Plug} name="Connections" onClick={() => show('Connections')} />
            <PartLink icon={Keyboard} name="Keyboard" onClick={() => show('Keyboard')} />
            {isLab && <PartLink icon={LifeBuoy} name="Troubleshooting" onClick={() => goTo('troubleshooting')} />}
          </nav>
        )}
        <div ref={list} className="min-h-0 flex-1 overflow-y-auto px-12 py-2">
          <div className="max-w-[724px]">
            <SearchContext value={search.trim().toLowerCase()}>
              <Appearance />
              <Times />
              <AskingFirst />
              <Clusters />
              <Part name="Keyboard">
                <Line title="Keyboard shortcuts" text="You can do everything without a mouse.">
                  <Button icon={Keyboard} onClick={() => session.setState({ isKeyTableOpen: true })}>
                    Show shortcuts
                  </Button>
                </Line>
              </Part>
            </SearchContext>
            <p className="num mt-6 text-xs text-ink-3">
              Kapacitor Lab {version}. MIT licence. Not affiliated with InfluxData.
            </p>
          </div>
        </div>
      </div>
    </>
  );
}

function PartLink({
  icon,
  name,
  onClick,
}: {
  readonly icon: LucideIcon;
  readonly name: string;
  readonly onClick: () => void;
}): ReactElement {
  return (
    <Button look="ghost" icon={icon} iconSize={15} onClick={onClick} className="justify-start!">
      {name}
    </Button>
  );
}

function Appearance(): ReactElement {
  const theme = useSession((state) => state.theme);
  const textSize = useSession((state) => state.textSize);
  const density = useSession((state) => state.density);
  const reduceMotion = useSession((state) => state.reduceMotion);
  const isGossipShown = useSession((state) => state.isGossipShown);
  return (
    <Part name="Appearance">
      <Line title="Theme" text="System matches your computer's setting.">
        <Segmented<ThemeChoice>
          label="Theme"
          value={theme}
          onChange={(value) => session.setState({ theme: value })}
          segments={themes.map(({ value, name, icon }) => ({
            value,
            name,
            label: (
              <>
                <Icon of={icon} size={14} />
                {name}
              </>
            ),
          }))}
        />
      </Line>
      <Line title="Text size" text="Applies to all screens. Presenter mode has its own size.">
        <Segmented<`${TextSize}`>
          label="Text size"
          value={`${textSize}`}
          onChange={(value) => session.setState({ textSize: sizes[value] })}
          segments={[
            { value: '90', label: 'Small' },
            { value: '100', label: 'Normal' },
            { value: '115', label: 'Large' },
            { value: '130', label: 'Huge' },
          ]}
        />
      </Line>
      <Line title="Density" text="Compact tables show about 25% more rows.">
        <Segmented<Density>
          label="Density"
          value={density}
          onChange={(value) => session.setState({ density: value })}
          segments={[
            { value: 'comfortable', label: 'Comfortable' },
            { value: 'compact', label: 'Compact' },
          ]}
        />
      </Line>
      <Line title="Reduce motion" text="Turns off link and pane animations. Countdowns update once a second.">
        <Segmented<MotionChoice>
          label="Reduce motion"
          value={reduceMotion}
          onChange={(value) => session.setState({ reduceMotion: value })}
          segments={[
            { value: 'system', label: 'System' },
            { value: 'on', label: 'On' },
            { value: 'off', label: 'Off' },
          ]}
        />
      </Line>
      <Line title="Status shapes" text="Each status has a shape and a label as well as a colour.">
        {/* Stop the sample spinner, or the browser would lay out the page on every frame. */}
        <span className="flex gap-3.5 [&_.spin]:animate-none">
          {shapes.map((shape) => (
            <span key={shape} className="flex flex-col items-center gap-[3px] text-2xs text-ink-2">
              <StatusGlyph of={shape} size={12} />
              {shape}
            </span>
          ))}
        </span>
      </Line>
      <Line title="Show gossip on links" text="Shows probes and their replies as they happen.">
        <SwitchButton
          label="Show gossip on links"
          on={isGossipShown}
          onChange={(on) => session.setState({ isGossipShown: on })}
        />
      </Line>
    </Part>
  );
}

function Times(): ReactElement {
  const clockZone = useSession((state) => state.clockZone);
  const timeStyle = useSession((state) => state.timeStyle);
  const local = localZone(useNow(1000));
  return (
    <Part name="Time">
      <Line title="Clock" text="The status bar always shows the time zone.">
        <Segmented<ClockZone>
          label="Clock"
          value={clockZone}
          onChange={(value) => session.setState({ clockZone: value })}
          segments={[
            { value: 'local', label: `Local, ${local}` },
            { value: 'utc', label: 'UTC' },
          ]}
        />
      </Line>
      <Line title="Times in lists" text="Hold Alt to switch between absolute and relative times.">
        <Segmented<TimeStyle>
          label="Times in lists"
          value={timeStyle}
          onChange={(value) => session.setState({ timeStyle: value })}
          segments={[
            { value: 'absolute', label: 'Absolute' },
            { value: 'relative', label: 'Relative' },
          ]}
        />
      </Line>
    </Part>
  );
}

function AskingFirst(): ReactElement {
  const prefersUndo = useSession((state) => state.prefersUndo);
  return (
    <Part name="Confirmations">
      <Line
        title="Offer undo instead of asking for confirmation"
        text="Skips confirmation when you disable or delete a task, template or handler. You have 10 s to undo. Changes in production still need confirmation."
      >
        <SwitchButton
          label="Offer undo instead of asking for confirmation"
          on={prefersUndo}
          onChange={(on) => session.setState({ prefersUndo: on })}
        />
      </Line>
    </Part>
  );
}

/**
 * The Labs and Connections sections. Each lab or connection is configured elsewhere, so these rows only have buttons to
 * list, create or edit them.
 */
function Clusters(): ReactElement | null {
  const tabs = useTabs();
  const list = useTabsState((state) => state.list);
  if (list === null) return null;
  const labs = list.clusters.filter(({ connection }) => connection === null);
  const running = labs.filter(({ status }) => status === 'running').length;
  const connections = list.clusters.flatMap(({ connection }) => connection ?? []);
  return (
    <>
      <Part name="Labs">
        <Line title="Labs on this computer" text={`${counted(labs.length, 'lab')}, ${running} running.`}>
          <span className="flex gap-2">
            <Button onClick={goHome}>Show all labs</Button>
            <Button icon={Plus} onClick={() => void tabs.create()}>
              Create a lab
            </Button>
          </span>
        </Line>
      </Part>
      <Part name="Connections">
        {connections.map((settings) => (
          <Line key={settings.name} title={settings.name} text={settings.urls.join(', ')}>
            <span className="flex items-center gap-2">
              <SafetyChips settings={settings} />
              <Button spokenName={`Edit ${settings.name}`} onClick={() => connectTo(settings)}>
                Edit
              </Button>
            </span>
          </Line>
        ))}
        <Line title="New connection" text="Monitor a cluster that runs on other computers.">
          <Button icon={Plug} onClick={() => connectTo('new')}>
            Connect to a cluster
          </Button>
        </Line>
      </Part>
    </>
  );
}

const themes: readonly { readonly value: ThemeChoice; readonly name: string; readonly icon: LucideIcon }[] = [
  { value: 'system', name: 'System', icon: Monitor },
  { value: 'dark', name: 'Dark', icon: Moon },
  { value: 'light', name: 'Light', icon: Sun },
];

const sizes: Readonly<Record<`${TextSize}`, TextSize>> = { '90': 90, '100': 100, '115': 115, '130': 130 };

function Part({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactElement {
  const isSearching = useContext(SearchContext) !== '';
  return (
    <section data-part={name} aria-label={name}>
      {!isSearching && <h2 className="pt-5 pb-1 text-xs font-medium text-ink-3">{name}</h2>}
      {children}
    </section>
  );
}

function Line({
  title,
  text,
  children,
}: {
  readonly title: string;
  readonly text: string;
  readonly children: ReactNode;
}): ReactElement | null {
  const search = useContext(SearchContext);
  if (!`${title} ${text}`.toLowerCase().includes(search)) return null;
  return (
    <div className="flex min-h-[58px] items-center gap-6 border-b border-line-1 py-[9px]">
      <div className="min-w-0 flex-1">
        <div className="font-[550]">{title}</div>
        <div className="text-xs text-ink-2">{text}</div>
      </div>
      {children}
    </div>
  );
}
