import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { renderLab } from '../../testing/render-lab.tsx';

test('the arrow keys choose a line, and Enter shows its moment', async () => {
  const { user, pass, host } = await renderLab('topology', { dockTab: 'logs' });
  await host.bridge.request('member.crash', { name: 'kapacitor-2' });
  await pass(1_000);
  screen.getByRole('log', { name: 'Log lines' }).focus();
  await user.keyboard('{ArrowUp}{ArrowUp}');
  const chosen = /Show (\S+?\.\d)/.exec(document.activeElement?.textContent ?? '')?.[1];
  expect(screen.getByText('Paused, 0 new lines.')).toBeTruthy();
  await user.keyboard('{Enter}');
  expect(screen.getByRole('status', { name: 'What was happening' }).textContent).toContain(chosen ?? 'a line');
});

test('follows new lines, and says when no line matches', async () => {
  const { user, pass } = await renderLab('topology');
  await user.click(within(screen.getByRole('region', { name: 'Dock' })).getByRole('tab', { name: 'Logs' }));
  await user.keyboard('{Control>}k{/Control}');
  await user.keyboard('crash kapacitor-2{Enter}');
  await pass(500);
  expect(screen.getByRole('log', { name: 'Log lines' }).textContent).toContain('process is crashed');
  await user.type(screen.getByRole('searchbox', { name: 'Filter lines' }), 'nothing like it');
  expect(screen.getByText('No matching lines')).toBeTruthy();
  await user.click(screen.getByRole('button', { name: 'Clear filter' }));
  expect(screen.getByRole('log', { name: 'Log lines' })).toBeTruthy();
});
