import { screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { renderLab } from '../../testing/render-lab.tsx';

test('shows what will run, its ports on request, and mentions ports that are in use', async () => {
  const { user } = await renderLab('first-start');
  expect(screen.getByText(/^\S+, 3 members$/)).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Options' }));
  const rows = within(screen.getByRole('table', { name: 'Ports' })).getAllByRole('row');
  expect(rows.map((row) => row.textContent)).toEqual([
    'MemberGossipRPCAPI',
    'kapacitor-1190901909919092',
    'kapacitor-2190931909419095',
    'kapacitor-3190961909719098',
  ]);
  expect(screen.getByText('Port 19091 is in use, so this lab uses another one.')).toBeTruthy();
});

test('one button starts the lab; each step has its line, and Topology opens when the lab runs', async () => {
  const { user, pass } = await renderLab('plain');
  await user.click(screen.getByRole('button', { name: 'Start lab' }));
  await pass(1_200);
  const steps = within(screen.getByRole('list', { name: 'Startup steps' })).getAllByRole('listitem');
  expect(steps.map((step) => step.textContent)).toEqual([
    'Ports chosen9 free, 19090 to 19098',
    'kapacitor-1 runspid 482070.6 s',
    'kapacitor-2 opens its storepid 48213',
    'kapacitor-3 startswaits',
    'Sample data, six hostswaits for kapacitor-3',
  ]);
  await pass(3_000);
  expect(screen.getByRole('main', { name: 'Topology' })).toBeTruthy();
});

test('Enter also starts the lab', async () => {
  const { user, pass } = await renderLab('plain');
  await user.keyboard('{Enter}');
  await pass(300);
  expect(screen.getByRole('heading', { name: 'Starting your lab' })).toBeTruthy();
});

test('Cancel returns to the plan', async () => {
  const { user, pass } = await renderLab('plain');
  await user.click(screen.getByRole('button', { name: 'Start lab' }));
  await pass(500);
  await user.click(screen.getByRole('button', { name: 'Cancel' }));
  await pass(100);
  expect(screen.getByRole('button', { name: 'Start lab' })).toBeTruthy();
});

test('when a member does not start, shows the failed step, the cause, the last log lines and what to do', async () => {
  const { user, pass, asked } = await renderLab('broken');
  await user.click(screen.getByRole('button', { name: 'Start lab' }));
  await pass(4_000);
  expect(screen.getByRole('heading', { name: 'The lab did not start' })).toBeTruthy();
  expect(screen.getByText('Port 19098 is taken by java (pid 2114)')).toBeTruthy();
  expect(screen.getByRole('region', { name: 'Last log lines from kapacitor-3' }).textContent).toContain(
    'address already in use',
  );
  await user.click(screen.getByRole('button', { name: 'Choose other ports' }));
  await pass(100);
  expect(asked()).toContain('lab.plan');
  expect(screen.getByRole('button', { name: 'Start lab' })).toBeTruthy();
});

test('the first row of the course starts the lab, and then Failover', async () => {
  const { user, pass, host } = await renderLab('plain');
  await user.click(screen.getByRole('button', { name: 'Start lesson' }));
  await pass(4_500);
  expect(host.cluster.state.scenario?.name).toBe('failover');
});

test('cancelling the start also cancels the scenario', async () => {
  const { user, pass, asked } = await renderLab('plain');
  await user.click(screen.getByRole('button', { name: 'Start lesson' }));
  await pass(500);
  await user.click(screen.getByRole('button', { name: 'Cancel' }));
  await pass(100);
  await user.click(screen.getByRole('button', { name: 'Start lab' }));
  await pass(4_500);
  expect(asked()).not.toContain('scenario.start');
});

test('if the request to start fails, a later start does not play the scenario', async () => {
  const { user, pass, asked, tabs } = await renderLab('plain');
  const { bridge } = present(tabs.store.getState().tabs[0], 'a tab').handle;
  const error = { code: 'unreachable', message: 'no connection', details: null } as const;
  vi.spyOn(bridge, 'request').mockResolvedValueOnce({ ok: false, error });
  await user.click(screen.getByRole('button', { name: 'Start lesson' }));
  await pass(100);
  await user.click(screen.getByRole('button', { name: 'Start lab' }));
  await pass(4_500);
  expect(asked()).not.toContain('scenario.start');
});

test('the open row is the first one that is not done', async () => {
  await renderLab('plain', { passed: ['lesson failover', 'lesson join'] });
  const course = within(screen.getByRole('region', { name: 'Course' }));
  expect(course.getByRole('button', { expanded: true }).textContent).toContain('Build a cluster');
  expect(course.getByText('2 of 18 done')).toBeTruthy();
});

test.each(['remote', 'one'])(
  'a lesson that does not suit the cluster in front (%s) gets another lab',
  async (scene) => {
    const { user, pass, links, asked } = await renderLab(scene);
    await user.click(screen.getByRole('tab', { name: 'Home' }));
    await user.click(screen.getByRole('button', { name: 'Start lesson' }));
    await pass(4_500);
    expect(links.host('square-2').cluster.state.scenario.name).toBe('failover');
    expect(asked()).not.toContain('scenario.start');
  },
);

test('names a damaged file', async () => {
  const { links, pass } = await renderLab('first-start');
  vi.spyOn(links, 'list').mockReturnValue({
    ...links.list(),
    damaged: ['connections.json: not a list of connections.'],
  });
  await pass(200);
  expect(screen.getByRole('alert').textContent).toMatch(/can’t read 1 file.*connections.json: not a list/);
});

test('the other ways to begin stand together', async () => {
  await renderLab('plain');

  const buttons = within(screen.getByRole('group', { name: 'Other ways to begin' })).getAllByRole('button');
  expect(buttons.map(({ textContent }) => textContent)).toEqual([
    'New lab',
    'Connect to a cluster',
    'Open a file',
    'Import connections',
  ]);
});
