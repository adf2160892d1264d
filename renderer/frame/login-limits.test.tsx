import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// This view is lazy-loaded. Importing it here makes it open immediately.
import '../features/alerts/firing/firing-view.tsx';
import { readAgain } from '../shared/api/read-again.ts';
import { renderLab } from '../testing/render-lab.tsx';

test('disables what a login may not use, and gives the reason', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'alerts' });
  host.options.api['GET /login'] = () => ({ name: 'ada', may: { change: false, silence: true, configure: false } });
  host.cluster.raise('cpu_high:web-03', 'CRITICAL');
  readAgain();
  const { connection } = host.cluster.state;
  host.cluster.set({
    part: 'connection',
    value: { ...connection, settings: { ...connection.settings, login: 'password' } },
  });
  await pass(3_000);
  const state = (name: string) => {
    const { ariaDisabled, title } = screen.getByRole('button', { name });
    return [ariaDisabled, title];
  };
  expect(state('Clear')).toEqual(['true', 'The login ada lacks the permission KapacitorAPI.']);
  expect(state('Silence')).toEqual([null, expect.stringMatching(/^Key: S/)]);
});
