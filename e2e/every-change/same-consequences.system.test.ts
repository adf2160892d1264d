/** One table of changes goes through the app and through `apply`. Both must name the same alerts, for the same reasons. */
import { expect, test } from 'vitest';
import { listFiring } from '../../member/api/routes/alerts.ts';
import { clients } from './clients.ts';
import { usualDraws } from './draws.ts';
import { openEngine } from './engine.ts';
import { changes, definitionsOf, taskOf } from './rules.ts';
import { plainWiring } from './table.ts';

const [first] = changes.limit;
const both = ['job:dropped', 'job:steady'];

/** `left` can't end, `maybe` may not, and `address` stays open at a receiver that is no longer reached. */
const table = [
  ['another threshold', 'direct', { limit: 20 }, {}],
  ['a filter that drops one host', 'direct', { ignored: 'dropped' }, { left: ['job:dropped'] }],
  ['a filter that drops no open alert', 'direct', { ignored: 'other' }, {}],
  ['a filter that drops one host, in a script', 'script', { ignored: 'dropped' }, { left: ['job:dropped'] }],
  ['a filter that drops one host, behind publish', 'publish', { ignored: 'dropped' }, { left: ['job:dropped'] }],
  ['a filter on a field', 'direct', { ignored: `nobody' AND "v" > 5 AND "host" != 'nobody` }, { maybe: both }],
  ['another alert ID', 'direct', { idPrefix: 'build' }, { left: both }],
  ['another topic', 'direct', { topic: 'night' }, { left: both }],
  ['another address in the script', 'script', { url: 'http://pager/second' }, { address: both }],
  ['another address in a handler', 'direct', { url: 'http://pager/second' }, { address: both }],
  ['a rename that keeps the IDs', 'direct', { id: 'builds' }, {}],
  ['a rename with a handler in the script', 'script', { id: 'builds' }, { left: both }],
  ['disabling', 'direct', { status: 'disabled' }, { left: both }],
  ['deleting', 'direct', { status: 'deleted' }, { left: both }],
];

test.for(table)('the app and apply agree about %s', async ([, route, edit, expected]) => {
  const { site, send, plan } = await openEngine();
  const wiring = { ...plainWiring, route };
  const to = { ...first, ...edit };

  const apply = async (version) => {
    const members = site.names.map((name) => ({ name, api: site.client(name) }));
    const order = { ...usualDraws, site, wiring, to: version, members, said: [] };
    await site.finish(clients.apply.run(order));
    return order.said;
  };
  await apply(first);
  for (const host of ['steady', 'dropped']) site.fail(host);
  await site.pass(10_000);
  expect(new Set((await send(listFiring)).alerts.map(({ id }) => id))).toEqual(new Set(both));

  const intent = intentFor(to, wiring);
  const { alerts } = await plan(intent);
  const kindOf = ({ reason }) => {
    if (intent.kind === 'readdress' || reason?.why.includes('address')) return 'address';
    return reason?.isCertain === false ? 'maybe' : 'left';
  };
  expect(byKind(alerts.map((alert) => [kindOf(alert), alert.id]))).toEqual(expected);

  const phrases = { left: 'nothing can end', maybe: 'may no longer watch', address: 'another address' };
  const said = await apply(to);
  const named = Object.entries(phrases).flatMap(([kind, phrase]) =>
    both.filter((id) => said.some((text) => text.includes(phrase) && text.includes(id))).map((id) => [kind, id]),
  );
  expect(byKind(named)).toEqual(expected);
});

function byKind(named) {
  const groups = Object.entries(Object.groupBy(named, ([kind]) => kind));
  return Object.fromEntries(
    groups.map(([kind, pairs]) => [
      kind,
      [...new Set(pairs.map(([, id]) => String(id)))].sort((a, b) => a.localeCompare(b)),
    ]),
  );
}

function intentFor(to, wiring) {
  const { id } = first;
  const topics = [wiring.route === 'script' ? `main:${id}:alert2` : first.topic];
  if (to.status !== 'enabled') return { kind: to.status === 'deleted' ? 'delete' : 'disable', id, topics };
  if (to.id !== id) return { kind: 'rename', id, newName: to.id, topics };

  if (to.url !== first.url && wiring.route !== 'script') {
    const [oldHandler, newHandler] = [first, to].map((version) => definitionsOf(version, wiring).handlers[0]);
    return { kind: 'readdress', id: oldHandler.id, oldHandler, newHandler };
  }
  return { kind: 'save', id, content: { ...taskOf(to, wiring), templateId: '' }, replaced: [taskOf(first, wiring)] };
}
