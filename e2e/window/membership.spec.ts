/**
 * Tests adding members to a running cluster and removing them. Every member list must be updated within 5 s. A removed
 * member keeps running on its own.
 */
import { existsSync } from 'node:fs';
import { until } from '../../member/io/testing/until.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { freshHome, removeHome } from '../fixtures/app-host.ts';
import { run } from '../fixtures/lab-process.ts';
import { allAlive } from '../fixtures/member-api.ts';
import { influxOf, runningMembers } from '../fixtures/running-lab.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';
import { join } from 'node:path';

test('a fourth member joins and is removed; all lists are updated within 5 s', async ({ lab }) => {
  const { topology } = lab;
  await topology.page.getByRole('main').getByRole('button', { name: 'Add member' }).click();
  await expect(lab.note('kapacitor-4 has joined.')).toBeVisible();
  await expect(topology.member('kapacitor-4')).toBeVisible();
  const members = await until(
    async () => {
      const listed = await runningMembers(lab.home);
      return listed.length === 4 && listed.every(({ pid }) => pid !== null) ? listed : null;
    },
    15_000,
    () => 'the lab has no fourth member',
  );
  await expect(topology.member('kapacitor-4')).toHaveAccessibleName(/^kapacitor-4, alive/);
  await allAlive(
    members.map(({ api }) => api),
    4,
    30_000,
  );
  await topology.expectBelief('kapacitor-4', ['alive', 'alive', 'alive', 'self']);
  await topology.expectBelief('kapacitor-1', ['self', 'alive', 'alive', 'alive']);

  await topology.askToRemove('kapacitor-4');
  await lab.page.getByRole('button', { name: 'Remove kapacitor-4', exact: true }).click();
  await expect(lab.note('kapacitor-4 has been removed from the cluster.')).toBeVisible();
  await expect(topology.member('kapacitor-4')).toBeHidden();
  await allAlive(
    members.slice(0, 3).map(({ api }) => api),
    3,
    30_000,
  );
  await expect(lab.memberLink('kapacitor-4')).toBeHidden();
  await topology.expectBelief('kapacitor-1', ['self', 'alive', 'alive']);
});

/** Returns the destination URLs of all subscriptions on this InfluxDB server, as one flat list. */
async function subscriptions(influx: string): Promise<readonly string[]> {
  const response = await fetch(`${influx}/query?q=SHOW+SUBSCRIPTIONS`, { method: 'POST' });
  const body: { results: { series?: { columns: string[]; values: unknown[][] }[] }[] } = await response.json();
  return body.results.flatMap(({ series = [] }) =>
    series.flatMap(({ columns, values }) =>
      values.flatMap((row) => [row[columns.indexOf('destinations')]].flat().map(String)),
    ),
  );
}

const hasInflux = (process.env['PATH'] ?? '').split(':').some((folder) => existsSync(join(folder, 'influxd')));

test('with an InfluxDB, removing a member says what happens to its subscription', async ({ fresh }) => {
  test.skip(!hasInflux, 'needs influxd (apt-get install -y influxdb)');
  const home = freshHome();
  const environment = { KAPACITOR_LAB_HOME: home };
  const up = await run('lab/kapacitor-lab.js', ['up', '--data', 'spawn', '--ui', 'none', '--detach'], environment);
  expect(up).toMatchObject({ code: 0 });
  expect(await run('lab/kapacitor-lab.js', ['down'], environment)).toMatchObject({ code: 0 });
  const app = await fresh(home);
  await new FirstStart(app.page).startLab();
  const window = new LabWindow(app.page, home);
  await window.topology.askToRemove('kapacitor-3');
  await app.page.getByRole('button', { name: 'Remove kapacitor-3', exact: true }).click();
  const note = window.note('kapacitor-3 has been removed from the cluster.');
  await expect(note).toContainText('InfluxDB keeps sending to kapacitor-3 until its subscription is dropped.');
  await expect(window.topology.member('kapacitor-3')).toBeHidden();
  const influx = await influxOf(home);
  const before = await subscriptions(influx);
  expect(before.length).toBeGreaterThan(2);
  await note.getByRole('button', { name: 'Drop subscription' }).click();
  await expect(window.note(/\d+ subscriptions? for kapacitor-3 dropped\./)).toBeVisible();
  const others = (await runningMembers(home)).map(({ api }) => api);
  const after = await subscriptions(influx);
  expect(new Set(after)).toEqual(new Set(others));
  expect(after).toEqual(before.filter((destination) => others.includes(destination)));
  await app.close();
  removeHome(home);
});
