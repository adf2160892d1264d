/** Backups of a real member, and what a member does with one that is not whole. */
import { existsSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { runWords } from '../../cli/testing/run-command.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const ids = Array.from({ length: 40 }, (_, i) => `task-${String(i).padStart(2, '0')}`);
let [folder, store, backup] = [undefined, '', Buffer.alloc(0)];

beforeAll(async () => {
  const started = await members.startNew();
  folder = started.folder;
  store = join(folder.dir, 'data', 'kapacitor.db');
  for (const [i, id] of ids.entries())
    await folder.api.define({ id, script: `// ${'x'.repeat(i * 300)}\nstream|from()` });
  await runWords(folder.api, ['backup', join(folder.dir, 'nightly.db')]);
  backup = readFileSync(join(folder.dir, 'nightly.db'));
  await started.member.end('SIGTERM');
});

/** Resolves to `whole`, or to the member's last words. */
async function startWith(bytes: Uint8Array): Promise<string> {
  writeFileSync(store, bytes);
  const member = await members.start(folder).catch((error) => error.message);
  if (typeof member === 'string') return member;
  const { tasks } = await folder.api.get('/tasks?fields=status');
  await member.end('SIGKILL');
  return tasks.map(({ id }) => id).join() === ids.join() ? 'whole' : `started with ${tasks.length} tasks`;
}

/** Each cut starts a member, so `npm run test:nightly` has the long run. */
const cuts = Number(process.env['BACKUP_CUTS'] ?? 20);
const refusal = /^the member ended with 1:\n.*run: the store \S+kapacitor\.db is damaged: .*\. Copy a backup/s;

test(
  `a backup that is cut at ${cuts} random lengths opens whole, or is refused with a message`,
  { timeout: 1_200_000 },
  async () => {
    const lengths = await fc.sample(fc.noBias(fc.nat(backup.length - 1)), { numRuns: cuts, seed: 1 });
    for (const length of [...lengths, 0, 100, 8_192, backup.length - 4_096, backup.length - 1]) {
      const outcome = await startWith(backup.subarray(0, length));
      expect(outcome === 'whole' || refusal.test(outcome), `${length} bytes: ${outcome}`).toBe(true);
      expect(outcome === 'whole' || statSync(store).size === length).toBe(true);
    }
    expect(await startWith(backup)).toBe('whole');
  },
);

test('an empty store starts no new member, but a missing one does', async () => {
  expect(await startWith(new Uint8Array())).toContain('is damaged: it is empty');
  rmSync(store);
  const member = await members.start(folder);
  expect((await folder.api.get('/tasks')).tasks).toEqual([]);
  await member.end('SIGKILL');
});

test('kapacitor backup replaces a file only with a whole store, and writes through a link', async () => {
  let [body, announced] = [backup, backup.length];
  const server = createServer((_request, response) => {
    response.writeHead(200, { 'content-length': announced, connection: 'close' }).end(body);
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const [file, link] = [join(folder.dir, 'last.db'), join(folder.dir, 'link.db')];
  const download = (path: string) => runWords({ url: `http://127.0.0.1:${server.address().port}` }, ['backup', path]);
  writeFileSync(file, 'last night');
  const failures = [
    [backup.subarray(0, 20_000), backup.length, 'interrupted'],
    [backup.subarray(0, 20_000), 20_000, 'cut short'],
    [Buffer.from(backup).fill(0, 20_000, 40_000), backup.length, 'unreadable'],
    [Buffer.from('<html>'.repeat(100)), 600, 'does not begin like a store'],
    [Buffer.alloc(0), 0, 'empty'],
  ];
  for (const failure of failures) {
    [body, announced] = failure;
    await expect(download(file)).rejects.toThrow(failure[2]);
    expect(readFileSync(file, 'utf8')).toBe('last night');
  }
  [body, announced] = [backup, backup.length];
  symlinkSync(file, link);
  await download(link);
  expect(readFileSync(file).equals(backup)).toBe(true);
  await expect(download(join(folder.dir, 'missing', 'x.db'))).rejects.toThrow('cannot write');
  expect([existsSync(link), readdirSync(folder.dir).filter((name) => name.endsWith('.part'))]).toEqual([true, []]);
});
