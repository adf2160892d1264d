/** The routes and the commands that list or show something. A larger size has more items, and as many requests. */
import { dbrps, type Setting, type WideCase } from './case.ts';
import { bodiesOf, percent, type Report } from './points.ts';

const rule = `var limit = 90.0\nstream|from().measurement('m').groupBy('host')|alert().crit(lambda: "v" > limit).topic('t')`;

/** Adds items, so that the server has `count` of them for each unit of size. */
type Stock = (setting: Setting) => Promise<void>;

function each(count: number, add: (setting: Setting, id: string) => Promise<unknown>): Stock {
  const made = new WeakMap<object, number>();
  return async (setting) => {
    const wanted = Math.ceil(count * setting.scale);
    for (let index = made.get(setting.subject) ?? 0; index < wanted; index++) await add(setting, `item-${index}`);
    made.set(setting.subject, wanted);
  };
}

/** One task, which gets a point from each of `hosts` hosts. */
function written(hosts: number, script: string): Stock {
  const task = { id: 'one', type: 'stream', dbrps, script, status: 'enabled' };
  const defined = new WeakSet<object>();
  return async ({ subject, scale, seed }) => {
    if (!defined.has(subject)) await subject.call('POST', '/tasks', task);
    defined.add(subject);

    const line = ({ host, second, draw }: Report) =>
      `m${host % 10},host=h${host} v=${percent(draw)},n=${host}i ${second}`;
    for (const body of bodiesOf({ hosts, rounds: 1, linesPerRequest: 1_000, line }, scale, seed))
      await subject.write(body);
  };
}

const tasks = each(20, ({ subject }, id) =>
  subject.call('POST', '/tasks', { id, type: 'stream', dbrps, script: rule, status: 'enabled' }),
);
const templates = each(20, ({ subject }, id) =>
  subject.call('POST', '/templates', { id, type: 'stream', script: rule }),
);
const handlers = each(20, ({ subject, standIn }, id) =>
  subject.call('POST', '/alerts/topics/t/handlers', { id, kind: 'post', options: { url: standIn } }),
);
const topics = each(20, ({ subject, standIn }, id) =>
  subject.call('POST', `/alerts/topics/${id}/handlers`, { id, kind: 'post', options: { url: standIn } }),
);
const silences = each(20, ({ subject }, id) =>
  subject.call('POST', '/alerts/silences', { match: { id }, for: '1h', reason: 'a test', author: 'ada' }),
);
const users = each(2, ({ subject }, name) =>
  subject.call('POST', '/users', { name, password: 'a long password', type: 'normal', permissions: ['api'] }),
);
const query = 'SELECT v FROM "bench"."autogen".hosts1';
const recordings = each(10, async ({ subject }, id) =>
  subject.call('POST', '/recordings/query', { id, type: 'batch', query }),
);
const replays = each(10, async ({ subject }, id) => {
  const script = `batch|query('${query}').period(20s).every(20s)|httpOut('out')`;
  await subject.call('POST', '/tasks', { id, type: 'batch', dbrps, script });
  await subject.call('POST', '/replays/query', { id, task: id, query, 'recording-time': true });
});
const events = written(
  100,
  `stream|from().groupBy('host')|alert().id('{{ index .Tags "host" }}').crit(lambda: TRUE).stateChangesOnly().topic('t')`,
);
const groups = written(200, `stream|from().groupBy('host')|httpOut('out')`);

interface Listing {
  readonly stock: Stock;
  /** A route's path, or the words of a command. */
  readonly ask: string | readonly string[];
  /** Matches the name of an item in the answer. */
  readonly item: RegExp;
  readonly isOursOnly?: boolean;
  /** For a route that takes the original very long. */
  readonly requests?: number;
}

/** With fewer, a short answer would cost less than the server's timers do meanwhile. */
const usualRequests = 300;
const ids = /item-\d+/g;
const hostNames = /\bh\d+\b/g;

const listings: Readonly<Record<string, Listing>> = {
  'route: tasks': { stock: tasks, ask: '/tasks?limit=1000', item: ids, requests: 50 },
  'route: tasks, with two fields': { stock: tasks, ask: '/tasks?limit=1000&fields=status&fields=executing', item: ids },
  'route: templates': { stock: templates, ask: '/templates?limit=1000', item: ids, requests: 20 },
  'route: topics': { stock: topics, ask: '/alerts/topics', item: ids },
  'route: handlers': { stock: handlers, ask: '/alerts/topics/t/handlers', item: ids },
  'route: events': { stock: events, ask: '/alerts/topics/t/events', item: hostNames },
  'route: httpOut': { stock: groups, ask: '/tasks/one/out', item: hostNames },
  'route: debug/vars': { stock: tasks, ask: '/debug/vars', item: ids },
  'route: recordings': { stock: recordings, ask: '/recordings?limit=1000', item: ids },
  'route: replays': { stock: replays, ask: '/replays?limit=1000', item: ids },
  'route: stores': { stock: tasks, ask: '/storage/stores', item: ids },
  'route: users': { stock: users, ask: '/users', item: ids, isOursOnly: true },
  'route: silences': { stock: silences, ask: '/alerts/silences', item: ids, isOursOnly: true },
  'route: firing': { stock: events, ask: '/alerts/firing', item: hostNames, isOursOnly: true },
  'route: history': { stock: events, ask: '/alerts/history', item: hostNames, isOursOnly: true },
  'route: history, summed up': { stock: events, ask: '/alerts/history/summary', item: /"one"/g, isOursOnly: true },
  'route: cluster': { stock: tasks, ask: '/cluster', item: /localhost/g, isOursOnly: true },
  'route: cluster events': { stock: tasks, ask: '/cluster/events', item: /events/g, isOursOnly: true },
  'route: cluster topics': { stock: topics, ask: '/cluster/topics', item: ids, isOursOnly: true },
  'route: metrics': { stock: tasks, ask: '/../../metrics', item: ids, isOursOnly: true },
  'route: config': { stock: tasks, ask: '/config/slack', item: ids },
  'route: service tests': { stock: tasks, ask: '/service-tests?pattern=s*', item: ids },
  'command: list tasks': { stock: tasks, ask: ['list', 'tasks'], item: ids },
  'command: list templates': { stock: templates, ask: ['list', 'templates'], item: ids },
  'command: list topics': { stock: topics, ask: ['list', 'topics'], item: ids },
  'command: list topic-handlers': { stock: handlers, ask: ['list', 'topic-handlers'], item: ids },
  'command: show': { stock: tasks, ask: ['show', 'item-0'], item: ids },
  'command: show-topic': { stock: events, ask: ['show-topic', 't'], item: hostNames },
  'command: firing': { stock: events, ask: ['firing'], item: hostNames, isOursOnly: true },
  'command: status': { stock: tasks, ask: ['status'], item: ids, isOursOnly: true },
};

function caseOf(name: string, { stock, ask, item, isOursOnly = false, requests = usualRequests }: Listing): WideCase {
  async function prepare(setting: Setting) {
    const { subject } = setting;
    await stock(setting);

    const [times, once] =
      typeof ask === 'string' ? [requests, () => subject.call('GET', ask)] : [5, () => subject.command(ask)];
    let answer: unknown;
    return {
      async perform() {
        for (let count = 0; count < times; count++) answer = await once();
      },
      result: () =>
        Promise.resolve(new Set((typeof answer === 'string' ? answer : JSON.stringify(answer)).match(item)).size),
    };
  }
  return { name, isOursOnly, prepare };
}

export const listingCases: readonly WideCase[] = Object.entries(listings).map(([name, one]) => caseOf(name, one));
