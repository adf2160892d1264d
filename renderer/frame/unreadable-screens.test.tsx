import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// These views are lazy-loaded. Importing them here makes them open immediately.
import '../features/alerts/history/history-view.tsx';
import '../features/configuration/what-if/what-if-view.tsx';
import '../features/differences/differences-view.tsx';
import '../features/inbox/inbox-pane.tsx';
import '../features/topics/topics-screen.tsx';
import { renderLab } from '../testing/render-lab.tsx';

test.each([
  ['alerts', 'history', 'The history could not be read.'],
  ['configuration', 'what-if', 'The settings could not be read.'],
  ['differences', 'differences', 'The members could not be compared.'],
  ['topics', 'topics', 'The handlers could not be read.'],
] as const)('%s, %s: says what could not be read and why, and offers a retry', async (place, view, title) => {
  const lab = await renderLab('unreadable', { screen: place, views: { [place]: view } });
  await lab.pass(300);
  expect(screen.getByText(title)).toBeTruthy();
  expect(screen.getByText('connect ECONNREFUSED 127.0.0.1:19092')).toBeTruthy();
  const before = lab.asked().length;
  fireEvent.click(screen.getByText('Try again'));
  expect(lab.asked().length).toBeGreaterThan(before);
  await lab.pass(50);
  expect(screen.getByText('Last tried at 14:36:04.')).toBeTruthy();
});

test('the inbox says why it could not be read', async () => {
  const lab = await renderLab('unreadable', { dockTab: 'inbox' });
  await lab.pass(300);
  expect(screen.getByText('The inbox could not be read.')).toBeTruthy();
});

test('what has not been read is not counted as none', async () => {
  const lab = await renderLab('unreadable', { screen: 'topics' });
  await lab.pass(300);
  const { textContent } = screen.getByRole('rowgroup', { name: 'deploys' });
  expect(textContent).toMatch(/Could not be read$/);
  expect(textContent).not.toMatch(/no (events|task|handlers)/);
});

test('a slow read shows how long it has taken so far', async () => {
  const lab = await renderLab('reading', { dockTab: 'inbox' });
  await lab.pass(1_000);
  expect(screen.queryByText(/so far/)).toBeNull();
  await lab.pass(3_000);
  expect(screen.getByText(/^[34] s so far\.$/)).toBeTruthy();
});
