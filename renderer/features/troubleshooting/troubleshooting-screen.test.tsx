import { act, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// The app lazy-loads this screen. Importing it here makes it open immediately.
import './troubleshooting-screen.tsx';
import { present } from '../../../member/base/errors/assert.ts';
import { goTo } from '../../shared/app/session.ts';
import { renderLab } from '../../testing/render-lab.tsx';

test('shows the topology at the moment of an event, or says that the moment was not recorded', async () => {
  const { user, pass } = await renderLab('topology', { screen: 'troubleshooting' });
  const showNewest = async (): Promise<void> => {
    await pass(100);
    await user.click(present(screen.getAllByRole('button', { name: 'Show moment' })[0], 'no events'));
    await pass(200);
  };
  await showNewest();
  expect(screen.getByText('triangle-mon has no record of that moment.')).toBeTruthy();

  // The fake host's newest event is always 164 s old. Let more time than that pass, so that the history includes it.
  act(() => goTo('settings'));
  await pass(170_000);
  act(() => goTo('troubleshooting'));
  await showNewest();
  expect(screen.getByRole('main', { name: 'Topology, past' })).toBeTruthy();
});
