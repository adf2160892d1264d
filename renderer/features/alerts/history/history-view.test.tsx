import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { idOf } from '../../../../electron/contract/testing/states.ts';
import { freshFilter } from './history-filter.ts';
// This view is lazy-loaded. Importing it here makes it open immediately.
import './history-view.tsx';
import { setHistoryFilter } from './open-history.ts';
import { renderLab } from '../../../testing/render-lab.tsx';

const act = (second: number) => ({
  kind: 'cleared',
  key: String(second),
  time: new Date(second * 1000).toISOString(),
  topic: 'cpu',
  id: `web-${second}`,
  task: '',
  tags: {},
  member: 'a',
  login: '',
  author: 'ada',
  subject: '',
  reason: '',
});

type Answer = (member: string, query: URLSearchParams) => object | 404;

/** Opens History on a lab whose members answer a search of the history like this. */
async function open(answer: Answer, scene = 'topology') {
  const lab = await renderLab(scene, { screen: 'alerts', views: { alerts: 'history' } });
  setHistoryFilter(freshFilter);
  const { bridge, cluster } = lab.host;
  const members = Object.fromEntries(cluster.state.members.map(({ id, api }) => [id, api]));
  const request = bridge.request.bind(bridge);
  bridge.request = async (name, input) => {
    if (name !== 'api.read' || !input.path.startsWith('/alerts/history')) return request(name, input);
    const given = answer(input.member, new URL(input.path, 'http://member').searchParams);
    const page = { entries: [], next: null, oldest: null, members, 'not-asked': [], ...Object(given) };
    return { ok: true, value: given === 404 ? { status: 404, body: '' } : { status: 200, body: JSON.stringify(page) } };
  };
  await lab.pass(600);
  return lab;
}

const grid = () => screen.getByRole('grid', { name: 'History' });
const ids = () =>
  within(grid())
    .queryAllByText(/^web-/)
    .map(({ textContent }) => textContent);

test('asks the next member if the first is too old, and names the one that was not asked', async () => {
  await open((member) =>
    member === 'kapacitor-1' ? 404 : { entries: [act(1)], 'not-asked': [{ member: 'old', reason: 'it is down' }] },
  );
  expect(ids()).toEqual(['web-1']);
  expect(screen.getByText('old could not be asked, because it is down.')).toBeTruthy();
});

test('a member behind a split is cut off, not down', async () => {
  const notAsked = [{ member: idOf(2), reason: 'it is down or cut off' }];
  await open(() => ({ entries: [act(1)], 'not-asked': notAsked }), 'split-3');
  expect(screen.getByText('kapacitor-2 could not be asked, because it is cut off from kapacitor-1.')).toBeTruthy();
});

test('for members without a history, the same list shows what the window saw, and says so', async () => {
  await open(() => 404);
  expect(screen.getByRole('note').textContent).toBe('This is what the window saw. These members keep no history.');
  expect(within(grid()).getAllByRole('row')).toHaveLength(11);
});

test('only the Commands tab shows the command for the search', async () => {
  const { user } = await open(() => ({ entries: [act(1)] }));
  expect(screen.queryByText(/history -since/)).toBeNull();
  await user.click(screen.getByRole('tab', { name: 'Commands' }));
  expect(screen.getByRole('list', { name: 'For this screen' }).textContent).toMatch(
    /kapacitor -url \S+ history -since 24h$/,
  );
});

test('new entries wait while the pointer is over the list, and appear when it leaves', async () => {
  const entries = [act(1)];
  const { user, pass } = await open(() => ({ entries }));
  await user.hover(grid());
  entries.unshift(act(2));
  await pass(2_100);
  expect(ids()).toEqual(['web-1']);
  expect(screen.getByRole('button', { name: '1 new' })).toBeTruthy();
  await user.unhover(grid());
  expect(ids()).toEqual(['web-2', 'web-1']);
});

test('a further page is read on request, with the same filters, and stays', async () => {
  const { user, pass } = await open((_member, query) =>
    query.get('before') === 'here' && query.get('since') === '24h'
      ? { entries: [act(1)] }
      : { entries: [act(2)], next: 'here' },
  );
  await user.click(screen.getByRole('button', { name: 'Show older' }));
  await user.unhover(grid());
  await pass(2_100);
  expect(ids()).toEqual(['web-2', 'web-1']);
  expect(screen.queryByRole('button', { name: 'Show older' })).toBeNull();
});

