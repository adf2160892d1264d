import { fireEvent, screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
// The app lazy-loads this view. Importing it here makes it open immediately.
import './differences-view.tsx';
import { present } from '../../../member/base/assert.ts';
import { renderLab, type RenderedLab } from '../../testing/render-lab.tsx';

async function differences(): Promise<RenderedLab> {
  const lab = await renderLab('topology', { screen: 'tasks', views: { tasks: 'differences' } });
  await lab.pass(100);
  return lab;
}

const cells = (name: string): readonly (string | undefined)[] =>
  within(screen.getByRole('row', { name: new RegExp(`^${name} `) }))
    .getAllByRole('cell')
    .map((cell) => cell.querySelector('.sr-only')?.textContent);

test('equal things stay quiet, and the member that differs is named', async () => {
  await differences();
  expect(cells('deadman_hosts')).toEqual(['kapacitor-1: same', 'kapacitor-2: same', 'kapacitor-3: differs']);
  expect(cells('host_threshold').at(-1)).toBe('kapacitor-3: missing');
  expect(cells('disk_forecast').at(-1)).toBe('kapacitor-3: not placed here');
  expect(screen.getByRole('region', { name: 'Difference in deadman_hosts' }).textContent).toContain(
    'deadman(1.0, 10s)',
  );
});

test('one click brings the member in line, with the restart last, and without the steps that were left out', async () => {
  const lab = await differences();
  expect(screen.getAllByRole('checkbox').map((step) => step.getAttribute('aria-label'))).toEqual([
    'Save the template host_threshold',
    'Save deadman_hosts',
    'Set logging.level to "INFO"',
    'Set smtp.password to a secret value',
  ]);
  await lab.user.click(screen.getByRole('checkbox', { name: 'Save deadman_hosts' }));
  await lab.user.click(screen.getByRole('button', { name: 'Sync kapacitor-3' }));
  await lab.pass(200);
  expect(lab.host.cluster.state.commands.map(({ line }) => line).slice(-2)).toEqual([
    'kapacitor-lab align kapacitor-3 --like kapacitor-1 --only template/host_threshold',
    'kapacitor-lab align kapacitor-3 --like kapacitor-1 --only option/logging.level --only option/smtp.password',
  ]);
  expect(screen.getByText('Applied 3 of 4 changes to kapacitor-3.')).toBeTruthy();
  await lab.user.click(screen.getByRole('checkbox', { name: 'Save deadman_hosts' }));
  await lab.user.click(screen.getByRole('button', { name: 'Sync kapacitor-3' }));
  await lab.pass(200);
  expect(screen.getByText('All members match')).toBeTruthy();
});

test('a secret that differs is shown only on request', async () => {
  const lab = await differences();
  await lab.user.click(screen.getByRole('row', { name: /^smtp.password / }));
  const difference = screen.getByRole('region', { name: 'Difference in smtp.password' });
  expect(difference.textContent).toContain('••••••••');
  expect(difference.textContent).not.toMatch(/hunter2|swordfish/);
  await lab.user.click(screen.getByRole('radio', { name: 'Side by side' }));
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

test('says who has which lines, and colours the script in both views', async () => {
  const { user } = await differences();
  const detail = within(screen.getByRole('region', { name: 'Difference in deadman_hosts' }));
  expect(
    detail.getByText(/^kapacitor-3 has the lines marked −, and kapacitor-1 and kapacitor-2 have the lines marked \+/),
  ).toBeTruthy();
  expect(detail.getByText('10s').className).toBe('text-(--kl-code-num)');
  await user.click(detail.getByRole('radio', { name: 'Side by side' }));
  expect(detail.getByText("'host'").className).toBe('text-(--kl-code-str)');
});

test('counts the items in each group, and explains the dash without calling it missing', async () => {
  await differences();
  expect(screen.getByRole('row', { name: /^Templates/ }).querySelector('.num')?.textContent).toBe('2');
  expect(screen.getByText(/“–” is not expected on that member/)).toBeTruthy();
});
