/** `kapacitor-lab list`: lists every lab in the user's labs folder, newest first. */
import { listClusters } from '../host/cluster-list.ts';
import { table } from './human.ts';
import type { Output } from './output.ts';

/** Returns the exit code. */
export async function listLabs(home: string, output: Output): Promise<number> {
  const labs = await listClusters(home, []);
  for (const { name, dir, status, members } of labs) output.event({ event: 'lab', name, dir, status, members });
  output.text(
    labs.length === 0
      ? 'There is no lab yet. Start one with kapacitor-lab up.'
      : table(labs.map(({ name, dir, status, members }) => [name, status, `${members} members`, dir])),
  );
  return 0;
}
