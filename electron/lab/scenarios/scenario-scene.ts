/**
 * Records the lab's state at the start of a step (a "scene"), so that `scenario-restore.ts` can return to it. This
 * module has no side effects.
 */
import type { ActiveFault, HostState, LinkFaultState } from '../../contract/state.ts';
import { inboxModes } from '../../contract/inbox-faults.ts';
import { incident as incidents, type Incident } from '../../contract/sample-data.ts';
import { isPaused } from '../../contract/stoppage.ts';
import { clustersOf, type Cluster } from './clusters.ts';
import { whyNotSplitOff } from './scenario-condition.ts';
import type { Condition, RunItem, ScenarioItem, SetItem } from './scenario-file.ts';

export interface Scene {
  readonly members: readonly string[];
  readonly clusters: readonly Cluster[];
  readonly redundancy: number;
  /** Only if the scenario has set `delay-per-member`: the value in force, and another that the user has chosen. */
  readonly delaysMs?: readonly number[] | undefined;
  /** The members that were down or frozen, each with its process state. */
  readonly down: readonly { readonly name: string; readonly process: 'crashed' | 'frozen' | 'stopped' }[];
  readonly links: readonly LinkFaultState[];
  /** The items that give the inbox the faults that it had. */
  readonly inbox: readonly Extract<ScenarioItem, { inbox: unknown }>[];
  /** The items that give members the wrong clocks that they had, and cut off their data. */
  readonly memberFaults: readonly Extract<ScenarioItem, { clock: unknown } | { 'no-data': unknown }>[];
  /** A scenario never pauses the data, so a restored scene has it running. */
  readonly isDataPaused: boolean;
  readonly incidents: readonly { readonly host: string; readonly kind: Incident }[];
  /** Running members that were isolated: each considered all other members dead, and they all considered it dead. */
  readonly splitOff: readonly string[];
  /** The tasks that the scenario has enabled or disabled, with each task's status when the scene was recorded. */
  readonly tasks: Changes['tasks'];
  readonly silences: Changes['silences'];
  readonly series: Changes['series'];
  readonly sharing?: Changes['sharing'];
  readonly options?: Changes['options'];
  readonly definitions?: Changes['definitions'];
  /** The newest alert for each event ID, including its key and how many times it had been delivered. */
  readonly alerts: readonly EventScene[];
}

/** What the scenario has changed on the members. The host's state doesn't list that. */
export interface Changes {
  readonly tasks: Readonly<Record<string, boolean>>;
  readonly silences: readonly Extract<ScenarioItem, { silence: unknown }>[];
  readonly series: readonly Extract<ScenarioItem, { series: unknown }>[];
  readonly sharing?: Extract<ScenarioItem, { 'share-script-handlers': unknown }> | undefined;
  readonly options?: readonly SetItem[] | undefined;
  /** The commands that have defined, enabled or disabled something. */
  readonly definitions?: readonly RunItem[] | undefined;
}

interface EventScene {
  readonly event: string;
  readonly level: string;
  readonly key: string;
  readonly deliveries: number;
  readonly isPending: boolean;
}

export function sceneOf(state: HostState, changes: Changes): Scene {
  const { members, lab, links, faults, data, alerts } = state;
  const events = new Map<string, EventScene>();

  for (const { event, level, key, deliveries, outcome } of alerts) {
    if (!data.hosts.some(({ host }) => isAbout(event, host)) || events.has(event)) continue;
    events.set(event, { event, level, key, deliveries: deliveries.length, isPending: outcome === 'pending' });
  }

  return {
    members: members.map(({ name }) => name),
    clusters: clustersOf(members),
    redundancy: lab.plan.redundancy,
    ...(changes.options?.some(({ set }) => 'alert.delay-per-member' in set) && { delaysMs: delaysOf(lab.plan) }),
    down: members.flatMap(({ name, process }) =>
      process === 'crashed' || process === 'frozen' || process === 'stopped' ? [{ name, process }] : [],
    ),
    links,
    inbox: faults.flatMap(inboxItems),
    memberFaults: faults.flatMap(memberFaultItems),
    isDataPaused: isPaused(data),
    incidents: data.hosts.flatMap(({ host, incident }) => (isIncident(incident) ? [{ host, kind: incident }] : [])),
    splitOff: members
      .filter(({ name, process }) => process === 'running' && links.length > 0 && whyNotSplitOff(name, state) === null)
      .map(({ name }) => name),
    ...changes,
    alerts: [...events.values()],
  };
}

/** A member that is down keeps the old value in force, so a new choice may show only as overruled. */
function delaysOf({ delayPerMemberMs, overruled = [] }: HostState['lab']['plan']): readonly number[] {
  return [delayPerMemberMs, ...overruled.flatMap(({ setting, chosen }) => (setting === 'redundancy' ? [] : chosen))];
}

