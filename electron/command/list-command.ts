/** `kapacitor-lab list`: lists every lab in the user's labs folder, newest first. */
import { listClusters } from '../host/cluster-list.ts';
import { command } from './command.ts';
import { jsonFlag } from './common-options.ts';
import { table } from './human.ts';
import type { Output } from './output.ts';

export const listCommand = command({
  name: 'list',
  words: '',
  text: 'List the labs on this computer.',
  options: { isJson: jsonFlag },
  run: (_order, { home, output }) => listLabs(home, output),
});

/** Returns the exit code. */
async function listLabs(home: string, output: Output): Promise<number> {
  const labs = await listClusters(home, []);
  for (const { name, dir, status, members } of labs) output.event({ event: 'lab', name, dir, status, members });
  output.text(
    labs.length === 0
      ? 'There is no lab yet. Start one with kapacitor-lab up.'
      : table(labs.map(({ name, dir, status, members }) => [name, status, `${members} members`, dir])),
  );
  return 0;
}
