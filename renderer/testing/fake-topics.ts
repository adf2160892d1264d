/**
 * Fake topics and handlers for tests and demo scenes (`scenes.ts`). Like a real member, the fake API saves any changes,
 * but rejects them while an owner is down.
 */
import type { AlertRecord, HostState, TopicOwners } from '../../electron/contract/state.ts';
import { aHandledAlert, aTopic, idOf } from '../../electron/contract/testing/states.ts';
import type { HandlerSpec } from '../../member/alerts/model/event.ts';
import { FakeApiError, type FakeAnswers, type FakeRequest } from './fake-api.ts';
import { aTask } from './fake-tasks.ts';

export const fakeTopics: readonly TopicOwners[] = [
  aTopic({ topic: 'cpu-alerts', level: 'CRITICAL', owners: [idOf(2), idOf(3)], handlers: 3 }),
  aTopic({ topic: 'deploys', level: 'INFO', owners: [idOf(1), idOf(2)] }),
  aTopic({ topic: 'disk-alerts', owners: [idOf(1), idOf(3)] }),
  aTopic({ topic: 'hosts', owners: [idOf(3), idOf(1)] }),
  aTopic({ topic: 'on-call', level: 'CRITICAL', owners: [idOf(3), idOf(2)], handlers: 2 }),
];

/** Newest first. */
export function fakeEvents(now: number): AlertRecord[] {
  const event = (agoS: number, host: string, level: AlertRecord['level'], part: Partial<AlertRecord> = {}) =>
    aHandledAlert(now - agoS * 1_000, {
      key: `${host} ${agoS}`,
      event: `cpu_high:${host}`,
      level,
      facts: { name: 'cpu', duration: '0', tags: { host } },
      ...part,
    });
  return [
    event(12, 'web-03', 'CRITICAL'),
    event(12, 'web-03', 'CRITICAL', { topic: 'on-call', key: 'on-call web-03' }),
    event(17, 'web-03', 'WARNING'),
    event(157, 'web-05', 'OK'),
    event(242, 'web-05', 'CRITICAL'),
    event(242, 'web-05', 'CRITICAL', { topic: 'on-call', key: 'on-call web-05' }),
    event(287, 'web-05', 'WARNING'),
    event(557, 'web-02', 'OK'),
    event(632, 'web-02', 'WARNING'),
  ];
}

const handler = (
  topic: string,
  id: string,
  kind: string,
  options: HandlerSpec['options'],
  match = '',
): HandlerSpec => ({
  topic,
  id,
  kind,
  options,
  match,
});

const usualHandlers: readonly HandlerSpec[] = [
  handler('cpu-alerts', 'escalate', 'publish', { topics: ['on-call'] }, 'level() == CRITICAL'),
  handler('cpu-alerts', 'pager', 'post', { url: 'http://pager.example.com/pager' }),
  handler(
    'cpu-alerts',
    'slack-ops',
    'slack',
    { channel: '#ops', username: 'kapacitor', 'icon-emoji': ':fire:' },
    'level() > INFO AND "host" != \'web-02\'',
  ),
  handler('deploys', 'log', 'log', { path: '/var/log/deploys.log' }),
  handler('disk-alerts', 'slack-ops', 'slack', { channel: '#ops' }),
  handler('hosts', 'slack-hosts', 'slack', { channel: '#hosts' }),
  handler('on-call', 'mail-lead', 'smtp', { to: ['lead@example.com'] }),
  handler('on-call', 'pagerduty', 'pagerduty2', null),
];

const scripts: readonly (readonly [id: string, topic: string])[] = [
  ['cpu_high', 'cpu-alerts'],
  ['deadman_hosts', 'hosts'],
  ['disk_forecast', 'disk-alerts'],
];
const counts: Readonly<Record<string, number>> = { 'cpu-alerts': 19, deploys: 1, hosts: 2, 'on-call': 2 };

/** `downOwner` is the ID of a member that is dead. */
export function fakeTopicApi(downOwner: string | null = null): FakeAnswers {
  let handlers = [...usualHandlers];
  const place = ({ path }: FakeRequest) => {
    const [, , , topic = '', , id] = path.split('/').map(decodeURIComponent);
    return { topic, id };
  };
  const change = (request: FakeRequest, what: string, next: (topic: string, id: string | undefined) => void): void => {
    const { topic, id } = place(request);
    const owners = fakeTopics.find((one) => one.topic === topic)?.owners ?? [];
    if (downOwner !== null && owners.includes(downOwner)) {
      const reason = `could not verify liveness of topic owners: status of ${downOwner} is dead`;
      throw new FakeApiError(500, `failed to ${what} handler: ${reason}`);
    }
    next(topic, id);
  };
  const put = (topic: string, id: string | undefined, json: unknown): void => {
    const next = { ...(json as HandlerSpec), topic };
    handlers = [...handlers.filter((one) => one.topic !== topic || one.id !== (id ?? next.id)), next].toSorted((a, b) =>
      a.id.localeCompare(b.id),
    );
  };
  return {
    'GET /alerts/topics': () => ({
      topics: fakeTopics.map(({ topic, level }) => ({ id: topic, level, collected: counts[topic] ?? 0 })),
    }),
    'GET /alerts/topics/*': (request) => {
      const { topic } = place(request);
      return { topic, handlers: handlers.filter((one) => one.topic === topic) };
    },
    'POST /alerts/topics/*': (request) => change(request, 'create', (topic) => put(topic, undefined, request.json)),
    'PUT /alerts/topics/*': (request) => change(request, 'update', (topic, id) => put(topic, id, request.json)),
    'DELETE /alerts/topics/*': (request) =>
      change(request, 'delete', (topic, id) => {
        handlers = handlers.filter((one) => one.topic !== topic || one.id !== id);
      }),
    'GET /tasks': () => ({
      tasks: scripts.map(([id, topic]) =>
        aTask(id, { script: `stream\n    |from()\n    |alert()\n        .topic('${topic}')\n` }),
      ),
    }),
    'GET /templates': () => ({ templates: [] }),
  };
}

export function fakeTopicState(now: number): Pick<HostState, 'topics' | 'alerts'> {
  return { topics: [...fakeTopics], alerts: fakeEvents(now) };
}
