import { createServer, type Server, type ServerResponse } from 'node:http';
import { once } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ClusterTopics, ClusterView } from '../../member/api/cluster-routes.ts';
import type { StampedObservation } from '../../member/base/cores/observation.ts';
import { hostState, labMemberState } from '../testing/states.ts';
import { ClusterWatch } from './cluster-watch.ts';
import { StateStore } from './state-store.ts';

const credentials = `Basic ${Buffer.from('reader:secret').toString('base64')}`;
const other = { gossip: '', rpc: '', api: '', roles: ['worker'], incarnation: 3, since: '2026-01-01T00:00:00Z' };
const view: ClusterView = {
  state: 'initialized',
  'cluster-id': 'cluster',
  'member-id': 'id-1',
  members: [{ ...other, id: 'id-2', status: 'dead' }],
};
const topics: ClusterTopics = {
  topics: [
    { topic: 'cpu', level: 'CRITICAL', owners: [{ id: 'id-1', rank: 0, status: 'alive' }], pending: 1, handlers: 2 },
  ],
};
const event = { topic: 'cpu', event: 'web-03', level: 'CRITICAL', eventTime: '2026-01-01T00:00:00Z', key: 'key' };
const observation: StampedObservation = {
  seq: 1,
  run: 'run',
  at: 1_000,
  observer: 'id-1',
  kind: 'published',
  task: 'cpu_high',
  name: 'cpu',
  duration: '0',
  tags: {},
  owners: ['id-1'],
  ...event,
};

let server: Server;
let url = '';
/**
 * Requests for the member list that are still waiting for a response. Null means that requests are answered
 * immediately.
 */
let held: ServerResponse[] | null = null;
let answers = { view, topics };
let told: string[] = [];
let store: StateStore;
let watch: ClusterWatch;

beforeEach(async () => {
  held = null;
  answers = { view, topics };
  told = [];
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  server = createServer((request, response) => {
    if (request.headers.authorization !== credentials) response.writeHead(401).end('{}');
    else if (request.url === '/kapacitor/v1/cluster') {
      if (held === null) response.end(JSON.stringify(answers.view));
      else held.push(response);
      server.emit('asked');
    } else if (request.url === '/kapacitor/v1/cluster/topics') response.end(JSON.stringify(answers.topics));
    else if (request.url?.startsWith('/kapacitor/v1/cluster/observations') === true)
      response.write(`${JSON.stringify(observation)}\n`);
    else response.writeHead(404).end('{}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  url = `http://reader:secret@127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`;
  const unknown = labMemberState(1, { id: 'id-1', clusterState: null, clusterId: null, views: [], seenAt: null });
  store = new StateStore(hostState({ members: [unknown], topics: [], alerts: [] }));
  watch = new ClusterWatch({
    store,
    delayPerMemberMs: () => 2_000,
    canAnswer: () => true,
    causeOf: () => null,
    onObservations: () => undefined,
    onAlerts: (alerts) => told.push(...alerts.map((alert) => alert.event)),
  });
});

afterEach(async () => {
  watch.dispose();
  vi.useRealTimers();
  server.closeAllConnections();
  server.close();
  await once(server, 'close');
});

test('an address with credentials is enough to see members, topics and alerts', async () => {
  watch.open({ name: 'kapacitor-1', url });
  const isSeen = await store.until(
    ({ members, topics, alerts }) => members[0]?.seenAt !== null && topics.length > 0 && alerts.length > 0,
    10_000,
  );
  expect(isSeen).toBe(true);
  const { members, topics: seen, alerts } = store.state;
  expect(members[0]).toMatchObject({ clusterId: 'cluster', views: [{ member: 'id-2', status: 'dead' }] });
  expect(seen).toEqual([{ topic: 'cpu', level: 'CRITICAL', owners: ['id-1'], pending: 1, handlers: 2 }]);
  expect(alerts).toMatchObject([{ event: 'web-03', task: 'cpu_high', owners: ['kapacitor-1'] }]);
});

test('readNow waits for the request in progress, so that a member does not seem to be alone before it has answered', async () => {
  const waiting: ServerResponse[] = [];
  held = waiting;
  const asked = once(server, 'asked');
  watch.open({ name: 'kapacitor-1', url });
  await asked;
  let isRead = false;
  const read = watch.readNow().then(() => {
    isRead = true;
  });
  // These requests are only a delay. If `readNow` did not wait for the member list, it would finish during this loop.
  for (let i = 0; i < 5; i++) await fetch(url.replace('reader:secret@', ''));
  expect(isRead).toBe(false);
  held = null;
  for (const response of waiting) response.end(JSON.stringify(view));
  await read;
  expect(store.state.members[0]?.clusterState).toBe('initialized');
});

test('shows the new owners before it shows that a newcomer can own topics', async () => {
  const viewWith = (mayOwn) => ({ ...view, members: [{ ...other, id: 'id-2', status: 'alive', 'may-own': mayOwn }] });
  answers.view = viewWith(false);
  watch.open({ name: 'kapacitor-1', url });
  await watch.readNow();
  expect(store.state.members[0].candidates).toEqual([]);
  const shown = new Set();
  store.watch((state) => {
    if (state.members[0].candidates.length > 0) shown.add(state.topics[0].owners.join());
  });
  const owners = [{ id: 'id-2', rank: 0, status: 'alive' }];
  answers = { view: viewWith(true), topics: { topics: [{ ...topics.topics[0], owners }] } };
  // The first reading may have begun before the change.
  await watch.readNow();
  await watch.readNow();
  expect([...shown]).toEqual(['id-2']);
});

test('during a flood, only the alerts that are still listed are passed on, and the last ones when watching ends', () => {
  let count = 0;
  const deliverAndRefresh = (alerts: number): void => {
    for (const end = count + alerts; count < end; count++) {
      const time = new Date(count).toISOString();
      watch.delivered({ topic: 'cpu', event: `${count}`, time, level: 'OK', member: null, at: count, path: '/t/cpu' });
    }
    vi.advanceTimersToNextTimer();
  };
  deliverAndRefresh(2);
  expect(told).toEqual(['0', '1']);
  for (let round = 0; round < 5; round++) deliverAndRefresh(400);
  expect(told).toHaveLength(2);
  watch.dispose();
  expect([told.length, told[2], told.at(-1)]).toEqual([1_002, '1002', '2001']);
});
