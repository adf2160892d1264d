/**
 * The twelve fault switches, for the panel and the palette. A switch keeps no state of its own: whether it is on is read
 * from the lab, so it also follows commands and lessons.
 */
import type { FaultChange } from '../../../electron/contract/fault-changes.ts';
import { inboxFaultOf, isInboxFault, type InboxMode } from '../../../electron/contract/inbox-faults.ts';
import { linkFaultKind, type Direction, type LinkFaultKind } from '../../../electron/contract/link-faults.ts';
import {
  clockError,
  memberFaultsOf,
  signedClockError,
  type MemberChange,
} from '../../../electron/contract/member-faults.ts';
import type { ActiveFault, HostState, LinkFaultState, ProcessState } from '../../../electron/contract/state.ts';
import { healthyLink, type LinkSettings } from '../../../member/api/link-settings.ts';
import { ownersOf } from '../../../electron/contract/member-names.ts';
import { cutSides, divisionText, isSameDivision, splitsOf, type Division, type Split } from './splits.ts';
import { shownTopic } from './topics.ts';
import { duration, numberOf, percent } from './words.ts';

type ProcessFault = 'crash' | 'freeze' | 'stop';
export type SwitchId = Exclude<ActiveFault['kind'], 'inbox-429'> | 'split';

/** All that the switches depend on. Unlike the host's state, it stays the same while a lab rests. */
export interface FaultState extends Pick<HostState, 'faults' | 'links'> {
  readonly members: readonly string[];
  readonly processes: Readonly<Record<string, ProcessState>>;
  /** The owners of the topic on the map, by rank. */
  readonly owners: readonly string[];
  readonly isBundled: boolean;
  /** True if the alerts on the map don't go through the inbox. */
  readonly bypassesInbox?: boolean;
}

export function faultState(host: HostState, topic: string | null): FaultState {
  return {
    members: host.members.map(({ name }) => name),
    processes: Object.fromEntries(host.members.map(({ name, process }) => [name, process])),
    owners: ownersOf(host, shownTopic(host, topic)?.topic ?? ''),
    faults: host.faults,
    links: host.links,
    isBundled: host.lab.plan.isBundled,
  };
}

/** Two member names, in the order of the lab's members. */
export type Pair = readonly [string, string];
/** `there` leads from the first member of a pair to the second. */
export type Way = 'both' | 'there' | 'back';

export interface FaultValues {
  readonly clockAheadMs: number;
  readonly ways: Readonly<Record<LinkFaultKind, Way>>;
  readonly delayMs: number;
  readonly jitterMs: number;
  readonly loss: number;
  /** Null if the cuts match no preset. */
  readonly split: Split['id'] | null;
  readonly status: '503' | '429';
  readonly answerMs: number;
}

export const defaultValues: FaultValues = {
  clockAheadMs: 300_000,
  ways: { cut: 'both', delay: 'both', loss: 'both' },
  delayMs: 200,
  jitterMs: 0,
  loss: 0.2,
  split: 'member',
  status: '503',
  answerMs: inboxFaultOf('slow').delayMs,
};

export interface FaultSwitch {
  readonly id: SwitchId;
  readonly name: string;
  readonly isOn: boolean;
  /** Why the switch can't be used now. */
  readonly refusal: string | null;
  /** While the switch is on, these hold what is in effect. Otherwise they are the user's choice. */
  readonly values: FaultValues;
  readonly valueText: string | null;
  /** The value for a narrow row, if it has a shorter form. */
  readonly shortValueText?: string;
  /** The calls that switch the fault on, or give it other values if it is on. */
  readonly on: (values: FaultValues) => readonly FaultChange[];
  /** The call that heals this fault and no other. */
  readonly off: FaultChange;
}

const needsBundled = ({ isBundled }: FaultState): string | null =>
  isBundled ? null : 'This fault works only with the bundled kapacitord.';

/** A member that has failed to start keeps the fault that took it down, so that the same switch tries again. */
function processFaultOf({ processes, faults }: FaultState, name: string): ProcessFault | null {
  const process = processes[name];
  if (process === 'failed')
    return faults.some(({ kind, members }) => kind === 'stop' && members.includes(name)) ? 'stop' : 'crash';
  if (process === 'frozen') return 'freeze';
  if (process === 'crashed') return 'crash';
  return process === 'stopped' ? 'stop' : null;
}

