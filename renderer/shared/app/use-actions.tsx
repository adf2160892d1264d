/**
 * All actions that the UI can perform on a lab. Each calls the host and shows a toast. On success, the toast says what
 * was done and offers Undo. On failure, it shows the original error and what to do next.
 */
import {
  CircleX,
  Eraser,
  Inbox,
  Send,
  Snowflake,
  Square,
  Undo2,
  Unlink,
  Zap,
  Play,
  Plus,
  LogOut,
  type LucideIcon,
} from 'lucide-react';
import type { Exercise } from '../../../electron/contract/exercise.ts';
import type { HostError, RequestInput, RequestName, RequestOutput } from '../../../electron/contract/requests.ts';
import { incidentText, type Incident, type Shape } from '../../../electron/contract/sample-data.ts';
import { isInboxFault } from '../../../electron/contract/inbox-faults.ts';
import { linkFaultKind, type LinkFaultKind } from '../../../electron/contract/link-faults.ts';
import { healingOf, memberFaultsOf } from '../../../electron/contract/member-faults.ts';
import { stoppageOf, stoppageText } from '../../../electron/contract/stoppage.ts';
import { healthyLink, type LinkSettings } from '../../../member/api/link-settings.ts';
import { linkFaultWords } from '../../state/selectors/link-faults.ts';
import { faultIcons } from '../icons/fault-icons.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { counted, numberOf } from '../../state/selectors/words.ts';
import { Kbd } from '../../ui/chip.tsx';
import { wallNow } from '../../ui/clock.ts';
import { showNote, type Note } from '../../ui/toasts.tsx';
import { presentHost, useLab, type LabHandle } from './lab-context.tsx';
import { readAgain } from '../api/read-again.ts';
import { download } from '../files/download.ts';
import { goTo, session } from './session.ts';
import { keyText } from './keys.ts';
import { changeSentence, type FaultChange } from '../../../electron/contract/fault-changes.ts';
import { flipOf, type FaultSwitch } from '../../state/selectors/fault-switches.ts';

export const cutFault: LinkSettings = { ...healthyLink, cut: true };

const processActions = ['crash', 'freeze', 'thaw', 'stop', 'start'] as const;
type ProcessAction = (typeof processActions)[number];

/** Hears of each call that a fault needs. */
interface FaultListener {
  readonly onStart?: (change: FaultChange) => void;
  readonly onDone?: (change: FaultChange) => void;
}

interface FaultFailure {
  readonly change: FaultChange;
  readonly error: HostError;
}

export interface Actions {
  /** Sends a fault's calls in order, and stops at the first that fails. It shows no toast. Every fault goes through here. */
  readonly sendFault: (changes: readonly FaultChange[], listener?: FaultListener) => Promise<FaultFailure | null>;
  /** Resolves with false if the request failed. */
  readonly startLab: () => Promise<boolean>;
  readonly planLab: () => Promise<void>;
  readonly cancelStart: () => Promise<void>;
  readonly stopLab: () => Promise<void>;
  readonly saveProfile: () => Promise<void>;
  /** Returns false if the lab has refused. */
  readonly saveExercise: (exercise: Exercise) => Promise<boolean>;
  readonly setOwners: (wanted: RequestInput<'config.owners'>) => Promise<void>;
  readonly addMember: () => Promise<void>;
  /** Asks for confirmation first. The dialog then calls `confirmRemoval`. */
  readonly removeMember: (name: string) => void;
  readonly confirmRemoval: (name: string) => Promise<void>;
  readonly process: (action: ProcessAction, name: string) => Promise<void>;
  readonly isolate: (name: string) => Promise<void>;
  /** Sets a fault in both directions, or only from `a` to `b` if `isOneWay` is true. */
  readonly faultLink: (a: string, b: string, fault: LinkSettings, isOneWay?: boolean) => Promise<void>;
  readonly faultLinks: (pairs: readonly (readonly [string, string])[], fault: LinkSettings) => Promise<void>;
  /** Flips a switch that the user may not see, so a toast says what has happened. */
  readonly flip: (fault: FaultSwitch) => Promise<void>;
  /** Resolves when the stir is over. Without a seed, a random one is used. */
  readonly stir: (seed?: number) => Promise<void>;
  readonly stopStir: () => Promise<void>;
  readonly healMember: (name: string) => Promise<void>;
  readonly undo: () => Promise<void>;
  readonly healAll: () => Promise<void>;
  readonly incident: (host: string, incident: Incident | null) => Promise<void>;
  /**
   * Changes the pattern of the sample data (such as a spike or a gap) for one host, or for `all`. The change takes
   * effect after `afterSeconds`.
   */
  readonly shape: (host: string, shape: Shape, afterSeconds?: number) => Promise<void>;
  /** Makes the lab write a described series, or stops it if `text` is null. Returns false if the lab has refused. */
  readonly writeSeries: (
    name: string,
    text: string | null,
    place?: { db: string; rp: string; seconds?: number | undefined },
  ) => Promise<boolean>;
  readonly pauseData: (paused: boolean) => Promise<void>;
  readonly testAlert: (topic: string, member: string) => Promise<void>;
  /** Sets whether alerts bound for external targets are redirected to the inbox. */
  readonly catchAlerts: (isOn: boolean) => Promise<void>;
  readonly emptyInbox: () => Promise<void>;
  readonly showWholeInbox: () => Promise<void>;
  readonly saveHandout: (name: string) => Promise<void>;
  /** Resolves with false if the lab has refused. */
  readonly startScenario: (name: string) => Promise<boolean>;
  readonly scenarioStep: (step: 'scenario.next' | 'scenario.back' | 'scenario.repeat') => Promise<void>;
  readonly pauseScenario: (paused: boolean) => Promise<void>;
  readonly leaveScenario: (heal: boolean) => Promise<void>;
}

