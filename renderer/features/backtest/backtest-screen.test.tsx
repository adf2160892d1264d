import { act, fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
// This view is lazy-loaded. Importing it here makes it open immediately.
import './backtest-screen.tsx';
import { changeBacktest } from '../../shared/backtest/backtest-run.ts';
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
  await lab.user.click(screen.getByRole('button', { name: 'Save' }));
  await lab.pass(100);
  expect(screen.getByRole('status', { name: 'Estimate' }).textContent).toMatch(/SELECT .*About 47\s000\s000 points\.$/);
  expect(lab.host.asked.filter(({ name }) => name === 'backtest.estimate')).toMatchObject([
    { input: { influx: 'http://d/', deployed: { script: expect.stringContaining('"idle" < 10') } } },
  ]);
});

test('a connection keeps a login if asked to, has it at the next start, and sends it to no other address', async () => {
  const lab = await renderLab('remote-well', { screen: 'tasks', views: { tasks: 'backtest' } });
  const enter = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });
  await lab.pass(300);
  fireEvent.click(screen.getByRole('button', { name: 'Choose InfluxDB' }));
  enter('Address', 'http://influx:8086');
  enter('Password or token', 'hush');
  fireEvent.click(screen.getByLabelText(/^Keep it in the key store/));
  fireEvent.click(screen.getByText('Save'));
  await lab.pass(100);
  // A new window knows nothing.
  act(() => changeBacktest({ influx: null, password: '', isKept: false, keeper: undefined }));
  await lab.pass(100);
  fireEvent.click(screen.getByRole('button', { name: 'Choose InfluxDB' }));
  const values = () => ['Address', 'Password or token'].map((label) => screen.getByLabelText(label).value);
  expect(values()).toEqual(['http://influx:8086', 'hush']);
  enter('Address', 'http://other:8086');
  expect(values()).toEqual(['http://other:8086', '']);
});

test('a CSV file runs as soon as it is chosen, and its incident has a date and a chart', async () => {
  const lab = await renderLab('tasks', { screen: 'tasks', views: { tasks: 'backtest' } });
  const script = `stream|from().measurement('room').groupBy('sensor')|alert().crit(lambda: "degrees" > 30)`;
  const unsaved = { task: 'hot', script, dbrps: [{ db: 'd', rp: 'r' }], vars: {} };
  act(() => changeBacktest({ subject: 'hot', unsaved, against: null }));
  await lab.pass(500);

  const text = 'time,sensor,degrees\n2019-03-02 12:00,7,41\n2019-03-02 12:00,8,19\n2019-03-02 13:39,7,20\n';
  const file = { name: 'rooms.csv', text: async () => text };
  fireEvent.change(screen.getByLabelText('CSV file to backtest'), { target: { files: [file] } });
  await lab.pass(500);

  expect(screen.getByRole('status', { name: 'Backtest result' }).textContent).toMatch(/^The script pages once/);
  expect(screen.getByRole('region', { name: 'Incident' }).textContent).toMatch(/sensor=7\d Mar 2019.*crit 30/);
  expect(screen.getByText('Time in CRITICAL').nextSibling.textContent.trim()).toBe('1 h 39 min');
  expect(lab.host.asked.filter(({ name }) => name === 'backtest.sight')).toEqual([]);
});
