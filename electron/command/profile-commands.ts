/** Implements `kapacitor-lab save` and `kapacitor-lab open`. Both return the exit code. */
import { join } from 'node:path';
import { errorText } from '../../member/base/error-text.ts';
import type { ControlClient } from '../host/control/control-client.ts';
import { writeWhole } from '../lab/storage/lab-files.ts';
import { openProfile } from '../lab/profile/open-profile.ts';
import { ConnectionBook } from '../connections/connection-book.ts';
import { memorySecrets } from '../connections/secrets/memory-secrets.ts';
import { readGivenFile } from './given-file.ts';
import { refuse, type Output } from './output.ts';

export async function runSave(client: ControlClient, file: string, output: Output): Promise<number> {
  const profile = await client.bridge.request('lab.profile', null);
  if (!profile.ok) return refuse(profile.error.message, output);
  const { text, notes } = profile.value;
  const problem = await writeWhole(file, text).then(() => null, errorText);
  if (problem !== null) return refuse(`cannot write ${file}: ${problem}`, output);
  output.event({ event: 'saved', file, notes });
  output.text([`Saved ${file}.`, ...notes].join('\n'));
  return 0;
}

export async function runOpen(file: string, home: string, output: Output): Promise<number> {
  const text = readGivenFile(file, 'yaml');
  // A lab and a connection can't have the same name.
  const connections = await ConnectionBook.open(join(home, 'connections.json'), memorySecrets());
  const taken = connections.all.map(({ name }) => name);
  const opened = text.ok ? await openProfile({ name: file, text: text.value }, home, taken) : text;
  if (!opened.ok) return refuse(`cannot open ${file}: ${opened.error}`, output);
  const { name, dir } = opened.value;
  output.event({ event: 'opened', lab: name, dir });
  output.text(`Created the lab ${name}. All its alerts go to its inbox. Start it with: kapacitor-lab up ${name}`);
  return 0;
}
