/** Checks whether the lab's state meets a scenario's condition, and if not, explains why. Has no side effects. */
import type { AlertRecord, HostState, LabMember } from '../../contract/state.ts';
import { spanText } from '../../clusters/instant.ts';
import type { Condition } from './scenario-file.ts';
import { fillNames, type Names } from './scenario-names.ts';

export interface World {
  readonly state: HostState;
  readonly now: number;
  /**
   * When the scenario's latest `incident` action began, in wall-clock milliseconds. Before the first such action, this
   * is the time when the scenario began.
   */
  readonly mark: number;
  readonly topic: string;
  readonly names: Names;
}

/** Returns null if the condition is met. Otherwise returns the reason why it is not. */
export function unmet(condition: Condition, world: World): string | null {
  const { state, names } = world;
  const named = (text: string): string => fillNames(text, names);
  switch (condition.is) {
    case 'members-agree':
      return disagreement(state);
    case 'process': {
      const name = named(condition.member);
      const process = state.members.find((member) => member.name === name)?.process;
      return process === condition.state ? null : `${name} is ${process ?? 'not a member of this lab'}`;
    }
    case 'seen':
      return seenOtherwise(named(condition.member), condition.as, state);
    case 'split-off':
      return lossOf(named(condition.member), state);
    case 'owners': {
      if (condition.count === undefined) return names.first === undefined ? 'no member has listed this topic' : null;
      const count = state.topics.find(({ topic }) => topic === world.topic)?.owners.length ?? 0;
      return count === condition.count ? null : `${world.topic} has ${count}`;
    }
    case 'level':
    case 'published':
    case 'step':
    case 'delivered':
    case 'settled':
      return alertUnmet(condition, world);
    case 'quiet': {
      const last = Math.max(world.mark, ...state.alerts.flatMap(({ deliveries }) => deliveries.map(({ at }) => at)));
      return world.now - last >= condition.for ? null : `the last delivery was ${spanText(world.now - last)} ago`;
    }
  }
}

type AlertCondition = Extract<Condition, { event: string }>;

function alertUnmet(condition: AlertCondition, world: World): string | null {
  if (condition.is === 'level') return otherLevel(condition, world.state);
  const records = recordsOf(condition, world);
  if (records.length === 0) return `no alert ${condition.event} ${condition.level} so far`;
  switch (condition.is) {
    case 'published':
      return null;
    case 'step': {
      const name = fillNames(condition.member, world.names);
      const done = records.flatMap(({ steps }) => steps.filter(({ member }) => member === name).map(({ did }) => did));
      return done.includes(condition.did) ? null : `${name} did ${done.join(', ') || 'nothing'}`;
    }
    case 'delivered':
      return otherwiseDelivered(condition, records, world);
    case 'settled':
      return records.map((record) => unsettled(record, world.state.members)).find((reason) => reason !== null) ?? null;
  }
}

function otherLevel(condition: Extract<Condition, { is: 'level' }>, { alerts, members }: HostState): string | null {
  const ofEvent = alerts.filter(({ event }) => event === condition.event);
  const [newest] = ofEvent;
  if (newest === undefined) return condition.level === 'OK' ? null : `there was no alert ${condition.event}`;
  if (newest.level !== condition.level) return `${condition.event} is ${newest.level}`;
  if (newest.outcome === 'pending') return `${condition.event} ${newest.level} is not delivered yet`;
  if (condition.by === undefined) return null;
  for (const { name } of members.filter(({ process }) => process === 'running')) {
    const last = ofEvent.find(({ deliveries }) => deliveries.some(({ member }) => member === name));
    if (last !== undefined && last.level !== condition.level) return `${condition.event} is ${last.level} on ${name}`;
  }
  return null;
}

function disagreement({ members }: HostState): string | null {
  const away = members.filter(({ process }) => process !== 'running');
  if (away.length > 0) return away.map(({ name, process }) => `${name} is ${process}`).join(', ');
  for (const { name, views } of members) {
    const alive = views.filter(({ status }) => status === 'alive').map(({ member }) => member);
    const other = members.find((member) => !alive.includes(member.name));
    if (other !== undefined) return `${name} does not list ${other.name} as alive`;
    const stranger = alive.find((listed) => !members.some((member) => member.name === listed));
    if (stranger !== undefined) return `${name} still lists ${stranger}`;
  }
  return null;
}

