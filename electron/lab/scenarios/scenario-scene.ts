/**
 * Records the lab's state at the start of a step (a "scene"), and works out how to restore it. Restoring is needed if
 * the step is repeated, or if the presenter has broken something between two steps. The restore plan is a list of
 * ordinary scenario items. This module has no side effects.
 */
import type { HostState, LinkFaultState } from '../../contract/state.ts';
import { inboxModes } from '../../contract/inbox-faults.ts';
import { incident as incidents, type Incident } from '../../contract/sample-data.ts';
import { isPaused } from '../../contract/stoppage.ts';
import { lossOf } from './scenario-condition.ts';
import type { ScenarioItem } from './scenario-file.ts';

export interface Scene {
  readonly members: readonly string[];
  readonly redundancy: number;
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
  /** The newest alert for each event ID, including its key and how many times it had been delivered. */
  readonly alerts: readonly EventScene[];
}

/** What the scenario has changed on the members. The host's state doesn't list that. */
export interface Changes {
  readonly tasks: Readonly<Record<string, boolean>>;
  readonly silences: readonly Extract<ScenarioItem, { silence: unknown }>[];
  readonly series: readonly Extract<ScenarioItem, { series: unknown }>[];
}

interface EventScene {
  readonly event: string;
  readonly level: string;
  readonly key: string;
  readonly deliveries: number;
  readonly isPending: boolean;
}

/**
 * A scenario item that replaces all link faults with the given ones. Used only to restore an earlier state, never in
 * scenario files.
 */
export interface SetLinks {
  readonly links: readonly LinkFaultState[];
}

const limit = 60_000;

export function sceneOf(state: HostState, { tasks, silences, series }: Changes): Scene {
  const { members, lab, links, faults, data, alerts } = state;
  const events = new Map<string, EventScene>();
  for (const { event, level, key, deliveries, outcome } of alerts) {
    if (!data.hosts.some(({ host }) => isAbout(event, host)) || events.has(event)) continue;
    events.set(event, { event, level, key, deliveries: deliveries.length, isPending: outcome === 'pending' });
  }
  return {
    members: members.map(({ name }) => name),
    redundancy: lab.plan.redundancy,
    down: members.flatMap(({ name, process }) =>
      process === 'crashed' || process === 'frozen' || process === 'stopped' ? [{ name, process }] : [],
    ),
    links,
    inbox: faults.flatMap(({ kind, members: [member], delayMs }) =>
      inboxModes.filter((mode) => kind === `inbox-${mode}`).map((inbox) => ({ inbox, for: member, delay: delayMs })),
    ),
    memberFaults: faults.flatMap(({ kind, members: [member = ''], aheadMs = 0 }): Scene['memberFaults'] => {
      if (kind === 'no-data') return [{ 'no-data': member }];
      return kind === 'clock'
        ? [{ clock: aheadMs > 0 ? { member, ahead: aheadMs } : { member, behind: -aheadMs } }]
        : [];
    }),
    isDataPaused: isPaused(data),
    incidents: data.hosts.flatMap(({ host, incident }) => (isIncident(incident) ? [{ host, kind: incident }] : [])),
    splitOff: members
      .filter(({ name, process }) => process === 'running' && links.length > 0 && lossOf(name, state) === null)
      .map(({ name }) => name),
    tasks,
    silences,
    series,
    alerts: [...events.values()],
  };
}

function isIncident(incident: string | null): incident is Incident {
  return incidents.safeParse(incident).success;
}

function isAbout(event: string, host: string): boolean {
  return event.split(':').includes(host, 1);
}

/**
 * Whether the members, the redundancy or any fault has changed since the earlier scene (`before`). Ignores alerts and
 * the members' views of each other, because both also change on their own.
 */
export function isTouched(before: Scene, now: Scene): boolean {
  const touchable = ({
    members,
    redundancy,
    down,
    links,
    inbox,
    memberFaults,
    isDataPaused,
    incidents,
  }: Scene): string => JSON.stringify([members, redundancy, down, links, inbox, memberFaults, isDataPaused, incidents]);
  return touchable(before) !== touchable(now);
}

/**
 * A step can wait for something that it does not do itself, such as the crash of a member. It then asks the student to
 * do that. Returns the `expected` scene with those parts of `now` that the step has asked for.
 */
