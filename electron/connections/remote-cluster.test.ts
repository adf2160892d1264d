import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { afterEach, describe, expect, it } from 'vitest';
import { StateStore } from '../watch/state-store.ts';
import type { HostState } from '../contract/state.ts';
import { connectionHost } from '../host/gateways/connection-gateway.ts';
import { RemoteCluster } from './remote-cluster.ts';
import { aConnection } from '../contract/testing/states.ts';
import { holdLookups } from './testing/held-lookup.ts';
import { someMember, type SomeMember } from './testing/some-member.ts';

const open: { close: () => void | Promise<void> }[] = [];
afterEach(async () => {
  for (const { close } of open.splice(0).toReversed()) await close();
});

async function member(id: string, others: (() => readonly SomeMember[]) | null): Promise<SomeMember> {
  const made = await someMember(id, others);
  open.push({ close: made.stop });
  return made;
}

function connect(...urls: string[]): StateStore {
  const settings = aConnection({ urls });
  const store = new StateStore(connectionHost(settings));
  const cluster = new RemoteCluster({ settings, secrets: {}, store, onNoticed: () => undefined });
  open.push({ close: () => cluster.close() });
  return store;
}

const processes = ({ members }: HostState): readonly string[] => members.map(({ process }) => process).toSorted();

describe('a remote cluster', () => {
  it('is found through one address, and shows a member that dies with its last values and the reason', async () => {
    const all: SomeMember[] = [];
    for (const id of ['a', 'b', 'c']) all.push(await member(id, () => all));
    const [first, second] = all;
    const store = connect(first?.url ?? '');
    expect(await store.until((state) => processes(state).join() === 'running,running,running', 20_000)).toBe(true);
    expect(await store.until(({ members }) => members.every(({ views }) => views.length === 3), 20_000)).toBe(true);

    open.splice(1, 1);
    await second?.stop();
    expect(await store.until((state) => processes(state).includes('unreachable'), 8_000)).toBe(true);
    const dead = store.state.members.find(({ process }) => process === 'unreachable');
    expect(dead).toMatchObject({ id: 'b', reason: expect.stringContaining('nothing is listening') });
    expect(dead?.views).toHaveLength(3);
    const reach = store.state.connection?.reach.find(({ member: name }) => name === dead?.name);
    expect(reach?.nextTryAt).toBeGreaterThan(Date.now());
  });

  it('still knows an original for one while it is lost', async () => {
    const original = await member('a', null);
    const store = connect(original.url);
    expect(await store.until(({ connection }) => connection?.lacks.includes('alerts') === true, 20_000)).toBe(true);

    await open.shift().close();
    expect(await store.until(({ connection }) => connection.reach[0].nextTryAt !== null, 20_000)).toBe(true);
    expect(store.state.connection.lacks).toEqual(['members', 'alerts']);
  });

  it('drops removed members, whether they are dead or their address was entered', async () => {
    const all: SomeMember[] = [];
    for (const id of ['a', 'b', 'dead']) all.push(await member(id, () => all));
    await open.pop()?.close();
    const store = connect(all[0]?.url ?? '');
    expect(
      await store.until(({ members }) => members.length === 3 && members.some(({ id }) => id === 'b'), 20_000),
    ).toBe(true);
    all.pop();
    all.shift();
    expect(await store.until(({ members }) => members.map(({ id }) => id).join() === 'b', 8_000)).toBe(true);
  });

  it('reaches all members again when it is opened a second time', async () => {
    const all: SomeMember[] = [];
    for (const id of ['a', 'b']) all.push(await member(id, () => all));
    const settings = aConnection({ urls: [all[0]?.url ?? ''] });
    const store = new StateStore(connectionHost(settings));
    for (let visit = 0; visit < 2; visit++) {
      const cluster = new RemoteCluster({
        settings,
        secrets: {},
        store,
        onNoticed: () => undefined,
      });
      open.push({ close: () => cluster.close() });
      await expect.poll(() => cluster.isKnown).toBe(true);
      expect(cluster.reached(() => undefined).reached).toHaveLength(2);
      cluster.close();
    }
  });

  it('sorts members by address, regardless of the order in which they list each other', async () => {
    const all: SomeMember[] = [];
    for (const id of ['a', 'b', 'c', 'd']) all.push(await member(id, () => all));
    all.sort((a, b) => Number(new URL(b.url).port) - Number(new URL(a.url).port));
    const store = connect(all.at(-1)?.url ?? '');
    expect(await store.until((state) => state.connection?.reach.length === 4, 20_000)).toBe(true);
    expect(store.state.connection?.reach.map(({ url }) => url)).toEqual(all.toReversed().map(({ url }) => url));
  });

  it('lists a member once, even if several addresses lead to it', async () => {
    const all: SomeMember[] = [];
    all.push(await member('a', () => all));
    const url = all[0]?.url ?? '';
    const store = connect(url, url.replace('127.0.0.1', 'localhost'));
    expect(await store.until(({ members }) => members.length === 1 && members[0]?.id === 'a', 20_000)).toBe(true);
  });

  it('keeps the address that the user gave, even if the listed one answers first', async () => {
    const all: SomeMember[] = [];
    all.push(await member('a', () => all), await member('b', () => all));
    const given = [all[0].url, all[1].url.replace('127.0.0.1', 'localhost')];
    const letThrough = holdLookups();
    const store = connect(...given);
    expect(await store.until(({ members }) => members.some(({ id }) => id === 'b'), 20_000)).toBe(true);
    letThrough();
    expect(await store.until(({ members }) => members.length === 2, 40_000)).toBe(true);
    expect(store.state.members.map(({ api }) => api)).toEqual(given);
  });

  it('can be made up of original Kapacitor servers, which have no member list', async () => {
    const originals = [await member('x', null), await member('y', null)];
    const store = connect(...originals.map(({ url }) => url));
    expect(await store.until((state) => processes(state).join() === 'running,running', 20_000)).toBe(true);
    expect(store.state.members.every(({ clusterState }) => clusterState === null)).toBe(true);
  });

  it('does not take a member for an original because its first list has failed', async () => {
    const only = await member('a', () => [only]);
    only.listFailures.push(502);

    const store = connect(only.url);
    const lacks = new Set<string>();
    store.watch(({ connection }) => connection.lacks.forEach((lack) => lacks.add(lack)));

    expect(await store.until(({ connection }) => connection.reach.some(({ isOurs }) => isOurs), 20_000)).toBe(true);
    expect([...lacks]).toEqual([]);
  });

  it('gets only GET requests', async () => {
    const all: SomeMember[] = [];
    all.push(await member('a', () => all));
    const store = connect(all[0]?.url ?? '');
    await store.until(({ members }) => members[0]?.id === 'a', 20_000);
    expect(all[0]?.asked.filter((request) => !request.startsWith('GET '))).toEqual([]);
  });
});

