import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { renderLab } from '../../../testing/render-lab.tsx';
// The app lazy-loads this view, and the test's clock is frozen.
import './firing-view.tsx';

test('a lost connection says when nothing was firing, and not that nothing is', async () => {
  const { host, pass } = await renderLab('remote-well', { screen: 'alerts' });
  host.options.api['GET /alerts/firing'] = () => ({ alerts: [] });
  await pass(3_000);
  expect(screen.getByText('Nothing is firing')).toBeTruthy();

  for (const member of host.cluster.state.members)
    host.cluster.set({ part: 'member', value: { ...member, process: 'unreachable' } });
  await pass(20_000);
  expect(screen.queryByText('Nothing is firing')).toBeNull();
  expect(screen.getByText(/^Nothing was firing \d+ s ago/)).toBeTruthy();
});
