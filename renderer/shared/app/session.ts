/**
 * The UI state: screen, selection, panes and appearance. Part of it is saved in the host's settings. The lab's state is
 * in `renderer/state/world.ts`.
 */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { ConnectionSettings } from '../../../electron/contract/connections.ts';
import { defaultValues, type FaultValues } from '../../state/selectors/fault-switches.ts';
import type { FaultTargets } from '../../state/selectors/fault-targets.ts';
import { chooseUtc, clockParts } from '../../state/selectors/words.ts';
import { setClockFace } from '../../ui/clock.ts';

export type Screen =
  | 'topology'
  | 'alerts'
  | 'tasks'
  | 'topics'
  | 'data'
  | 'configuration'
  | 'scenarios'
  | 'load'
  | 'differences'
  | 'settings'
  | 'troubleshooting';
export type DockTab = 'timeline' | 'inbox' | 'terminals' | 'logs' | 'commands';
export type ThemeChoice = 'system' | 'dark' | 'light';
export type MotionChoice = 'system' | 'on' | 'off';
export type Density = 'comfortable' | 'compact';
export type ClockZone = 'local' | 'utc';
export type TimeStyle = 'absolute' | 'relative';
export type TextSize = 90 | 100 | 115 | 130;

export type Selection =
  | { readonly kind: 'cluster' }
  /** With `isSupposedDown`, the map and the inspector show what would happen if it failed. */
  | { readonly kind: 'member'; readonly name: string; readonly isSupposedDown?: true }
  | { readonly kind: 'link'; readonly a: string; readonly b: string };

export interface Panes {
  readonly isInspectorOpen: boolean;
  readonly isDockOpen: boolean;
}

export interface Session {
  /** Name of the cluster in the active tab. Empty until the first cluster is known. */
  readonly cluster: string;
  /** Whether Home, with its lists of clusters, is shown instead of a single cluster. */
  readonly isListShown: boolean;
  /** Whether the menu under the cluster's name is open. */
  readonly isClusterMenuOpen: boolean;
  /** The connection that the user is about to copy into a lab, or to forget. */
  readonly connectionDialog: { readonly kind: 'copy' | 'forget'; readonly name: string } | null;
  /** The connection that is being created or edited in a dialog. */
  readonly connecting: ConnectionSettings | 'new' | null;
  readonly screen: Screen;
  /** For each screen with several views, the view that was last open. */
  readonly views: Readonly<Partial<Record<Screen, string>>>;
  readonly selection: Selection;
  readonly alertKey: string | null;
  readonly topic: string | null;
  /** Whether a connection's map shows `topic`. It opens on all topics. */
  readonly isTopicOnMap: boolean;
  /** The ID of the task that the Tasks screen shows, or a template's key (see `templateKey`). Null shows the list. */
  readonly task: string | null;
  /** True if a lab that follows a folder shows the members' tasks instead of the folder's files. */
  readonly isFolderHidden: boolean;
  readonly dockTab: DockTab;
  /** The height of the open dock, per dock tab. The Terminals tab takes all the height that the map does not need. */
  readonly dockHeights: Readonly<Record<DockTab, number>>;
  readonly isDockMaximised: boolean;
  readonly panes: Readonly<Record<Screen, Panes>>;
  /** Whether the inspector drawer is open. In a narrow window, the inspector is a drawer that starts closed. */
  readonly isDrawerOpen: boolean;
  /** True if a scenario has closed the inspector. The inspector reopens when the scenario ends. */
  readonly isInspectorAside: boolean;
  /** The tab beside a lab's map. */
  readonly inspectorTab: 'faults' | 'details';
  /** What the user has chosen for the fault switches. */
  readonly faultTargets: Partial<FaultTargets>;
  readonly faultValues: FaultValues;
  /** The fault switches that should take the focus next. */
  readonly wantedSwitches: 'member' | 'link' | 'receiver' | null;
  /** Whether a presentation shows the fault switches instead of its text. */
  readonly areFaultsOnStage: boolean;
  readonly isGossipShown: boolean;
  readonly theme: ThemeChoice;
  readonly textSize: TextSize;
  readonly reduceMotion: MotionChoice;
  readonly density: Density;
  readonly clockZone: ClockZone;
  /** The time format used in lists. Holding Alt shows the other format. */
  readonly timeStyle: TimeStyle;
  /** If false, the app asks for confirmation before it disables or deletes a task, template or handler. */
  readonly prefersUndo: boolean;
  /** See `course.ts`. */
  readonly passed: readonly string[];
  readonly isSavingExercise: boolean;
  readonly isAltHeld: boolean;
  readonly isPresenting: boolean;
  readonly isPaletteOpen: boolean;
  readonly isKeyTableOpen: boolean;
  /** The open page of the manual, as its path in the repository with an optional `#heading`. Null if it is closed. */
  readonly manualPlace: string | null;
  /** Member whose terminal should take the focus next. */
  readonly wantedTerminal: string | null;
  /** The topic for which the Topics screen should begin a new handler next. */
  readonly wantedHandler: string | null;
  /** The topic whose drawer the Topics screen should open next. */
  readonly wantedTopic: string | null;
  /** What the screen that opens next should search for. */
  readonly wantedSearch: string;
  /** The member that the log tab is filtered to; null shows all. */
  readonly logMember: string | null;
  /** The member that will be removed from the cluster once the user confirms. */
  readonly removing: string | null;
  /** Whether the user is being asked to confirm that the lab stops. */
  readonly isStopAsked: boolean;
}

