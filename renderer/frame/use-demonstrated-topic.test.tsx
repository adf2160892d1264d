import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { stirTopic } from '../../electron/contract/stir.ts';
import { anAlert } from '../../electron/contract/testing/states.ts';
import { renderLab } from '../testing/render-lab.tsx';

test("the map shows a stir's owners until its verdict is closed, although its topic is gone by then", async () => {
  const { host, links, user, pass } = await renderLab('topology', { inspectorTab: 'details' });
  const inspector = () => screen.getByRole('complementary', { name: 'Inspector' }).textContent;
  const [, , third] = host.cluster.state.members;
  const alert = anAlert({ topic: stirTopic, at: host.cluster.now, owners: [third?.id ?? ''] });
  host.cluster.set({ part: 'alerts', value: [alert] });
  await links.request('triangle-mon', 'stir.run', { seed: 1 });
  await pass(500);
  expect(inspector()).toContain('Topic lab-stir1stkapacitor-3');
  await user.click(within(screen.getByRole('region', { name: 'Chaos test' })).getByRole('button', { name: 'Close' }));
  await pass(500);
  expect(inspector()).toContain('Topic cpu-alerts1st');
});
