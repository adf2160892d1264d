/** Every route, command and link that takes an alert's ID or its topic, on a real member, with any text for them. */
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { eventPath, topicPath } from '../../api/paths.ts';
import { runWords } from '../../cli/testing/run-command.ts';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import { MemberApi } from '../testing/member-api.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const known = [
  'https://shop/health',
  'db:/',
  '/',
  '.',
  '..',
  '@..',
  'a/../b',
  'a%2Fb',
  '5% ü',
  'a b+c ',
  '?a#b',
  '-x',
  '*',
];
const unit = fc.constantFrom(...Array.from('/./%2Fe?#&+ ;@*-"\t\\ü😀'));
const drawn = await fc.sample(fc.string({ unit, minLength: 1, maxLength: 8 }), { seed: 1, numRuns: 40 });
const ids = [...new Set([...known, ...drawn, '', 'a\nb', 'ü'.repeat(4_000)])];

const scriptFor = (topic: string): string =>
  `stream|from().groupBy('n')|alert().id('{{ index .Tags "id" }}').crit(lambda: "v" > 0).topic('''${topic}''')`;
/** A tag in line protocol can't hold every text, but a field can. */
const withId = (script: string): string =>
  script.replace('|alert()', `|eval(lambda: "id", lambda: "v").as('id', 'v').tags('id')|alert()`);
const lineOf = (id: string, n: number): string => `m,n=${n} v=1,id="${id.replaceAll(/["\\]/g, '\\$&')}"`;

async function start() {
  const folder = await members.folder();
  const origin = `http://127.0.0.1:${folder.ports.api}`;
  await members.start(folder, [], { KAPACITOR_HTTP_PAGE_URL: origin, KAPACITOR_HTTP_OWNER_SECRET: 's' });
  const api = new MemberApi(`${origin}/kapacitor/v1`);
  const fires = (count: number) =>
    until(
      async () => (await api.get('/alerts/firing')).alerts,
      ({ length }) => length === count,
    );
  return { api, fires, follow: (link: string) => fetch(new URL(link, origin), { redirect: 'error' }) };
}

test('an alert with any ID can be read, opened, acknowledged, sent again and cleared', async () => {
  const { api, fires, follow } = await start();
  const pager = await standIn(() => ({ body: '{}' }));
  onTestFinished(() => pager.close());
  await api.post('/alerts/topics/t/handlers', { id: 'pager', kind: 'post', options: { url: pager.url } });
  await api.define({ id: 'k', script: withId(scriptFor('t')) });
  await api.write(ids.map(lineOf).join('\n'));
  const sent = (id: string, count: number) =>
    until(
      () => pager.asked.map(({ body }) => JSON.parse(body)).filter((event) => event.id === id),
      ({ length }) => length >= count,
    );
  await until(async () => (await fires(ids.length)).every(({ delivery }) => delivery === 'delivered'));
  for (const [done, { id, link }] of (await api.get('/alerts/topics/t/events')).events.entries()) {
    expect((await api.get(eventPath('t', id))).id).toBe(id);
    expect((await (await follow(link.href)).json()).id).toBe(id);
    expect((await follow((await sent(id, 1))[0].link)).status).toBe(200);
    await runWords(api, ['send-again', '--', 't', id, 'pager']);
    await sent(id, 2);
    await runWords(api, ['ack', '--', 't', id]);
    await runWords(api, ['clear', '--', 't', id]);
    expect((await sent(id, 3)).map(({ level }) => level)).toEqual(['CRITICAL', 'CRITICAL', 'OK']);
    await fires(ids.length - done - 1);
  }
});

test('an alert in any topic can be found and cleared, and its topic deleted, and no other is touched', async () => {
  const { api, fires, follow } = await start();
  const topics = [...known, 'a', 'a/events', 'a/events/x'];
  for (const [n, topic] of topics.entries()) await api.define({ id: `k${n}`, script: withId(scriptFor(topic)) });
  await api.write(lineOf('x', 0));
  await fires(topics.length);
  for (const [done, { id, link, ...links }] of (await api.get('/alerts/topics')).topics.entries()) {
    expect((await (await follow(link.href)).json()).id).toBe(id);
    expect(await (await follow(links['events-link'].href)).json()).toMatchObject({ topic: id, events: [{ id: 'x' }] });
    expect(await runWords(api, ['show-topic', id])).toContain(`ID: ${id}\n`);
    await runWords(api, ['clear', '--', id, 'x']);
    expect((await fires(topics.length - done - 1)).map(({ topic }) => topic)).not.toContain(id);
    await api.delete(topicPath(id));
    expect((await api.get('/alerts/topics')).topics).toHaveLength(topics.length - done - 1);
  }
});
