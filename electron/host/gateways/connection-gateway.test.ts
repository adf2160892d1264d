import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { ok } from '../../../member/base/errors/result.ts';
import type { Answer } from '../../contract/bridge.ts';
import { decode, encode } from '../../contract/codec.ts';
import type { ConnectionSettings } from '../../contract/connections.ts';
import { requests } from '../../contract/requests.ts';
import { aConnection } from '../../contract/testing/states.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { readMember } from '../../deploy/server/reached-member.ts';
import { fakeKapacitor } from '../../deploy/testing/fake-kapacitor.ts';
import { createHealthProbe } from '../../deploy/write/health.ts';
import { mergeLabChanges } from '../../deploy/lab/merge.ts';
import { prepareRollout } from '../../lab/prepare-rollout.ts';
import { shownChange } from '../../deploy/review.ts';
import { compareRemote } from '../../connections/remote-comparison.ts';
import { compareContents } from '../../deploy/align.ts';
import { holdLookups } from '../../connections/testing/held-lookup.ts';
import { someMember, type SomeMember } from '../../connections/testing/some-member.ts';
import { ConnectionGateway } from './connection-gateway.ts';

// Tests replace `prepareRollout`, because the real one needs a running lab.
vi.mock('../../lab/prepare-rollout.ts', { spy: true });
vi.mock('../../connections/remote-comparison.ts', { spy: true });

let folder = '';
let member: SomeMember;
const gateways: ConnectionGateway[] = [];

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'kl-gateway-'));
  member = await someMember('a', () => [member]);
});
afterEach(async () => {
  for (const gateway of gateways.splice(0)) await gateway.close();
  await member.stop();
  await rm(folder, { recursive: true });
});

/** Connects a page through a ConnectionGateway. Resolves as soon as the member responds, or is in the given state. */
async function page(
  part: Partial<ConnectionSettings>,
  process = 'running',
  onTrouble = (message: string): void => expect.unreachable(message),
) {
  const gateway = new ConnectionGateway({
    settings: aConnection({ urls: [member.url], ...part }),
    secrets: () => Promise.resolve({}),
    host: 'browser',
    version: '',
    changesFile: join(folder, 'changes.jsonl'),
    labOf: (name) => ({ name, dir: folder }),
    programs: { resources: '', jobs: '' },
    checksOutputs: true,
    onTrouble,
  });
  gateways.push(gateway);
  const waiting = new Map<number, (answer: Answer<unknown>) => void>();
  const connection = gateway.connect(
    (text) => {
      const message = decode(text) as { kind: string; id: number; answer: Answer<unknown> };
      if (message.kind === 'answer') waiting.get(message.id)?.(message.answer);
    },
    () => undefined,
  );
  expect(await gateway.store.until(({ members }) => members[0]?.process === process, 20_000)).toBe(true);
  let id = 0;
  const ask = (name: string, input: unknown): Promise<Answer<unknown>> =>
    new Promise((resolve) => {
      waiting.set(++id, resolve);
      connection.receive(encode({ kind: 'request', id, name, input }));
    });
  return { ask, gateway, leave: () => connection.close() };
}

const change = {
  member: '127.0.0.1',
  method: 'DELETE',
  path: '/tasks/cpu',
  body: null,
  command: 'kapacitor delete tasks cpu',
};

describe('a connection', () => {
  it("fails a page's read at once while it is lost, so that the page shows its last readings", async () => {
    holdLookups();
    const { ask } = await page({ urls: ['http://kapacitor-1.invalid:9092'] }, 'unreachable');

    const answer = await ask('api.read', { member: 'kapacitor-1', path: '/tasks' });
    expect(answer).toMatchObject({ ok: false, error: { code: 'unreachable' } });
  });

  it('refuses every call that changes something while it is read-only, also one sent by hand', async () => {
    const { ask } = await page({});
    const changing = Object.entries(requests).filter(([name, { changes }]) => changes && !name.startsWith('terminal.'));
    expect(changing.length).toBeGreaterThan(20);
    const codes: [string, string][] = [];
    for (const [name] of changing) {
      const answer = await ask(name, change);
      codes.push([name, answer.ok ? 'done' : answer.error.code]);
    }
    expect(codes).toEqual(changing.map(([name]) => [name, 'refused']));
    expect(member.asked.filter((request) => !request.startsWith('GET '))).toEqual([]);
  });

  it('changes production only if the name was typed, and records what was changed', async () => {
    const { ask } = await page({ isReadOnly: false });
    expect(await ask('api.change', change)).toMatchObject({ ok: false, error: { code: 'refused' } });
    expect(await ask('api.change', { ...change, confirmed: 'prod-us' })).toMatchObject({ ok: false });
    expect(member.asked.some((request) => request.startsWith('DELETE '))).toBe(false);

    expect(await ask('api.change', { ...change, confirmed: 'prod-eu' })).toMatchObject({ ok: true });
    expect(member.asked).toContain('DELETE /kapacitor/v1/tasks/cpu');
    expect(JSON.parse(await readFile(join(folder, 'changes.jsonl'), 'utf8'))).toMatchObject({
      cluster: 'prod-eu',
      member: '127.0.0.1',
      command: 'kapacitor delete tasks cpu',
      by: expect.stringContaining('@'),
      kind: 'task',
      id: 'cpu',
    });
  });

  it('makes a change that it cannot record, and says so', async () => {
    await mkdir(join(folder, 'changes.jsonl'));

    const onTrouble = vi.fn();
    const { ask } = await page({ isReadOnly: false }, 'running', onTrouble);
    const answer = await ask('api.change', { ...change, confirmed: 'prod-eu' });
    expect(answer).toMatchObject({ ok: true, value: { unrecorded: expect.any(String) } });
    expect(onTrouble).toHaveBeenCalledOnce();
  });
});

