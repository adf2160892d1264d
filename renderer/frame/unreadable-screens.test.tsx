import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// These views are lazy-loaded. Importing them here makes them open immediately.
import '../features/configuration/what-if/what-if-view.tsx';
import '../features/differences/differences-view.tsx';
import '../features/inbox/inbox-view.tsx';
import '../features/recordings/recordings-screen.tsx';
import '../features/topics/topics-screen.tsx';
import { renderLab } from '../testing/render-lab.tsx';

test.each([
  ['alerts', 'inbox', 'The inbox could not be read.'],
  ['configuration', 'what-if', 'The settings could not be read.'],
  ['tasks', 'recordings', 'The recordings could not be read.'],
  ['tasks', 'differences', 'The members could not be compared.'],
  ['topics', 'topics', 'The handlers could not be read.'],
] as const)('%s, %s: says what could not be read, and why', async (place, view, title) => {
  const lab = await renderLab('unreadable', { screen: place, views: { [place]: view } });
  await lab.pass(300);
  expect(screen.getByText(title)).toBeTruthy();
  expect(screen.getByText('connect ECONNREFUSED 127.0.0.1:19092')).toBeTruthy();
});

test('what has not been read is not counted as none', async () => {
  const lab = await renderLab('unreadable', { screen: 'topics' });
  await lab.pass(300);
  const row = screen.getAllByRole('row').find(({ textContent }) => textContent.startsWith('deploys'));
  expect(row?.textContent).toMatch(/^deploys–.*––1$/);
});
