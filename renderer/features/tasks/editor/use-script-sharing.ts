import { getCluster } from '../../../../member/api/routes/cluster.ts';
import { useLacks } from '../../../shared/app/lab-context.tsx';
import { useAnswering, useEachLive } from '../../../shared/api/use-live.ts';

/** True if all members that have answered have `share-script-handlers` in force. */
export function useScriptSharing(): boolean {
  const members = useAnswering();
  const read = useEachLive(useLacks('alerts') ? [] : members, getCluster(['shared-script-handlers']), {
    everyMs: 30_000,
  });
  const answers = [...read.values()].flatMap(({ value }) => value ?? []);
  return answers.length > 0 && answers.every((answer) => answer['shared-script-handlers'] !== undefined);
}
