import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// These screens are lazy-loaded. Importing them here makes them open immediately.
import '../features/backtest/backtest-screen.tsx';
import '../features/recordings/recordings-screen.tsx';
import '../features/tasks/tasks-screen.tsx';
import { renderLab } from '../testing/render-lab.tsx';

const click = (text: string): boolean => fireEvent.click(screen.getByText(text));

test('Try leads to a backtest of its task and to the recordings, and back', async () => {
  const lab = await renderLab('topology', { screen: 'tasks', task: 'deadman_hosts' });
  await lab.pass(100);
  click('Script');
  fireEvent.keyDown(screen.getByLabelText('Test data: Last 5 min'), { key: 'Enter' });
  click('Backtest');
  await lab.pass(500);
  expect(screen.getByText('Draft').parentElement?.textContent).toContain('deadman_hosts');
  click('Recording');
  await lab.pass(500);
  expect(screen.getByText('Record the stream')).toBeTruthy();
  fireEvent.click(screen.getByLabelText('Back to the script'));
  await lab.pass(100);
  expect(screen.getByLabelText('Script of deadman_hosts')).toBeTruthy();
  expect(screen.getByLabelText('Recording to use')).toBeTruthy();
});
