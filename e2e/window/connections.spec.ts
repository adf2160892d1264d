/**
 * Tests connecting the app to a remote cluster, which here runs in another process. The connection is read-only until
 * the user allows changes.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasSshd, someSshd, type SomeSshd } from '../../electron/connections/testing/some-sshd.ts';
import { standIn } from '../../member/io/autoscale/testing/stand-in.ts';
import { expectNoViolation } from '../fixtures/axe.ts';
import { run, startLab, type LabProcess } from '../fixtures/lab-process.ts';
import { write } from '../fixtures/member-api.ts';
import { membersOf } from '../fixtures/running-lab.ts';
import { expect, test as base } from '../fixtures/app-test.ts';
import { allowChanges, chooseForConnection, connect, openRollout } from '../pages/connect-wizard.ts';

const test = base.extend<{
  readonly remote: LabProcess;
  readonly sshd: SomeSshd;
  readonly receiver: Awaited<ReturnType<typeof standIn>>;
}>({
  // Playwright requires the first parameter to be a destructuring pattern, so this names a fixture that it doesn't use.
  remote: async ({ hostKind: _anyHost }, use) => {
    const remote = await startLab();
    await use(remote);
    await remote.stop();
  },
  receiver: async ({ hostKind: _anyHost }, use) => {
    const receiver = await standIn(() => ({ body: '{}' }));
    await use(receiver);
    await receiver.close();
  },
  sshd: async ({ hostKind: _anyHost }, use) => {
    const sshd = await someSshd();
    await use(sshd);
    sshd.stop();
    // When the test accepted the server's host key, ssh added it to this user's known_hosts file. Remove it again.
    execFileSync('ssh-keygen', ['-R', `[127.0.0.1]:${sshd.settings.port}`], { stdio: 'ignore' });
  },
});

const prodEu = (api: string | undefined) => ({ name: 'prod-eu', addresses: [api ?? ''], members: 3 });

test('one address is enough to see a whole cluster, and a member that dies says why', async ({ fresh, remote }) => {
  const { page } = await fresh();
  await connect(page, prodEu(remote.ready.members[1]?.api));
  const tab = page.getByRole('tab', { name: 'prod-eu, connection, read-only' });
  await expect(tab).toHaveAttribute('aria-selected', 'true');
  const members = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /, alive$/ });
  await expect(members).toHaveCount(3);
  await expect(page.getByRole('button', { name: 'Add member' })).toHaveCount(0);

  process.kill(remote.ready.members[2]?.pid ?? 0, 'SIGKILL');
  await page
    .getByRole('navigation', { name: 'Main' })
    .getByRole('link', { name: new RegExp(`:${new URL(remote.ready.members[2].api).port} `) })
    .click();
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText(
    /nothing is listening.*port failed.*\d\ss ago/,
  );

  // When all members stop responding, the map still shows each member along with the age of its data.
  for (const { pid } of remote.ready.members.slice(0, 2)) process.kill(pid ?? 0, 'SIGKILL');
  await page.getByRole('button', { name: 'Topic shown' }).click();
  await page.getByRole('menuitem', { name: 'cpu-alerts' }).click();
  await expect(
    page.getByRole('application', { name: 'Cluster map' }).getByText(/^no response for \d+\ss$/),
  ).toHaveCount(3);
  await expect(page.getByRole('application', { name: 'Cluster map' })).toContainText('1st');
});

test.describe('with an SSH host', () => {
  test.skip(!hasSshd, 'needs /usr/sbin/sshd (Debian: openssh-server)');

  test('a cluster is reached through it, once its key is confirmed', async ({ fresh, remote, sshd }) => {
    const { page } = await fresh();
    await connect(page, { ...prodEu(remote.ready.members[1]?.api), tunnel: sshd.settings });
    const members = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /, alive$/ });
    await expect(members).toHaveCount(3);
    await members.first().click();
    await page.getByText('Connection checks').click();
    await expect(page.getByText('SSH tunnel via 127.0.0.1.')).toBeVisible();
  });
});

/** Defines a task that sends its alerts to an HTTP endpoint, a global Slack workspace and a topic handler. */
async function definePaging(api: string, url: string): Promise<void> {
  const script = "stream|from().measurement('door')|alert().crit(lambda: TRUE).topic('door').post().endpoint('pager')";
  // This fake MQTT broker is shut down before the cluster is copied into a lab. So if the lab tried to contact the
  // broker, copying the MQTT configuration would fail.
  const broker = await standIn(() => ({ body: '' }));
  const dbrps = [{ db: 'telegraf', rp: 'autogen' }];
  for (const [path, body] of Object.entries({
    'config/httppost': { add: { endpoint: 'pager', url: `${url}/endpoint` } },
    'config/mqtt/default': { set: { enabled: true, url: broker.url.replace('http:', 'tcp:') } },
    'config/slack': { add: { workspace: 'ops', enabled: true, default: true, global: true, channel: '#door', url } },
    'alerts/topics/door/handlers': { id: 'pager', kind: 'post', options: { url: `${url}/handler` } },
    tasks: { id: 'door', type: 'stream', dbrps, script, status: 'enabled' },
  })) {
    const answer = await fetch(`${api}/kapacitor/v1/${path}`, { method: 'POST', body: JSON.stringify(body) });
    expect(answer.ok, await answer.text()).toBe(true);
  }
  await broker.close();
}

