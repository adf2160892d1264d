import { join } from 'node:path';
import { err, ok } from '../../member/base/result.ts';
import { ConnectionBook } from '../connections/connection-book.ts';
import { memorySecrets } from '../connections/secrets/memory-secrets.ts';
import { renameLab } from '../host/saved-labs.ts';
import { command } from './command.ts';
import { jsonFlag } from './common-options.ts';
import { refuse } from './output.ts';

export const renameCommand = command({
  name: 'rename',
  words: 'LAB NAME',
  text: 'Give a stopped lab another name.',
  options: { isJson: jsonFlag },
  read: ([name, to, surplus]) =>
    name === undefined || to === undefined || surplus !== undefined
      ? err('write it as kapacitor-lab rename LAB NAME; kapacitor-lab list shows the labs')
      : ok({ name, to }),
  run: async ({ name, to }, { home, output }) => {
    const connections = await ConnectionBook.open(join(home, 'connections.json'), memorySecrets());
    const taken = connections.all.map((one) => one.name);
    const done = await renameLab(home, name, to, taken);
    if (!done.ok) return refuse(done.error, output);
    output.event({ event: 'renamed', name, to, dir: join(home, to) });
    output.text(`Renamed ${name} to ${to}.`);
    return 0;
  },
});
