/** `kapacitor-lab rename` and `kapacitor-lab delete`. Both return the exit code. */
import { join } from 'node:path';
import { deleteLab, obstacleFor, renameLab } from '../host/saved-labs.ts';
import { ConnectionBook } from '../connections/connection-book.ts';
import { memorySecrets } from '../connections/secrets/memory-secrets.ts';
import { refuse, type Output } from './output.ts';
import { ask } from './questions.ts';

export async function runRename(name: string, to: string, home: string, output: Output): Promise<number> {
  const connections = await ConnectionBook.open(join(home, 'connections.json'), memorySecrets());
  const taken = connections.all.map((one) => one.name);
  const done = await renameLab(home, name, to, taken);
  if (!done.ok) return refuse(done.error, output);
  output.event({ event: 'renamed', name, to, dir: join(home, to) });
  output.text(`Renamed ${name} to ${to}.`);
  return 0;
}

export async function runDelete(name: string, isSure: boolean, home: string, output: Output): Promise<number> {
  const obstacle = await obstacleFor(home, name);
  if (obstacle !== null) return refuse(obstacle, output);
  const question = `Delete ${name}, with its tasks, handlers and history? A project's folder stays. [y/N] `;
  if (!isSure && !/^y(es)?$/i.test((await ask(question)).trim())) return refuse('nothing was deleted', output);
  const done = await deleteLab(home, name);
  if (!done.ok) return refuse(done.error, output);
  output.event({ event: 'deleted', name });
  output.text(`Deleted ${name}.`);
  return 0;
}