test('tasks, handlers and alert services run in a new lab, and nobody is paged', async ({
  fresh,
  remote,
  receiver,
}) => {
  const { page, home } = await fresh();
  await definePaging(remote.ready.members[0]?.api ?? '', receiver.url);
  await connect(page, prodEu(remote.ready.members[0]?.api));
  await chooseForConnection(page, 'Copy into a lab…');
  const copy = page.getByRole('dialog', { name: 'Copy prod-eu into a lab' });
  await copy.getByRole('button', { name: /^\d+ tasks?, / }).click();
  await expect(copy.getByRole('checkbox', { name: 'cpu_high' })).toBeChecked();
  await expect(copy.getByRole('checkbox', { name: 'httppost/pager' })).toBeChecked();
  await expect(copy).toContainText('config slack/ops: url');
  await copy.getByRole('button', { name: 'Copy into a new lab' }).click();
  const done = page.getByRole('dialog', { name: / is ready$/ });
  await expect(done).toContainText('Configuration 3', { timeout: 150_000 });
  const open = done.getByRole('button', { name: /^Open / });
  const [member] = await membersOf(home, (await open.innerText()).replace('Open ', ''));
  expect(await (await fetch(`${member?.api}/kapacitor/v1/cluster`)).json()).toHaveProperty('shared-script-handlers');
  await open.click();

  await page.getByRole('link', { name: 'Tasks' }).click();
  await expect(page.getByRole('grid', { name: 'Task health' }).getByRole('row', { name: /cpu_high/ })).toBeVisible();
  await page.getByRole('tab', { name: 'Inbox' }).click();
  const catches = page.getByRole('switch', { name: 'Redirect this lab’s alerts to the inbox' });
  await expect(catches).toBeChecked();
  await expect(catches).toBeDisabled();
  await write([member?.api ?? ''], 'door open=1');
  const deliveries = page.getByRole('grid', { name: 'Deliveries' });
  for (const name of ['POST to /endpoint', 'POST to /handler', 'Slack, #door'])
    await expect(deliveries.getByRole('row', { name }).first()).toBeVisible();
  expect(receiver.asked).toEqual([]);
});