function viewOf(observer: LabMember, name: string): string {
  return observer.views.find(({ member }) => member === name)?.status ?? 'not listed';
}

function seenOtherwise(name: string, as: string, { members }: HostState): string | null {
  for (const observer of members) {
    if (observer.name === name || observer.process !== 'running') continue;
    const status = viewOf(observer, name);
    if (status !== as) return `${observer.name} says ${name} is ${status}`;
  }
  return null;
}

/**
 * Returns null if the named member is isolated: it considers all other running members dead, and they all consider it
 * dead. Otherwise describes which members still see each other.
 */
export function lossOf(name: string, state: HostState): string | null {
  const self = state.members.find((member) => member.name === name);
  if (self === undefined) return `there is no ${name}`;
  const other = state.members.find(
    (member) => member !== self && member.process === 'running' && viewOf(self, member.name) !== 'dead',
  );
  if (other !== undefined) return `${name} says ${other.name} is ${viewOf(self, other.name)}`;
  return seenOtherwise(name, 'dead', state);
}

/**
 * Returns the records of the newest alert since the last incident, newest first. There can be several, because members
 * may raise the same alert with different timestamps (rule D16). For example, a member that has just restarted has
 * fewer points in its window.
 */
function recordsOf({ event, level }: { event: string; level: string }, { state, mark }: World): AlertRecord[] {
  const begunAt = ({ steps, deliveries }: AlertRecord): number =>
    Math.min(...[...steps, ...deliveries].map(({ at }) => at));
  const all = state.alerts.filter((alert) => alert.event === event && alert.level === level && begunAt(alert) >= mark);
  const kept = all.filter(({ outcome }) => outcome !== 'unchanged');
  const raisers = new Set<string>();
  const records: AlertRecord[] = [];
  for (const record of kept.length === 0 ? all : kept) {
    const raisedBy = record.steps.filter(({ did }) => did === 'published' || did === 'inline');
    // If the same member raised both, the task repeats its alerts, and this record belongs to an earlier one.
    if (raisedBy.some(({ member }) => raisers.has(member))) break;
    for (const { member } of raisedBy) raisers.add(member);
    records.push(record);
  }
  return records;
}

function otherwiseDelivered(
  { by, notBefore, notAfter }: Extract<Condition, { is: 'delivered' }>,
  records: readonly AlertRecord[],
  { state, names }: World,
): string | null {
  const running = state.members.filter(({ process }) => process === 'running').map(({ name }) => name);
  const wanted = by === 'everyone' ? running : by.map((name) => fillNames(name, names));
  const counted = records.flatMap(({ deliveries }) => deliveries);
  // A topic may have several handlers, each posting to its own URL path. Each must deliver the expected number of
  // times.
  const seenBy = [...new Set(counted.map(({ path }) => path))].map((path) =>
    counted.filter((each) => each.path === path).map(({ member }) => member ?? 'an unnamed member'),
  );
  const isWanted = (members: readonly string[]): boolean =>
    JSON.stringify(members.toSorted()) === JSON.stringify(wanted.toSorted());
  const seen = seenBy.find((members) => !isWanted(members)) ?? seenBy[0] ?? [];
  if (!isWanted(seen)) {
    if (seen.length === 0) return 'nothing was delivered so far';
    return `it was delivered ${seen.length === 1 ? 'once' : `${seen.length} times`}, by ${seen.join(' and ')}`;
  }
  const latencyMs = records.find(({ deliveries }) => deliveries.length > 0)?.latencyMs ?? null;
  if (latencyMs === null) return null;
  if (notBefore !== undefined && latencyMs < notBefore) return `it came after only ${spanText(latencyMs)}`;
  if (notAfter !== undefined && latencyMs > notAfter) return `it took ${spanText(latencyMs)} to arrive`;
  return null;
}

function unsettled({ owners, steps }: AlertRecord, members: readonly LabMember[]): string | null {
  const knows = (name: string): boolean =>
    steps.some(({ member, did }) => member === name && (did === 'handled' || did === 'told'));
  const waiting = owners.find(
    (name) => members.some((member) => member.name === name && member.process === 'running') && !knows(name),
  );
  return waiting === undefined ? null : `${waiting} has not heard that the alert was handled`;
}
