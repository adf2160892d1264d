import { screen, within } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
// This view is lazy-loaded. Importing it here makes it open immediately.
import './rollout-view.tsx';
import { session } from '../../shared/app/session.ts';
import { renderLab } from '../../testing/render-lab.tsx';
import { openScene } from '../../testing/scenes.ts';
import { wallNow } from '../../ui/clock.ts';

async function compareWithLab(lab) {
  lab.links.add('triangle-mon', openScene('topology', wallNow()));
  await lab.pass(100);
  await lab.user.click(screen.getByRole('button', { name: 'Choose a lab' }));
  await lab.user.click(screen.getByRole('menuitem', { name: 'triangle-mon' }));
  await lab.pass(500);
}

test('says why nothing can be rolled out while a member does not answer', async () => {
  const lab = await renderLab('remote-open', { screen: 'tasks', views: { tasks: 'rollout' } });
  await compareWithLab(lab);
  expect(screen.getByText('kapacitor-3 is not responding, so nothing can be rolled out.')).toBeTruthy();
});

test('after a rollback, no member is said to be changed later', async () => {
  const lab = await renderLab('rolled-back', { screen: 'tasks', views: { tasks: 'rollout' } });
  await lab.pass(100);
  const order = within(screen.getByRole('list', { name: 'Order' })).getAllByRole('listitem');
  const states = order.map((item) => within(item).getByText(/^(restored|not changed)$/).textContent);
  expect(states).toEqual(['restored', 'restored', 'not changed']);
});

test('shows what each member does without and with the changes', async () => {
  const lab = await renderLab('rolling-out', { screen: 'tasks', views: { tasks: 'rollout' } });
  await lab.pass(100);
  expect(screen.getByText('kapacitor-2 has been updated and is being monitored. kapacitor-3 is next.')).toBeTruthy();
  const figures = (name: string): readonly string[] =>
    within(screen.getByRole('table', { name: `Statistics for ${name}` }))
      .getAllByRole('row')
      .slice(1)
      .map((row) => [...row.children].map(({ textContent }) => textContent).join(' | '));
  expect(figures('kapacitor-2')).toEqual([
    'points/s | 18\u2009102 | 18\u2009110',
    'tasks with errors | 0 | 0',
    'alerts/min | 0.6 | 0.1',
  ]);
  expect(figures('kapacitor-3').at(-1)).toBe('alerts/min | 0.6 | –');
});

test.each([1_440, 1_024, 800])('shows the checks before a rollout in a window that is %i px wide', async (width) => {
  const lab = await renderLab('remote-well', { screen: 'tasks', views: { tasks: 'rollout' } }, { width, height: 700 });
  await compareWithLab(lab);
  await lab.user.click(screen.getByRole('button', { name: 'Details' }));
  expect(screen.getByText('The database for queue_depth may not exist')).toBeTruthy();
});

test('shows the whole script on request', async () => {
  const lab = await renderLab('remote-well', { screen: 'tasks', views: { tasks: 'rollout' } });
  await compareWithLab(lab);
  const text = (): string | null => screen.getByRole('group', { name: 'Definition' }).textContent;
  expect(text()).toContain('1 line unchanged');
  await lab.user.click(screen.getByRole('button', { name: 'Changed lines' }));
  await lab.user.click(screen.getByRole('menuitem', { name: 'Whole text' }));
  expect(text()).not.toContain('unchanged');
  expect(text()).toMatch(/^1.*stream.*removed: .*added: /);
});

test('a running rollout appears in the status bar and the sidebar, and opens the log of the monitored member', async () => {
  const lab = await renderLab('rolling-out', { screen: 'tasks', views: { tasks: 'rollout' } });
  await lab.pass(100);
  expect(screen.getByText('rolling out, 2 of 3')).toBeTruthy();
  expect(screen.getByRole('link', { name: /^kapacitor-2/ }).textContent).toContain('monitored');
  await lab.user.click(screen.getByRole('button', { name: 'Log of kapacitor-2' }));
  expect(session.getState()).toMatchObject({ dockTab: 'logs', logMember: 'kapacitor-2' });
});

test('after a rollback, marks the new task errors and copies a report', async () => {
  const lab = await renderLab('rolled-back', { screen: 'tasks', views: { tasks: 'rollout' } });
  await lab.pass(100);
  const marked = screen.getByRole('list', { name: 'Order' }).querySelectorAll('td.text-dead');
  expect([...marked].map((cell) => cell.closest('table')?.getAttribute('aria-label'))).toEqual([
    'Statistics for kapacitor-2',
  ]);
  const writeText = vi.fn((_text: string) => Promise.resolve());
  vi.stubGlobal('navigator', { userAgent: '', clipboard: { writeText } });
  onTestFinished(() => void vi.unstubAllGlobals());
  await lab.user.click(screen.getByRole('button', { name: 'Copy report' }));
  expect(writeText.mock.calls[0]?.[0]).toMatch(/^Rollout from .* task cpu_high.*Z kapacitor-1 has been restored\.$/s);
});

test('a stuck rollout offers the old files, and names what must be deleted', async () => {
  const lab = await renderLab('rollout-stuck', { screen: 'tasks', views: { tasks: 'rollout' } });
  await lab.pass(100);
  const next = within(screen.getByRole('region', { name: 'What to do next' }));
  expect(next.getByRole('button', { name: 'Save kapacitor-2-cpu_high.json' })).toBeTruthy();
  expect(next.getAllByRole('listitem').at(-1)?.textContent).toBe('queue_depth taskadded by this rollout; delete it');
});

test('a finished rollout names the handlers that it has not deleted', async () => {
  const lab = await renderLab('rolling-out', { screen: 'tasks', views: { tasks: 'rollout' } });
  const { connection } = lab.host.cluster.state;
  const rollout = { ...connection.rollout, status: 'done', keptHandlers: ['ops/rule-cpu'] };
  lab.host.cluster.set({ part: 'connection', value: { ...connection, rollout } });
  await lab.pass(500);

  expect(screen.getByText(/so they were not deleted: ops\/rule-cpu\./).role).toBe('status');
});

test('a finished rollout leads to the review of its undo', async () => {
  const lab = await renderLab('rolling-out', { screen: 'tasks', views: { tasks: 'rollout' } });
  const { connection } = lab.host.cluster.state;
  const rollout = { ...connection.rollout, status: 'done', startedAt: 1 };
  lab.host.cluster.set({ part: 'connection', value: { ...connection, rollout } });
  await lab.pass(500);
  const request = vi.spyOn(lab.host.bridge, 'request');

  await lab.user.click(screen.getByRole('button', { name: 'Review its undo' }));
  await lab.pass(500);

  const [, source] = request.mock.calls.find(([name]) => name === 'rollout.compare');
  expect(source).toMatchObject({ lab: rollout.lab, isUndo: true });
  expect(screen.getByRole('heading', { name: 'Undo the rollout' })).toBeTruthy();
});
