import { fireEvent, screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
// The app lazy-loads these views. Importing them here makes them open immediately.
import './data-screen.tsx';
import './influx-view.tsx';
import './lines-view.tsx';
import { renderLab, type RenderedLab } from '../../testing/render-lab.tsx';

async function data(view: string, scene = 'topology'): Promise<RenderedLab> {
  const lab = await renderLab(scene, { screen: 'data', views: { data: view } });
  await lab.pass(100);
  return lab;
}

const commands = ({ host }: RenderedLab): readonly string[] => host.cluster.state.commands.map(({ line }) => line);

async function choose(lab: RenderedLab, host: string, item: string): Promise<void> {
  await lab.user.click(screen.getByLabelText(new RegExp(`^Data of ${host}:`)));
  await lab.user.click(within(screen.getByRole('menu')).getByText(item));
}

test('a shape is chosen from a menu or with one key, and can be ended for all hosts', async () => {
  const lab = await data('overview');
  const hosts = within(screen.getByRole('list', { name: 'Hosts' }));
  await lab.user.click(hosts.getByText('web-01'));
  await lab.pass(50);
  expect(hosts.getByText('cpu_high')).toBeTruthy();
  await choose(lab, 'web-02', 'Gap');
  await lab.pass(50);
  expect(hosts.getByRole('listitem', { name: /^web-02, silent, \d+ s left$/ })).toBeTruthy();
  await lab.user.keyboard('{ArrowDown}h');
  await lab.pass(50);
  expect(hosts.getByRole('listitem', { name: /^web-03, alerting, \d+ s left$/ })).toBeTruthy();
  await lab.user.keyboard('{ArrowDown}{Shift>}[Digit3]{/Shift}');
  await lab.pass(50);
  expect(hosts.getByRole('listitem', { name: /^web-04, goes silent in \d+ s$/ })).toBeTruthy();
  await choose(lab, 'web-01', 'Reset all hosts');
  await lab.pass(50);
  expect(hosts.getAllByRole('listitem', { name: /^web-0\d, steady$/ })).toHaveLength(6);
  expect(commands(lab).slice(-4)).toEqual([
    'kapacitor-lab data web-02 gap',
    'kapacitor-lab data web-03 spike',
    'kapacitor-lab data web-04 gap',
    'kapacitor-lab data all steady',
  ]);
});

test('only subscriptions that the lab can prove useless are ticked, and dropping them asks once', async () => {
  const lab = await data('influxdb');
  await lab.user.click(screen.getByRole('button', { name: 'Look on this computer' }));
  await lab.pass(50);
  expect(screen.getByText('kapacitor-1 receives each point twice. Two more subscriptions lead nowhere.')).toBeTruthy();
  await lab.user.click(screen.getByRole('button', { name: 'Drop 2 subscriptions' }));
  const dialog = screen.getByRole('dialog', { name: 'Drop 2 subscriptions?' });
  expect(within(dialog).getAllByText(/^DROP SUBSCRIPTION/)).toHaveLength(2);
  expect(lab.asked()).not.toContain('data.dropSubscriptions');
  fireEvent.click(within(dialog).getByRole('button', { name: 'Drop 2 subscriptions' }));
  await lab.pass(50);
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(screen.getByText('One subscription leads nowhere.')).toBeTruthy();
});

test('a lab without data offers four shapes, and the chosen one begins at once', async () => {
  const lab = await data('overview', 'no-data');
  await lab.user.click(screen.getByRole('button', { name: /^alert/ }));
  await lab.pass(50);
  expect(screen.getByRole('listitem', { name: /^web-01, alerting, \d+ s left$/ })).toBeTruthy();
  expect(commands(lab).at(-1)).toBe('kapacitor-lab data web-01 spike');
});

test('in a narrow window, the members that get own lines can still be chosen', async () => {
  const lab = await renderLab('topology', { screen: 'data', views: { data: 'lines' } }, { width: 1024, height: 700 });
  await lab.pass(100);
  expect(screen.queryByRole('checkbox', { name: 'kapacitor-3' })).toBeNull();
  await lab.user.click(screen.getByRole('button', { name: 'Open inspector' }));
  await lab.user.click(screen.getByRole('checkbox', { name: 'kapacitor-3' }));
  expect(screen.getByRole('checkbox', { name: 'kapacitor-3', checked: false })).toBeTruthy();
});

test('an InfluxDB that did not answer can be asked again at the same address', async () => {
  const lab = await data('influxdb', 'unreadable');
  await lab.user.click(screen.getByRole('button', { name: 'Look on this computer' }));
  await lab.pass(100);
  const asked = (): number => lab.asked().filter((name) => name === 'data.subscriptions').length;
  expect(asked()).toBe(1);
  await lab.user.click(screen.getByRole('button', { name: 'Try again' }));
  expect(asked()).toBe(2);
});

test('controls are disabled while the connection to the lab is lost', async () => {
  const lab = await data('overview');
  lab.feed.setConnected(false);
  await lab.pass(100);
  expect(screen.getByText('Pause').getAttribute('aria-disabled')).toBe('true');
  const menu = screen.getByLabelText(/^Data of web-02:/);
  await lab.user.click(menu);
  for (const item of screen.getAllByRole('menuitem')) expect(item.getAttribute('aria-disabled')).toBe('true');
  const before = lab.asked().length;
  fireEvent.click(screen.getByText('Gap'));
  fireEvent.keyDown(menu, { key: 'h' });
  expect(lab.asked()).toHaveLength(before);
});

test('Write points shows the rate of each member once it has been measured', async () => {
  const lab = await data('lines');
  expect(screen.getAllByText('– /s')).toHaveLength(3);
  await lab.pass(5_200);
  expect(screen.getAllByText(/^(29\.\d|30\.\d) \/s$/)).toHaveLength(3);
});

test('InfluxDB charts what each member receives, and labels the one that gets points twice', async () => {
  const lab = await data('influxdb');
  fireEvent.click(screen.getByText('Look on this computer'));
  await lab.pass(10_500);
  const chart = within(screen.getByLabelText('Points per second on each member'));
  for (const label of ['kapacitor-1', '0']) expect(chart.getByText(label)).toBeTruthy();
});

test("a rule's incident is raised from a host's menu, says what the lab has changed, and is ended", async () => {
  const lab = await data('overview');
  await choose(lab, 'web-02', 'Full disk');
  await lab.pass(2_000);
  expect(screen.getByRole('listitem', { name: 'web-02, has a full disk' })).toBeTruthy();
  expect(screen.getByText('The lab has defined the task disk_full.')).toBeTruthy();
  await choose(lab, 'web-02', 'End the alert');
  await lab.pass(2_000);
  await lab.user.click(screen.getByLabelText(/^Data of web-02:/));
  expect(screen.getByRole('menuitem', { name: 'Raise an alert' })).toBeTruthy();
});

test('the sample hosts’ earlier points are not listed as the user’s own while a copy follows production', async () => {
  const lab = await data('overview');
  const cost = { measurements: 0, pointsPerMinute: 0, bytesPerMinute: 0, historyPoints: 0, unfed: [] };
  const following = { from: 'http://influx:8086', until: 0, ended: null, failure: null, cost };
  lab.host.cluster.set({ part: 'data', value: { ...lab.host.cluster.state.data, hosts: [], following } });
  await lab.pass(100);
  expect(screen.getByLabelText('Your measurements').textContent).toContain('None has arrived yet.');
});

test('the empty state has the field for the address, and reads what is typed there', async () => {
  const lab = await data('influxdb');
  const panel = within(screen.getByText('Which InfluxDB?').parentElement);

  await lab.user.type(panel.getByRole('textbox', { name: 'InfluxDB URL' }), 'http://127.0.0.1:8086');
  await lab.user.click(panel.getByRole('button', { name: 'Read' }));
  await lab.pass(500);

  expect(screen.getByRole('table', { name: 'Subscriptions' })).toBeTruthy();
  expect(screen.getByRole('textbox', { name: 'InfluxDB URL' }).value).toBe('http://127.0.0.1:8086');
});
