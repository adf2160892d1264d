/** Faults of the inbox, of clocks and of data, and stirs on the in-memory cluster. They change only the state. */
import { isInboxFault } from '../../electron/contract/inbox-faults.ts';
import type { HostCalls } from '../../electron/contract/requests.ts';
import type { StirRun } from '../../electron/contract/stir.ts';
import type { FakeCluster } from './fake-cluster.ts';

export function faultAnswers(
  cluster: () => FakeCluster,
): Pick<HostCalls, 'faults.inbox' | 'faults.member' | 'stir.run' | 'stir.stop'> {
  return {
    'faults.inbox': async ({ member, fault }) => {
      const { state, now: since } = cluster();
      const members = member === null ? [] : [member];
      const added = fault === null ? [] : [{ ...fault, id: fault.kind, members, since }];
      cluster().set({ part: 'faults', value: [...state.faults.filter(({ kind }) => !isInboxFault(kind)), ...added] });
      return null;
    },
    'faults.member': async ({ member, change }) => {
      const { state, now: since } = cluster();
      const fault =
        'isDataCut' in change
          ? ({ kind: 'no-data' } as const)
          : ({ kind: 'clock', aheadMs: change.clockAheadMs } as const);
      const id = `${fault.kind}:${member}`;
      const added = Object.values(change).some(Boolean) ? [{ ...fault, id, members: [member], since }] : [];
      cluster().set({ part: 'faults', value: [...state.faults.filter((one) => one.id !== id), ...added] });
      return null;
    },
    'stir.run': async ({ seed }) => {
      const verdict = { changes: 36, deliveries: 39, repeats: 3, violations: [] };
      const value: StirRun = { seed, startedAt: cluster().now, phase: 'over', steps: [], verdict, error: null };
      cluster().set({ part: 'stir', value });
      return value;
    },
    'stir.stop': async () => {
      cluster().set({ part: 'stir', value: null });
      return null;
    },
  };
}