/** The item that causes this fault again. Empty if it is no fault of the inbox. */
function inboxItems({ kind, members: [member], delayMs }: ActiveFault): Scene['inbox'] {
  const mode = inboxModes.find((candidate) => kind === `inbox-${candidate}`);
  return mode === undefined ? [] : [{ inbox: mode, for: member, delay: delayMs }];
}

/** The item that causes this fault again. Empty if it is no fault of a member's clock or data. */
function memberFaultItems({ kind, members: [member = ''], aheadMs = 0 }: ActiveFault): Scene['memberFaults'] {
  if (kind === 'no-data') return [{ 'no-data': member }];
  if (kind !== 'clock') return [];
  return [{ clock: aheadMs > 0 ? { member, ahead: aheadMs } : { member, behind: -aheadMs } }];
}

function isIncident(incident: string | null): incident is Incident {
  return incidents.safeParse(incident).success;
}

/** Whether an alert's ID, such as `cpu_high:db-02`, names this host. */
export function isAbout(event: string, host: string): boolean {
  return event.split(':').includes(host, 1);
}

/**
 * Whether the members, the redundancy or any fault has changed since the earlier scene (`before`). Ignores alerts and
 * the members' views of each other, because both also change on their own.
 */
export function isTouched(before: Scene, now: Scene): boolean {
  return differ(changeableParts(before), changeableParts(now)) || isRegrouped(before, now);
}

/** Ignores the IDs, because a cluster that is built again gets a new one. */
export function isRegrouped(before: Scene, now: Scene): boolean {
  const groups = ({ clusters }: Scene) => clusters.map(({ members }) => members);
  return differ(groups(before), groups(now));
}

function changeableParts(scene: Scene) {
  const { members, redundancy, delaysMs, down, links, inbox, memberFaults, isDataPaused, incidents } = scene;
  return { members, redundancy, delaysMs, down, links, inbox, memberFaults, isDataPaused, incidents };
}

export const differ = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

/**
 * A step can wait for something that it does not do itself, such as the crash of a member. It then asks the student to
 * do that. Returns the `expected` scene with those parts of `now` that the step has asked for.
 */
export function withAsked(expected: Scene, now: Scene, items: readonly ScenarioItem[]): Scene {
  const asked = whatIsAsked(items);
  const downEntries = (scene: Scene, name: string) => scene.down.filter((member) => member.name === name);

  // A student who is asked to heal may bring a member back, but not take one down.
  const down = now.members.flatMap((name) => {
    const isHealed = asked.healing && downEntries(now, name).length === 0;
    const isAskedFor = asked.members.includes(name) || isHealed;
    return isAskedFor ? downEntries(now, name) : downEntries(expected, name);
  });

  const areLinksHealed = asked.healing && now.links.length === 0;
  return {
    ...expected,
    down,
    links: asked.links || areLinksHealed ? now.links : expected.links,
    clusters: asked.regrouping ? now.clusters : expected.clusters,
    incidents: asked.incident ? now.incidents : expected.incidents,
  };
}

/** What a step leaves to the student. */
interface Asked {
  /** The members to take down or bring back: the step waits for them, and none of its actions names them. */
  readonly members: readonly string[];
  /** To cut links: the step waits for what the others think of such a member. */
  readonly links: boolean;
  /** To heal the lab: the step does nothing, and waits until the members agree. */
  readonly healing: boolean;
  /** To begin or end an incident: the step does nothing, and waits for an alert. */
  readonly incident: boolean;
  /** To join or remove members: the step waits until some are together or alone. */
  readonly regrouping: boolean;
}

function whatIsAsked(items: readonly ScenarioItem[]): Asked {
  const waits = items.flatMap((item) => ('wait' in item ? item.wait : []));
  const actions = items.filter((item) => !('wait' in item || 'expect' in item));
  const onlyWaits = actions.length === 0;

  const members = waits.flatMap(awaitedMembers).filter((name) => !actions.some((action) => namesMember(action, name)));
  const waitsForViews = waits.some(({ is }) => is === 'seen' || is === 'split-off' || is === 'apart');

  return {
    members,
    links: members.length > 0 && waitsForViews,
    healing: onlyWaits && waits.some(({ is }) => is === 'members-agree'),
    regrouping: waits.some(({ is }) => is === 'alone' || is === 'together' || is === 'members-agree'),
    incident: onlyWaits && waits.some((wait) => 'event' in wait),
  };
}

/** Each kind of action has its members under another key, so all its values are searched. */
function namesMember(action: ScenarioItem, name: string): boolean {
  return JSON.stringify(action).includes(`"${name}"`);
}

/** The members whose process or links must change for the condition to be met. */
function awaitedMembers(condition: Condition): readonly string[] {
  if (condition.is === 'step') return [];
  if ('member' in condition) return [condition.member];
  return 'members' in condition ? condition.members : [];
}
