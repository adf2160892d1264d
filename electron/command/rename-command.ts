import { join } from 'node:path';
import { connectionNames, renameLab } from '../host/saved-labs.ts';
import { command } from './command.ts';
import { jsonFlag } from './common-options.ts';
import { exactWords } from './options.ts';
import { refuse } from './output.ts';

export const renameCommand = command({
  name: 'rename',
  synonyms: ['mv', 'move'],
  words: 'LAB NAME',
  text: 'Give a stopped lab another name.',
  options: { isJson: jsonFlag },
  read: (words) =>
    exactWords(words, ['name', 'to'], 'write it as kapacitor-lab rename LAB NAME; kapacitor-lab list shows the labs'),
  run: async ({ name, to }, { home, output }) => {
    const done = await renameLab(home, name, to, await connectionNames(home));
    if (!done.ok) return refuse(done.error, output);
    output.event({ event: 'renamed', name, to, dir: join(home, to) });
    output.text(`Renamed ${name} to ${to}.`);
    return 0;
  },
});