const nextSteps: Readonly<Record<HostError['code'], string>> = {
  'invalid-input': 'Change the input, then try again.',
  'not-found': 'It may have been removed in the meantime.',
  'wrong-state': 'Fix the problem, then try again.',
  'port-taken': 'Free the port or choose other ports.',
  'member-failed': "See the member's log for the cause.",
  refused: 'Nothing was changed.',
  timeout: 'The change may still take effect.',
  unreachable: 'Try again once the connection is restored.',
  unknown: "See the host's log for the cause.",
};

function errorNote(title: string, error: HostError): Note {
  const original = error.details === null ? error.message : `${error.message}\n${error.details}`;
  return { title, original, text: nextSteps[error.code], icon: CircleX, tone: 'bad', durationMs: 20_000 };
}

const shortNoteMs = 4_000;

const processDone: Readonly<Record<ProcessAction, string>> = {
  crash: 'You crashed',
  freeze: 'You froze',
  thaw: 'You thawed',
  stop: 'You stopped',
  start: 'You started',
};
const processIcon: Readonly<Record<ProcessAction, LucideIcon>> = {
  crash: Zap,
  freeze: Snowflake,
  thaw: Play,
  stop: Square,
  start: Play,
};

export function useActions(): Actions {
  return actionsOf(useLab());
}

const made = new WeakMap<LabHandle, Actions>();

/**
 * Returns the lab's actions. All callers share one set per lab, so a call that is still running is not sent again, even
 * from another component.
 */
export function actionsOf(lab: LabHandle): Actions {
  const known = made.get(lab) ?? makeActions(lab);
  made.set(lab, known);
  return known;
}

function makeActions(lab: LabHandle): Actions {
  const tools = makeTools(lab);
  const announce = processAnnouncer(tools);
  return {
    ...labActions(tools),
    sendFault: tools.sendFault,
    process: async (action, name) => {
      const isDone = await tools.changeFault({ name: `member.${action}`, input: { name } });
      if (isDone) announce(action, name);
    },
    ...linkActions(tools),
    ...scenarioActions(tools),
    ...stirActions(tools),
    flip: (fault) => flip(tools, announce, fault),
    healMember: (name) => healMember(tools, name),
    saveProfile: async () => void (await saveProfile(tools, null)),
    saveExercise: (exercise) => saveProfile(tools, exercise),
    setOwners: async (wanted) => void (await tools.ask('config.owners', wanted, 'Could not change the setting.')),
    undo: tools.undo,
    healAll: tools.healAll,
  };
}

