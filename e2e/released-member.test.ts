/** Starts a real member on the data that each release wrote (testdata/README.md). */
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { useMembers } from '../member/daemon/testing/use-members.ts';
import { openStore } from '../member/io/store/lmdb-store.ts';
import { until } from '../member/io/testing/until.ts';

const members = useMembers();
/** After a restart, the next retry can be a minute away. */
const retryLimitMs = 120_000;

async function receiver() {
  const received: string[] = [];
  const server = createServer((request, response) => {
    void json(request).then((body) => {
      const { message, previousLevel } = body as Record<string, string>;
      received.push(`${request.url} ${message}, was ${previousLevel}`);
      response.end();
    });
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const sections = ['chat', 'pager'].map((name) => `[[httppost]]\nendpoint = "${name}"\nurl = "${url}/${name}"\n`);
  return { received, config: `[alert]\nhandler-retry-for = "10m"\n${sections.join('')}` };
}

test.each(['ee50bb58', '5304132d', '91995241', 'fefd653a'])(
  'a member goes on where release %s stopped',
  { timeout: 2 * retryLimitMs },
  async (release) => {
    const saved = join(import.meta.dirname, 'testdata', release, 'member');
    const { stoppedAt, answers } = JSON.parse(readFileSync(join(saved, 'answers.json'), 'utf8'));
    const { received, config } = await receiver();
    const folder = await members.folder(config);
    writeFileSync(join(folder.dir, 'data/kapacitor.db'), gunzipSync(readFileSync(join(saved, 'kapacitor.db.gz'))));
    cpSync(join(saved, 'replay'), join(folder.dir, 'data/replay'), { recursive: true });
    // The member starts a minute after the release stopped, or the waiting alert would have expired.
    const clock = join(folder.dir, 'clock.mjs');
    const shiftMs = Date.parse(stoppedAt) + 60_000 - Date.now();
    writeFileSync(clock, `const { now } = Date;\nDate.now = () => now() + ${shiftMs};\n`);
    await members.start(folder, [], { NODE_OPTIONS: `--import=${pathToFileURL(clock).href}` });

    for (const [path, answer] of Object.entries<object>(answers))
      expect(await folder.api.get(path)).toMatchObject(answer);
    expect(await folder.api.text('/recordings/stream/data')).toContain('cpu,host=a v=95');
    expect(await folder.api.text('/recordings/batch/data')).toContain('95.5');

    // Host a is still critical, so only b's recovery is news.
    await folder.api.write('cpu,host=a v=96\ncpu,host=b v=1');
    await until(
      () => received.length,
      (count) => count >= 2,
      retryLimitMs,
    );
    expect(received.toSorted()).toEqual([
      '/chat b im Büro is OK, was WARNING',
      '/pager full im Büro is CRITICAL, was OK',
    ]);
  },
);

test('a member does not start on a newer store', async () => {
  const folder = await members.folder();
  const store = openStore(join(folder.dir, 'data/kapacitor.db'));
  if (!store.ok) throw new Error(store.error);
  await store.value.commit({ durability: 'sync', writes: [{ table: 'store', key: 'format', value: 99 }] });
  await store.value.close();
  await expect(members.start(folder)).rejects.toThrow('was written by a newer version of Kapacitor Lab (format 99;');
});
