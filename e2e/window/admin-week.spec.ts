/** An admin's jobs, done without leaving the window, on members with HTTPS and logins that only an SSH host can find. */
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { testAuthority } from '../../electron/connections/testing/certificates.contract.ts';
import { hasPasswordSshd, someSshd } from '../../electron/connections/testing/some-sshd.ts';
import { standIn } from '../../member/io/autoscale/testing/stand-in.ts';
import { expectNoViolation } from '../fixtures/axe.ts';
import { leakingFiles, watchProcesses } from '../fixtures/leaks.ts';
import { startSecured } from '../fixtures/secured-member.ts';
import { expect, test as base } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';
import { Terminals } from '../pages/terminals.ts';

const authority = testAuthority('Example CA');
const login = { user: 'operator', password: 'the-operators-own-password' };
const first = 'member #1';
const secrets = { login: login.password, key: 'pagers-second-key', typed: 'a-password-for-the-leaver' };

const test = base.extend({
  // Playwright requires the first parameter to be a destructuring pattern, so this names a fixture that it doesn't use.
  site: async ({ hostKind: _anyHost }, use) => {
    const sshd = await someSshd();
    const pager = await standIn(({ body }) => ({ status: body.includes(secrets.key) ? 202 : 400, body: '{}' }));
    const toml = `[pagerduty2]\nenabled = true\nurl = "${pager.url}"\nrouting-key = "first-key"`;
    const [spare, ...members] = await Promise.all(
      [0, 1, 2, 3].map(() => startSecured({ authority, ...login, toml, behind: sshd.behind })),
    );
    for (const { rpc } of members.slice(1))
      await members[0].call('/cluster/members', { method: 'POST', json: { rpc }, timeoutMs: 30_000 });
    await use({ tunnel: sshd.settings, members, spare });
    await Promise.all([pager.close(), ...[spare, ...members].map((member) => member.stop())]);
    sshd.stop();
    execFileSync('ssh-keygen', ['-R', `[127.0.0.1]:${sshd.settings.port}`], { stdio: 'ignore' });
  },
});

test.skip(!hasPasswordSshd, 'needs the Debian packages openssh-server and libnss-wrapper');

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();
const alive = (page) => page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /, alive$/ });

async function confirm(page) {
  await page.getByRole('textbox', { name: 'Type prod to continue' }).fill('prod');
  await page.keyboard.press('Enter');
}

async function changeKey(page, members) {
  const dialog = page.getByRole('dialog', { name: 'Change pagerduty2' });
  const works = () =>
    Promise.all(
      members.map(async (one) => (await one.call('/service-tests/pagerduty2', { method: 'POST', json: {} })).success),
    );
  const tryKey = async (key) => {
    await page.getByLabel('routing-key', { exact: true }).fill(key);
    await press(page, 'Review 1 change');
    for (const button of [`Save on ${first}`, 'Send a test message'])
      await press(page, button).then(() => confirm(page));
  };
  await page.getByRole('link', { name: 'Configuration' }).click();
  await press(page, 'PagerDuty');
  await press(page, 'Replace routing-key');
  await tryKey('mistyped');
  await expect(dialog).toContainText('The test has failed');
  await press(page, 'Back to the form');
  await expectNoViolation(page, 'the form of a service');
  await tryKey(secrets.key);
  await expect(dialog).toContainText('The receiver has accepted it.');
  expect(await works()).toEqual([true, false, false]);
  await press(page, 'Save on 2 other members').then(() => confirm(page));
  await expect(dialog.getByText('has the change.')).toHaveCount(3);
  await press(page, 'Done');
  expect(await works()).toEqual([true, true, true]);
  await press(page, 'rpc');
  await expect(page.getByText(`bind-address = "${members[0].rpc}"`)).toBeVisible();
}

async function workInTerminal(page, { members, spare }) {
  const terminals = new Terminals(page);
  const run = async (line, meanwhile = () => confirm(page)) => (await terminals.type(first, line, meanwhile)).join('');
  await page.getByRole('link', { name: 'Topology' }).click();
  await page.getByRole('tab', { name: 'Terminals' }).click();
  await terminals.layOut('One');
  await terminals.expectPrompt(first);
  await expect(terminals.pane(first)).toContainText('not on the server');
  const backup = test.info().outputPath('backup.db');
  await terminals.type(first, `kapacitor backup ${backup}`);
  expect(statSync(backup).size).toBeGreaterThan(4_096);
  const all = members
    .map(({ url }) => new URL(url).host)
    .sort((a, b) => (a < b ? -1 : 1))
    .join(', ');
  expect(await run('echo a-first-password | kapacitorctl user add leaver')).toContain(`Added leaver on ${all}.`);
  expect(await run(`echo ${secrets.typed} | kapacitorctl user password leaver`)).toContain(`leaver on ${all}.`);
  expect(await run('kapacitorctl user remove leaver', () => press(page, 'Cancel'))).toContain('did not confirm');
  expect(await run('kapacitorctl user remove leaver')).toContain(`Removed leaver on ${all}.`);
  await run(`kapacitorctl member add ${spare.rpc}`);
  await expect(alive(page)).toHaveCount(4);
  await run(`kapacitorctl member remove ${(await spare.call('/cluster'))['member-id']}`);
  await expect(alive(page)).toHaveCount(3);
}

test('an admin changes a key, users and members, and connects again while the first member is down', async ({
  site,
  fresh,
}) => {
  test.slow();
  const { members, tunnel } = site;
  const app = await fresh();
  const stopWatching = watchProcesses(app.pid, secrets);
  const facts = { name: 'prod', addresses: [members[0].url], members: 3, ca: authority.ca, login, tunnel };
  await connect(app.page, facts, async () => {
    for (const name of ['Read-only', 'Production']) await app.page.getByRole('switch', { name }).click();
  });
  await expect(alive(app.page)).toHaveCount(3);
  await changeKey(app.page, members);
  await workInTerminal(app.page, site);
  expect(stopWatching()).toEqual([]);
  await app.close();
  expect(leakingFiles(app.home, secrets)).toEqual([]);
  expect(
    readFileSync(join(app.home, 'changes.jsonl'), 'utf8').match(/kapacitorctl user password leaver/g),
  ).toHaveLength(3);

  await members[0].stop();
  // The tests have no key store, so the password is gone too.
  const { page } = await fresh(app.home);
  await expect(page.getByText('prod needs the password of operator.').first()).toBeVisible();
  await press(page, 'Enter the password');
  await page.getByLabel('Password', { exact: true }).fill(login.password);
  for (const button of ['Next', 'Save']) await press(page, button);
  await expect(alive(page)).toHaveCount(2);
});
