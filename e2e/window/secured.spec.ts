/** Tests connections to production-like clusters that use authentication, TLS and a private CA. */
import { testAuthority } from '../../electron/connections/testing/certificates.contract.ts';
import { originalKapacitord, startSecured, withoutOriginal, type SecuredMember } from '../fixtures/secured-member.ts';
import { expect, test as base } from '../fixtures/app-test.ts';
import { chooseForConnection, connect } from '../pages/connect-wizard.ts';
import { compareMembers } from '../pages/views.ts';

const authority = testAuthority('Example CA');
const login = { user: 'operator', password: 'a password that nobody else has' };
const hot = `stream
    |from()
        .measurement('cpu')
    |alert()
        .crit(lambda: "usage" > 90)
        .topic('hot')`;

const test = base.extend<{ readonly start: (program?: string) => Promise<SecuredMember> }>({
  start: async ({ hostKind: _anyHost }, use) => {
    const started: SecuredMember[] = [];
    await use(async (program) => {
      const member = await startSecured({ authority, ...login, ...(program === undefined ? {} : { program }) });
      started.push(member);
      return member;
    });
    for (const member of started) await member.stop();
  },
});

async function define(member: SecuredMember, id: string): Promise<void> {
  const dbrps = [{ db: 'telegraf', rp: 'autogen' }];
  await member.call('/tasks', { method: 'POST', json: { id, type: 'stream', dbrps, script: hot, status: 'enabled' } });
}

test('one address and a login are enough for a cluster behind TLS', async ({ fresh, start }) => {
  const members = [await start(), await start(), await start()];
  for (const { rpc } of members.slice(1))
    await members[0]?.call('/cluster/members', { method: 'POST', json: { rpc }, timeoutMs: 15_000 });
  const { page } = await fresh();
  await connect(page, { name: 'eu', addresses: [members[1]?.url ?? ''], members: 3, ca: authority.ca, login });
  const shown = page.getByRole('navigation', { name: 'Main' }).getByRole('link', { name: /, alive$/ });
  await expect(shown).toHaveCount(3);
});

test('originals are put together by hand, and the window says what they can not tell', async ({ fresh, start }) => {
  test.skip(originalKapacitord === '', withoutOriginal);
  const originals = [await start(originalKapacitord), await start(originalKapacitord)];
  for (const original of originals) await define(original, 'hot_hosts');
  const [first, second] = originals;
  const handler = { id: 'file', kind: 'log', options: { path: '/dev/null' } };
  await first?.call('/alerts/topics/hot/handlers', { method: 'POST', json: handler });
  await first?.call('/write?db=telegraf&rp=autogen', { method: 'POST', body: 'cpu,host=web-03 usage=95' });
  const { page } = await fresh();
  const addresses = originals.map(({ url }) => url);
  await connect(page, { name: 'old', addresses, members: 2, ca: authority.ca, login });

  await test.step('nobody is said to agree, and nothing is counted', async () => {
    const story = page.getByRole('status', { name: 'What is happening' });
    await expect(story).toHaveText(
      /^It is unknown whether alerts get through. No broken rule was found; these servers do not report deliveries/,
    );
    await page.getByRole('tab', { name: 'Details' }).click();
    await expect(page.getByRole('heading', { name: 'What can’t be seen from here' })).toBeVisible();
    await expect(page.getByRole('heading', { name: 'Last 15 minutes' })).toHaveCount(0);
    await expect(page.getByRole('button', { name: /^Link / })).toHaveCount(0);
  });
  await test.step('what is firing is read from their topics', async () => {
    await page.getByRole('link', { name: 'Alerts' }).click();
    await expect(page.getByRole('row', { name: /^CRITICAL cpu:nil/ })).toBeVisible();
  });
  await test.step('options, tasks, logs and differences can be read', async () => {
    await page.getByRole('link', { name: 'Configuration' }).click();
    await page.getByRole('navigation', { name: 'Sections' }).getByRole('button', { name: 'Not in use' }).click();
    await page.getByRole('menuitem', { name: 'Mail' }).click();
    await page.getByRole('button', { name: /more options/ }).click();
    await expect(page.getByRole('group', { name: 'Option host' })).toContainText('localhost');
    await page.getByRole('link', { name: 'Tasks' }).click();
    await expect(page.getByRole('row', { name: /^hot_hosts/ })).toBeVisible();
    await compareMembers(page);
    await expect(page.getByRole('button', { name: /hot\/file/ })).toContainText('Missing');
    // The connection is read-only.
    await expect(page.getByRole('button', { name: 'Match one member' })).toHaveCount(0);
    await page.getByRole('tab', { name: 'Logs' }).click();
    await page.getByLabel('Server', { exact: true }).selectOption({ index: 1 });
    await page.getByLabel('Lines', { exact: true }).selectOption('debug');
    await page.getByRole('button', { name: 'Read for a minute' }).click();
    await expect(page.getByRole('log', { name: 'Log lines' })).toContainText('created log session');
    await second?.call('/tasks/hot_hosts', { method: 'PATCH', json: { status: 'disabled' } });
    await expect(page.getByRole('log', { name: 'Log lines' })).toContainText('hot_hosts');
  });
  await test.step('their tasks, handlers and alert services can be copied into a lab', async () => {
    await first?.call('/config/slack/', {
      method: 'POST',
      json: { set: { enabled: true, url: 'http://127.0.0.1:9' } },
    });
    await chooseForConnection(page, 'Copy into a lab…');
    await page.getByRole('button', { name: /^\d+ tasks?, / }).click();
    await expect(page.getByRole('checkbox', { name: 'slack' })).toBeChecked();
    await page.getByRole('button', { name: 'Copy into a new lab' }).click();
    await expect(page.getByRole('dialog', { name: / is ready$/ })).toContainText(/3 \w+ copied/, { timeout: 60_000 });
  });
});