interface Tools {
  readonly host: () => HostState;
  /**
   * Calls the host. Returns null if the call failed (a toast reports the error) or if the same call is still running.
   */
  readonly ask: <R extends RequestName>(
    name: R,
    input: RequestInput<R>,
    failure: string,
  ) => Promise<Answered<R> | null>;
  readonly sendFault: Actions['sendFault'];
  /** Sends one call of a fault. Returns false if it failed, which a toast reports, or if it is still running. */
  readonly changeFault: (change: FaultChange, failure?: string) => Promise<boolean>;
  readonly undo: () => Promise<void>;
  readonly healAll: () => Promise<void>;
  /** Shows a toast that describes the injected fault and offers Undo. */
  readonly faultNote: (title: string, icon: LucideIcon, text?: string, undo?: () => Promise<void>) => void;
}

interface Answered<R extends RequestName> {
  readonly value: RequestOutput<R>;
}

function makeTools({ bridge, feed }: LabHandle): Tools {
  /**
   * Calls that are still running. A repeated call is ignored, for example after a double click or while a key is held.
   */
  const pending = new Set<string>();
  const requestOnce = async <R extends RequestName>(name: R, input: RequestInput<R>) => {
    const call = `${name} ${JSON.stringify(input)}`;
    if (pending.has(call)) return null;

    pending.add(call);
    const answer = await bridge.request(name, input);
    pending.delete(call);
    return answer;
  };

  const ask: Tools['ask'] = async (name, input, failure) => {
    const answer = await requestOnce(name, input);
    if (answer === null) return null;
    if (answer.ok) return { value: answer.value };

    showNote(errorNote(failure, answer.error));
    return null;
  };

  const sendFault: Tools['sendFault'] = async (changes, { onStart, onDone } = {}) => {
    for (const change of changes) {
      onStart?.(change);
      const answer = await requestOnce(change.name, change.input);
      if (answer === null) break;
      if (!answer.ok) return { change, error: answer.error };
      onDone?.(change);
    }
    return null;
  };

  const changeFault: Tools['changeFault'] = async (change, title) => {
    let isDone = false;
    const failure = await sendFault([change], { onDone: () => (isDone = true) });
    if (failure !== null) showFaultFailure(failure, title);
    return isDone;
  };

  const undo = async (): Promise<void> => {
    const done = await ask('faults.undo', null, 'Could not undo the last fault.');
    if (done === null) return;
    showNote({ title: done.value.undone ?? 'Nothing to undo.', icon: Undo2, durationMs: shortNoteMs });
  };
  const healAll = async (): Promise<void> => {
    const done = await ask('faults.heal', null, 'Could not heal the faults.');
    if (done === null) return;
    showNote({ title: `${counted(done.value.healed, 'fault')} healed.`, icon: Undo2, durationMs: shortNoteMs });
  };
  const faultNote: Tools['faultNote'] = (title, icon, text, undoIt = undo) =>
    showNote({
      title,
      text,
      icon,
      tone: 'fault',
      actions: [
        { label: 'Undo', hint: <Kbd isHint>{keyText('Ctrl Z')}</Kbd>, run: () => void undoIt() },
        { label: 'Heal all', look: 'fault', run: () => void healAll() },
      ],
    });
  return { host: () => presentHost(feed.store.getState()), ask, sendFault, changeFault, undo, healAll, faultNote };
}

type LabActions = Pick<
  Actions,
  | 'startLab'
  | 'planLab'
  | 'cancelStart'
  | 'stopLab'
  | 'addMember'
  | 'removeMember'
  | 'confirmRemoval'
  | 'incident'
  | 'shape'
  | 'writeSeries'
  | 'pauseData'
  | 'testAlert'
  | 'catchAlerts'
  | 'emptyInbox'
  | 'showWholeInbox'
>;

/** On the map, the headline already says why an incident raises no alert. */
function warnOfStoppage(host: HostState): void {
  const stoppage = stoppageOf(host);
  if (stoppage === null || session.getState().screen === 'topology') return;
  const actions = [{ label: 'Show on the map', run: () => goTo('topology') }];
  showNote({ title: `The alert may not come, because ${stoppageText(stoppage)}.`, actions });
}

