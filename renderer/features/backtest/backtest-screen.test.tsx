import { screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// This view is lazy-loaded. Importing it here makes it open immediately.
import './backtest-screen.tsx';
import { renderLab } from '../../testing/render-lab.tsx';
import { openScene } from '../../testing/scenes.ts';
import { wallNow } from '../../ui/clock.ts';

test("estimates a backtest against a connection's version, and sends nothing to a half-typed address", async () => {
  const lab = await renderLab('tasks', { screen: 'tasks', views: { tasks: 'backtest' } });
  lab.links.add('prod-eu', openScene('remote-well', wallNow()));
  await lab.pass(500);
  await lab.user.click(screen.getByRole('button', { name: /^against/ }));
  await lab.user.click(screen.getByText('deployed on prod-eu'));
  await lab.user.click(screen.getByRole('button', { name: 'Choose InfluxDB' }));
  await lab.user.type(screen.getByLabelText('Address'), 'http://d');
  await lab.pass(100);
  await lab.user.click(screen.getByRole('button', { name: 'Done' }));
  await lab.pass(100);
  expect(screen.getByRole('status', { name: 'Estimate' }).textContent).toMatch(/SELECT .*About 47\s000\s000 points\.$/);
  expect(lab.host.asked.filter(({ name }) => name === 'backtest.estimate')).toMatchObject([
    { input: { influx: 'http://d/', deployed: { script: expect.stringContaining('"idle" < 10') } } },
  ]);
});