describe('an address at which several members answer', () => {
  /** Passes each request on to the member that `choose` returns. */
  async function balancer(choose: () => SomeMember): Promise<string> {
    const server = createServer((request, response) => {
      const passed = get(choose().url + request.url, { agent: false }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
      );
      passed.on('error', () => response.destroy());
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    open.push({ close: () => void server.close().closeAllConnections() });
    return `http://127.0.0.1:${server.address().port}`;
  }

  async function three(listed = (one: SomeMember) => one): Promise<SomeMember[]> {
    const all: SomeMember[] = [];
    for (const id of ['a', 'b', 'c']) all.push(await member(id, () => all.map(listed)));
    return all;
  }

  const found = ({ state }: StateStore) =>
    state.members.map(({ id, api, process }) => `${id} ${api} ${process}`).sort();
  const direct = (all: readonly SomeMember[]) => all.map(({ id, url }) => `${id} ${url} running`);

  it("is replaced by the members' own addresses, and never stands for a member", async () => {
    const all = await three();
    let turn = 0;
    const url = await balancer(() => all[turn++ % 3]);
    const store = connect(url);
    const ids = new Set();
    store.watch(({ members }) => members.forEach(({ api, id }) => api === url && id !== null && ids.add(id)));

    await expect.poll(() => found(store), { timeout: 20_000 }).toEqual(direct(all));
    expect([...ids]).toEqual([]);
  });

  it('is replaced when it first changes to another member, and no name changes its member', async () => {
    const all = await three();
    let [chosen] = all;
    const url = await balancer(() => chosen);
    const store = connect(url);
    const owners = new Map();
    store.watch(({ members }) => members.forEach(({ name, id }) => id !== null && owners.set(`${name} ${id}`, name)));
    await expect.poll(() => found(store), { timeout: 20_000 }).toEqual(direct(all).with(0, `a ${url} running`));

    chosen = all[1];
    await expect.poll(() => found(store), { timeout: 20_000 }).toEqual(direct(all));
    expect(new Set(owners.values()).size).toBe(owners.size);
  });

  it("is named as the cause if the members' own addresses can't be reached", async () => {
    const gone = await Promise.all(['a', 'b', 'c'].map((id) => someMember(id, null)));
    const all = await three((one) => gone.find(({ id }) => id === one.id));
    let turn = 0;
    const url = await balancer(() => all[turn++ % 3]);
    await Promise.all(gone.map(({ stop }) => stop()));

    const store = connect(url);
    await expect.poll(() => processes(store.state), { timeout: 20_000 }).toEqual(Array(3).fill('unreachable'));
    for (const { reason } of store.state.members) expect(reason).toMatch(/load balancer.*nothing is listening/);
  });
});