function labActions({ ask, host: state }: Tools): LabActions {
  const unsubscribe = async (name: string, destination: string): Promise<void> => {
    const done = await ask('data.unsubscribe', { destination }, `Could not drop the subscription for ${name}.`);
    if (done === null) return;
    const { dropped } = done.value;
    const title =
      dropped === 0
        ? `InfluxDB no longer has a subscription for ${name}.`
        : `${counted(dropped, 'subscription')} for ${name} dropped.`;
    showNote({ title, icon: LogOut, durationMs: shortNoteMs });
  };
  return {
    catchAlerts: async (isOn) => {
      if ((await ask('inbox.catch', { isOn }, 'Could not change the setting.')) === null) return;
      showNote(
        isOn
          ? {
              title: 'Alerts meant for other computers now go to the inbox.',
              icon: Inbox,
              durationMs: shortNoteMs,
            }
          : { title: 'Alerts now go to their real destinations.', icon: Send },
      );
    },
    emptyInbox: async () => {
      if ((await ask('inbox.empty', { isEmpty: true }, 'Could not empty the inbox.')) === null) return;
      const undo = async (): Promise<void> => {
        await ask('inbox.empty', { isEmpty: false }, 'Could not restore the inbox.');
        readAgain();
      };
      showNote({ title: 'Inbox emptied.', icon: Eraser, actions: [{ label: 'Undo', run: () => void undo() }] });
    },
    showWholeInbox: async () => void (await ask('inbox.showAll', null, 'Could not show the earlier deliveries.')),
    startLab: async () => (await ask('lab.start', null, 'Could not start the lab.')) !== null,
    planLab: async () => void (await ask('lab.plan', { freshPorts: true }, 'Could not choose other ports.')),
    cancelStart: async () => void (await ask('lab.cancel', null, 'Could not cancel startup.')),
    stopLab: async () => void (await ask('lab.stop', null, 'Could not stop the lab.')),
    addMember: async () => {
      const done = await ask('member.add', null, 'Could not add a member.');
      if (done === null) return;
      showNote({ title: `${done.value.name} has joined.`, text: joinedText(done.value.differing), icon: Plus });
    },
    removeMember: (name) => session.setState({ removing: name }),
    confirmRemoval: async (name) => {
      const done = await ask('member.remove', { name }, `Could not remove ${name}.`);
      if (done === null) return;
      const { selection } = session.getState();
      if (selection.kind === 'member' && selection.name === name) session.setState({ selection: { kind: 'cluster' } });
      const { left } = done.value;
      const title = `${name} has been removed from the cluster.`;
      if (left === null) return showNote({ title, text: 'The other members no longer list it.', icon: LogOut });
      const drop = { label: 'Drop subscription', run: () => void unsubscribe(name, left.destination) };
      // This toast asks the user to act, so it stays until dismissed.
      showNote({ title, text: left.hint, icon: LogOut, durationMs: Infinity, actions: [drop] });
    },
    incident: async (host, incident) => {
      const done = await ask('data.incident', { host, incident }, `Could not change the sample data for ${host}.`);
      if (done === null || incident === null) return;
      if (done.value) showNote({ title: `${host} ${incidentText(incident)}.`, text: done.value.note });
      warnOfStoppage(state());
    },
    shape: async (name, shape, afterSeconds = 0) =>
      void (await ask(
        'data.shape',
        { host: name, shape, afterSeconds },
        `Could not change the sample data for ${name}.`,
      )),
    writeSeries: async (name, text, place) =>
      (await ask('data.series', { name, text, ...place }, `Could not ${text === null ? 'stop' : 'write'} ${name}.`)) !==
      null,
    pauseData: async (paused) =>
      void (await ask('data.pause', { paused }, `Could not ${paused ? 'pause' : 'resume'} the sample data.`)),
    testAlert: async (topic, member) => {
      if ((await ask('alerts.test', { topic, member }, 'Could not send the test alert.')) === null) return;
      showNote({ title: 'Test alert sent.', text: `To ${topic}, from ${member}.`, durationMs: shortNoteMs });
    },
  };
}

async function saveProfile({ host, ask }: Tools, exercise: Exercise | null): Promise<boolean> {
  const done = await ask('lab.profile', exercise, 'Could not save the profile.');
  if (done === null) return false;
  const { text, notes } = done.value;
  const file = `${host().lab.plan.name}.kaplab`;
  // `notes` lists the ways in which the saved profile differs from the lab. If there are any notes, the toast stays
  // until the user dismisses it.
  const rest =
    notes.length === 0
      ? { text: 'Open the file on any computer to recreate this lab.' }
      : { text: notes.join(' '), durationMs: Infinity };
  download(file, text, rest);
  return true;
}

