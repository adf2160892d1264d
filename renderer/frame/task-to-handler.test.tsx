import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// The app lazy-loads these screens. Importing them here makes them open immediately.
import '../features/tasks/tasks-screen.tsx';
import '../features/topics/topics-screen.tsx';
import { readAgain } from '../shared/api/read-again.ts';
import { aTask } from '../testing/fake-tasks.ts';
import { renderLab } from '../testing/render-lab.tsx';

test('"No handler" leads to a new handler for the task’s topic, and back', async () => {
  const { host, user, pass } = await renderLab('topics', { screen: 'tasks', task: 'queue_long' });
  const script = "stream|from()|alert().topic('queues')";
  const health = [{ state: 'unwired', cause: 'unheard', text: 'the topic queues has no handler' }];
  host.options.api['GET /tasks'] = () => ({ tasks: [aTask('queue_long', { script, health })] });
  readAgain();
  await pass(1_500);
  await user.click(screen.getByRole('button', { name: 'Add a handler' }));
  await pass(200);
  expect(screen.getByRole('combobox', { name: 'For the topic' })).toHaveProperty('value', 'queues');
  await user.click(screen.getByRole('button', { name: 'Save handler' }));
  await pass(200);
  expect(host.asked.findLast(({ name }) => name === 'api.change').input).toMatchObject({
    method: 'POST',
    path: '/alerts/topics/queues/handlers',
  });
  await user.click(screen.getByRole('button', { name: 'Open queue_long' }));
  expect(screen.getByRole('main', { name: 'Tasks' })).toBeTruthy();
});
