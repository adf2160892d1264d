/** The keys of the fault panel. Space, Enter and Ctrl C belong to the switch that has the focus. */
import type { KeyboardEvent } from 'react';
import { session } from '../../../shared/app/session.ts';
import type { Actions } from '../../../shared/app/use-actions.tsx';
import type { SwitchId } from '../../../state/selectors/fault-switches.ts';
import { numberOf } from '../../../state/selectors/words.ts';
import { choicesOf } from './target-choosers.tsx';
import { switchGroups, type Switchboard, type SwitchGroup, type SwitchRow } from './use-switchboard.ts';

type Run = () => void;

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
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
  // React also passes on the keys of editors and dropdowns, which lie outside the groups.
  const group = switchGroups.find((id) => target.closest(`[data-group="${id}"]`) !== null);
  if (group === undefined) return;
  const isOnSwitch = target.matches('[role="switch"]');
  const run =
    moveFocus(key, panel, target) ??
    (isOnSwitch ? moveTarget(key, group, board) : undefined) ??
    (event.repeat ? undefined : shortcut(key.toUpperCase(), group, board, actions));
  if (run === undefined) return;
  event.preventDefault();
  run();
}

function moveFocus(key: string, panel: HTMLElement, from: Element): Run | undefined {
  if (key === 'Escape') return leavePanel;
  const switches = [...panel.querySelectorAll<HTMLElement>('[role="switch"]')];
  const lies = (position: number) => (other: Element) => (from.compareDocumentPosition(other) & position) !== 0;
  if (key === 'ArrowDown') return () => (switches.find(lies(Node.DOCUMENT_POSITION_FOLLOWING)) ?? switches[0])?.focus();
  if (key === 'ArrowUp')
    return () => (switches.findLast(lies(Node.DOCUMENT_POSITION_PRECEDING)) ?? switches.at(-1))?.focus();
  return undefined;
}

function leavePanel(): void {
  session.setState({ isDrawerOpen: false, areFaultsOnStage: false });
  document.querySelector<SVGElement>('[data-member][tabindex="0"], [data-link][tabindex="0"]')?.focus();
}

function moveTarget(key: string, group: SwitchGroup, board: Switchboard): Run | undefined {
  const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (step === undefined || board.state.members.length === 1) return undefined;
  const choices = choicesOf(group, board);
  return choices.at((choices.findIndex(({ isChosen }) => isChosen) + step) % choices.length)?.choose;
}

function shortcut(key: string, group: SwitchGroup, { rows, targets }: Switchboard, actions: Actions): Run | undefined {
  const allRows = Object.values(rows).flat();
  const withRow =
    (id: SwitchId, act: (row: SwitchRow) => void): Run =>
    () =>
      allRows.filter((row) => row.id === id).forEach(act);
  const switchOff =
    (some: readonly SwitchRow[]): Run =>
    () =>
      some.filter(({ isOn }) => isOn).forEach(({ flip }) => flip());
  const setClock = (sign: number): Run =>
    withRow('clock', ({ cause, values }) => cause({ clockAheadMs: sign * Math.abs(values.clockAheadMs) }));
  const end = group === 'link' ? (targets.link?.map(numberOf).indexOf(key) ?? -1) : -1;
  if (end >= 0)
    return withRow('cut', ({ cause, values }) =>
      cause({ ways: { ...values.ways, cut: end === 0 ? 'back' : 'there' } }),
    );
  const others: Readonly<Record<string, Run | undefined>> = {
    A: setClock(1),
    B: setClock(-1),
    I: withRow('split', ({ cause }) => cause({ split: 'member' })),
    R: switchOff(rows.member.filter(({ id }) => id === 'crash' || id === 'freeze' || id === 'stop')),
    H: group === 'member' ? () => void actions.healMember(targets.member) : switchOff(rows[group]),
    DELETE: group === 'member' && targets.link !== null ? () => actions.removeMember(targets.member) : undefined,
  };
  return allRows.find(({ id }) => letters[id] === key)?.flip ?? others[key];
}