/** Faults of the same kind within this period share one toast, such as `You crashed 3 members.` */
const oneNoteMs = 10_000;

type Announce = (action: ProcessAction, name: string) => void;

/** Returns the function that shows the toast after a member's process has been crashed, frozen, stopped or restored. */
function processAnnouncer({ faultNote, undo }: Tools): Announce {
  let last: { readonly action: ProcessAction; readonly names: readonly string[]; readonly at: number } | null = null;

  return (action, name) => {
    if (action === 'thaw' || action === 'start') {
      showNote({ title: `${processDone[action]} ${name}.`, icon: processIcon[action], durationMs: shortNoteMs });
      return;
    }

    const at = wallNow();
    const before = last?.action === action && at - last.at < oneNoteMs ? last.names : [];
    const names = [...before.filter((other) => other !== name), name];
    last = { action, names, at };

    const who = names.length === 1 ? name : `${names.length} members`;
    const back = action === 'freeze' ? 'thaws' : 'restarts';
    const text = `Undo ${back} ${names.length === 1 ? 'it' : 'them'}.`;
    const undoAll = async (): Promise<void> => {
      for (const _name of names) await undo();
    };
    faultNote(`${processDone[action]} ${who}.`, processIcon[action], text, undoAll);
  };
}

/** What a call does to a member's process. Null for any other fault. */
function processChange({
  name,
  input,
}: FaultChange): { readonly action: ProcessAction; readonly member: string } | null {
  const action = processActions.find((candidate) => name === `member.${candidate}`);
  return action !== undefined && 'name' in input ? { action, member: input.name } : null;
}

function showFaultFailure({ change, error }: FaultFailure, title?: string): void {
  const process = processChange(change);
  const usualTitle =
    process === null ? 'Could not change the fault.' : `Could not ${process.action} ${process.member}.`;
  showNote(errorNote(title ?? usualTitle, error));
}

type LinkActions = Pick<Actions, 'isolate' | 'faultLink' | 'faultLinks'>;

function linkActions({ host, changeFault, faultNote }: Tools): LinkActions {
  const setLinks = (links: Directions, fault: LinkSettings, failure: string): Promise<boolean> =>
    changeFault({ name: 'link.fault', input: { links: [...links], fault } }, failure);
  const unchanged = (a: string, b: string): string =>
    `Could not change the link between ${numberOf(a)} and ${numberOf(b)}.`;
  return {
    isolate: async (name) => {
      const others = host().members.filter((member) => member.name !== name);
      const links = others.flatMap((other) => bothWays(name, other.name));
      if (await setLinks(links, cutFault, `Could not cut ${name} off.`))
        faultNote(`You cut ${name} off from the other members.`, Unlink);
    },
    faultLink: async (a, b, fault, isOneWay = false) => {
      const links = isOneWay ? [{ from: a, to: b }] : bothWays(a, b);
      if (await setLinks(links, fault, unchanged(a, b)))
        faultNote(linkSentence(a, b, fault, isOneWay), faultIcons[kindOf(fault)]);
    },
    faultLinks: async (pairs, fault) => {
      const [first] = pairs;
      if (first === undefined) return;
      const links = pairs.flatMap(([a, b]) => bothWays(a, b));
      if (!(await setLinks(links, fault, unchanged(...first)))) return;
      const title =
        pairs.length === 1 ? linkSentence(...first, fault, false) : `You cut ${counted(pairs.length, 'link')}.`;
      faultNote(title, faultIcons[kindOf(fault)]);
    },
  };
}

type Directions = RequestInput<'link.fault'>['links'];

function bothWays(a: string, b: string): Directions {
  return [
    { from: a, to: b },
    { from: b, to: a },
  ];
}

async function flip({ sendFault, faultNote }: Tools, announce: Announce, fault: FaultSwitch): Promise<void> {
  const onDone = (change: FaultChange): void => {
    const process = processChange(change);
    if (process !== null) announce(process.action, process.member);
    else if (fault.isOn) showNote({ title: changeSentence(change), icon: Undo2, durationMs: shortNoteMs });
    else faultNote(changeSentence(change), faultIcons[fault.id]);
  };

  const failure = await sendFault(flipOf(fault), { onDone });
  if (failure !== null) showFaultFailure(failure);
}