test('changes made in a copy reach the cluster member by member, and are taken back if one dies', async ({
  fresh,
  remote,
}) => {
  const { page, home } = await fresh();
  const [api = ''] = remote.ready.members.map((member) => member.api);
  await connect(page, prodEu(api));
  await allowChanges(page);
  await chooseForConnection(page, 'Copy into a lab…');
  await page.getByRole('button', { name: 'Copy into a new lab' }).click();
  const done = page.getByRole('dialog', { name: / is ready$/ });
  const lab =
    (await done.getAttribute('aria-label', { timeout: 60_000 })) ?? (await done.getByRole('heading').innerText());
  const copy = lab.replace(/ is ready[\s\S]*/, '');
  await done.getByRole('button', { name: 'Close', exact: true }).click();

  const scriptOf = async (member: string): Promise<string> =>
    ((await (await fetch(`${member}/kapacitor/v1/tasks/cpu_high?script-format=raw`)).json()) as { script: string })
      .script;
  const [ofCopy] = await membersOf(home, copy);
  const changed = (await scriptOf(ofCopy?.api ?? '')).replace('crit = 10.0', 'crit = 5.0');
  const body = JSON.stringify({ script: changed });
  expect((await fetch(`${ofCopy?.api}/kapacitor/v1/tasks/cpu_high`, { method: 'PATCH', body })).status).toBe(200);

  await openRollout(page);
  await expect(page.getByRole('list', { name: 'Changes' }).getByRole('listitem')).toHaveCount(1);
  await page.getByRole('button', { name: 'Roll out 1 change' }).click();
  const order = page.getByRole('list', { name: 'Order' }).getByRole('listitem');
  await order.nth(0).getByRole('button', { name: 'Continue now' }).click({ timeout: 30_000 });
  await expect(order.nth(1)).toContainText('being monitored');

  await chooseForConnection(page, 'Read-only');
  await expect(page.getByText('a rollout to prod-eu is running').first()).toBeVisible();

  const [first, second] = remote.ready.members;
  process.kill(second?.pid ?? 0, 'SIGKILL');
  await expect(page.getByRole('status').filter({ hasText: 'Still changed' })).toContainText(
    'has not responded for 10 s',
    {
      timeout: 60_000,
    },
  );
  expect(await scriptOf(first?.api ?? '')).toContain('crit = 10.0');
});

test('a project is rolled out as apply would, with an environment and pruning', async ({ fresh, remote }) => {
  const { page, home } = await fresh();
  const apis = remote.ready.members.map(({ api }) => api);
  const lab = async (...words: string[]): Promise<void> =>
    expect(await run('lab/kapacitor-lab.js', words, { KAPACITOR_LAB_HOME: home })).toMatchObject({ code: 0 });
  const rules = join(home, '.rules');
  for (const folder of ['environments', 'tasks']) mkdirSync(join(rules, folder), { recursive: true });
  const script = `// check-ignore: unhandled-topic\ndbrp "d"."r"\nvar limit = 1.0\nstream|from()|alert().crit(lambda: "v" > limit).topic('doors')\n`;
  writeFileSync(join(rules, 'tasks/door.tick'), script);
  writeFileSync(join(rules, 'tasks/door.yaml'), 'stauts: disabled');
  writeFileSync(join(rules, 'environments/prod.yaml'), 'vars: { limit: 7 }');
  writeFileSync(join(rules, 'kapacitor-lab.yaml'), 'version: 2\nprune: [cpu_high]');
  await lab('up', 'dev', '--members', '1', '--data', 'none', '--ui', 'none', '--project', rules, '--detach');
  try {
    await connect(page, prodEu(apis[0]));
    await allowChanges(page);
    await openRollout(page);
    await page.getByRole('button', { name: 'Choose a lab' }).click();
    await page.getByRole('menuitem', { name: 'dev' }).click();
    await expect(page.getByRole('list', { name: 'About the project' })).toContainText(
      'no file in environments/ is used',
    );
    await expect(page.getByRole('list', { name: 'Problems' })).toContainText('the key "stauts" is ignored');
    writeFileSync(join(rules, 'tasks/door.yaml'), '');
    await page.getByRole('combobox', { name: 'Environment' }).selectOption('prod');
    await expect(page.getByRole('group', { name: 'Definition' })).toContainText('var limit: 7');
    await page.getByRole('checkbox', { name: 'Prune what has no file' }).click();
    await expect(page.getByRole('list', { name: 'Changes' })).toContainText('Will be deleted');
    await expectNoViolation(page, 'the plan of a project');
    await page.getByRole('button', { name: 'Roll out 1 change' }).click();
    const order = page.getByRole('list', { name: 'Order' }).getByRole('listitem');
    await expect(order.nth(0)).toContainText('being monitored');
    expect(await (await fetch(`${apis[0]}/kapacitor/v1/tasks/door`)).json()).toMatchObject({
      vars: { limit: { value: 7 } },
    });
    await page.getByRole('button', { name: /^Roll back/ }).click();
    await expect.poll(async () => (await fetch(`${apis[0]}/kapacitor/v1/tasks/door`)).status).toBe(404);
  } finally {
    await lab('down', '--lab', 'dev');
  }
});
