import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { updateTask } from '../../../member/api/routes/tasks.ts';
import { memberApi } from '../../shared/api/member-api.ts';
import { renderLab } from '../../testing/render-lab.tsx';

test('lists the saved connections, and opens one for editing', async () => {
  const { user, pass } = await renderLab('remote', { screen: 'settings' });
  expect(within(screen.getByRole('region', { name: 'Labs' })).getByText('0 labs, 0 running.')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Edit prod-eu' }));
  await pass(100);
  expect(screen.getByRole('dialog').textContent).toContain('prod-eu');
});

test('without "Offer undo instead of asking for confirmation", a lab asks before it disables a task, but not before a reload', async () => {
  const { user, pass, host, tabs, asked } = await renderLab('topology', { screen: 'settings' });
  const [tab] = tabs.store.getState().tabs;
  if (tab === undefined) throw new Error('the window has no tab');
  const api = memberApi(tab.handle.bridge, () => host.cluster.state);
  const change = async (...statuses: readonly string[]): Promise<void> => {
    const changes = statuses.map((status) => ({ ...updateTask('cpu_high', { status }), command: 'kapacitor' }));
    void api.change('kapacitor-1', ...changes);
    await pass(200);
  };
  const sent = (): number => asked().filter((name) => name === 'api.change').length;
  await change('disabled');
  await user.click(screen.getByRole('switch', { name: 'Offer undo instead of asking for confirmation' }));
  await change('disabled', 'enabled');
  expect(sent()).toBe(3);
  await change('disabled');
  expect(sent()).toBe(3);
  const dialog = within(screen.getByRole('alertdialog', { name: 'Confirm this change' }));
  expect(dialog.getByText(/^Whatever the cluster shares/).textContent).toContain('on kapacitor-2 and kapacitor-3.');
  await user.click(dialog.getByRole('button', { name: 'Send the change' }));
  await pass(200);
  expect(sent()).toBe(4);
});
