/** Starts members on the stores of a standalone member and of a cluster that each release has stopped (testdata/README.md). */
import { chmodSync, copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { describe, expect, onTestFinished, test } from 'vitest';
import { MemberApi } from '../member/daemon/testing/member-api.ts';
import { useMembers } from '../member/daemon/testing/use-members.ts';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { storeFormat } from '../member/io/store/store-format.ts';
import { releasedConfig, releasedLogin } from './fixtures/released-stores.ts';

const members = useMembers();
const patience = { timeout: 120_000 };

/** The first release of each store format, and the last release. */
const releases = [
  { commit: 'ee50bb58', format: 1 },
  { commit: '72f10202', format: 2 },
  { commit: '28b38fac', format: 3 },
  { commit: '91995241', format: 4 },
  { commit: 'fefd653a', format: 5 },
  { commit: 'f8fa8d6c', format: 6 },
  { commit: 'a2607310', format: 6 },
];

/** Owners that start together, or are slow, may both send an event (rule D25). A standalone member may not. */
async function openReceiver({ allowsDuplicates }) {
  const told: string[] = [];
  const server = await standIn(({ path, body }) => {
    const { id, level, previousLevel } = JSON.parse(body);
    const line = `${path} ${id} ${level}, was ${previousLevel}`;
    if (!allowsDuplicates || !told.includes(line)) told.push(line);
    return { body: '' };
  });
  onTestFinished(() => server.close());
  return { told, url: server.url };
}

/** The members find each other at their stored addresses. All ports have five digits, so no byte of a store moves. */
function withPorts(store: Buffer, moves: ReadonlyMap<number, number>): Buffer {
  const moved = store
    .toString('latin1')
    .replace(/127\.0\.0\.1:(\d{5})/g, (_, port) => `127.0.0.1:${moves.get(Number(port)) ?? port}`);
  return Buffer.from(moved, 'latin1');
}

async function startOn(saved: string, { stoppedAt, ports }, receiverUrl: string): Promise<MemberApi[]> {
  const folders = await Promise.all(ports.map(() => members.folder(releasedConfig(receiverUrl))));
  const moves = new Map<number, number>();
  for (const [index, folder] of folders.entries()) {
    for (const service of ['api', 'gossip', 'rpc']) moves.set(ports[index][service], folder.ports[service]);
  }

  const starts = folders.map(async (folder, index) => {
    const store = gunzipSync(readFileSync(join(saved, `${index + 1}.db.gz`)));
    writeFileSync(join(folder.dir, 'data/kapacitor.db'), withPorts(store, moves));

    const savedUsers = join(saved, `${index + 1}.users.json`);
    const hasUsers = existsSync(savedUsers);
    if (hasUsers) {
      copyFileSync(savedUsers, join(folder.dir, 'data/users.json'));
      chmodSync(join(folder.dir, 'data/users.json'), 0o600);
    }

    // The member starts a minute after the release stopped, or the waiting alert would have expired.
    const clock = join(folder.dir, 'clock.mjs');
    const shiftMs = Date.parse(stoppedAt) + 60_000 - Date.now();
    writeFileSync(clock, `const { now } = Date;\nDate.now = () => now() + ${shiftMs};\n`);

    await members.start(folder, [], {
      NODE_OPTIONS: `--import=${pathToFileURL(clock).href}`,
      KAPACITOR_HTTP_AUTH_ENABLED: String(hasUsers),
    });
    return new MemberApi(folder.api.url, releasedLogin);
  });
  return Promise.all(starts);
}

test('each store format has a release', () => {
  const formats = Array.from({ length: storeFormat.version }, (_, index) => index + 1);
  expect([...new Set(releases.map(({ format }) => format))]).toEqual(formats);
});

describe.each(['standalone', 'cluster'])('a %s store', (kind) => {
  test.for(releases)('of $commit goes on where it stopped', { timeout: 400_000 }, async ({ commit, format }) => {
    const saved = join(import.meta.dirname, 'testdata', commit, kind);
    const record = JSON.parse(readFileSync(join(saved, 'record.json'), 'utf8'));
    const { told, url } = await openReceiver({ allowsDuplicates: kind === 'cluster' });
    const apis = await startOn(saved, record, url);
    const [first] = apis;

    for (const api of apis) {
      const formed = { 'cluster-id': record.clusterId, members: apis.map(() => ({ status: 'alive' })) };
      await expect.poll(() => api.get('/cluster'), patience).toMatchObject(formed);
    }

    for (const [path, answer] of Object.entries<object>(record.answers)) {
      const wanted = path.startsWith('/alerts/history') ? { entries: withoutMembers(answer.entries) } : answer;
      expect(await first.get(path)).toMatchObject(wanted);
    }

    const expected = ['/pager full CRITICAL, was OK'];
    await expect.poll(() => told, patience).toEqual(expected);

    // Silences, and what tasks remember, came with format 3.
    if (format >= 3) {
      const [silence] = record.answers['/alerts/silences'].silences;
      await first.delete(`/alerts/silences/${silence.id}`);
      expected.push('/chat muted CRITICAL, was OK');
    }
    await expect.poll(() => told, patience).toEqual(expected);

    // Host a is still critical, so it is no news. `slow` has had two of its three points.
    const timeNs = `${Date.parse(record.stoppedAt) + 60_000}000000`;
    const lines = ['cpu,host=a v=96', 'cpu,host=b v=1', 'streak,host=slow v=1'].map((line) => `${line} ${timeNs}`);
    await Promise.all(apis.map((api) => api.write(lines.join('\n'))));
    expected.push('/chat b OK, was WARNING');
    if (format >= 3) expected.push('/chat slow CRITICAL, was OK');
    await expect.poll(() => told.toSorted(), patience).toEqual(expected.toSorted());
  });
});

/** An entry names members by their addresses, which have moved. */
function withoutMembers(entries: readonly object[]): readonly object[] {
  return JSON.parse(JSON.stringify(entries, (key, value) => (key === 'member' ? undefined : value)));
}
