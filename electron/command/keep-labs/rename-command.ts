/** `kapacitor-lab rename`: gives a stopped lab, and its folder, another name. */
import { join } from 'node:path';
import { connectionNames, renameLab } from '../../host/saved-labs.ts';
import { command } from '../command.ts';
import { jsonFlag } from '../arguments/common-options.ts';
import { exactWords } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

export const renameCommand = command({
  name: 'rename',
  synonyms: ['mv', 'move'],
  words: 'LAB NAME',
  text: 'Give a stopped lab another name.',
  options: { isJson: jsonFlag },
  read: (words) =>
    exactWords(words, ['name', 'to'], 'write it as kapacitor-lab rename LAB NAME; kapacitor-lab list shows the labs'),
  run: async ({ name, to }, { home, output }) => {
    const takenNames = await connectionNames(home);
    const renamed = await renameLab(home, name, to, takenNames);
    if (!renamed.ok) return refuse(renamed.error, output);

    output.event({ event: 'renamed', name, to, dir: join(home, to) });
    output.text(`Renamed ${name} to ${to}.`);
    return 0;
  },
});