/** Prepares a rollout that adds one template to one member. */
async function pageWithRollout() {
  const target = await fakeKapacitor();
  onTestFinished(() => target.close());
  const api = retryingClient(target.url);
  if (!api.ok) throw new Error(api.error);
  const before = { templates: [], tasks: [], handlers: [], unreadable: [] };
  const lab = { ...before, templates: [{ id: 'limit', type: 'stream', script: 'stream|from()' }] };
  const members = [
    {
      name: 'a',
      api: api.value,
      before,
      health: createHealthProbe('a', api.value, Date.now),
      earlier: null,
      earlierTasks: new Map(),
    },
  ];
  const changes = mergeLabChanges({ copied: before, lab, members, logins: [] });
  vi.mocked(prepareRollout).mockResolvedValue(ok({ members, changes, record: async () => ok(undefined) }));
  const opened = await page({ isReadOnly: false, isProduction: false });
  await opened.gateway.store.until(() => opened.gateway.isKnown, 10_000);
  const items = changes.map(shownChange);
  return {
    ...opened,
    target,
    start: (watchMs: number) => opened.ask('rollout.start', { lab: 'copy', items, watchMs }),
  };
}

it('a comparison reports its progress, and stops reading when it is cancelled', async () => {
  const tasks = Array.from({ length: 300 }, (_, id) => [`/tasks/t${id}`, { id: `t${id}` }]);
  const large = await fakeKapacitor(Object.fromEntries(tasks));
  onTestFinished(() => large.close());
  const { ask } = await page({});
  const of = 'rollout.compare';
  vi.mocked(prepareRollout).mockImplementationOnce(({ work }) =>
    readMember({ name: 'a', api: retryingClient(large.url).value }, work),
  );
  let progress: Promise<unknown> | undefined;
  large.onRequest = (_method, path) => {
    if (path === '/tasks/t0') {
      progress = ask('work.progress', { of });
      void ask('work.cancel', { of });
    }
    return null;
  };
  expect(await ask(of, { lab: 'copy' })).toMatchObject({ error: { message: 'you cancelled the comparison' } });
  expect(await progress).toEqual(ok('a: Read 0 templates'));
  expect(large.asked.length).toBeLessThan(20);
});

describe('a running rollout', () => {
  it('keeps the connection open after the last page has left, until it ends', async () => {
    const { gateway, leave, start } = await pageWithRollout();
    await start(1_000);
    leave();
    expect(gateway.isKnown).toBe(true);
    await expect.poll(() => gateway.isKnown, { timeout: 10_000 }).toBe(false);
    expect(gateway.store.state.connection?.rollout?.status).toBe('done');
  });

  it('is rolled back before the app quits', async () => {
    const { gateway, target, start } = await pageWithRollout();
    await start(60_000);
    await expect.poll(() => target.definitions.size, { timeout: 10_000 }).toBe(1);
    await gateway.close();
    expect(target.definitions.size).toBe(0);
  });

  it('blocks a second rollout that starts at the same moment', async () => {
    const { start } = await pageWithRollout();
    expect(await Promise.all([start(60_000), start(60_000)])).toMatchObject([{ ok: true }, { ok: false }]);
  });
});

it("sends the login with a read that comes before the member's first probe has ended", async () => {
  const letThrough = holdLookups();
  const settings = { urls: [member.url.replace('127.0.0.1', 'localhost')], login: 'password', user: 'ops' } as const;
  const { ask } = await page(settings, 'starting');

  const answer = ask('api.read', { member: 'localhost #1', path: '/tasks/cpu' });
  await new Promise(setImmediate);
  letThrough();
  await answer;

  expect(member.asked).toContain('GET /kapacitor/v1/tasks/cpu');
  expect(member.anonymous).toEqual([]);
});

it('sends no read past a tunnel that is closed, although the address answers on this computer', async () => {
  const tunnel = { host: '127.0.0.1', port: 1, user: null, keyFile: null, hostKey: null };
  const { ask } = await page({ tunnel }, 'unreachable');

  expect(await ask('api.read', { member: '127.0.0.1', path: '/tasks' })).toMatchObject({
    error: { code: 'unreachable', message: '127.0.0.1 is not responding' },
  });
  expect(member.asked).toEqual([]);
});

it('compares only once the first member has listed the others', async () => {
  const all = [];
  all.push(await someMember('b', () => all), await someMember('c', () => all));
  for (const { stop } of all) onTestFinished(stop);
  vi.mocked(compareRemote).mockResolvedValueOnce(compareContents([], true));

  const letThrough = holdLookups();
  const urls = [all[0].url.replace('127.0.0.1', 'localhost')];
  const { ask } = await page({ urls }, 'starting');

  const answer = ask('align.compare', null);
  await new Promise(setImmediate);
  letThrough();
  await answer;

  const [{ reached, away }] = vi.mocked(compareRemote).mock.lastCall;
  expect([reached.length, away]).toEqual([2, []]);
});