test('says from when the history is complete, if the members that had the rest are gone', async () => {
  await open(() => ({ entries: [act(1)], 'complete-from': new Date(2026, 10, 3, 4, 5).toISOString() }));
  expect(screen.getByText(/have the whole history only from 3 Nov.*04:05/)).toBeTruthy();
});

test('a search never shows the answer to the previous one, and an empty result says when the history begins', async () => {
  const oldest = new Date(2026, 10, 3, 4, 5).toISOString();
  const { user, pass } = await open((_member, query) => (query.has('tag') ? { oldest } : { entries: [act(1)] }));
  await user.type(screen.getByLabelText('Search ID or tag=value'), 'host=db');
  expect(screen.queryByRole('grid', { name: 'History' })).toBeNull();
  await pass(400);
  expect(screen.getByText('The history begins on 3 Nov at 04:05.')).toBeTruthy();
});

test('keeps the list when no member responds any more, and says how old it is', async () => {
  const { host, pass } = await open(() => ({ entries: [act(1)] }));
  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'stopped' } });
  await pass(300);
  expect(ids()).toEqual(['web-1']);
  expect(screen.getByText('This is the history as of 14:36:04.')).toBeTruthy();
});

const rule = (task: string, more = {}) => ({
  task,
  topic: '',
  incidents: 12,
  open: 1,
  pages: 9,
  sent: 20,
  'median-ms': 200_000,
  'longest-ms': 7_200_000,
  acknowledged: 2,
  'median-acknowledge-ms': 60_000,
  flapping: 1,
  'flapping-alerts': [{ id: '<b>web-1', incidents: 8 }],
  ...more,
});
const week = { since: new Date(2026, 10, 1).toISOString(), until: new Date(2026, 10, 8).toISOString() };

async function openSummary(answer: Answer) {
  const lab = await open(answer);
  await lab.user.click(screen.getByRole('radio', { name: 'By rule' }));
  await lab.pass(600);
  return lab;
}

test("By rule shows each rule's figures, says what the history lacks, and leads to the rule's entries", async () => {
  const partly = { ...week, 'complete-from': new Date(2026, 10, 3, 4, 5).toISOString() };
  const { user, pass } = await openSummary((_member, query) =>
    query.get('task') === 'gone' ? { entries: [act(1)] } : { ...partly, rules: [rule('gone')] },
  );
  const cells = within(screen.getByRole('grid', { name: 'History by rule' })).getAllByRole('gridcell');
  expect(cells.slice(0, 5).map(({ textContent }) => textContent)).toEqual([
    'gone 1 alert flaps: <b>web-1',
    '12 incidents, 1 open 9 pages',
    'Median 3 min 20 s',
    'Longest 2 h',
    'Acknowledged 2, after 1 min',
  ]);
  expect(screen.getByText(/The history covers only the time from 3 Nov.*04:05/)).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Backtest gone' }).getAttribute('aria-disabled')).toBe('true');
  await user.click(screen.getByRole('button', { name: 'Entries of gone' }));
  await pass(600);
  expect(ids()).toEqual(['web-1']);
});

test("By rule can count one handler's pages by a tag, and leads to the entries with that tag", async () => {
  const team = { ...rule(''), tag: { name: 'team', value: 'db ops' } };
  const { user, pass } = await openSummary((_member, query) => {
    if (query.get('tag') === 'team=db ops') return { entries: [act(1)] };
    const isFocused = query.get('handler') === 'pager' && query.get('by') === 'team';
    return isFocused ? { ...week, rules: [team], handler: { id: 'pager', known: true } } : { ...week, rules: [] };
  });
  await user.type(screen.getByRole('searchbox', { name: 'Pages of one handler' }), 'pager');
  await user.type(screen.getByRole('searchbox', { name: 'Rows by a tag' }), 'team');
  await pass(600);
  expect(screen.getByText(/that the receiver of pager has accepted/)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Entries of team=db ops' }));
  await pass(600);
  expect(ids()).toEqual(['web-1']);
});

test('By rule says if the members have no summary', async () => {
  let isOld = false;
  const { user, pass } = await open(() => (isOld ? 404 : {}));
  isOld = true;
  await user.click(screen.getByRole('radio', { name: 'By rule' }));
  await pass(600);
  expect(screen.getByText('These members can’t sum up a history')).toBeTruthy();
});
