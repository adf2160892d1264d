/**
 * Takes screenshots of a real lab in Electron, whose folder must be in `ELECTRON_OVERRIDE_DIST_PATH`. This is not a
 * test and not part of the suite.
 *
 *     PICTURES=1 npx playwright test --project=pictures -g manual     the manual's pictures, in resources/screenshots/
 *     PICTURES=1 npx playwright test --project=pictures -g themes     every screen in both themes, in .cache/pictures/
 *
 * The connection's members need host names, so `kap-1.localhost` to `kap-3.localhost` must resolve to 127.0.0.1. They
 * do with systemd; otherwise, add them to the hosts file.
 */
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { removeHome, type AppHost } from '../fixtures/app-host.ts';
import { call } from '../fixtures/deployment.ts';
import { fault, kapacitorctl, root, startLab, type LabProcess } from '../fixtures/lab-process.ts';
import { clusterTopics } from '../fixtures/member-api.ts';
import { startMember, type MemberProcess } from '../fixtures/member-process.ts';
import { inboxOf, labCommand, membersOf, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { allowChanges, chooseForConnection, connect, openRollout } from '../pages/connect-wizard.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';
import { OnCall } from '../pages/on-call.ts';

const themes = ['light', 'dark'] as const;
type Theme = (typeof themes)[number];

const folder = join(root, '.cache/pictures');
/** This path is visible in the screenshots, so it must not identify anybody. */
const home = '/tmp/kapacitor-lab';
const manualSize = { width: 1280, height: 860 };
const limitMs = 900_000;

async function show(page: Page, theme: Theme): Promise<void> {
  await page.emulateMedia({ colorScheme: theme });
  await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
}

async function take(page: Page, name: string, theme: Theme): Promise<void> {
  await show(page, theme);
  await page.mouse.move(700, 60);
  await page.screenshot({ path: join(folder, `${name}-${theme}.png`) });
}

async function takeBoth(page: Page, name: string): Promise<void> {
  for (const theme of themes) await take(page, name, theme);
}

/** These pictures are in git and in every package, so they are compressed and show a small window. */
async function takeForManual(page: Page, name: string): Promise<void> {
  await page.mouse.move(700, 5);
  const png = await page.screenshot();
  // Playwright can't write WebP, but the page can.
  const address = await page.evaluate(async (encoded) => {
    const image = Object.assign(new Image(), { src: `data:image/png;base64,${encoded}` });
    await image.decode();
    const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
    canvas.getContext('2d')?.drawImage(image, 0, 0);
    return canvas.toDataURL('image/webp', 0.75);
  }, png.toString('base64'));
  writeFileSync(join(root, `resources/screenshots/${name}.webp`), address.replace(/^.*,/, ''), 'base64');
}

async function isCalm(lab: LabWindow): Promise<void> {
  await labCommand(lab.home, 'fault', 'heal');
  await labCommand(lab.home, 'fault', 'incident', 'web-03', 'none');
  await lab.beCalm();
  await expect(lab.story).toContainText('OK cpu_high:web-03', { timeout: 60_000 });
}

async function firstOwner(lab: LabWindow): Promise<string> {
  const members = await runningMembers(lab.home);
  const { topics } = await clusterTopics(members[0]?.api ?? '');
  const id = topics.find(({ topic }) => topic === 'cpu-alerts')?.owners[0]?.id;
  const owner = members.find((member) => member.id === id);
  if (owner === undefined) throw new Error('cpu-alerts has no owner');
  return owner.name;
}

test.use({ trace: 'off', hostKind: 'electron' });

async function smallDarkWindow(fresh: (home: string) => Promise<AppHost>): Promise<AppHost> {
  removeHome(home);
  const app = await fresh(home);
  await app.page.setViewportSize(manualSize);
  await show(app.page, 'dark');
  return app;
}

test.afterAll(() => removeHome(home));

/** Owners follow from the members' random IDs, so this starts labs until the guides' kapacitor-1 is the first. */
async function labOwnedByFirst(fresh: (home: string) => Promise<AppHost>): Promise<LabWindow> {
  const app = await smallDarkWindow(fresh);
  await new FirstStart(app.page).startLab();

  const lab = new LabWindow(app.page, home);
  await expect(async () => firstOwner(lab)).toPass();
  if ((await firstOwner(lab)) === 'kapacitor-1') return lab;

  await app.close();
  return labOwnedByFirst(fresh);
}

test('a lab, for the manual', async ({ fresh }) => {
  test.setTimeout(limitMs);
  const lab = await labOwnedByFirst(fresh);
  const { page } = lab;
  await presented(lab, () => takeForManual(page, 'presenter'));
  await isCalm(lab);
  await closeIfOpen(page, 'Close dock');
  await failover(lab, () => takeForManual(page, 'topology'));
  await isCalm(lab);
  await closeIfOpen(page, 'Close dock');
  await openTakeover(lab);
  await lab.alerts.outcome.evaluate((outcome) => outcome.scrollIntoView());
  await takeForManual(page, 'trace');

  await lab.goTo('Tasks');
  await lab.tasks.choose('cpu_high');
  const trial = lab.tasks.view;
  await lab.tasks.tryOn('Last 5 minutes');
  await expect(trial.getByRole('group', { name: /^Chart of/ })).toBeVisible();
  await takeForManual(page, 'tasks');
});

test('a rule, for the manual', async ({ fresh }) => {
  const { page } = await smallDarkWindow(fresh);
  await new FirstStart(page).startLab();
  await ruleForShop(new LabWindow(page, home));
  await takeForManual(page, 'rule');
});

test('the everyday screens, for the manual', async ({ fresh }) => {
  const { page } = await smallDarkWindow(fresh);
  await new FirstStart(page).startLab();
  const lab = new LabWindow(page, home);
  await fillDisk(lab);

  await lab.goTo('Scenarios');
  await takeForManual(page, 'course');

  await page.setViewportSize({ ...manualSize, height: 720 });
  await raiseDelay(lab);
  await takeForManual(page, 'configuration');
  await page.getByRole('button', { name: 'Discard' }).click();

  await page.setViewportSize({ ...manualSize, height: 560 });
  await lab.goTo('Tasks');
  // The cell before the last has the points per second, which take two reads.
  const rate = lab.tasks.task('disk_full').getByRole('gridcell').nth(-2);
  await expect(rate).toHaveText(/^[1-9]/, { timeout: 60_000 });
  await takeForManual(page, 'task-list');

  await lab.goTo('Topics and handlers');
  await expect(page.getByRole('main')).toContainText('Nothing waiting');
  await takeForManual(page, 'topics');

  await page.setViewportSize(manualSize);
  await lab.goTo('Topology');
  await typeInTerminals(lab);
  await takeForManual(page, 'terminals');
});

/** Adds two ready-made rules, and waits for the alert of `disk_full`. */
async function fillDisk(lab: LabWindow): Promise<void> {
  await labCommand(lab.home, 'fault', 'incident', 'web-05', 'swap_full');
  await labCommand(lab.home, 'fault', 'incident', 'web-03', 'disk_full');
  await labCommand(lab.home, 'inbox', 'wait', 'id=disk_full:*', 'level=CRITICAL', '--timeout', '90s');
}

/** Edits an option of the whole cluster, without saving it. */
async function raiseDelay(lab: LabWindow): Promise<void> {
  const { page } = lab;
  await lab.goTo('Configuration');

  const editor = page.getByRole('textbox', { name: /^kapacitor.conf of / });
  await editor.locator('.cm-line').filter({ hasText: 'delay-per-member' }).first().click();
  await page.keyboard.press('Home');
  await page.keyboard.press('Shift+End');
  await page.keyboard.insertText('delay-per-member = "5s"');
  await expect(page.getByRole('button', { name: /^Save on all/ })).toBeEnabled();
}

/** Writes a quarter of an hour with one slow spell, and fills in a rule for it. */
async function ruleForShop(lab: LabWindow): Promise<void> {
  const { page } = lab;
  const now = Math.floor(Date.now() / 1_000);
  const lines = Array.from({ length: 900 }, (_, index) => {
    const [spell, noise] = [
      430 * Math.exp(-(((index - 550) / 50) ** 2)),
      8 * Math.sin(index / 7) + 5 * Math.sin(index / 17),
    ];
    const at = now - 899 + index;
    return `checkout,region=eu latency_ms=${150 + spell + noise} ${at}\ncheckout,region=us latency_ms=${95 - noise} ${at}`;
  });
  const url = new URL('/write?db=shop&precision=s', await inboxOf(lab.home));
  expect((await fetch(url, { method: 'POST', body: lines.join('\n') })).ok).toBe(true);
  await page.setViewportSize({ ...manualSize, height: 820 });
  await lab.goTo('Data');
  await page.getByRole('button', { name: 'New rule for checkout' }).click();
  await expect(page.getByRole('combobox', { name: 'Field' })).toHaveValue('latency_ms');
  await page.getByLabel('Warning at').fill('300');
  await page.getByLabel('Critical at').fill('500');
  await page.getByLabel('Send to').selectOption('Slack');
  await page.getByLabel('Channel').fill('#shop-alerts');
  await expect(lab.tasks.headline).toContainText('last fired for');
}

/** Starts three members with host names, which run the lab's `cpu_high` on its InfluxDB and page its inbox. */
async function startServers({ ready }: LabProcess): Promise<MemberProcess[]> {
  const source = ready.members[0]?.api ?? '';
  const { options } = await call(source, 'GET', '/config/influxdb/default');
  const toml = `[alert]\nredundancy = 2\n[[influxdb]]\nenabled = true\ndefault = true\nname = "default"
urls = ${JSON.stringify(options.urls)}\nsubscription-mode = "server"\n`;
  await writeLastHour(options.urls[0]);

  const servers = await Promise.all([1, 2, 3].map((at) => startMember({ hostname: `kap-${at}.localhost`, toml })));
  const api = servers[0]?.api ?? '';
  for (const { rpc } of servers.slice(1))
    expect(await kapacitorctl(api, 'member', 'add', rpc)).toMatchObject({ code: 0 });

  const handler = { id: 'on-call', kind: 'post', options: { url: new URL('/t/cpu-alerts', ready.inbox).href } };
  await expect(() => call(api, 'POST', '/alerts/topics/cpu-alerts/handlers', handler)).toPass();

  const { id, script, dbrps } = await call(source, 'GET', '/tasks/cpu_high?script-format=raw');
  for (const server of servers) await call(server.api, 'POST', '/tasks', { id, script, dbrps, status: 'enabled' });

  return servers;
}

/** Gives the charts a past: an hour in which the lab's six hosts are mostly idle. */
async function writeLastHour(influx: string): Promise<void> {
  const start = Math.floor(Date.now() / 1_000) - 3_600;
  const lines = [1, 2, 3, 4, 5, 6].flatMap((host) =>
    Array.from({ length: 3_590 }, (_, second) => {
      const idle = 76 + 6 * Math.sin(second / 190 + host) + 3 * Math.sin(second / 37);
      return `cpu,cpu=cpu-total,host=web-0${host} usage_idle=${idle} ${start + second}`;
    }),
  );

  const url = new URL('/write?db=telegraf&precision=s', influx);
  expect((await fetch(url, { method: 'POST', body: lines.join('\n') })).ok).toBe(true);
}

test('a connection, for the manual', async ({ fresh }) => {
  test.setTimeout(limitMs);
  const remote = await startLab(['--members', '1', '--data', 'spawn']);
  const servers = await startServers(remote);
  const api = servers[0]?.api ?? '';
  try {
    const { page } = await smallDarkWindow(fresh);
    for (const host of ['web-02', 'web-03', 'web-05']) await fault(remote, 'incident', host, 'hot');
    const addresses = [api.replace('127.0.0.1', 'kap-1.localhost')];
    await connect(page, { name: 'prod-eu', addresses, members: 3 }, () => takeForManual(page, 'connect'));
    const onCall = new OnCall(page);
    await onCall.open('Alerts', 'Firing');
    await expect(onCall.firing).toContainText('cpu_high:web-05');
    await onCall.firing.getByRole('row', { name: 'cpu_high:web-03' }).click();
    await expect(onCall.inspector).toContainText('cpu_high:web-03');
    await expect(onCall.inspector).toContainText('delivered at');
    await expect(onCall.inspector).toContainText('The line is replayed');
    await expect(onCall.inspector).not.toContainText('Members differ');
    await takeForManual(page, 'firing');
    await reviewRollout(page);
    await takeForManual(page, 'rollout');
    await badNight(remote, api, onCall);
    await expect(page.getByText('The line is replayed')).toBeVisible();
    await expect(page.getByText('1 problem').first()).toBeVisible({ timeout: 60_000 });
    await takeForManual(page, 'history');
  } finally {
    await Promise.all([remote, ...servers].map((started) => started.stop()));
  }
});

/** One host is silenced, and the pager refuses the alert of another. Opens the refusal in History. */
async function badNight(remote: LabProcess, api: string, onCall: OnCall): Promise<void> {
  const pager = createServer((request, response) => {
    request.resume().on('end', () => response.writeHead(400).end('Invalid routing key'));
  });
  await once(pager.listen(0, '127.0.0.1'), 'listening');
  const post = async (path: string, json: unknown): Promise<void> =>
    expect((await fetch(`${api}/kapacitor/v1/alerts${path}`, { method: 'POST', body: JSON.stringify(json) })).ok).toBe(
      true,
    );
  try {
    const url = `http://127.0.0.1:${(pager.address() as AddressInfo).port}/`;
    await post('/topics/cpu-alerts/handlers', { id: 'pager', kind: 'post', options: { url } });
    await post('/silences', { match: { tags: { host: 'web-04' } }, for: '2h', reason: 'new disks', author: 'ops' });
    for (const host of ['web-04', 'web-01']) await fault(remote, 'incident', host, 'hot');
    await onCall.open('Alerts', 'History');
    await expect(onCall.history.filter({ hasText: 'held back' })).toHaveCount(1);
    await expect(onCall.history.filter({ hasText: 'refused' })).toHaveCount(1);
    await onCall.history.filter({ hasText: 'refused' }).click();
  } finally {
    pager.close().closeAllConnections();
  }
}

/** Copies `prod-eu` into a lab, changes a threshold there, and opens the review of that change. */
async function reviewRollout(page: Page): Promise<void> {
  await allowChanges(page);
  await chooseForConnection(page, 'Copy into a lab…');
  await page.getByRole('button', { name: 'Copy into a new lab' }).click();
  const done = page.getByRole('dialog', { name: / is ready$/ });
  const copy = (await done.getByRole('button', { name: /^Open / }).innerText({ timeout: 60_000 })).replace('Open ', '');
  await done.getByRole('button', { name: 'Close', exact: true }).click();
  for (const { api } of await membersOf(home, copy)) {
    const task = `${api}/kapacitor/v1/tasks/cpu_high`;
    const { script }: { script: string } = await (await fetch(`${task}?script-format=raw`)).json();
    const body = JSON.stringify({ script: script.replace('crit = 10.0', 'crit = 5.0') });
    expect((await fetch(task, { method: 'PATCH', body })).status).toBe(200);
  }
  await openRollout(page);
  await expect(page.getByRole('button', { name: 'Roll out 1 change' })).toBeEnabled();
  await expect(page.getByText(/^Replayed from InfluxDB/)).toBeVisible({ timeout: 60_000 });
}

test('every screen in both themes', async ({ fresh }) => {
  test.setTimeout(limitMs);
  for (const theme of themes) {
    removeHome(home);
    const app = await fresh(home);
    const first = new FirstStart(app.page);
    await expect(first.plan).toBeVisible();
    await app.page.evaluate(() => document.fonts.ready.then(() => null));
    await take(app.page, 'first-start', theme);
    await first.start.click();
    // The startup steps are only visible for about a second.
    await first.steps.waitFor();
    await take(app.page, 'first-start-progress', theme);
    await expect(first.topology).toBeVisible({ timeout: 30_000 });
    if (theme === 'dark') await picturesOf(new LabWindow(app.page, home));
    await app.close();
  }
  removeHome(home);
});

async function picturesOf(lab: LabWindow): Promise<void> {
  const { page } = lab;
  await lab.runFromPalette('raise web-05', 'Raise an alert for web-05');
  await expect(lab.story).toContainText('CRITICAL cpu_high:web-05', { timeout: 30_000 });
  await lab.runFromPalette('end web-05', 'End the alert for web-05');
  await expect(lab.story).toContainText('OK cpu_high:web-05', { timeout: 30_000 });
  for (const theme of themes) {
    await show(page, theme);
    await presented(lab, () => take(page, 'scenario-presenter', theme));
  }
  await isCalm(lab);
  await takeBoth(page, 'topology');
  for (const theme of themes) {
    await show(page, theme);
    await failover(lab, () => take(page, 'topology-failover', theme));
    await isCalm(lab);
  }
  await narrow(lab);
  await isCalm(lab);
  await lab.topology.show('Details');
  await takeBoth(page, 'topology-details');
  await page.getByRole('button', { name: 'Command palette' }).click();
  await page.getByRole('dialog').getByRole('combobox').fill('cra');
  await takeBoth(page, 'palette');
  await page.keyboard.press('Escape');
  await lab.openDock('Commands');
  await takeBoth(page, 'commands');
  await lab.openDock('Logs');
  await takeBoth(page, 'logs');
  await typeInTerminals(lab);
  await takeBoth(page, 'terminals');
  await lab.openDock('Timeline');
  await openTakeover(lab);
  await takeBoth(page, 'alerts');
  await lab.goTo('Scenarios');
  await takeBoth(page, 'scenarios');
  await lab.goTo('Settings');
  await takeBoth(page, 'settings');
  await page.getByRole('tablist', { name: 'Labs and connections' }).getByRole('tab').first().click();
  await takeBoth(page, 'labs');
}

/** Presents the lesson *Failover*, and calls `shoot` once the second owner has taken over. */
async function presented(lab: LabWindow, shoot: () => Promise<void>): Promise<void> {
  const { player } = lab;
  await player.run('Failover', 'Present');
  for (const title of ['All members agree', 'Raise an alert']) {
    await player.expectFulfilled(title, 60_000);
    await player.next.click();
  }
  await player.expectFulfilled('Crash the first owner', 90_000);
  await shoot();
  for (const title of ['Crash the first owner', 'Exactly one delivery', /^kapacitor-\d comes back$/]) {
    await player.expectFulfilled(title, 90_000);
    await player.next.click();
  }
  await expect(player.card).toBeHidden();
}

/** Raises an alert, and crashes the first owner before the data shows it. Calls `shoot` once the second has taken over. */
async function failover(lab: LabWindow, shoot: () => Promise<void>): Promise<void> {
  await lab.topology.member(await firstOwner(lab)).click();
  await lab.page.getByRole('button', { name: 'Raise an alert', exact: true }).click();
  await lab.topology.inspector.getByRole('switch', { name: 'Crash' }).click();
  await expect(lab.story).toContainText(/took over and delivered.* has been dead/, { timeout: 60_000 });
  await expect(lab.topology.map.getByText('took over web-03')).toBeHidden();
  await lab.closeNotes();
  await shoot();
}

async function openTakeover(lab: LabWindow): Promise<void> {
  await lab.goTo('Alerts');
  await lab.alerts.list
    .getByRole('row')
    .filter({ hasText: /took over.*delivered once/ })
    .first()
    .click();
  await expect(lab.alerts.outcome).toContainText('did not respond');
}

async function narrow(lab: LabWindow): Promise<void> {
  await lab.page.setViewportSize({ width: 1024, height: 700 });
  await closeIfOpen(lab.page, 'Close dock');
  await closeIfOpen(lab.page, 'Close inspector');
  const owner = await firstOwner(lab);
  for (const theme of themes) {
    await labCommand(lab.home, 'fault', 'crash', owner);
    await expect(lab.topology.member(owner)).toHaveAccessibleName(/suspect/, { timeout: 20_000 });
    await take(lab.page, 'narrow', theme);
    await labCommand(lab.home, 'fault', 'heal');
    await expect(lab.topology.member(owner)).toHaveAccessibleName(/alive/, { timeout: 40_000 });
  }
  await lab.page.setViewportSize({ width: 1440, height: 900 });
}

/** Closes a panel if it is still open. When the app's window is small, the app may already have closed it. */
async function closeIfOpen(page: Page, name: string): Promise<void> {
  const button = page.getByRole('button', { name });
  if (await button.isVisible()) await button.click();
}

async function typeInTerminals(lab: LabWindow): Promise<void> {
  await lab.openDock('Terminals');
  for (const name of ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']) await lab.terminals.expectPrompt(name);
  await lab.terminals.say('kapacitor-2', 'kapacitor list topics');
  await lab.terminals.say('kapacitor-2', 'echo $KAPACITOR_URL');
  await lab.terminals.say('kapacitor-3', 'kapacitor list topic-handlers');
  await lab.terminals.say('kapacitor-1', 'kapacitorctl member list');
}
