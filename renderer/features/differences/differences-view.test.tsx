import { fireEvent, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
// The app lazy-loads this view. Importing it here makes it open immediately.
import './differences-view.tsx';
import { present } from '../../../member/base/errors/assert.ts';
import { renderLab, type RenderedLab } from '../../testing/render-lab.tsx';

async function differences(): Promise<RenderedLab> {
  const lab = await renderLab('topology', { screen: 'differences' });
  await lab.pass(100);
  return lab;
}

const rows = () => within(screen.getByRole('list', { name: 'Differences' }));
const lastCommands = ({ host }, count) => host.cluster.state.commands.map(({ line }) => line).slice(-count);

test('lists what differs, and keeps equal things folded', async () => {
  const { user } = await differences();
  expect(
    rows()
      .getAllByRole('button')
      .map((row) => row.textContent),
  ).toEqual([
    'deadman_hosts kapacitor-3 has another version',
    'host_threshold Missing on kapacitor-3',
    'logging.level kapacitor-3 has "DEBUG", the others "INFO"',
    'smtp.password kapacitor-3 has "••••••••", the others "••••••••"',
  ]);
  expect(screen.getByRole('region', { name: 'Difference in deadman_hosts' }).textContent).toContain(
    'deadman(1.0, 10s)',
  );

  await user.click(screen.getByRole('button', { name: 'What was compared' }));
  expect(screen.getByRole('group', { name: 'What was compared' }).textContent).toContain(
    'disk_forecast only on kapacitor-1',
  );
});

test('one click brings the member in line, with the restart last, and without the rows that were unticked', async () => {
  const lab = await differences();
  await lab.user.click(screen.getByRole('checkbox', { name: 'deadman_hosts' }));
  await lab.user.click(screen.getByRole('button', { name: 'Sync kapacitor-3' }));
  await lab.pass(200);
  expect(lastCommands(lab, 2)).toEqual([
    'kapacitor-lab align kapacitor-3 --like kapacitor-1 --only template/host_threshold',
    'kapacitor-lab align kapacitor-3 --like kapacitor-1 --only option/logging.level --only option/smtp.password',
  ]);
  expect(screen.getByText('Made 3 changes on kapacitor-3.')).toBeTruthy();

  await lab.user.click(screen.getByRole('radio', { name: /^kapacitor-3/ }));
  await lab.user.click(screen.getByRole('button', { name: 'Sync 2 members' }));
  await lab.pass(200);
  expect(lastCommands(lab, 2)).toEqual(
    [1, 2].map((number) => `kapacitor-lab align kapacitor-${number} --like kapacitor-3 --only task/deadman_hosts`),
  );
  expect(screen.getByText('All members match')).toBeTruthy();
});

test('a failure stops the run, and stays in its row', async () => {
  const lab = await differences();
  const request = vi.spyOn(lab.host.bridge, 'request');
  request.mockResolvedValueOnce({ ok: false, error: { code: 'refused', message: 'the disk is full' } });
  fireEvent.click(screen.getByText('Sync kapacitor-3'));
  await lab.pass(200);
  expect(request.mock.calls.filter(([name]) => name === 'align.run')).toHaveLength(1);
  expect(rows().getByText('Failed on kapacitor-3: the disk is full')).toBeTruthy();
});

test('a secret that differs is shown only on request', async () => {
  const lab = await differences();
  await lab.user.click(rows().getByRole('button', { name: /^smtp.password / }));
  const difference = screen.getByRole('region', { name: 'Difference in smtp.password' });
  expect(difference.textContent).toContain('••••••••');
  expect(difference.textContent).not.toMatch(/hunter2|swordfish/);
  await lab.user.click(screen.getByRole('button', { name: 'Changed lines' }));
  await lab.user.click(screen.getByRole('menuitem', { name: 'Side by side' }));
  expect(difference.textContent).not.toMatch(/hunter2|swordfish/);
  const [first] = within(difference).getAllByRole('button', { name: 'Show secret' });
  await lab.user.click(present(first, 'there are no dots'));
  expect(difference.textContent).toContain('swordfish');
});

test('does not call all members equal if one could not be read', async () => {
  const lab = await differences();
  const value = { items: [], equalOptions: 9, unread: [{ member: 'kapacitor-3', reason: 'it is down' }] };
  vi.spyOn(lab.host.bridge, 'request').mockResolvedValueOnce({ ok: true, value });
  fireEvent.click(screen.getByRole('button', { name: 'Compare again' }));
  await lab.pass(200);
  expect(screen.getByText('Some members could not be compared')).toBeTruthy();
});

test('does not count a member as matching that has appeared after the comparison', async () => {
  const lab = await differences();
  const value = { items: [], equalOptions: 9, members: ['kapacitor-1', 'kapacitor-2'], unread: [] };
  vi.spyOn(lab.host.bridge, 'request').mockResolvedValueOnce({ ok: true, value });
  fireEvent.click(screen.getByRole('button', { name: 'Compare again' }));
  await lab.pass(200);

  expect(screen.getByText('Some members could not be compared')).toBeTruthy();
  expect(screen.getByText('Compared 9 items on 2 members and found no differences.')).toBeTruthy();
  expect(screen.getByText('kapacitor-3 could not be compared: it appeared after this comparison')).toBeTruthy();
});

test('lists what only the members can compare, without a tick', async () => {
  const lab = await differences();
  const members = lab.host.cluster.state.members.map(({ id }, index) => ({ id, api: `10.0.0.${index + 1}:9092` }));
  const texts = ['owners differ in [smtp] port: one version on 10.0.0.1:9092, another on 10.0.0.2:9092'];
  lab.host.options.api['GET /cluster'] = () => ({
    members,
    comparison: { result: 'different', differences: texts, unknown: [] },
  });
  await lab.user.click(screen.getByRole('button', { name: 'Sync kapacitor-3' }));
  await lab.pass(7_000);
  expect(
    screen.getByText('Owners differ in [smtp] port: one version on kapacitor-1, another on kapacitor-2.'),
  ).toBeTruthy();
  expect(screen.queryByRole('checkbox')).toBeNull();
});

test('a version that has changed since the review is not written, but shown', async () => {
  const lab = await differences();
  const { bridge } = lab.host;
  await bridge.request('align.run', { member: 'kapacitor-1', like: 'kapacitor-3', only: ['task/deadman_hosts'] });
  await lab.user.click(screen.getByRole('button', { name: 'Sync kapacitor-3' }));
  await lab.pass(200);

  expect(
    screen.getByText(/^Did not sync kapacitor-3: the version on kapacitor-1 has changed since you reviewed it/),
  ).toBeTruthy();
  await lab.user.click(rows().getByText('Changed since your review. Review it again'));
  expect(screen.getByRole('radio', { name: /^kapacitor-1 and kapacitor-3/ })).toBeTruthy();
});

test('what the members reported before a sync is not shown after it', async () => {
  const lab = await differences();
  let comparison = { result: 'different', differences: ['the task deadman_hosts differs'], inline: [] };
  lab.host.options.api['GET /cluster'] = () => ({ members: [], comparison });
  await lab.user.click(screen.getByRole('button', { name: 'Sync kapacitor-3' }));
  await lab.pass(1_000);
  expect(screen.queryByText('Can’t be synced here')).toBeNull();

  comparison = { result: 'same', differences: [], inline: [] };
  await lab.pass(10_000);
  expect(screen.getByText('All members match')).toBeTruthy();
});
