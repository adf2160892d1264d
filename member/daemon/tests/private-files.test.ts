/** Tests that other users of the computer can't read anything that a member writes. */
import { chmodSync, lstatSync, readdirSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const hasModes = process.platform !== 'win32';

/** Names and modes of a folder and everything in it. */
function modesBelow(folder: string): Readonly<Record<string, string>> {
  const modes: Record<string, string> = { '.': modeOf(folder) };
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    modes[name] = modeOf(join(folder, name));
  return modes;
}

function modeOf(path: string): string {
  const stats = lstatSync(path);
  return `${stats.isDirectory() ? 'folder' : 'file'} ${(stats.mode & 0o777).toString(8)}`;
}

test.runIf(hasModes)(
  'only the owner can read what a member writes, including files from earlier versions',
  async () => {
    const folder = await members.folder();
    const data = join(folder.dir, 'data');
    const args = ['-log-file', join(data, 'kapacitord.log')];
    const member = await members.start(folder, args);
    const script = "stream\n    |from()\n    |httpOut('out')\n";
    const dbrps = [{ db: 'd', rp: 'autogen' }];
    await folder.api.post('/tasks', { id: 't', type: 'stream', dbrps, script, status: 'enabled' });
    await folder.api.post('/recordings/stream', { id: 'r', task: 't', stop: '2099-01-01T00:00:00Z' });
    await until(() => readdirSync(join(data, 'replay')).includes('r.srpl'));
    const written = modesBelow(data);
    expect(Object.keys(written)).toEqual(
      expect.arrayContaining(['kapacitor.db', 'kapacitor.db-lock', 'kapacitor.db.owner', 'kapacitord.log', 'replay']),
    );
    expect(new Set(Object.values(written))).toEqual(new Set(['folder 700', 'file 600']));
    await member.end('SIGTERM');
    for (const [name, mode] of Object.entries(written))
      chmodSync(join(data, name), mode.startsWith('folder') ? 0o755 : 0o644);
    await members.start(folder, args);
    expect(new Set(Object.values(modesBelow(data)))).toEqual(new Set(['folder 700', 'file 600']));
  },
);

test('a backup leaves no copy if its reader disconnects', async () => {
  const { folder } = await members.startNew();
  const answer = await new Promise<IncomingMessage>((resolve) =>
    get(`http://127.0.0.1:${folder.ports.api}/kapacitor/v1/storage/backup`, resolve),
  );
  answer.destroy();
  await new Promise((resolve) => answer.once('close', resolve));
  expect(readdirSync(join(folder.dir, 'data', 'kapacitor.db.backups'))).toEqual([]);
  expect((await folder.api.ask('GET', '/ping')).status).toBe(204);
});