export const dockLimits = { closed: 37, smallest: 120, largest: 4_000 } as const;

export const freshSession: Session = {
  cluster: '',
  isListShown: false,
  isClusterMenuOpen: false,
  connectionDialog: null,
  connecting: null,
  screen: 'topology',
  views: {},
  selection: { kind: 'cluster' },
  alertKey: null,
  topic: null,
  isTopicOnMap: false,
  task: null,
  isFolderHidden: false,
  dockTab: 'timeline',
  dockHeights: { timeline: 213, inbox: 213, terminals: dockLimits.largest, logs: 300, commands: 213 },
  isDockMaximised: false,
  panes: {
    topology: { isInspectorOpen: true, isDockOpen: true },
    alerts: { isInspectorOpen: false, isDockOpen: false },
    tasks: { isInspectorOpen: true, isDockOpen: false },
    topics: { isInspectorOpen: false, isDockOpen: false },
    data: { isInspectorOpen: false, isDockOpen: false },
    configuration: { isInspectorOpen: true, isDockOpen: false },
    scenarios: { isInspectorOpen: false, isDockOpen: false },
    load: { isInspectorOpen: false, isDockOpen: false },
    differences: { isInspectorOpen: false, isDockOpen: false },
    settings: { isInspectorOpen: false, isDockOpen: false },
    troubleshooting: { isInspectorOpen: false, isDockOpen: false },
  },
  isDrawerOpen: false,
  isInspectorAside: false,
  inspectorTab: 'faults',
  faultTargets: {},
  faultValues: defaultValues,
  wantedSwitches: null,
  areFaultsOnStage: false,
  isGossipShown: true,
  theme: 'system',
  textSize: 100,
  reduceMotion: 'system',
  density: 'comfortable',
  clockZone: 'local',
  timeStyle: 'absolute',
  prefersUndo: true,
  passed: [],
  isSavingExercise: false,
  isAltHeld: false,
  isPresenting: false,
  isPaletteOpen: false,
  isKeyTableOpen: false,
  manualPlace: null,
  wantedTerminal: null,
  wantedHandler: null,
  wantedTopic: null,
  wantedSearch: '',
  logMember: null,
  removing: null,
  isStopAsked: false,
};

export const session = createStore<Session>(() => freshSession);

chooseUtc(() => session.getState().clockZone === 'utc');
setClockFace(clockParts);

export function useSession<T>(select: (session: Session) => T): T {
  return useStore(session, select);
}

export function isScreen(id: string): id is Screen {
  return Object.hasOwn(freshSession.panes, id);
}

/** Opens a screen. If no view is given, the last open view is shown. Data has no tabs, so it opens on its page. */
export function goTo(screen: Screen, view = screen === 'data' ? 'overview' : undefined): void {
  const { screen: before, views } = session.getState();
  if (before !== screen) session.setState({ screen, isDockMaximised: false, isDrawerOpen: false });
  if (view !== undefined) session.setState({ views: { ...views, [screen]: view } });
}

export function goHome(): void {
  session.setState({ isListShown: true });
}

export function openClusterMenu(): void {
  session.setState({ isClusterMenuOpen: true });
}

export function copyIntoLab(name: string): void {
  session.setState({ connectionDialog: { kind: 'copy', name } });
}

/** Opens the dialog that edits a connection, or Home with the one that creates a new one. */
export function connectTo(connecting: ConnectionSettings | 'new'): void {
  if (connecting === 'new') goHome();
  session.setState({ connecting });
}

export function setPane(part: Partial<Panes>): void {
  const { panes, screen } = session.getState();
  session.setState({ panes: { ...panes, [screen]: { ...panes[screen], ...part } } });
}

export function toggleDock(): void {
  const { panes, screen } = session.getState();
  setPane({ isDockOpen: !panes[screen].isDockOpen });
}

