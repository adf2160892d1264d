/**
 * Checks whether the lab's state meets a scenario's condition. Each function returns null if its condition is met, or
 * else the reason why not. Has no side effects.
 */
import { preciseText } from '../../../member/base/time/duration.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { accountOf, eventAccounts, isCorrection, obstacleOf, type AlertAccount } from '../../contract/alert-account.ts';
import { isReady } from '../../contract/config-turns.ts';
import type { AlertRecord, Figure, HostState, LabMember } from '../../contract/state.ts';
import { stoppageOf, stoppageText } from '../../contract/stoppage.ts';
import type { Condition } from './scenario-file.ts';
import { changingOwners, fillNames, type Names } from './scenario-names.ts';

export interface World {
  readonly state: HostState;
  readonly now: number;
  /**
   * When the scenario's latest `incident` action began, in wall-clock milliseconds. Before the first such action, this
   * is the time when the scenario began.
   */
  readonly alertsSince: number;
  /** How long the computer has slept since then. */
  readonly sleptMs?: number;
  readonly figures?: readonly Figure[];
  readonly topic: string;
  readonly names: Names;
}

/** Returns null if the condition is met. Otherwise returns the reason why it is not. */
export function unmet(condition: Condition, world: World): string | null {
  const { state, names } = world;
  const named = (text: string): string => fillNames(text, names);

  switch (condition.is) {
    case 'members-agree':
      return whyNotAgreed(state) ?? changingOwners(state.members);
    case 'process': {
      const name = named(condition.member);
      const process = state.members.find((member) => member.name === name)?.process;
      return process === condition.state ? null : `${name} is ${process ?? 'not a member of this lab'}`;
    }
    case 'seen':
      return whyNotSeenAs(named(condition.member), condition.as, state);
    case 'split-off':
      return whyNotSplitOff(named(condition.member), state);
    case 'apart': {
      const a = named(condition.members[0]);
      const b = named(condition.members[1]);
      return whyNotDeclaredDead(a, b, state) ?? whyNotDeclaredDead(b, a, state);
    }
    case 'ready':
      return whyNotReady(state);
    case 'alone':
      return whyNotAlone(named(condition.member), state);
    case 'together':
      return whyNotTogether(condition.members.map(named), state);
    case 'faster':
    case 'cheaper':
      return whyNotLess(condition, world.figures ?? []);
    case 'owners':
      return whyNotOwned(condition.count, world);
    case 'level':
    case 'published':
    case 'held':
    case 'step':
    case 'delivered':
    case 'settled':
      return withStoppage(alertUnmet(condition, world), condition, state);
    case 'calm':
      return whyNotCalm(world);
    case 'quiet':
      return whyNotQuiet(condition.for, world);
  }
}

function whyNotReady({ members }: HostState): string | null {
  const behind = members.find((member) => member.process === 'running' && !isReady(member));
  return behind === undefined ? null : `${behind.name} is still catching up`;
}

function whyNotAlone(name: string, { members }: HostState): string | null {
  const self = members.find((member) => member.name === name);
  if (self === undefined) return `there is no ${name}`;
  if (self.clusterState !== 'uninitialized') return `${name} is ${self.clusterState ?? 'not running'}`;

  const peer = members.find((other) => other !== self && other.clusterId === self.clusterId);
  return peer === undefined ? null : `${peer.name} has the same cluster ID`;
}

function whyNotTogether(names: readonly string[], state: HostState): string | null {
  const members = state.members.filter(({ name }) => names.includes(name));
  const missing = names.find((name) => members.every((member) => member.name !== name));
  if (missing !== undefined) return `there is no ${missing}`;
  if (new Set(members.map(({ clusterId }) => clusterId)).size > 1) return 'their cluster IDs differ';

  const unseen = names.map((name) => whyNotSeenAs(name, 'alive', { ...state, members }));
  return unseen.find((reason) => reason !== null) ?? changingOwners(members);
}

function whyNotLess({ is, of, than }: Extract<Condition, { than: string }>, figures: readonly Figure[]): string | null {
  const valueOf = (label: string): number | undefined =>
    figures.findLast((figure) => figure.label === label)?.values[is === 'faster' ? 'time' : 'cost'];

  const own = valueOf(of);
  const other = valueOf(than);
  if (own === undefined || other === undefined) return `nothing was measured as "${own === undefined ? of : than}"`;
  return own < other ? null : `the lab measured ${own.toFixed(1)} against ${other.toFixed(1)}`;
}

function whyNotQuiet(wantedMs: number, { state, alertsSince, now }: World): string | null {
  const deliveryTimes = state.alerts.flatMap(({ deliveries }) => deliveries.map(({ at }) => at));
  const quietMs = now - Math.max(alertsSince, ...deliveryTimes);
  return quietMs >= wantedMs ? null : `the last delivery was ${preciseText(quietMs)} ago`;
}

