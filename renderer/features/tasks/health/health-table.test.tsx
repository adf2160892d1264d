import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { hiddenText } from '../../../../member/api/hidden.ts';
import { readAgain } from '../../../shared/api/read-again.ts';
import { aTask } from '../../../testing/fake-tasks.ts';
import { renderLab } from '../../../testing/render-lab.tsx';
// This view is lazy-loaded. Importing it here makes it open immediately.
import '../tasks-screen.tsx';

test.each(['fields=modified', 'fields=health'])(
  'shows the age of its oldest reading while the answers for %s stay away',
  async (part) => {
    const { host, pass } = await renderLab('topology', { screen: 'tasks' });
    const shownAge = () => screen.getByText(/^This list was/).querySelector('span');
    readAgain();
    await pass(1_000);
    expect(shownAge()).toBeNull();
    const request = host.bridge.request.bind(host.bridge);
    host.bridge.request = (name, input) =>
      input?.path?.includes(part) ? new Promise(() => undefined) : request(name, input);
    await pass(17_000);
    expect([shownAge().textContent, shownAge().dataset.stale]).toEqual([
      expect.stringMatching(/^read 1[6-8] s ago$/),
      'true',
    ]);
  },
);

test('shows where a hidden script sends, and its health', async () => {
  const { host, pass } = await renderLab('topology', { screen: 'tasks' });
  const task = {
    ...aTask('door'),
    script: `// ${hiddenText}\n`,
    health: [{ state: 'quiet', cause: 'quiet', text: '' }],
    receivers: [{ topic: 'ops', handler: 'chat', kind: 'slack' }],
  };
  host.options.api['GET /tasks'] = ({ query }) => {
    const { receivers: _receivers, ...plain } = task;
    return { tasks: [query.getAll('fields').includes('receivers') ? task : plain] };
  };
  readAgain();
  await pass(1_000);
  await pass(1_000);

  expect(screen.getByText('door').closest('[role=row]').textContent).toMatch(/No input lately.*Slack/);
});