export function memberSwitches(state: FaultState, member: string, values: FaultValues): readonly FaultSwitch[] {
  const active = processFaultOf(state, member);
  const refusalOf = (id: ProcessFault): string | null => {
    if (id === 'freeze' && state.processes[member] === 'starting') return `${member} is still starting.`;
    if (active === null || active === 'freeze' || active === id) return null;
    return `${member} is not running. Switch off ${active === 'crash' ? 'Crash' : 'Stop'} first.`;
  };
  const ofProcess = (id: ProcessFault, name: string): FaultSwitch => ({
    id,
    name,
    isOn: active === id,
    refusal: refusalOf(id),
    values,
    valueText: null,
    on: () => [{ name: `member.${id}`, input: { name: member } }],
    off: { name: id === 'freeze' ? 'member.thaw' : 'member.start', input: { name: member } },
  });
  const set = (change: MemberChange): FaultChange => ({ name: 'faults.member', input: { member, change } });
  const faults = memberFaultsOf(state.faults, member);
  const shownAheadMs = faults.clockAheadMs === 0 ? values.clockAheadMs : faults.clockAheadMs;
  return [
    ofProcess('crash', 'Crash'),
    ofProcess('freeze', 'Freeze'),
    ofProcess('stop', 'Stop'),
    {
      id: 'no-data',
      name: 'No data',
      isOn: faults.isDataCut,
      refusal: needsBundled(state),
      values,
      valueText: null,
      on: () => [set({ isDataCut: true })],
      off: set({ isDataCut: false }),
    },
    {
      id: 'clock',
      name: 'Wrong clock',
      isOn: faults.clockAheadMs !== 0,
      refusal: needsBundled(state),
      values: { ...values, clockAheadMs: shownAheadMs },
      valueText: clockError(shownAheadMs),
      shortValueText: signedClockError(shownAheadMs),
      on: ({ clockAheadMs }) => [set({ clockAheadMs })],
      off: set({ clockAheadMs: 0 }),
    },
  ];
}

type LinkAmounts = Pick<LinkSettings, 'delayMs' | 'jitterMs' | 'loss'>;

interface LinkRow {
  readonly id: LinkFaultKind;
  readonly name: string;
  /** Picks the amounts that belong to this kind of fault. */
  readonly pick: (amounts: LinkAmounts) => Partial<LinkAmounts>;
  readonly text: (amounts: LinkAmounts) => string;
}

const linkRows: readonly LinkRow[] = [
  { id: 'cut', name: 'Cut', pick: () => ({}), text: () => '' },
  {
    id: 'delay',
    name: 'Delay',
    pick: ({ delayMs, jitterMs }) => ({ delayMs, jitterMs }),
    text: ({ delayMs, jitterMs }) => duration(delayMs) + (jitterMs > 0 ? ` to ${duration(delayMs + jitterMs)}` : ''),
  },
  { id: 'loss', name: 'Loss', pick: ({ loss }) => ({ loss }), text: ({ loss }) => percent(loss) },
];

export function wayText([a, b]: Pair, way: Way): string {
  return way === 'both' ? 'both ways' : `towards ${numberOf(way === 'there' ? b : a)}`;
}

export function faultsOnLink({ links }: FaultState, pair: Pair): readonly LinkFaultState[] {
  return links.filter(({ from, to }) => pair.includes(from) && pair.includes(to));
}

export function linkSwitches(state: FaultState, pair: Pair, chosen: FaultValues): readonly FaultSwitch[] {
  const there = { from: pair[0], to: pair[1] };
  const back = { from: pair[1], to: pair[0] };
  const directions = { both: [there, back], there: [there], back: [back] };
  return linkRows.map(({ id, name, pick, text }) => {
    const active = faultsOnLink(state, pair).filter((link) => linkFaultKind(link) === id);
    const [first] = active;
    const firstWay = first?.from === there.from ? 'there' : 'back';
    const activeWay = active.length > 1 ? 'both' : firstWay;
    const way = first === undefined ? chosen.ways[id] : activeWay;
    // A command can give each direction its own amount.
    const amount = first === undefined ? text(chosen) : [...new Set(active.map(text))].join(' and ');
    return {
      id,
      name,
      isOn: first !== undefined,
      refusal: needsBundled(state),
      values: { ...chosen, ...pick(first ?? chosen), ways: { ...chosen.ways, [id]: way } },
      valueText: way === 'both' && amount !== '' ? amount : `${amount} ${wayText(pair, way)}`.trim(),
      on: (values) =>
        moveFault(active, directions[values.ways[id]], { ...healthyLink, cut: id === 'cut', ...pick(values) }),
      off: setLinks(active, null),
    };
  });
}

