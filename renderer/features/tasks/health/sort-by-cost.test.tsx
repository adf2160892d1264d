import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { readAgain } from '../../../shared/api/read-again.ts';
import { aTask } from '../../../testing/fake-tasks.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
// The app lazy-loads this screen, and the test's clock is frozen.
import '../tasks-screen.tsx';

test('one click sorts the tasks by cost', async () => {
  const { host, pass, user } = await renderLab('remote-well', { screen: 'tasks' });
  host.options.api['GET /tasks'] = () => ({ tasks: [aTask('cheap'), aTask('heavy')] });
  host.options.api['GET /cluster/task-costs'] = () => ({ tasks: [{ id: 'heavy', cpu: 0.7 }] });
  readAgain();
  await pass(1_000);

  await user.click(screen.getByRole('button', { name: 'Cost' }));
  expect(screen.getAllByRole('row')[1].textContent).toMatch(/^heavy.*70.%/);
});
