import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { readAgain } from '../../../shared/api/read-again.ts';
import { aTask } from '../../../testing/fake-tasks.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
// This view is lazy-loaded. Importing it here makes it open immediately.
import '../tasks-screen.tsx';

test('a lost connection keeps each task’s health with its time, and calls none of them healthy', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'tasks' });
  const tasks = [
    { ...aTask('door'), health: [{ state: 'broken', cause: 'failing', text: '', error: 'no field w' }] },
    { ...aTask('window'), health: [{ state: 'working', cause: 'working', text: '' }] },
  ];
  host.options.api['GET /tasks'] = () => ({ tasks });
  readAgain();
  await pass(3_000);

  host.bridge.request = async () => ({ ok: false, error: { code: 'unreachable', message: 'no route', details: null } });
  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable' } });
  await pass(20_000);

  expect(screen.getByRole('row', { name: /^door/ }).innerHTML).toMatch(/no field w \(As of [\d:]+\.\)/i);
  expect(screen.getByRole('row', { name: /^window/ }).innerHTML).toMatch(/At [\d:]+, no problem was found/);
});

test('a task stays in the list when the only member that has it is lost', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'tasks' });
  const [first] = host.cluster.state.members;
  host.options.api['GET /tasks'] = ({ member }) => ({
    tasks: member === first.name ? [aTask('door'), aTask('lonely')] : [aTask('door')],
  });
  readAgain();
  await pass(3_000);

  const request = host.bridge.request.bind(host.bridge);
  const lost = { ok: false, error: { code: 'unreachable', message: 'no route', details: null } };
  host.bridge.request = async (name, input) => (input?.member === first.name ? lost : request(name, input));
  host.cluster.set({ part: 'member', value: { ...first, process: 'unreachable' } });
  await pass(5_000);

  expect(screen.getByRole('row', { name: /^lonely/ }).textContent).toContain('Running nowhere');
  expect(screen.getByRole('row', { name: /^door/ }).textContent).not.toMatch(/nowhere|missing/);
});

test('the sidebar has Differences while Tasks says that a task differs', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'tasks' });
  const [first] = host.cluster.state.members;
  const sidebar = () => screen.getByRole('navigation', { name: 'Main' }).textContent;

  for (const isDifferent of [true, false]) {
    host.options.api['GET /tasks'] = ({ member }) => ({
      tasks: [
        {
          ...aTask('door'),
          ...(isDifferent && member === first.name && { script: 'stream|from()', modified: '2026-01-02T03:04:05Z' }),
        },
      ],
    });
    readAgain();
    await pass(3_000);
    expect(screen.getByRole('row', { name: /^door/ }).textContent.includes('Differs')).toBe(isDifferent);
    expect(sidebar().includes('Differences')).toBe(isDifferent);
  }
});
