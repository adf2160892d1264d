/** Tests where points go that arrive without a retention policy. */
import { createSocket } from 'node:dgram';
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { freePorts } from '../../io/testing/free-ports.ts';
import { until } from '../../io/testing/until.ts';
import type { MemberApi } from '../testing/member-api.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const counting = "stream|from().measurement('m').groupBy('way')|stateCount(lambda: TRUE).as('n')|httpOut('out')";
const readers = { autogen: ['autogen'], empty: [''], both: ['', 'autogen'], week: ['week'] };

async function defineReaders(api: MemberApi): Promise<void> {
  for (const [id, policies] of Object.entries(readers))
    await api.define({ id, script: counting, dbrps: policies.map((rp) => ({ db: 'd', rp })) });
}

/** How many points the task has got by each way. */
async function countsOf(api: MemberApi, task: string): Promise<Record<string, number>> {
  const { series } = await api.get(`/tasks/${task}/out`);
  return Object.fromEntries(
    (series ?? []).map(({ tags, columns, values }) => [tags.way, values[0][columns.indexOf('n')]]),
  );
}

async function post(api: MemberApi, path: string, way: string): Promise<void> {
  const { status } = await fetch(new URL(path, api.url), { method: 'POST', body: `m,way=${way} value=1` });
  expect(status).toBe(204);
}

test('by every way in, they reach the readers of autogen and of the empty policy once', async () => {
  const [udp = 0, graphite = 0] = await freePorts(2);
  const { api } = await members.startNew(`
    [[udp]]\nenabled = true\nbind-address = "127.0.0.1:${udp}"\ndatabase = "d"
    [[graphite]]\nenabled = true\nbind-address = "127.0.0.1:${graphite}"\ndatabase = "d"\nprotocol = "udp"
    templates = ["measurement.way"]`);
  await defineReaders(api);

  await post(api, '/write?db=d', 'plain');
  await post(api, '/kapacitor/v1/write?db=d&rp=', 'prefixed');
  await post(api, '/write?db=d&rp=autogen', 'named');
  const socket = createSocket('udp4');
  onTestFinished(() => void socket.close());
  socket.send('m,way=udp value=1', udp, '127.0.0.1');
  socket.send('m.graphite 1\n', graphite, '127.0.0.1');
  await until(
    () => countsOf(api, 'empty'),
    (counts) => 'udp' in counts && 'graphite' in counts,
  );

  const unnamed = { plain: 1, prefixed: 1, udp: 1, graphite: 1 };
  expect(await countsOf(api, 'empty')).toEqual(unnamed);
  expect(await countsOf(api, 'autogen')).toEqual({ ...unnamed, named: 1 });
  expect(await countsOf(api, 'both')).toEqual({ ...unnamed, named: 1 });
  expect(await countsOf(api, 'week')).toEqual({});
  expect(await api.text('/cluster')).not.toContain('no task reads');
});

test('default-retention-policy names another policy, which alone gets them', async () => {
  const folder = await members.folder();
  writeFileSync(folder.config, `default-retention-policy = "week"\n${readFileSync(folder.config, 'utf8')}`);
  await members.start(folder);
  await defineReaders(folder.api);

  await post(folder.api, '/write?db=d', 'plain');
  const counts = await Promise.all(Object.keys(readers).map((task) => countsOf(folder.api, task)));
  expect(counts).toEqual([{}, {}, {}, { plain: 1 }]);
});

test.for(['autogen', 'empty', 'both'])('a recording for the disabled task %s has each of them once', async (task) => {
  const { api } = await members.startNew();
  const dbrps = readers[task].map((rp) => ({ db: 'd', rp }));
  await api.define({ id: task, script: counting, dbrps, status: 'disabled' });
  await api.post('/recordings/stream', { id: 'r', task, stop: '2100-01-01T00:00:00Z' });

  await post(api, '/write?db=d', 'plain');
  await api.write('m value=1 4200000000', { rp: '', precision: 's' });
  await api.ended('/recordings/r');
  expect(await api.get('/recordings/r/data')).toMatchObject({ points: 1 });
});