/** Without a `wanted` count, it is enough that the owners are known. */
function whyNotOwned(wanted: number | undefined, { state, names, topic }: World): string | null {
  if (wanted === undefined) {
    if (names.first !== undefined) return null;
    return changingOwners(state.members) ?? 'no member has listed this topic';
  }

  const count = state.topics.find((listed) => listed.topic === topic)?.owners.length ?? 0;
  return count === wanted ? null : `${topic} has ${count}`;
}

type AlertCondition = Extract<Condition, { event: string }>;

/** Adds what keeps the alert from being raised, such as paused data. An alert's ID usually begins with its task's name. */
function withStoppage(reason: string | null, { event }: AlertCondition, state: HostState): string | null {
  if (reason === null) return null;

  const [task = ''] = event.split(':');
  const stoppage = stoppageOf(state, [task]);
  return stoppage === null ? reason : `${reason}, and ${stoppageText(stoppage)}`;
}

function alertUnmet(condition: AlertCondition, world: World): string | null {
  if (condition.is === 'level') return whyNotAtLevel(condition, world.state);

  const account = newestAccount(condition, world);
  if (account === undefined) return `no alert ${condition.event} ${condition.level} so far`;

  // Twins are the records of the same event from different members.
  const { twins, fate } = account;
  if (condition.is === 'held') return fate === 'held' ? null : 'nothing has held the alert back';

  // The obstacle says in words why the alert has not arrived.
  const obstacle = obstacleOf(world.state, account);
  const expectsNoDelivery = condition.is === 'delivered' && condition.by.length === 0;
  if (fate === 'held' && !expectsNoDelivery) return obstacle;

  switch (condition.is) {
    case 'published':
      return null;
    case 'step': {
      const name = fillNames(condition.member, world.names);
      const done = twins.flatMap(({ steps }) => steps.filter(({ member }) => member === name).map(({ did }) => did));
      return done.includes(condition.did) ? null : `${name} did ${done.join(', ') || 'nothing'}`;
    }
    case 'delivered':
      return whyWrongSenders(condition, twins, world, obstacle) ?? whyWrongTime(condition, twins, world);
    case 'settled': {
      // A twin that has changed nothing is not sent, so it counts only if no receiver has needed the event at all.
      const counted = fate === 'unneeded' ? twins : twins.filter(({ outcome }) => outcome !== 'unchanged');
      return (
        counted.map((record) => whyNotSettled(record, world.state.members)).find((reason) => reason !== null) ?? null
      );
    }
  }
}

function whyNotAtLevel(condition: Extract<Condition, { is: 'level' }>, state: HostState): string | null {
  const { alerts, members } = state;
  const ofEvent = alerts.filter(({ event }) => event === condition.event);
  const [newest] = ofEvent;
  if (newest === undefined) return condition.level === 'OK' ? null : `there was no alert ${condition.event}`;
  if (newest.level !== condition.level) return `${condition.event} is ${newest.level}`;

  const account = accountOf(state, newest);
  if (account.fate === 'waiting' && !newest.inline) return obstacleOf(state, account);
  if (condition.by !== 'everyone') return null;

  for (const { name } of members.filter(({ process }) => process === 'running')) {
    const last = ofEvent.find(({ deliveries }) => deliveries.some(({ member }) => member === name));
    if (last !== undefined && last.level !== condition.level) return `${condition.event} is ${last.level} on ${name}`;
  }
  return null;
}

function whyNotAgreed({ members }: HostState): string | null {
  const away = members.filter(({ process }) => process !== 'running');
  if (away.length > 0) return away.map(({ name, process }) => `${name} is ${process}`).join(', ');

  for (const { name, views } of members) {
    const alive = views.filter(({ status }) => status === 'alive').map(({ member }) => member);
    const other = members.find((member) => !alive.includes(member.name));
    if (other !== undefined) return `${name} does not list ${other.name} as alive`;
    const removed = alive.find((listed) => !members.some((member) => member.name === listed));
    if (removed !== undefined) return `${name} still lists ${removed}`;
  }
  return null;
}

/** A member that was away may never publish an event, or hear of its delivery, so that is awaited only this long. */
const spreadLimitMs = 3_000;

function whyNotCalm({ state, topic, now }: World): string | null {
  const running = state.members.filter(({ process }) => process === 'running');
  const unseen = running.map(({ name, clusterId }) => {
    const members = running.filter((other) => other.clusterId === clusterId);
    return whyNotSeenAs(name, 'alive', { ...state, members });
  });
  const unsent = eventAccounts(state)
    .filter(({ alert }) => alert.topic === topic)
    .map((account) => whyUnderWay(account, running, { state, now }));
  return [...unseen, ...unsent].find((reason) => reason !== null) ?? null;
}

