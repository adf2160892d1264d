import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { readAgain } from '../../shared/api/read-again.ts';
import { aTask } from '../../testing/fake-tasks.ts';
import { renderLab } from '../../testing/render-lab.tsx';
// The app lazy-loads this screen, and the test's clock is frozen.
import './load-screen.tsx';

const ago = (minutes) => new Date(Date.now() - minutes * 60_000).toISOString();

async function slowCluster() {
  const lab = await renderLab('remote-well', { screen: 'load' });
  const samples = [90, 89, 2, 1].map((minutes) => ({
    time: ago(minutes),
    'points-per-second': 500,
    cpu: minutes < 60 ? 0.77 : 0.05,
    'memory-bytes': 2 ** 27,
    'waiting-alerts': 0,
  }));
  const tasks = [
    { ...aTask('cheap'), modified: ago(5_000) },
    { ...aTask('heavy'), modified: ago(30) },
  ];
  const [starts, changes] = [[ago(3)], [{ time: ago(60), kind: 'task', act: 'created', subject: 'heavy' }]];
  Object.assign(lab.host.options.api, {
    'GET /tasks': () => ({ tasks }),
    'GET /cluster/load-history': () => ({ samples, starts }),
    'GET /cluster/events': () => ({ events: [], more: false, changes }),
    'GET /cluster/task-costs': () => ({ tasks: tasks.map(({ id }) => ({ id, cpu: id === 'heavy' ? 0.7 : 0 })) }),
  });
  readAgain();
  await lab.pass(3_000);
  return lab;
}

const items = (name) =>
  within(screen.getByRole('list', { name }))
    .getAllByRole('listitem')
    .map(({ textContent }) => textContent);

test('names the costliest rule with the time of its save, and marks starts and earlier saves', async () => {
  await slowCluster();
  expect(items('Costliest rules')[0]).toMatch(/^heavy 70.% saved 14:06/);
  expect(items('Starts and saved rules')).toEqual([
    expect.stringMatching(/^14:33.* started$/),
    expect.stringMatching(/^14:06.* Saved heavy$/),
    expect.stringMatching(/^13:36.* Saved heavy$/),
  ]);
  expect(screen.getByRole('group', { name: 'CPU, % of a core' }).textContent).toContain(' 77');
});

test('a lost connection keeps the lines, and shows no value as the current one', async () => {
  const { host, pass } = await slowCluster();
  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable', seenAt: Date.now() } });
  await pass(1_000);

  expect(screen.getByText(/has not responded since 14:36\S* Its load is shown up to 14:35/)).toBeTruthy();
  expect(screen.getByRole('group', { name: 'CPU, % of a core' }).textContent).not.toContain(' 77');
});