export function togglePresenter(): void {
  session.setState({ isPresenting: !session.getState().isPresenting });
}

/** Shows the selection in the inspector (a drawer in a narrow window), and aims the fault switches at it. */
export function select(selection: Selection): void {
  if (selection.kind === 'member') chooseTargets({ member: selection.name });
  if (selection.kind === 'link') chooseTargets({ link: [selection.a, selection.b] });
  if (session.getState().isPresenting) return;
  session.setState({ selection, isDrawerOpen: selection.kind !== 'cluster' });
  if (session.getState().screen === 'topology') setPane({ isInspectorOpen: true });
}

export function openDetails(selection: Selection): void {
  session.setState({ inspectorTab: 'details' });
  select(selection);
}

export function chooseTargets(targets: Partial<FaultTargets>): void {
  session.setState(({ faultTargets }) => ({ faultTargets: { ...faultTargets, ...targets } }));
}

/** Shows the fault switches, and moves the focus to one group of them. */
export function openFaults(wantedSwitches: NonNullable<Session['wantedSwitches']>): void {
  if (session.getState().isPresenting) return session.setState({ wantedSwitches, areFaultsOnStage: true });
  goTo('topology');
  session.setState({ wantedSwitches, inspectorTab: 'faults', isDrawerOpen: true });
  setPane({ isInspectorOpen: true });
}

/** Opens the given tab in the current screen's dock. */
export function openDock(dockTab: DockTab): void {
  session.setState({ dockTab });
  setPane({ isDockOpen: true });
}

export function openTerminal(member: string): void {
  session.setState({ wantedTerminal: member });
  openDock('terminals');
}

export function openLog(member: string | null): void {
  session.setState({ logMember: member });
  openDock('logs');
}

export function openAlert(alertKey: string): void {
  session.setState({ alertKey, isDockMaximised: false });
  goTo('alerts', 'history');
}

export function openTask(task: string): void {
  session.setState({ task });
  openScripts();
}

export function openTopic(topic: string): void {
  session.setState({ wantedTopic: topic });
  goTo('topics');
}

/** Opens another screen with this text in its search field. */
export function openSearch(wantedSearch: string, screen: Screen, view?: string): void {
  session.setState({ wantedSearch });
  goTo(screen, view);
}

/** The text with which a screen's search field starts. It is given only once. */
export function useWantedSearch(): string {
  useEffect(() => session.setState({ wantedSearch: '' }), []);
  return session.getState().wantedSearch;
}

export function openNewHandler(topic: string): void {
  session.setState({ topic, wantedHandler: topic });
  goTo('topics');
}

export function openScripts(): void {
  session.setState({ isFolderHidden: false });
  goTo('tasks', 'scripts');
}

/** The key for a template in the task list. IDs contain no colons, so the key can't collide with a task ID. */
export function templateKey(id: string): string {
  return `template:${id}`;
}

/** The session properties that are stored separately for each cluster's tab. */
const tabKeys = [
  'screen',
  'views',
  'selection',
  'alertKey',
  'topic',
  'isTopicOnMap',
  'task',
  'isFolderHidden',
  'dockTab',
  'isDockMaximised',
  'panes',
  'isDrawerOpen',
  'isInspectorAside',
  'inspectorTab',
  'faultTargets',
  'isPresenting',
  'wantedTerminal',
  'wantedHandler',
  'logMember',
  'removing',
  'isStopAsked',
  'isSavingExercise',
] as const;

export type TabPart = Pick<Session, (typeof tabKeys)[number]>;

export function tabPart(state: Session): TabPart {
  return Object.fromEntries(tabKeys.map((key) => [key, state[key]])) as unknown as TabPart;
}

/** A new tab copies the layout of the previous one and has nothing selected. */
export function freshTab(): TabPart {
  const { dockTab, panes } = session.getState();
  return { ...tabPart(freshSession), dockTab, panes };
}

/** The session properties that are saved in the settings. */
const keptKeys = [
  'screen',
  'views',
  'topic',
  'dockTab',
  'dockHeights',
  'panes',
  'isGossipShown',
  'theme',
  'textSize',
  'reduceMotion',
  'density',
  'clockZone',
  'timeStyle',
  'prefersUndo',
  'passed',
] as const;

export function savedPart(state: Session): Readonly<Record<string, unknown>> {
  return Object.fromEntries(keptKeys.map((key) => [key, state[key]]));
}

/** `page` is a path inside `resources/docs`. */
export function openManual(page = 'guides/first-steps.md'): void {
  session.setState({ manualPlace: `resources/docs/${page}` });
}
