import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ping } from '../../member/api/routes/server.ts';
import { ok } from '../../member/base/errors/result.ts';
import { aConnection } from '../contract/testing/states.ts';
import { connectionHost } from '../host/gateways/connection-gateway.ts';
import { StateStore } from '../watch/state-store.ts';
import { reachAllMembers } from './all-members.ts';
import { ConnectionRegistry, readConnections } from './connection-registry.ts';
import { fromAnyMember } from './read-connection.ts';
import { RemoteCluster } from './remote-cluster.ts';
import { memorySecrets } from './secrets/memory-secrets.ts';
import { someMember } from './testing/some-member.ts';

const optionsFor = (settings) => ({ settings, secrets: {}, store: new StateStore(connectionHost(settings)) });

function nextFound(options) {
  let cluster;
  return new Promise((resolve) => {
    cluster = new RemoteCluster({ ...options, onNoticed: () => undefined, onFound: resolve });
  }).finally(() => cluster.close());
}

/** Three members were found through `a`. Since then, `a` has died and `b` has been removed. */
async function later() {
  const all = [];
  for (const id of ['a', 'b', 'c']) all.push(await someMember(id, () => all));
  const [a, b, c] = all;
  onTestFinished(() => Promise.all([b.stop(), c.stop()]));
  const settings = aConnection({ urls: [a.url] });
  const found = await nextFound(optionsFor(settings));
  await a.stop();
  all.splice(1, 1);
  return { settings: { ...settings, found: found.toSorted((x, y) => x.id.localeCompare(y.id)) }, c };
}

test('a cluster is reached without its entered member, but not through one that has left', async () => {
  const { settings, c } = await later();
  const options = optionsFor(settings);
  expect((await nextFound(options)).map(({ id }) => id)).toEqual(['a', 'c']);
  expect(options.store.state.members).toMatchObject([
    { id: 'a', process: 'unreachable' },
    { id: 'c', process: 'running' },
  ]);
  expect(
    await fromAnyMember(settings, {}, async (api) =>
      (await api.send(ping)).ok ? ok(api.shown) : { ok: false, error: 'down' },
    ),
  ).toEqual(ok(c.url));
});

test('a deploy still needs --skip-unreachable', async () => {
  const { settings, c } = await later();
  expect((await reachAllMembers(optionsFor(settings), () => undefined, false)).error).toContain('--skip-unreachable');
  const { value } = await reachAllMembers(optionsFor(settings), () => undefined, true);
  value.close();
  expect(value.reached.map(({ name }) => name)).toEqual([c.api]);
});

const settings = aConnection({ urls: ['http://127.0.0.1:1'] });
const found = [{ url: 'http://127.0.0.1:2', id: 'b', clusterId: 'one', via: settings.urls[0] }];

function aHome() {
  const home = mkdtempSync(join(tmpdir(), 'kl-found-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const open = () => ConnectionRegistry.open(join(home, 'connections.json'), memorySecrets());
  return { open, file: join(home, 'found-members.json') };
}

test('they outlast a restart and a new name, but not a new address', async () => {
  const { open } = aHome();
  const book = await open();
  await book.save(settings, {});
  await book.remember(settings, found);
  await book.save({ ...settings, name: 'eu' }, {}, settings.name);
  expect((await open()).find('eu').found).toEqual(found);
  await book.save({ ...book.find('eu'), urls: ['http://127.0.0.1:3'] }, {}, 'eu');
  await book.save({ ...settings, name: 'eu' }, {}, 'eu');
  expect((await open()).find('eu').found).toBeUndefined();
});

test('no page, export or import carries them', async () => {
  const book = await aHome().open();
  await book.save({ ...settings, found }, {});
  expect(book.find(settings.name)).toEqual(settings);
  await book.remember(settings, found);
  expect(book.export([settings.name])).not.toContain(found[0].url);
  expect(readConnections(JSON.stringify({ version: 1, connections: [{ ...settings, found }] })).ok).toBe(false);
});

test.for([
  ['{"version":2}', false],
  ['{"vers', true],
])('the file %s is replaced: %s', async ([text, isReplaced]) => {
  const { open, file } = aHome();
  writeFileSync(file, text);
  await (await open()).remember(settings, found);
  expect(readFileSync(file, 'utf8') !== text).toBe(isReplaced);
});