export function withAsked(expected: Scene, now: Scene, items: readonly ScenarioItem[]): Scene {
  const waits = items.flatMap((item) => ('wait' in item ? item.wait : []));
  const actions = items.filter((item) => !('wait' in item || 'expect' in item));
  const mentioned = JSON.stringify(actions);
  const named = waits.flatMap((wait) =>
    wait.is === 'step' ? [] : 'member' in wait ? wait.member : 'members' in wait ? wait.members : [],
  );
  const asked = named.filter((name) => !mentioned.includes(`"${name}"`));
  const asksToHeal = waits.some(({ is }) => is === 'members-agree') && actions.length === 0;
  const isAsked = ({ name }: { readonly name: string }): boolean => asked.includes(name);
  const asksForLinks =
    asked.length > 0 && waits.some(({ is }) => is === 'seen' || is === 'split-off' || is === 'apart');
  const down = now.members.flatMap((name) => {
    const isFree = isAsked({ name }) || (asksToHeal && !now.down.some((one) => one.name === name));
    return (isFree ? now : expected).down.filter((one) => one.name === name);
  });
  return {
    ...expected,
    down,
    links: asksForLinks || (asksToHeal && now.links.length === 0) ? now.links : expected.links,
    incidents: actions.length === 0 && waits.some((wait) => 'event' in wait) ? now.incidents : expected.incidents,
  };
}

/** Whether the lab is still in the recorded state, so that the step can be repeated without restoring anything. */
export function isSame(before: Scene, now: Scene): boolean {
  return JSON.stringify(before) === JSON.stringify(now);
}

/**
 * Returns the items that restore the earlier state. They first heal everything and wait until all alerts have cleared.
 * Then they recreate the earlier faults, so that the same alerts fire again.
 */
export function wayBack(scene: Scene, now: Scene): readonly (ScenarioItem | SetLinks)[] {
  const says = 'the lab to return to its state before this step';
  const wait = (condition: Extract<ScenarioItem, { wait: unknown }>['wait']): ScenarioItem => ({
    wait: condition,
    limit,
    says,
  });
  const isHot = (event: string): boolean =>
    scene.incidents.some(({ host, kind }) => kind !== 'flapping' && isAbout(event, host));
  // Only two kinds of alerts must clear: those raised since the scene was recorded, and those on hosts that had an
  // incident at that time. The rest may never clear, for example because their task was deleted.
  const isNew = ({ event, key }: Scene['alerts'][number]): boolean =>
    isHot(event) || !scene.alerts.some((before) => before.key === key);
  return [
    // The scenario's silences stay until the alerts have cleared, or their end would send what they hold.
    { heal: now.silences.length === 0 ? 'all' : 'faults' },
    ...now.members.filter((name) => !scene.members.includes(name)).map((name) => ({ remove: name })),
    ...scene.members.filter((name) => !now.members.includes(name)).map(() => ({ add: 'member' as const })),
    { redundancy: scene.redundancy },
    wait({ is: 'members-agree' }),
    // Restore the tasks before waiting for alerts to clear, because a disabled task never clears its alerts.
    ...Object.entries(scene.tasks).map(([task, isEnabled]) => (isEnabled ? { enable: task } : { disable: task })),
    ...now.alerts.filter(isNew).map(({ event }) => wait({ is: 'level', event, level: 'OK' })),
    ...(now.silences.length === 0 ? [] : [{ heal: 'silences' as const }]),
    ...scene.silences,
    ...scene.down.map(({ name, process }) =>
      process === 'crashed' ? { crash: name } : process === 'frozen' ? { freeze: name } : { stop: name },
    ),
    ...(scene.links.length === 0 ? [] : [{ links: scene.links }]),
    ...scene.inbox,
    ...scene.memberFaults,
    ...scene.splitOff.map((member) => wait({ is: 'split-off', member })),
    ...scene.incidents.map((incident) => ({ incident })),
    ...scene.series,
    ...scene.alerts
      .filter(({ event, level }) => isHot(event) && level === 'CRITICAL')
      .map(({ event, isPending }) =>
        wait(isPending ? { is: 'published', event, level: 'CRITICAL' } : { is: 'level', event, level: 'CRITICAL' }),
      ),
  ];
}
