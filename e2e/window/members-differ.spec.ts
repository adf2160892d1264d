/** Tests that a difference between a connection's members is found and corrected where it is shown. */
import type { Page } from '@playwright/test';
import { testAuthority } from '../../electron/connections/testing/certificates.contract.ts';
import { standIn } from '../../member/io/autoscale/testing/stand-in.ts';
import { expect, test as base } from '../fixtures/app-test.ts';
import { expectNoViolation } from '../fixtures/axe.ts';
import { withHugeText } from '../fixtures/huge-text.ts';
import { startLab } from '../fixtures/lab-process.ts';
import { originalKapacitord, startSecured, withoutOriginal } from '../fixtures/secured-member.ts';
import { allowChanges, connect } from '../pages/connect-wizard.ts';
import { compareMembers } from '../pages/views.ts';

type Slack = Awaited<ReturnType<typeof standIn>>;

const test = base.extend<{ readonly apis: readonly string[]; readonly slack: Slack }>({
  apis: async ({ hostKind: _anyHost }, use) => {
    const remote = await startLab();
    await use(remote.ready.members.map(({ api }) => api));
    await remote.stop();
  },
  slack: async ({ hostKind: _anyHost }, use) => {
    const slack = await standIn(() => ({ body: 'ok' }));
    await use(slack);
    await slack.close();
  },
});

async function call(api: string, method: string, path: string, body?: unknown): Promise<string> {
  const answer = await fetch(`${api}/kapacitor/v1${path}`, { method, body: JSON.stringify(body) });
  expect(answer.ok).toBe(true);
  return answer.text();
}

/** The last of three members has the wrong channel. */
const slackOf = ({ url }: Slack, index: number) => ({
  set: { enabled: true, url, channel: index === 2 ? '#ops-test' : '#ops' },
});

async function correctChannel(page: Page, slack: Slack): Promise<void> {
  const press = (name: string | RegExp): Promise<void> => page.getByRole('button', { name }).last().click();
  await allowChanges(page);
  await page.getByRole('link', { name: 'Configuration' }).click();
  await expect(page.getByRole('group', { name: 'Option channel' })).toContainText('has #ops-test');
  await expectNoViolation(page, 'a service that differs');
  await withHugeText(page);

  await press('Sync channel');
  await page.getByRole('menuitem', { name: 'Use #ops everywhere' }).click();
  await press('Review 1 change');
  await press(/^Save on/);
  await press(/^Send a test message$/);
  await expect(page.getByText('has accepted it')).toBeVisible();
  expect(slack.asked.map(({ body }) => JSON.parse(body).channel)).toEqual(['#ops']);

  await press(/^Save on 2/);
  await press('Done');
  await expect(page.getByRole('button', { name: 'Sync channel' })).toHaveCount(0);
}

test('a Slack channel that differs is found, corrected and tested in Configuration', async ({ fresh, apis, slack }) => {
  for (const [index, api] of apis.entries()) await call(api, 'POST', '/config/slack/', slackOf(slack, index));

  const { page } = await fresh();
  await connect(page, { name: 'prod', addresses: apis.slice(0, 1), members: 3 });
  await correctChannel(page, slack);
});

test('the same works on originals', async ({ fresh, slack }) => {
  test.skip(originalKapacitord === '', withoutOriginal);
  const authority = testAuthority('Example CA');
  const login = { user: 'operator', password: 'a password that nobody else has' };
  const originals = [];

  try {
    for (const index of [0, 1, 2]) {
      const original = await startSecured({ authority, ...login, program: originalKapacitord });
      originals.push(original);
      await original.call('/config/slack/', { method: 'POST', json: slackOf(slack, index) });
    }

    const { page } = await fresh();
    await connect(page, {
      name: 'old',
      addresses: originals.map(({ url }) => url),
      members: 3,
      ca: authority.ca,
      login,
    });
    await correctChannel(page, slack);
  } finally {
    for (const original of originals) await original.stop();
  }
});

test('Differences spreads either version, and never proposes to undo the newest edit', async ({ fresh, apis }) => {
  const script = (crit: number): string => `stream|from()|alert().crit(lambda: "v" > ${crit}).topic('doors')`;
  const thresholds = async (id: string): Promise<readonly unknown[]> => {
    const tasks = await Promise.all(apis.map((api) => call(api, 'GET', `/tasks/${id}?script-format=raw`)));
    return tasks.map((task) => /\b[59]\)/.exec(JSON.parse(task).script)?.[0]);
  };
  for (const id of ['back_door', 'front_door']) {
    const task = { id, script: script(5), dbrps: [{ db: 'd', rp: 'r' }] };
    for (const api of apis) await call(api, 'POST', '/tasks', task);
    await call(apis[2] ?? '', 'PATCH', `/tasks/${id}`, { script: script(9) });
  }

  const { page } = await fresh();
  await connect(page, { name: 'prod', addresses: apis.slice(0, 1), members: 3 });
  await allowChanges(page);
  await compareMembers(page);
  const [newest, older] = [page.getByRole('radio', { name: /newest/ }), page.getByRole('radio', { name: /> 5/ })];
  await expect(newest).toBeVisible();
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(0);
  await withHugeText(page);

  await page.getByRole('button', { name: /^back_door/ }).click();
  await older.click();
  await page.getByRole('button', { name: /^front_door/ }).click();
  await newest.click();
  await page.getByRole('button', { name: /^Sync / }).click();
  await expect.poll(() => thresholds('back_door')).toEqual(['5)', '5)', '5)']);
  await expect.poll(() => thresholds('front_door')).toEqual(['9)', '9)', '9)']);
});
