/** Connects the fault switches to the lab: their targets, their values, and the calls that are under way. */
import { useState } from 'react';
import type { FaultChange } from '../../../../electron/contract/fault-changes.ts';
import { chooseTargets, session, useSession } from '../../../shared/app/session.ts';
import { useActions, type Actions } from '../../../shared/app/use-actions.tsx';
import {
  flipOf,
  linkSwitches,
  memberSwitches,
  receiverSwitches,
  splitSwitch,
  type FaultState,
  type FaultSwitch,
  type FaultValues,
} from '../../../state/selectors/fault-switches.ts';
import { faultTargets, type FaultTargets } from '../../../state/selectors/fault-targets.ts';

/** A switch as the panel shows it, with what the user can do to it. */
export interface SwitchRow extends FaultSwitch {
  /** What is under way, such as `Starting…`. */
  readonly pending: string | null;
  readonly error: string | null;
  readonly flip: () => void;
  /** Changes the values, and the fault too if it is on. */
  readonly edit: (part: Partial<FaultValues>) => void;
  /** Changes the values, and switches the fault on. */
  readonly switchOn: (part: Partial<FaultValues>) => void;
}

/** `split` is the network partition. */
export const switchGroups = ['member', 'link', 'split', 'receiver'] as const;
export type SwitchGroup = (typeof switchGroups)[number];

/** All switches of the panel, and the member, link and sender that they act on. */
export interface Switchboard {
  readonly state: FaultState;
  readonly targets: FaultTargets;
  readonly rows: Readonly<Record<SwitchGroup, readonly SwitchRow[]>>;
}

/** The last request of one switch. A switch that has sent none counts as `done`. */
type Attempt =
  | { readonly kind: 'done' }
  | { readonly kind: 'pending'; readonly text: string }
  /** `wasOn` is the switch's position when the request failed. */
  | { readonly kind: 'failed'; readonly error: string; readonly wasOn: boolean };

const done: Attempt = { kind: 'done' };

const pendingTexts: Readonly<Partial<Record<FaultChange['name'], string>>> = {
  'member.crash': 'Crashing…',
  'member.freeze': 'Freezing…',
  'member.thaw': 'Thawing…',
  'member.stop': 'Stopping…',
  'member.start': 'Starting…',
};

export function useSwitchboard(state: FaultState): Switchboard {
  const actions = useActions();
  const chosen = useSession((current) => current.faultTargets);
  const values = useSession((current) => current.faultValues);
  const [attempts, setAttempts] = useState<Readonly<Record<string, Attempt>>>({});

  const toRows = (target: Partial<FaultTargets>, switches: readonly FaultSwitch[]): readonly SwitchRow[] =>
    switches.map((fault) => {
      // The same switch has a separate attempt for each member, link or sender.
      const key = JSON.stringify([fault.id, target]);
      const setAttempt = (attempt: Attempt): void => setAttempts((before) => ({ ...before, [key]: attempt }));
      return switchRow(fault, { target, attempt: attempts[key] ?? done, setAttempt, actions });
    });

  const targets = faultTargets(state, chosen);
  const { member, link, sender } = targets;

  // A lab with one member has no link, and can't be partitioned.
  const rows = {
    member: toRows({ member }, memberSwitches(state, member, values)),
    link: link === null ? [] : toRows({ link }, linkSwitches(state, link, values)),
    split: link === null ? [] : toRows({ member }, [splitSwitch(state, member, values)]),
    receiver: toRows({ sender }, receiverSwitches(state, sender, values)),
  };

  return { state, targets, rows };
}

interface RowContext {
  readonly target: Partial<FaultTargets>;
  readonly attempt: Attempt;
  readonly setAttempt: (attempt: Attempt) => void;
  readonly actions: Actions;
}

/** Adds the user's actions to a switch. A switch with a `refusal` can't be used now, and sends nothing. */
function switchRow(fault: FaultSwitch, { target, attempt, setAttempt, actions }: RowContext): SwitchRow {
  const pending = attempt.kind === 'pending' ? attempt.text : null;

  // An error disappears once somebody else has moved the switch.
  const error = attempt.kind === 'failed' && attempt.wasOn === fault.isOn ? attempt.error : null;

  const send = async (changes: readonly FaultChange[]): Promise<void> => {
    if (fault.refusal !== null) return;

    // Until the user chooses a target, the panel picks one, and a fault can change its pick. Storing the target as the
    // user's choice keeps the same switches under the pointer.
    chooseTargets(target);

    const failure = await actions.sendFault(changes, {
      onStart: ({ name }) => setAttempt({ kind: 'pending', text: pendingTexts[name] ?? 'Switching…' }),
    });
    setAttempt(failure === null ? done : { kind: 'failed', error: failure.error.message, wasOn: fault.isOn });
  };

  const saveValues = (part: Partial<FaultValues>): FaultValues => {
    const faultValues = { ...fault.values, ...part };
    session.setState({ faultValues });
    return faultValues;
  };

  const switchOn = (part: Partial<FaultValues>): void => {
    const newValues = saveValues(part);
    const changes = fault.on(newValues);
    void send(changes);
  };

  const flip = (): void => {
    if (pending === null) void send(flipOf(fault));
  };

  return {
    ...fault,
    pending,
    error,
    flip,
    switchOn,
    edit: fault.isOn ? switchOn : saveValues,
  };
}
