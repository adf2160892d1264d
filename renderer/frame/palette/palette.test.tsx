import { screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { session } from '../../shared/app/session.ts';
import { renderLab } from '../../testing/render-lab.tsx';
// The app lazy-loads this dialog, and the test's clock is frozen.
import '../../features/tasks/recordings/recordings-dialog.tsx';

const palette = () => screen.getByRole('dialog', { name: 'Command palette' });
const titles = () =>
  within(palette())
    .getAllByRole('option')
    .map((option) => option.querySelector('span')?.textContent);

test('three letters find the faults, and Ctrl C copies one as a command', async () => {
  const { user } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('cra');
  expect(titles()).toEqual(['Crash kapacitor-1', 'Crash kapacitor-2', 'Crash kapacitor-3']);
  const written = vi.spyOn(navigator.clipboard, 'writeText');
  await user.keyboard('{Control>}c{/Control}');
  expect(written).toHaveBeenCalledWith('kapacitor-lab fault crash kapacitor-1');
});

test('an entry without a command line offers none', async () => {
  const { user } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('settings');
  expect(palette().textContent).toMatch(/Up Down to select Enter to run Esc to close$/);
});

test('while a scenario runs, offers what its player can do', async () => {
  const { user, pass, asked, host } = await renderLab('topology');
  void host.bridge.request('scenario.start', { name: 'failover' });
  await pass(100);
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('nex{Enter}');
  expect(asked()).toContain('scenario.next');
});

test('arrow keys select and Enter runs', async () => {
  const { user, pass, host } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('cra{ArrowDown}{Enter}');
  await pass(100);
  expect(host.cluster.member('kapacitor-2').process).toBe('crashed');
  expect(screen.queryByRole('dialog')).toBeNull();
});

test('opens screens, members and alerts', async () => {
  const { user, pass } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('alerts{Enter}');
  await pass(100);
  expect(screen.getByRole('main', { name: 'Alerts' })).toBeTruthy();
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('write points{Enter}');
  await pass(100);
  expect(session.getState()).toMatchObject({ screen: 'data', views: { data: 'lines' } });
});

test('actions on the selected item come first', async () => {
  const { user } = await renderLab('topology', { selection: { kind: 'member', name: 'kapacitor-3' } });
  await user.click(screen.getByRole('button', { name: 'Command palette' }));
  expect(titles()[0]).toBe('Crash kapacitor-3');
});

test('suggests what to try when nothing matches', async () => {
  const { user } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('zzz');
  expect(palette().textContent).toContain('No matches');
});

test('before a lab runs, offers to start one', async () => {
  const { user, pass } = await renderLab('plain');
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('start{Enter}');
  await pass(300);
  expect(screen.getByRole('heading', { name: 'Starting your lab' })).toBeTruthy();
});

test('? opens the table of shortcuts', async () => {
  const { user } = await renderLab('topology');
  await user.keyboard('?');
  expect(screen.getByRole('dialog', { name: 'Keyboard shortcuts' }).textContent).toContain('undo the last fault');
});

test('finds tasks, and disables one on all members', async () => {
  const { user, pass, host } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}deadm');
  await pass(50);
  expect(titles()).toEqual(['deadman_hosts', 'Disable deadman_hosts', 'Reload deadman_hosts', 'Delete deadman_hosts']);
  await user.keyboard('{ArrowDown}{Enter}');
  await pass(50);
  expect(host.cluster.state.commands.filter(({ line }) => line.endsWith('disable deadman_hosts'))).toHaveLength(3);
});

test('finds the members and tasks of a read-only connection, without actions', async () => {
  const { user, pass } = await renderLab('remote');
  await user.keyboard('{Control>}k{/Control}r-2');
  await pass(50);
  expect(titles()).toEqual(['kapacitor-2', 'Terminal for kapacitor-2', 'Log of kapacitor-2']);
  await user.keyboard('{Backspace>3/}deadm');
  expect(titles()).toEqual(['deadman_hosts']);
  await user.keyboard('{Enter}');
  expect(session.getState()).toMatchObject({ screen: 'tasks', task: 'deadman_hosts' });
});

test('finds the recordings for "record", and opens them on a task’s page', async () => {
  const { user, pass } = await renderLab('topology');
  await user.keyboard('{Control>}k{/Control}record');
  await pass(50);
  expect(titles()).toEqual(['Recordings']);
  await user.keyboard('{Enter}');
  await pass(1_000);
  expect(screen.getByRole('dialog', { name: 'Recordings' }).textContent).toContain('Record the stream');
  expect(session.getState()).toMatchObject({ screen: 'tasks', task: expect.any(String) });
});

test('the shortcuts are grouped by where they work', async () => {
  const { user } = await renderLab('topology');
  await user.keyboard('?');
  expect(screen.getByRole('table', { name: 'In an editor' }).textContent).toContain('save the scriptCtrl S');
});