export function splitSwitch(state: FaultState, member: string, chosen: FaultValues): FaultSwitch {
  const splits = splitsOf(state.members, state.owners, member);
  const presetOf = (values: FaultValues): Split | undefined =>
    splits.find(({ id }) => id === values.split) ?? splits[0];
  const sides = cutSides(state.members, state.links);
  const isOn = sides.length > 1;
  const shown = isOn ? splits.find((split) => isSameDivision(split.sides, sides)) : presetOf(chosen);
  const dividing = state.links.filter((link) => link.cut && isAcross(sides, link));
  return {
    id: 'split',
    name: 'Network partition',
    isOn,
    refusal: needsBundled(state),
    values: { ...chosen, split: shown?.id ?? null },
    valueText: divisionText(shown?.sides ?? sides),
    shortValueText: divisionText(shown?.sides ?? sides, 'short'),
    on: (values) => {
      const wanted = presetOf(values)?.sides ?? sides;
      const directions = state.members.flatMap((from) => state.members.map((to) => ({ from, to })));
      const across = directions.filter((direction) => isAcross(wanted, direction));
      return moveFault(dividing, across, { ...healthyLink, cut: true });
    },
    off: setLinks(dividing, null),
  };
}

function isAcross(sides: Division, { from, to }: Direction): boolean {
  return !sides.some((side) => side.includes(from) && side.includes(to));
}

function setLinks(links: readonly Direction[], fault: LinkSettings | null): FaultChange {
  return { name: 'link.fault', input: { links: links.map(({ from, to }) => ({ from, to })), fault } };
}

/** Sets the new fault before it heals what is left of the old one, so that the links are never whole in between. */
function moveFault(
  old: readonly Direction[],
  wanted: readonly Direction[],
  fault: LinkSettings,
): readonly FaultChange[] {
  const left = old.filter((link) => !wanted.some(({ from, to }) => from === link.from && to === link.to));
  return [setLinks(wanted, fault), ...(left.length === 0 ? [] : [setLinks(left, null)])];
}

/** The fault that was set for exactly this sender. Null stands for all members. */
export function receiverFault({ faults }: FaultState, sender: string | null): ActiveFault | undefined {
  return faults.find(({ kind, members }) => isInboxFault(kind) && (members[0] ?? null) === sender);
}

export const bypassText = 'These alerts bypass the inbox.';

export function receiverSwitches(
  state: FaultState,
  sender: string | null,
  chosen: FaultValues,
): readonly FaultSwitch[] {
  const forAll = receiverFault(state, null);
  const active = receiverFault(state, sender) ?? forAll;
  const values: FaultValues = {
    ...chosen,
    ...(active?.kind === 'inbox-503' && { status: '503' }),
    ...(active?.kind === 'inbox-429' && { status: '429' }),
    ...(active?.kind === 'inbox-slow' && { answerMs: active.delayMs ?? 0 }),
  };
  const refusalForOne = forAll === undefined ? needsBundled(state) : 'Switch off the fault for all members first.';
  const isOn = (modeOf: (values: FaultValues) => InboxMode): boolean => active?.kind === `inbox-${modeOf(values)}`;
  const row = (
    id: SwitchId,
    name: string,
    valueText: string | null,
    modeOf: (values: FaultValues) => InboxMode,
  ): FaultSwitch => ({
    id,
    name,
    isOn: isOn(modeOf),
    // A fault that is on can still be healed.
    refusal: state.bypassesInbox === true && !isOn(modeOf) ? bypassText : sender === null ? null : refusalForOne,
    values,
    valueText,
    on: (wanted) => [
      { name: 'faults.inbox', input: { member: sender, fault: inboxFaultOf(modeOf(wanted), wanted.answerMs) } },
    ],
    off: { name: 'faults.inbox', input: { member: sender, fault: null } },
  });
  return [
    row('inbox-down', 'Down', null, () => 'down'),
    row('inbox-503', 'Error', values.status, ({ status }) => status),
    row('inbox-slow', 'Slow', duration(values.answerMs), () => 'slow'),
  ];
}

/** The calls that a click on the switch makes. */
export function flipOf({ isOn, on, off, values }: FaultSwitch): readonly FaultChange[] {
  return isOn ? [off] : on(values);
}
