/** Tests that one click turns an empty folder into a running cluster, and that closing the app stops everything. */
import { until } from '../../member/io/testing/until.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { clusterView } from '../fixtures/member-api.ts';
import { allFree } from '../fixtures/ports.ts';
import { descendants, descendantsLike, isRunning } from '../fixtures/processes.ts';
import { runningMembers } from '../fixtures/running-lab.ts';
import { reportTime } from '../fixtures/timing.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';
import { Player } from '../pages/player.ts';

/** The lab's own processes. Browser processes are excluded, because they may start and exit at any time. */
const ofTheLab = /kapacitord\.js|watchdog\.js|influxd/;

test('one button starts three members, each initialized and listing three alive; closing the app leaves no process @browser', async ({
  fresh,
}) => {
  const app = await fresh();
  const first = new FirstStart(app.page);
  await expect(first.plan).toContainText('3 members');
  await expect(first.page.getByRole('dialog')).toHaveCount(0);

  const clickedMs = performance.now();
  await first.start.click();
  await expect(first.topology).toBeVisible();
  const window = new LabWindow(app.page, app.home);
  for (const name of ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']) {
    await expect(window.topology.member(name)).toHaveAccessibleName(`${name}, alive`);
  }
  const members = await runningMembers(app.home);
  for (const { api } of members) {
    const { state, members } = await clusterView(api);
    expect([state, members.map(({ status }) => status)]).toEqual(['initialized', ['alive', 'alive', 'alive']]);
  }
  reportTime('three members agree after the click', performance.now() - clickedMs, 15_000);
  await expect(app.page.getByRole('dialog')).toHaveCount(0);
  await window.topology.show('Details');
  await window.topology.inspector.getByText('Gossip and cluster ID').click();
  await expect(window.topology.inspector).toContainText('initialized');
  await expect(window.story).toContainText('All three members agree on membership.');

  const processes = [...descendants(app.pid), app.pid];
  const ports = members.flatMap(({ api, rpc, gossip }) =>
    [api, rpc, gossip].map((address) => Number(address.split(':').at(-1))),
  );
  expect(descendantsLike(app.pid, ofTheLab).length).toBeGreaterThanOrEqual(4);
  await app.close();
  await until(
    () => !processes.some(isRunning),
    30_000,
    () => `still running: ${processes.filter(isRunning).join()}`,
  );
  await allFree(ports);
});

test('a start can be cancelled and leaves nothing running', async ({ fresh }) => {
  const app = await fresh();
  const first = new FirstStart(app.page);
  await first.startAndCancel();
  await expect(first.start).toBeVisible();
  const left = (): number[] => descendantsLike(app.pid, ofTheLab);
  await until(
    () => left().length === 0,
    30_000,
    () => `still running: ${left().join()}`,
  );
});

test('a lesson that is chosen in an exercise starts a lab that suits it', async ({ fresh }) => {
  const { page } = await fresh();
  const player = new Player(page);
  await player.openRow('Nobody was paged');
  await page.getByRole('button', { name: 'Open exercise' }).click();
  await expect(page.getByRole('region', { name: 'Assignment' })).toContainText('Nobody was paged', { timeout: 90_000 });
  await page.getByRole('link', { name: 'Scenarios' }).click();
  await player.openRow('Failover');
  await page.getByRole('button', { name: 'Start lesson' }).click();
  await player.expectFulfilled('All members agree', 90_000);
  await expect(page.getByRole('tab', { name: 'course, lab' })).toHaveAttribute('aria-selected', 'true');
});
