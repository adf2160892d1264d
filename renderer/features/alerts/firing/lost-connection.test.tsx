import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { FakeApiError } from '../../../testing/fake-api.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
// The app lazy-loads this view, and the test's clock is frozen.
import './firing-view.tsx';

test('a lost connection says when nothing was firing, and not that nothing is', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'alerts' });
  host.options.api['GET /alerts/firing'] = () => ({ alerts: [] });
  await pass(3_000);
  expect(screen.getByText('Nothing is firing')).toBeTruthy();

  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable' } });
  await pass(20_000);
  expect(screen.queryByText('Nothing is firing')).toBeNull();
  expect(screen.getByText(/^Nothing was firing \d+ s ago/)).toBeTruthy();
});

test('a lost connection keeps an alert’s handlers and level changes, and says how old they are', async () => {
  const { host, pass, user } = await renderLab('remote-well', { screen: 'alerts' });
  const since = '2026-11-25T00:00:00Z';
  const alerts = ['cpu', 'disk'].map((topic) => ({
    topic,
    id: topic,
    level: 'CRITICAL',
    message: '',
    since,
    delivery: 'unknown',
  }));
  const request = host.bridge.request.bind(host.bridge);
  let isLost = false;
  host.bridge.request = async (name, input) => {
    const path = input?.path ?? '';
    if (isLost && path !== '') return { ok: false, error: { code: 'unreachable', message: 'no route', details: null } };

    const id = /[?&]id=(\w+)/.exec(path)?.[1];
    const entry = {
      kind: 'change',
      topic: id,
      id,
      level: 'CRITICAL',
      'previous-level': 'OK',
      time: since,
      'event-time': since,
    };
    const rest = {
      key: id,
      task: id,
      tags: {},
      message: '',
      outcome: 'accepted',
      handlers: [],
      repeats: 0,
      'held-repeats': 0,
    };
    const bodies = [
      [path === '/alerts/firing', { alerts }],
      [path.endsWith('/handlers'), { handlers: [{ id: 'pager', kind: 'post', options: {}, match: '' }] }],
      [id !== undefined, { entries: [{ ...entry, ...rest }], next: null, oldest: null, members: {}, 'not-asked': [] }],
    ];
    const body = bodies.find(([applies]) => applies)?.[1];
    return body ? { ok: true, value: { status: 200, body: JSON.stringify(body) } } : request(name, input);
  };
  const choose = async (key) => {
    screen.getByRole('treegrid').focus();
    await user.keyboard(key);
    await pass(4_000);
    await pass(1_000);
  };
  await pass(3_000);
  await choose('{End}');
  await choose('{ArrowUp}');

  isLost = true;
  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable' } });
  await pass(20_000);
  await choose('{End}');

  const details = within(screen.getByLabelText('Firing alert'));
  expect(details.getByRole('list', { name: 'Handlers' }).textContent).toContain('pager');
  expect(details.getByRole('list', { name: 'Level changes' }).textContent).toContain('CRITICAL');
  expect(details.getByText(/^These details were read \d+ s ago/)).toBeTruthy();
  expect(details.queryByText(/no route/)).toBeNull();
});

const anAlert = (id, part = {}) => ({
  topic: 'cpu',
  id,
  level: 'CRITICAL',
  message: '',
  since: '2026-11-25T00:00:00Z',
  delivery: 'delivered',
  ...part,
});

test('an alert that recovered after one member was lost stays away when the rest is lost', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'alerts' });
  let alerts = [anAlert('web-1')];
  const lost = new Set();
  host.options.api['GET /alerts/firing'] = ({ member }) => {
    if (lost.has(member)) throw new FakeApiError(502, 'no route');
    return { alerts };
  };
  const lose = (members) => {
    for (const member of members) {
      lost.add(member.name);
      const value = { ...member, process: 'unreachable', processSince: Date.now(), seenAt: Date.now() - 1_000 };
      host.cluster.set({ part: 'member', value });
    }
  };
  await pass(3_000);
  expect(screen.getByRole('tab', { name: 'Firing 1' })).toBeTruthy();

  lose(host.cluster.state.members.slice(0, 1));
  alerts = [];
  await pass(5_000);
  lose(host.cluster.state.members.slice(1));
  await pass(20_000);
  expect(screen.getByText(/^Nothing was firing \d+ s ago/)).toBeTruthy();
});

test('only the INFO alerts of the task heartbeat are folded, and one that has stopped is a problem', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'alerts' });
  const beat = { task: 'heartbeat', topic: 'heartbeat', level: 'INFO' };
  const others = [anAlert('warned', { ...beat, level: 'WARNING' }), anAlert('other', { ...beat, task: 'pulse' })];
  let stale = false;
  host.options.api['GET /alerts/firing'] = () => ({
    alerts: [anAlert('a', beat), anAlert('b', { ...beat, stale }), ...others],
  });
  await pass(3_000);
  expect(screen.getByText(/^2 heartbeats\./)).toBeTruthy();
  expect(screen.getByRole('tab', { name: 'Firing 2' })).toBeTruthy();
  expect(screen.getByText('2 open')).toBeTruthy();

  stale = true;
  await pass(3_000);
  expect(screen.getByText('1 heartbeat has stopped:')).toBeTruthy();
  expect(screen.getByRole('tab', { name: 'Firing 3' })).toBeTruthy();
});

test('a heartbeat whose last beat is too old has stopped, although that beat was delivered', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'alerts' });
  const beat = { task: 'heartbeat', topic: 'heartbeat', level: 'INFO', delivery: 'delivered', 'beat-overdue': true };
  host.options.api['GET /alerts/firing'] = () => ({ alerts: [anAlert('a', beat)] });
  await pass(3_000);

  expect(screen.getByText('1 heartbeat has stopped:').parentElement.textContent).toContain('no beat for over 3 min');
  expect(screen.getByRole('tab', { name: 'Firing 1' })).toBeTruthy();
  expect(screen.queryByText('Nothing is firing')).toBeNull();
});
