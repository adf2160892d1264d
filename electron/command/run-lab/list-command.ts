/** `kapacitor-lab list`: lists the labs in the home folder. */
import { listClusters } from '../../host/cluster-list.ts';
import { command } from '../command.ts';
import { jsonFlag } from '../arguments/common-options.ts';
import { table } from '../output/human.ts';

export const listCommand = command({
  name: 'list',
  synonyms: ['ls', 'ps'],
  words: '',
  text: 'List the labs on this computer.',
  options: { isJson: jsonFlag },
  run: async (_order, { home, output }) => {
    const labs = await listClusters(home, []);
    for (const { name, dir, status, members } of labs) output.event({ event: 'lab', name, dir, status, members });

    const rows = labs.map(({ name, dir, status, members }) => {
      const size = members === 1 ? '1 member' : `${members} members`;
      return [name, status, size, dir];
    });
    output.block(rows.length === 0 ? 'There is no lab yet. Start one with kapacitor-lab up.' : table(rows));
    return 0;
  },
});
