/** The keys of the fault panel. Space, Enter and Ctrl C belong to the switch that has the focus. */
import type { KeyboardEvent } from 'react';
import { session } from '../../../shared/app/session.ts';
import type { Actions } from '../../../shared/app/use-actions.tsx';
import type { SwitchId, Way } from '../../../state/selectors/fault-switches.ts';
import { numberOf } from '../../../state/selectors/words.ts';
import { targetChoices } from './target-choices.ts';
import { switchGroups, type Switchboard, type SwitchGroup, type SwitchRow } from './use-switchboard.ts';

/** What a key does. The functions below return undefined for a key that is not theirs. */
type KeyAction = () => void;

const letters: Readonly<Partial<Record<SwitchId, string>>> = {
  crash: 'X',
  freeze: 'Z',
  stop: 'P',
  'no-data': 'D',
  cut: 'C',
  delay: 'S',
  loss: 'L',
};

/** The key that flips this switch. */
export function letterOf(id: SwitchId): string | undefined {
  return letters[id];
}

export function onPanelKey(event: KeyboardEvent<HTMLElement>, board: Switchboard, actions: Actions): void {
  const { target, currentTarget: panel, key } = event;
  const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
  if (event.defaultPrevented || hasModifier || !(target instanceof Element)) return;

  // React also passes on the keys of editors and dropdowns, which lie outside the groups.
  const group = switchGroups.find((id) => target.closest(`[data-group="${id}"]`) !== null);
  if (group === undefined) return;

  // The first function that knows the key gets it. A key that is held down must not flip a fault again and again.
  let action = focusAction(key, panel, target);
  if (target.matches('[role="switch"]')) action ??= targetAction(key, group, board);
  if (!event.repeat) action ??= faultAction(key.toUpperCase(), group, board, actions);
  if (action === undefined) return;

  event.preventDefault();
  action();
}

/** Up and Down go round the switches, and Escape returns to the map. */
function focusAction(key: string, panel: HTMLElement, focused: Element): KeyAction | undefined {
  if (key === 'Escape') return leavePanel;

  const switches = [...panel.querySelectorAll<HTMLElement>('[role="switch"]')];
  const positionOf = (other: Element): number => focused.compareDocumentPosition(other);
  const later = switches.filter((other) => (positionOf(other) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0);
  const earlier = switches.filter((other) => (positionOf(other) & Node.DOCUMENT_POSITION_PRECEDING) !== 0);

  const next = later[0] ?? switches[0];
  const previous = earlier.at(-1) ?? switches.at(-1);

  if (key === 'ArrowDown') return () => next?.focus();
  if (key === 'ArrowUp') return () => previous?.focus();
  return undefined;
}

function leavePanel(): void {
  session.setState({ isDrawerOpen: false, areFaultsOnStage: false });
  document.querySelector<SVGElement>('[data-member][tabindex="0"], [data-link][tabindex="0"]')?.focus();
}

/** Left and Right go round the members, links or senders that the group can act on. */
function targetAction(key: string, group: SwitchGroup, board: Switchboard): KeyAction | undefined {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (step === undefined || board.state.members.length === 1) return undefined;

  const choices = targetChoices(group, board);
  const chosenIndex = choices.findIndex(({ isChosen }) => isChosen);
  return choices.at((chosenIndex + step) % choices.length)?.choose;
}

/** The keys that cause or heal a fault. `key` is in upper case. */
function faultAction(
  key: string,
  group: SwitchGroup,
  { rows, targets }: Switchboard,
  actions: Actions,
): KeyAction | undefined {
  const allRows = Object.values(rows).flat();
  const findRow = (id: SwitchId) => allRows.find((row) => row.id === id);

  // A member's number cuts the link towards that member. `there` is from the link's first end to its second.
  if (group === 'link' && targets.link !== null) {
    const [firstEnd, secondEnd] = targets.link.map(numberOf);
    if (key === firstEnd) return () => cutOneWay(findRow('cut'), 'back');
    if (key === secondEnd) return () => cutOneWay(findRow('cut'), 'there');
  }

  // Only a lab with one member has no link.
  const isOnlyMember = targets.link === null;

  switch (key) {
    case 'A':
      return () => setClock(findRow('clock'), 'ahead');
    case 'B':
      return () => setClock(findRow('clock'), 'behind');
    case 'I': // Isolate the member.
      return () => findRow('split')?.switchOn({ split: 'member' });
    case 'R': // Run it again.
      return () => switchOff(rows.member.filter(({ id }) => id === 'crash' || id === 'freeze' || id === 'stop'));
    case 'H': // Heal.
      if (group === 'member') return () => void actions.healMember(targets.member);
      return () => switchOff(rows[group]);
    case 'DELETE':
      if (group !== 'member' || isOnlyMember) return undefined;
      return () => actions.removeMember(targets.member);
    default:
      return allRows.find(({ id }) => letters[id] === key)?.flip;
  }
}

function cutOneWay(row: SwitchRow | undefined, way: Way): void {
  row?.switchOn({ ways: { ...row.values.ways, cut: way } });
}

function setClock(row: SwitchRow | undefined, direction: 'ahead' | 'behind'): void {
  if (row === undefined) return;

  const errorMs = Math.abs(row.values.clockAheadMs);
  row.switchOn({ clockAheadMs: direction === 'ahead' ? errorMs : -errorMs });
}

function switchOff(rows: readonly SwitchRow[]): void {
  for (const row of rows) {
    if (row.isOn) row.flip();
  }
}