/** Null once the alert has been sent, and the running members have had their time to hear of it. */
function whyUnderWay(
  account: AlertAccount,
  running: readonly LabMember[],
  { state, now }: Pick<World, 'state' | 'now'>,
): string | null {
  const { alert, fate, sentAt } = account;
  if (fate === 'waiting') return `${alert.event} waits, because ${obstacleOf(state, account)}`;

  const isJustSent = sentAt !== null && now - sentAt < spreadLimitMs;
  if (!isJustSent) return null;

  // A member that has just started may compute an OK later. If the sender has crashed by then, it is sent again (rule D31).
  const hasPublished = (name: string) => alert.steps.some(({ member, did }) => member === name && did === 'published');
  const behind = running.find(({ name }) => !hasPublished(name));
  return behind === undefined ? whyNotSettled(alert, running) : `${behind.name} has not published ${alert.event} yet`;
}

function viewOf(observer: LabMember, name: string): string {
  return observer.views.find(({ member }) => member === name)?.status ?? 'not listed';
}

function whyNotDeclaredDead(observer: string, name: string, { members }: HostState): string | null {
  const member = members.find((one) => one.name === observer);
  const status = member === undefined ? 'not listed' : viewOf(member, name);
  return status === 'dead' ? null : `${observer} says ${name} is ${status}`;
}

function whyNotSeenAs(name: string, as: string, { members }: HostState): string | null {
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
export function whyNotSplitOff(name: string, state: HostState): string | null {
  const self = state.members.find((member) => member.name === name);
  if (self === undefined) return `there is no ${name}`;

  const other = state.members.find(
    (member) => member !== self && member.process === 'running' && viewOf(self, member.name) !== 'dead',
  );
  if (other !== undefined) return `${name} says ${other.name} is ${viewOf(self, other.name)}`;
  return whyNotSeenAs(name, 'dead', state);
}

/** The account of the newest such alert since the last incident. One that a receiver has needed is preferred. */
export function newestAccount(
  { event, level }: Pick<AlertCondition, 'event' | 'level'>,
  { state, alertsSince }: Pick<World, 'state' | 'alertsSince'>,
): AlertAccount | undefined {
  const isMeant = (alert: AlertRecord): boolean =>
    alert.event === event &&
    alert.level === level &&
    [...alert.steps, ...alert.deliveries].every(({ at }) => at >= alertsSince);

  const needed = eventAccounts(state).find(({ alert }) => isMeant(alert) && !isCorrection(alert));
  const other = state.alerts.find(isMeant);
  return needed ?? (other === undefined ? undefined : accountOf(state, other));
}

type DeliveredCondition = Extract<Condition, { is: 'delivered' }>;

/**
 * Who has delivered the alert, in one list for each of the topic's handlers. Each handler posts to its own URL path.
 * Without any delivery, the result is one empty list, so that there is still something to compare.
 */
function sendersByHandler(records: readonly AlertRecord[]): readonly (readonly string[])[] {
  const deliveries = records.flatMap((record) => record.deliveries);
  if (deliveries.length === 0) return [[]];

  const byPath = grouped(deliveries, ({ path }) => path);
  return Array.from(byPath.values(), (ofPath) => ofPath.map(({ member }) => member ?? 'an unnamed member'));
}

function whyWrongSenders(
  { by }: DeliveredCondition,
  records: readonly AlertRecord[],
  { state, names }: World,
  obstacle: string,
): string | null {
  const running = state.members.filter(({ process }) => process === 'running').map(({ name }) => name);

  const isWanted = (members: readonly string[]): boolean => {
    if (by === 'one') return members.length === 1;

    const wanted = by === 'everyone' ? running : by.map((name) => fillNames(name, names));
    return JSON.stringify(members.toSorted()) === JSON.stringify(wanted.toSorted());
  };

  const senders = sendersByHandler(records).find((members) => !isWanted(members));
  if (senders === undefined) return null;
  if (senders.length === 0) return obstacle || 'the inbox has not got it';

  const times = senders.length === 1 ? 'once' : `${senders.length} times`;
  return `it was delivered ${times}, by ${senders.join(' and ')}`;
}

function whyWrongTime(
  { notBefore, notAfter }: DeliveredCondition,
  records: readonly AlertRecord[],
  { sleptMs = 0 }: World,
): string | null {
  const latencyMs = records.find(({ deliveries }) => deliveries.length > 0)?.latencyMs ?? null;
  if (latencyMs === null) return null;
  if (notBefore !== undefined && latencyMs < notBefore) return `it came after only ${preciseText(latencyMs)}`;
  if (notAfter !== undefined && latencyMs > notAfter + sleptMs) return `it took ${preciseText(latencyMs)} to arrive`;
  return null;
}

function whyNotSettled({ owners, steps }: AlertRecord, members: readonly LabMember[]): string | null {
  const knows = (name: string): boolean =>
    steps.some(({ member, did }) => member === name && (did === 'handled' || did === 'told'));
  const waiting = owners.find(
    (name) => members.some((member) => member.name === name && member.process === 'running') && !knows(name),
  );
  return waiting === undefined ? null : `${waiting} has not heard that the alert was handled`;
}
