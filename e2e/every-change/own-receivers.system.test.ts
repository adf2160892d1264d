/** Two rules share a topic and an alert ID. Each has its own receiver, and a third receiver hears both. */
import { expect, test } from 'vitest';
import { createTask } from '../../member/api/routes/tasks.ts';
import { createHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, taskOf } from './rules.ts';

const [first] = changes.limit;
const ids = ['jobs', 'other'];

const watching = (id, host, more = '.stateChangesOnly()') => ({
  ...taskOf(first, { route: 'direct' }),
  id,
  script: `stream|from().measurement('job').where(lambda: "host" == '${host}')
|alert().id('site').crit(lambda: "v" > 50)${more}.topic('ops')`,
});

async function withHandlers(shape, topic = 'ops') {
  const opened = await openEngine(...shape);
  const { site, send } = opened;
  const post = (id, url, match) => send(createHandler(topic, { id, kind: 'post', match, options: { url } }));
  for (const id of ids) await post(`rule-${id}`, `http://pager/${id}`, `taskName() == '${id}'`);
  await post('both', 'http://pager/both', '');
  if (topic !== 'ops')
    await send(createHandler('ops', { id: 'on', kind: 'publish', match: '', options: { topics: [topic] } }));

  /** The levels that the receivers of `jobs`, of `other` and of both have got, such as `CO`. */
  const told = () =>
    [...ids, 'both'].map((name) =>
      site.pages.flatMap(({ url, event }) => (url.endsWith(name) ? event.level[0] : [])).join(''),
    );
  return { ...opened, told };
}

const placements = [
  [['jobs'], ['other'], []],
  [[], ['jobs'], ['other']],
  [['jobs', 'other'], ['other', 'jobs'], ['other']],
];

async function placed(placement, topic, more?: string) {
  const opened = await withHandlers([3, false], topic);
  for (const [at, tasks] of placement.entries())
    for (const id of tasks) await opened.send(createTask(watching(id, 'a', more)), opened.site.names[at]);
  await opened.site.pass(5_000);
  return opened;
}

test.for(placements.flatMap((placement) => ['ops', 'next'].map((topic) => [placement, topic])))(
  'rules on different members that change with the same point each reach their receiver (%j, %s)',
  async ([placement, topic]) => {
    const { site, told } = await placed(placement, topic);
    site.fail('a');
    await site.pass(10_000);
    expect(told()).toEqual(['C', 'C', 'CC']);

    site.recover('a');
    await site.pass(15_000);
    expect(told()).toEqual(['CO', 'CO', 'CCOO']);
  },
);

test.for(placements.map((placement) => [placement]))(
  'without stateChangesOnly, each of them sends each point once (%j)',
  async ([placement]) => {
    const { site, told } = await placed(placement, 'ops', '');
    site.fail('a', 3_500);
    await site.pass(20_000);

    const times = new Set(site.pages.filter(({ event }) => event.level !== 'OK').map(({ event }) => event.timeNs));
    const story = `${'C'.repeat(times.size)}O`;
    expect(times.size).toBeGreaterThan(3);
    expect(told().slice(0, 2)).toEqual([story, story]);
  },
);
