/**
 * The screens and the dock's tabs. The sidebar, palette, shortcuts and dock are all built from these two lists, so a
 * new screen or tab only needs an entry here and its ID in `Screen` or `DockTab` (`renderer/shared/app/session.ts`).
 */
import {
  Activity,
  Bell,
  ChartNoAxesGantt,
  ChevronRight,
  Clapperboard,
  EqualNot,
  FileCode2,
  Gauge,
  Inbox,
  LifeBuoy,
  ScrollText,
  Settings,
  SlidersHorizontal,
  Split,
  SquareTerminal,
  Waypoints,
  type LucideIcon,
} from 'lucide-react';
import { lazy, type ReactElement, type ReactNode } from 'react';
import { CommandsPane } from '../features/commands/commands-pane.tsx';
import { LogsPane, LogsTools } from '../features/logs/logs-pane.tsx';
import { ScenariosScreen } from '../features/scenarios/scenarios-screen.tsx';
import { SettingsScreen } from '../features/settings/settings-screen.tsx';
import { TimelinePane } from '../features/timeline/timeline-pane.tsx';
import { TimelineTools } from '../features/timeline/timeline-tools.tsx';
import { TopologyScreen } from '../features/topology/topology-screen.tsx';
import { useSession, type DockTab, type Screen, type Session } from '../shared/app/session.ts';
import { FolderDialog } from '../shared/project/folder-dialog.tsx';
import { useProject } from '../shared/project/use-project.ts';
import { useNewTask } from '../shared/rules/new-task.ts';

/** Screens with an editor load when they are first opened, because CodeMirror is large. */
const ConfigurationScreen = lazy(() => import('../features/configuration/configuration-screen.tsx'));
const DifferencesView = lazy(() => import('../features/differences/differences-view.tsx'));
const LoadScreen = lazy(() => import('../features/load/load-screen.tsx'));
const OptionsView = lazy(() => import('../features/configuration/options-view.tsx'));
const WhatIfView = lazy(() => import('../features/configuration/what-if/what-if-view.tsx'));
const TasksScreen = lazy(() => import('../features/tasks/tasks-screen.tsx'));
const FiringView = lazy(() => import('../features/alerts/firing/firing-view.tsx'));
const HistoryView = lazy(() => import('../features/alerts/history/history-view.tsx'));
const SilencesView = lazy(() => import('../features/alerts/silences/silences-view.tsx'));
const ProjectScreen = lazy(() => import('../features/tasks/project/project-screen.tsx'));
const BacktestScreen = lazy(() => import('../features/backtest/backtest-screen.tsx'));
const InboxPane = lazy(async () => ({ default: (await import('../features/inbox/inbox-pane.tsx')).InboxPane }));
const InboxTools = lazy(async () => ({ default: (await import('../features/inbox/inbox-pane.tsx')).InboxTools }));
const loadTerminals = () => import('../features/terminals/terminals-pane.tsx');
const TerminalsPane = lazy(async () => ({ default: (await loadTerminals()).TerminalsPane }));
const TerminalsTools = lazy(async () => ({ default: (await loadTerminals()).TerminalsTools }));
const TopicsScreen = lazy(() => import('../features/topics/topics-screen.tsx'));
const DataScreen = lazy(() => import('../features/data/data-screen.tsx'));
const LinesView = lazy(() => import('../features/data/lines-view.tsx'));
const TroubleshootingScreen = lazy(() => import('../features/troubleshooting/troubleshooting-screen.tsx'));
const InfluxView = lazy(() => import('../features/data/influx-view.tsx'));
const RolloutView = lazy(() => import('../features/rollout/rollout-view.tsx'));

/** A lab that follows a folder shows its files first. */
function Scripts(): ReactElement {
  const isWritingNewTask = useNewTask()?.isShown === true;
  const project = useProject();
  const isFolderHidden = useSession((state) => state.isFolderHidden);

  return (
    <>
      {project && !isWritingNewTask && !isFolderHidden ? <ProjectScreen project={project} /> : <TasksScreen />}
      <FolderDialog />
    </>
  );
}

/** A cluster is either a lab that runs on this computer or a connection to a remote cluster. */
type ClusterKind = 'labs' | 'connections';

export interface ScreenView {
  readonly id: string;
  readonly name: string;
  readonly body: ReactElement;
  readonly only?: ClusterKind;
  /** True if the view is left out while the past is shown. */
  readonly isLive?: boolean;
  /** True if the view is left out for InfluxData's Kapacitor, except while the past is shown. */
  readonly needsOurs?: boolean;
  /** Set for a part of another page that needs the whole screen. It has no tab, and is opened from there. */
  readonly partOf?: 'Data' | 'Tasks';
}

export interface ScreenPlace {
  readonly id: Screen;
  readonly name: string;
  readonly icon: LucideIcon;
  /** A screen has one body or several views. By default it opens with its first view. */
  readonly body: ReactElement | readonly ScreenView[];
  /** If set, the screen is only available for this kind of cluster. */
  readonly only?: ClusterKind;
  /** Set if the sidebar lists the screen apart from the others. It then has no number shortcut such as Ctrl 1. */
  readonly listedAt?: 'members' | 'bottom';
}