function stirActions({ ask }: Tools): Pick<Actions, 'stir' | 'stopStir'> {
  return {
    stir: async (seed = 1 + Math.floor(Math.random() * 99_999)) => {
      goTo('topology');
      await ask('stir.run', { seed }, 'Could not run the chaos test.');
    },
    stopStir: async () => void (await ask('stir.stop', null, 'Could not stop the chaos test.')),
  };
}

/** Ends a member's faults, its links' and the inbox's for it, then thaws or starts its process. */
async function healMember({ host, changeFault }: Tools, name: string): Promise<void> {
  const links = host().links.filter(({ from, to }) => from === name || to === name);
  const failure = `Could not heal ${name}.`;
  if (links.length > 0) {
    const input = { links: links.map(({ from, to }) => ({ from, to })), fault: null };
    if (!(await changeFault({ name: 'link.fault', input }, failure))) return;
  }
  if (host().faults.some(({ kind, members }) => isInboxFault(kind) && members.includes(name)))
    await changeFault({ name: 'faults.inbox', input: { member: name, fault: null } }, failure);
  for (const change of healingOf(memberFaultsOf(host().faults, name)))
    await changeFault({ name: 'faults.member', input: { member: name, change } }, failure);
  const process = host().members.find((member) => member.name === name)?.process;
  if (process === 'frozen') await changeFault({ name: 'member.thaw', input: { name } });
  else if (process === 'crashed' || process === 'stopped' || process === 'failed') {
    await changeFault({ name: 'member.start', input: { name } });
  }
}

type ScenarioActions = Pick<
  Actions,
  'startScenario' | 'scenarioStep' | 'pauseScenario' | 'leaveScenario' | 'saveHandout'
>;

function scenarioActions({ ask, host }: Tools): ScenarioActions {
  const stuck = 'Could not continue the scenario.';
  return {
    saveHandout: async (name) => {
      const made = await ask('scenario.handout', { name }, 'Could not make the handout.');
      if (made !== null) download(`${name}-handout.html`, made.value.html);
    },
    startScenario: async (name) => {
      const hadDeliveries = host().lab.deliveries > 0;
      if ((await ask('scenario.start', { name }, 'Could not start the scenario.')) === null) return false;
      if (hadDeliveries)
        showNote({ title: 'Earlier deliveries are hidden. The Inbox can show them again.', durationMs: shortNoteMs });
      // Close the inspector to make room for the scenario player.
      const { panes, isInspectorAside } = session.getState();
      session.setState({
        isDockMaximised: false,
        panes: { ...panes, topology: { ...panes.topology, isInspectorOpen: false } },
        isInspectorAside: isInspectorAside || panes.topology.isInspectorOpen,
      });
      return true;
    },
    scenarioStep: async (step) => void (await ask(step, null, stuck)),
    pauseScenario: async (paused) =>
      void (await ask('scenario.pause', { paused }, paused ? 'Could not pause the scenario.' : stuck)),
    leaveScenario: async (heal) => {
      if ((await ask('scenario.leave', { heal }, 'Could not leave the scenario.')) === null) return;
      const { panes, isInspectorAside } = session.getState();
      const isInspectorOpen = isInspectorAside || panes.topology.isInspectorOpen;
      session.setState({
        isPresenting: false,
        isInspectorAside: false,
        panes: { ...panes, topology: { ...panes.topology, isInspectorOpen } },
      });
    },
  };
}

function linkSentence(a: string, b: string, fault: LinkSettings, isOneWay: boolean): string {
  const [from, to] = [numberOf(a), numberOf(b)];
  if (isOneWay) return `${from} can't reach ${to}.`;
  return `The link between ${from} and ${to} ${linkFaultWords[kindOf(fault)].sentence(fault)}`;
}

/** A fault whose values are all zero is treated as a delay of 0 ms. */
function kindOf(fault: LinkSettings): LinkFaultKind {
  return linkFaultKind(fault) ?? 'delay';
}

const mostNamedDifferences = 3;

function joinedText(differing: readonly string[] = []): string {
  if (differing.length === 0)
    return 'Topic owners are reassigned. In production, decide the cluster size before you set it up.';

  const named = differing.slice(0, mostNamedDifferences);
  if (differing.length > named.length) named.push(`and ${differing.length - named.length} more`);
  return `It lacks what the other members differ in: ${named.join(', ')}.`;
}
