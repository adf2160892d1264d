/** Connects the fault switches to the lab: their targets, their values, and the calls that are under way. */
import { useState } from 'react';
import type { FaultChange } from '../../../../electron/contract/fault-changes.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { chooseTargets, session, useSession } from '../../../shared/app/session.ts';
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

export interface SwitchRow extends FaultSwitch {
  /** What is under way, such as `Starting…`. */
  readonly pending: string | null;
  readonly error: string | null;
  readonly flip: () => void;
  /** Changes the values, and the fault too if it is on. */
  readonly edit: (part: Partial<FaultValues>) => void;
  /** Changes the values, and switches the fault on. */
  readonly cause: (part: Partial<FaultValues>) => void;
}

export const switchGroups = ['member', 'link', 'split', 'receiver'] as const;
export type SwitchGroup = (typeof switchGroups)[number];

export interface Switchboard {
  readonly state: FaultState;
  readonly targets: FaultTargets;
  readonly rows: Readonly<Record<SwitchGroup, readonly SwitchRow[]>>;
}

/** `wasOn` lets an error disappear once somebody else has moved the switch. */
type Attempt = { readonly pending: string } | { readonly error: string; readonly wasOn: boolean };

const pendingTexts: Readonly<Partial<Record<FaultChange['name'], string>>> = {
  'member.crash': 'Crashing…',
  'member.freeze': 'Freezing…',
  'member.thaw': 'Thawing…',
  'member.stop': 'Stopping…',
  'member.start': 'Starting…',
};

export function useSwitchboard(state: FaultState): Switchboard {
  const { bridge } = useLab();
  const chosen = useSession((current) => current.faultTargets);
  const values = useSession((current) => current.faultValues);
  const [attempts, setAttempts] = useState<Readonly<Record<string, Attempt | null>>>({});
  const targets = faultTargets(state, chosen);

  const connect =
    (target: Partial<FaultTargets>) =>
    (fault: FaultSwitch): SwitchRow => {
      const key = JSON.stringify([fault.id, target]);
      const attempt = attempts[key] ?? null;
      const pending = attempt !== null && 'pending' in attempt ? attempt.pending : null;
      const note = (next: Attempt | null): void => setAttempts((known) => ({ ...known, [key]: next }));
      const send = async (changes: readonly FaultChange[]): Promise<void> => {
        if (fault.refusal !== null) return;
        // A fault can change the default target, which must not move away under the pointer.
        chooseTargets(target);
        for (const { name, input } of changes) {
          note({ pending: pendingTexts[name] ?? 'Switching…' });
          const answer = await bridge.request(name, input);
          if (!answer.ok) return note({ error: answer.error.message, wasOn: fault.isOn });
        }
        note(null);
      };
      const keep = (part: Partial<FaultValues>): FaultValues => {
        const faultValues = { ...fault.values, ...part };
        session.setState({ faultValues });
        return faultValues;
      };
      const cause = (part: Partial<FaultValues>): void => void send(fault.on(keep(part)));
      return {
        ...fault,
        pending,
        error: attempt !== null && 'error' in attempt && attempt.wasOn === fault.isOn ? attempt.error : null,
        flip: () => {
          if (pending === null) void send(flipOf(fault));
        },
        edit: fault.isOn ? cause : keep,
        cause,
      };
    };

  const { member, link, sender } = targets;
  const rows = {
    member: memberSwitches(state, member, values).map(connect({ member })),
    link: link === null ? [] : linkSwitches(state, link, values).map(connect({ link })),
    split: link === null ? [] : [splitSwitch(state, member, values)].map(connect({ member })),
    receiver: receiverSwitches(state, sender, values).map(connect({ sender })),
  };
  return { state, targets, rows };
}
