import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// This view is lazy-loaded. Importing it here makes it open immediately.
import './firing-view.tsx';
import { renderLab } from '../../../testing/render-lab.tsx';

test('lists the handlers of the chosen alert, without a request for every alert that passes by', async () => {
  const lab = await renderLab('topics', { screen: 'alerts', views: { alerts: 'firing' } });
  await lab.pass(500);
  const reads = () => lab.host.asked.filter(({ input }) => input?.path?.endsWith('/handlers')).length;
  const before = reads();
  screen.getByRole('treegrid').focus();
  await lab.user.keyboard('{Home}{End}'.repeat(4));
  expect(reads() - before).toBeLessThanOrEqual(1);
  await lab.pass(4_500);
  expect(screen.getByRole('list', { name: 'Handlers' }).textContent).toContain('mail-lead Mail unknown');
});
