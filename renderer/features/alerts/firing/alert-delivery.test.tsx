import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// This view is lazy-loaded. Importing it here makes it open immediately.
import './firing-view.tsx';
import { getTask } from '../../../../member/api/routes/tasks.ts';
import { scriptOf } from '../../../shared/rules/rule-script.ts';
import { freshRule, withAmount } from '../../../shared/rules/rule.ts';
import { renderLab } from '../../../testing/render-lab.tsx';

test('lists the handlers of the chosen alert, without a request for every alert that passes by', async () => {
  const lab = await renderLab('topics', { screen: 'alerts', views: { alerts: 'firing' } });
  await lab.pass(500);
  const reads = () => lab.host.asked.filter(({ input }) => input?.path?.endsWith('/handlers')).length;
  const before = reads();
  screen.getByRole('treegrid').focus();
  await lab.user.keyboard('{Home}{End}'.repeat(4));
  expect(reads() - before).toBeLessThanOrEqual(1);
  await lab.pass(4_500);
  expect(screen.getByRole('list', { name: 'Handlers' }).textContent).toContain('Mail mail-lead unknown');
});

test('Send again shows why the member has refused it', async () => {
  const lab = await renderLab('topics', { screen: 'alerts', views: { alerts: 'firing' } });
  const { bridge } = lab.host;
  const request = bridge.request.bind(bridge);
  const failure = { handler: 'pager', error: '400', since: '2026-11-25T00:00:00Z', attempts: 1, 'given-up': true };
  const alert = {
    topic: 'cpu',
    id: 'web',
    level: 'CRITICAL',
    message: '',
    since: failure.since,
    delivery: 'failing',
    failure,
  };
  const answers = {
    '/alerts/firing': { status: 200, body: JSON.stringify({ alerts: [alert] }) },
    '/alerts/send-again': { status: 409, body: '{"error": "a member runs an earlier version"}' },
  };
  bridge.request = async (name, input) =>
    input?.path in answers ? { ok: true, value: answers[input.path] } : request(name, input);
  await lab.pass(3_000);
  await lab.user.click(screen.getByRole('button', { name: 'Send again to pager' }));
  await lab.pass(50);
  expect(screen.getByText('Could not send web to pager again.')).toBeTruthy();
  expect(screen.getByText('a member runs an earlier version')).toBeTruthy();
});

test('an alert can be acknowledged for a limited time', async () => {
  const lab = await renderLab('topics', { screen: 'alerts', views: { alerts: 'firing' } });
  await lab.pass(500);
  await lab.user.click(screen.getByRole('button', { name: 'Stop repeats for a limited time' }));
  await lab.user.click(screen.getByRole('menuitem', { name: 'Acknowledge for 4 hours' }));
  await lab.pass(50);
  const sent = lab.host.asked.filter(({ input }) => input?.path === '/alerts/acknowledgements');
  expect(sent.map(({ input }) => JSON.parse(input.body).for)).toEqual(['4h']);
});

async function answering(answers: Readonly<Record<string, object>>) {
  const lab = await renderLab('topics', { screen: 'alerts', views: { alerts: 'firing' } });
  const { bridge } = lab.host;
  const request = bridge.request.bind(bridge);
  const bodies: object[] = [];
  bridge.request = async (name, input) => {
    if (!(input?.path in answers)) return request(name, input);
    if (name === 'api.change') bodies.push(JSON.parse(input.body));
    return { ok: true, value: { status: 200, body: JSON.stringify(answers[input.path]) } };
  };
  await lab.pass(3_000);
  const press = async (name: string) => {
    await lab.user.click(screen.getByRole('button', { name }));
    await lab.pass(50);
  };
  return { bodies, press };
}

test('an acknowledgement says that the group goes on reminding, and offers the group', async () => {
  const reminders = { 'every-ms': 1_800_000, alerts: 3 };
  const groups = [{ topic: 'racks', id: 'r1', firing: true, unreported: false, reminders }];
  const { bodies, press } = await answering({
    '/alerts/acknowledgements': { acknowledgements: [{ id: 'a' }], groups },
  });
  await press('Acknowledge');
  expect(screen.getByText(/The group r1 goes on reminding every 30 min, for 3 alerts that are not/)).toBeTruthy();
  await press('Acknowledge the group');
  expect(bodies.at(-1).alerts).toEqual([{ topic: 'racks', id: 'r1' }]);
});

test('a refused recovery is shown although nothing is firing, and can be sent again', async () => {
  const refused = {
    topic: 'cpu',
    handler: 'pager',
    count: 1,
    ids: ['web'],
    error: '400',
    time: '2026-11-25T00:00:00Z',
  };
  const { bodies, press } = await answering({
    '/alerts/firing': { alerts: [], 'refused-recoveries': [refused] },
    '/alerts/send-again': { queued: [{ id: 'web', level: 'OK' }], skipped: [] },
  });
  expect(screen.getByText(/pager of cpu has failed to send the recovery of web/)).toBeTruthy();
  await press('Send again what it refused');
  expect(bodies).toMatchObject([{ topic: 'cpu', handler: 'pager', refused: true }]);
  expect(screen.getByText('Queued 1 alert for pager.')).toBeTruthy();
});

test('a heading says what its rule watches, and a filter becomes a chip that removes it', async () => {
  const alert = {
    topic: 'disks',
    task: 'disk',
    id: 'a',
    level: 'WARNING',
    message: '',
    since: '2026-11-25T00:00:00Z',
    delivery: 'delivered',
  };
  const rule = withAmount({ ...freshRule, measurement: 'disk', field: 'used', take: 'max' }, 'warn', 85);
  const { press } = await answering({
    '/alerts/firing': { alerts: [alert] },
    [getTask('disk', ['script']).path]: { id: 'disk', script: scriptOf(rule) },
  });
  expect(screen.getByText('highest used')).toBeTruthy();

  await press('Filter');
  fireEvent.click(screen.getByRole('menuitemradio', { name: 'CRITICAL 0' }));
  expect(screen.getByText('No matching alerts')).toBeTruthy();

  await press('Remove Level: CRITICAL');
  expect(screen.getByRole('treegrid')).toBeTruthy();
});
