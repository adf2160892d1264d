/** The palette's rows for faults: one for each switch of each target. */
import { LogOut, Undo2 } from 'lucide-react';
import { changeCommand } from '../../../electron/contract/fault-changes.ts';
import { session } from '../../shared/app/session.ts';
import { faultIcons } from '../../shared/icons/fault-icons.ts';
import { removeCommand } from '../../state/selectors/commands.ts';
import {
  faultState,
  flipOf,
  linkSwitches,
  memberSwitches,
  receiverSwitches,
  splitSwitch,
  type FaultSwitch,
  type SwitchId,
} from '../../state/selectors/fault-switches.ts';
import { pairsOf } from '../../state/selectors/fault-targets.ts';
import { splitsOf, type Split } from '../../state/selectors/splits.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { rankWord } from '../../state/selectors/words.ts';
import type { PaletteEntry, PaletteSources } from './palette-entry.ts';

/** The words before the target's name. */
const titles: Readonly<Record<SwitchId, readonly [cause: string, heal: string]>> = {
  crash: ['Crash', 'Start'],
  freeze: ['Freeze', 'Thaw'],
  stop: ['Stop', 'Start'],
  'no-data': ['No data for', 'Restore the data for'],
  clock: ['Wrong clock on', 'Correct the clock on'],
  cut: ['Cut', 'Heal the cut between'],
  delay: ['Delay between', 'Heal the delay between'],
  loss: ['Loss between', 'Heal the loss between'],
  split: ['Network partition:', 'Heal the partition of'],
  'inbox-down': ['Receiver down for', 'Heal the receiver for'],
  'inbox-503': ['Receiver error for', 'Heal the receiver for'],
  'inbox-slow': ['Receiver slow for', 'Heal the receiver for'],
};

/** One entry for each switch that can be flipped now. `target` names what the switches act on. */
function switchEntries(
  { actions }: PaletteSources,
  target: string,
  switches: readonly FaultSwitch[],
  detail = '',
): readonly PaletteEntry[] {
  return switches
    .filter(({ refusal }) => refusal === null)
    .map((fault) => {
      const changes = flipOf(fault);
      const [cause, heal] = titles[fault.id];

      return {
        id: `${fault.id}.${target}`,
        group: 'Faults',
        icon: fault.isOn ? Undo2 : faultIcons[fault.id],
        title: `${fault.isOn ? heal : cause} ${target}`,
        detail: fault.valueText ?? detail,
        isFault: !fault.isOn,
        command: changeCommand(changes),
        run: () => void actions.flip(fault),
      };
    });
}

export function memberFaultEntries(sources: PaletteSources, name: string): readonly PaletteEntry[] {
  const { host, topic, actions } = sources;
  const member = host.members.find((candidate) => candidate.name === name);
  if (member === undefined) return [];

  const state = faultState(host, topic);
  const rank = state.owners.indexOf(name);
  const role = rank < 0 ? 'publishes only' : `${rankWord(rank)} owner of ${shownTopic(host, topic)?.topic ?? ''}`;
  const faults = switchEntries(sources, name, memberSwitches(state, name, session.getState().faultValues), role);
  const remainingMember = host.members.find((other) => other.name !== name && other.process === 'running');

  const removal: PaletteEntry = {
    id: `remove.${name}`,
    group: 'Faults',
    icon: LogOut,
    title: `Remove ${name} from cluster`,
    command: removeCommand(member, remainingMember),
    run: () => actions.removeMember(name),
  };

  return host.members.length < 2 ? faults : [...faults, removal];
}

/** Stands for the member in a partition that singles out none. */
const noMember = '';

/** The entry that heals the partition, or else one for each way to split the cluster. */
function splitEntries(sources: PaletteSources): readonly PaletteEntry[] {
  const state = faultState(sources.host, sources.topic);
  const { faultValues } = session.getState();
  const current = splitSwitch(state, noMember, faultValues);
  if (current.isOn) return switchEntries(sources, 'the cluster', [current]);

  const entriesFor = (member: string, { id, name }: Split) => {
    const fault = splitSwitch(state, member, { ...faultValues, split: id });
    return switchEntries(sources, name.toLowerCase(), [fault]);
  };

  const membersAlone = state.members.flatMap((member) => {
    const alone = splitsOf(state.members, state.owners, member).find(({ id }) => id === 'member');
    return alone === undefined ? [] : entriesFor(member, alone);
  });

  // The other ways to split a cluster need no member.
  const presets = splitsOf(state.members, state.owners, noMember).flatMap((split) => entriesFor(noMember, split));

  return [...membersAlone, ...presets];
}

export function faultEntries(sources: PaletteSources): readonly PaletteEntry[] {
  const state = faultState(sources.host, sources.topic);
  const { faultValues } = session.getState();

  // A receiver can fail for one sender, or for all of them, which is null.
  const senders = [null, ...state.members];

  return [
    ...state.members.flatMap((name) => memberFaultEntries(sources, name)),
    ...splitEntries(sources),
    ...senders.flatMap((sender) =>
      switchEntries(sources, sender ?? 'all members', receiverSwitches(state, sender, faultValues)),
    ),
    ...pairsOf(state.members).flatMap((pair) =>
      switchEntries(sources, pair.join(' and '), linkSwitches(state, pair, faultValues)),
    ),
  ];
}

/** The faults of the member that is selected on the map, once more for the top of the list. */
export function selectionEntries(sources: PaletteSources): readonly PaletteEntry[] {
  const { selection } = sources;
  if (selection.kind !== 'member') return [];

  return memberFaultEntries(sources, selection.name).map((entry) => ({
    ...entry,
    id: `selected.${entry.id}`,
    group: 'Selection',
  }));
}
