/** A handler that gets other options during an incident, and keeps its address, repeats nothing there. */
import { expect, test } from 'vitest';
import { createTask } from '../../member/api/routes/tasks.ts';
import { createHandler, listHandlers, replaceHandler } from '../../member/api/routes/topics.ts';
import { openEngine } from './engine.ts';
import { changes, ruleHandlerOf, taskOf } from './rules.ts';

const [first] = changes.limit;
const plain = ruleHandlerOf(first);
const withOptions = (options) => ({ ...plain, options: { ...plain.options, ...options } });
const signed = withOptions({ headers: { 'X-Team': 'ops' } });
const elsewhere = withOptions({ url: 'http://pager/second' });

async function firing(shape, pager = 'accepts') {
  const { site, send, change, members } = await openEngine(...shape);
  const task = taskOf(first, { route: 'by task name' });
  await send(createHandler(plain.topic, plain));
  for (const member of members) await send(createTask(task), member);
  await site.pass(5_000);
  site.pager = pager;
  site.fail('a');
  await site.pass(10_000);

  const { id, script, dbrps, vars } = task;
  const content = { id, script, templateId: '', dbrps, vars };
  const save = (oldHandler, newHandler) =>
    change({ kind: 'save', id, content, status: 'enabled', replaced: [task], oldHandler, newHandler });
  const inTopics = (oldHandler, newHandler) =>
    oldHandler.options.url === newHandler.options.url
      ? send(replaceHandler(plain.topic, plain.id, newHandler))
      : change({ kind: 'readdress', id: plain.id, members: site.names.slice(0, 1), oldHandler, newHandler });

  /** Ends the incident. Returns the handlers' options from before that, and all that the first address has got. */
  const finish = async () => {
    const { handlers } = await send(listHandlers(plain.topic));
    await site.pass(90_000);
    site.recover('a');
    await site.pass(30_000);
    const told = site.pages.filter(({ url }) => url === plain.options.url).map(({ event }) => event.level);
    return { options: handlers.map(({ options }) => options), told };
  };
  return { site, save, inTopics, finish };
}

test.for([
  ['save', [1, false], signed],
  ['save', [3, true], withOptions({ timeout: '5s', endpoint: '' })],
  ['inTopics', [3, true], signed],
])('another option doubles neither the page nor the OK (%s, %j)', async ([way, shape, edited]) => {
  const rule = await firing(shape);
  await rule[way](plain, edited);

  expect(await rule.finish()).toEqual({ options: [edited.options], told: ['CRITICAL', 'OK'] });
});

test.for(['refuses', 'is down'])('a page that needs the new header arrives once, if the pager %s', async (pager) => {
  const { site, save, finish } = await firing([3, true], pager);
  site.pager = 'accepts';
  const { failures, notes } = await save(plain, signed);

  expect([failures, notes]).toEqual([[], []]);
  expect(await finish()).toEqual({ options: [signed.options], told: ['CRITICAL', 'OK'] });
});

test.for(['save', 'inTopics'])('an address that is chosen again with another header gets one OK (%s)', async (way) => {
  const rule = await firing([1, false]);
  await rule[way](plain, elsewhere);
  await rule[way](elsewhere, signed);

  expect((await rule.finish()).told.filter((level) => level === 'OK')).toEqual(['OK']);
});