/** The screens in sidebar order. The shortcuts Ctrl 1, Ctrl 2 and so on follow the same order. */
const screens: readonly ScreenPlace[] = [
  { id: 'topology', name: 'Topology', icon: Waypoints, body: <TopologyScreen /> },
  {
    id: 'alerts',
    name: 'Alerts',
    icon: Bell,
    body: [
      { id: 'firing', name: 'Firing', body: <FiringView />, isLive: true },
      { id: 'history', name: 'History', body: <HistoryView /> },
      { id: 'silences', name: 'Silences', body: <SilencesView />, isLive: true, needsOurs: true },
    ],
  },
  {
    id: 'tasks',
    name: 'Tasks',
    icon: FileCode2,
    body: [
      { id: 'scripts', name: 'Scripts', body: <Scripts /> },
      { id: 'backtest', name: 'Backtest', body: <BacktestScreen />, partOf: 'Tasks' },
      { id: 'rollout', name: 'Roll out', body: <RolloutView />, only: 'connections', partOf: 'Tasks' },
    ],
  },
  { id: 'topics', name: 'Topics and handlers', icon: Split, body: <TopicsScreen /> },
  {
    id: 'data',
    only: 'labs',
    name: 'Data',
    icon: Activity,
    body: [
      { id: 'overview', name: 'Data', body: <DataScreen /> },
      { id: 'lines', name: 'Write points', body: <LinesView />, partOf: 'Data' },
      { id: 'influxdb', name: 'InfluxDB', body: <InfluxView />, partOf: 'Data' },
    ],
  },
  {
    id: 'configuration',
    name: 'Configuration',
    icon: SlidersHorizontal,
    body: [
      { id: 'file', name: 'File', body: <ConfigurationScreen />, only: 'labs' },
      { id: 'what-if', name: 'What if', body: <WhatIfView />, only: 'labs' },
      { id: 'options', name: 'Options', body: <OptionsView />, only: 'connections' },
    ],
  },
  { id: 'scenarios', name: 'Scenarios', icon: Clapperboard, body: <ScenariosScreen />, only: 'labs' },
  { id: 'load', name: 'Load', icon: Gauge, body: <LoadScreen />, listedAt: 'members' },
  { id: 'differences', name: 'Differences', icon: EqualNot, body: <DifferencesView />, listedAt: 'members' },
  { id: 'settings', name: 'Settings', icon: Settings, body: <SettingsScreen />, listedAt: 'bottom' },
  {
    id: 'troubleshooting',
    only: 'labs',
    name: 'Troubleshooting',
    icon: LifeBuoy,
    body: <TroubleshootingScreen />,
    listedAt: 'bottom',
  },
];

/** A screen, view or tab without `only` is offered for both kinds. */
const isOfferedFor =
  (kind: ClusterKind) =>
  ({ only = kind }: { readonly only?: ClusterKind }): boolean =>
    only === kind;

/** Each screen list is built only once, because React compares arrays by identity. */
const listScreens = (kind: ClusterKind): readonly ScreenPlace[] =>
  screens
    .filter(isOfferedFor(kind))
    .map((screen) => (isViews(screen.body) ? { ...screen, body: screen.body.filter(isOfferedFor(kind)) } : screen));

const labScreens = listScreens('labs');
const connectionScreens = listScreens('connections');

/** The screens available for this kind of cluster. */
export function screensFor(isLab: boolean): readonly ScreenPlace[] {
  return isLab ? labScreens : connectionScreens;
}

/** The screens that have a number shortcut. */
export function mainScreens(isLab: boolean): readonly ScreenPlace[] {
  return screensFor(isLab).filter((screen) => screen.listedAt === undefined);
}

export function viewsOf({ body }: ScreenPlace): readonly ScreenView[] {
  return isViews(body) ? body : [];
}

export function viewTabsOf(screen: ScreenPlace): readonly ScreenView[] {
  return viewsOf(screen).filter(({ partOf }) => partOf === undefined);
}

/** The screen without the views that make no sense at the moment. */
export function withUsableViews(
  screen: ScreenPlace,
  { isPast, areOriginals }: { readonly isPast: boolean; readonly areOriginals: boolean },
): ScreenPlace {
  const isUsable = ({ isLive = false, needsOurs = false }: ScreenView): boolean => {
    if (isPast) return !isLive;
    return !(areOriginals && needsOurs);
  };

  return viewsOf(screen).every(isUsable) ? screen : { ...screen, body: viewsOf(screen).filter(isUsable) };
}

/** The content to show for a screen: its body or, if it has several views, the view that was last open. */
export function bodyOf({ id, body }: ScreenPlace, views: Session['views']): ReactElement | undefined {
  if (!isViews(body)) return body;

  const lastOpened = body.find((view) => view.id === views[id]);
  return (lastOpened ?? body[0])?.body;
}

function isViews(body: ScreenPlace['body']): body is readonly ScreenView[] {
  return Array.isArray(body);
}

export interface DockPlace {
  /** If set, the tab is only available for this kind of cluster. */
  readonly only?: ClusterKind;
  /** True if the tab has nothing to show about the past. */
  readonly isLive?: boolean;
  readonly id: DockTab;
  readonly name: string;
  readonly icon: LucideIcon;
  /** Controls for the pane, shown at the right of the tab row. */
  readonly tools?: ReactNode;
  readonly body: ReactElement;
}

const dockTabs: readonly DockPlace[] = [
  { id: 'timeline', name: 'Timeline', icon: ChartNoAxesGantt, tools: <TimelineTools />, body: <TimelinePane /> },
  { id: 'inbox', name: 'Inbox', icon: Inbox, tools: <InboxTools />, body: <InboxPane />, only: 'labs', isLive: true },
  {
    id: 'terminals',
    name: 'Terminals',
    icon: SquareTerminal,
    tools: <TerminalsTools />,
    body: <TerminalsPane />,
    isLive: true,
  },
  { id: 'logs', name: 'Logs', icon: ScrollText, tools: <LogsTools />, body: <LogsPane /> },
  { id: 'commands', name: 'Commands', icon: ChevronRight, body: <CommandsPane /> },
];

export function dockTabsFor(isLab: boolean): readonly DockPlace[] {
  return dockTabs.filter(isOfferedFor(isLab ? 'labs' : 'connections'));
}
