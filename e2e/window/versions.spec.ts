/** The way back from an edit, a handler's new address, and the way of one rule to a cluster. The receiver is the judge. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { call } from '../fixtures/deployment.ts';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { run } from '../fixtures/lab-process.ts';
import { allAlive } from '../fixtures/member-api.ts';
import { startMember } from '../fixtures/member-process.ts';
import { inboxOf, labCommand, labFolder, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { allowChanges, connect } from '../pages/connect-wizard.ts';
import { compareMembers } from '../pages/views.ts';

/** A rule from the form, whose one oven reports 300 degrees each second until the test says otherwise. */
async function firingRule(lab, name: string) {
  const { page, tasks } = lab;
  const told: string[] = [];
  const server = createServer((request, response) => {
    void json(request).then(({ level }) => {
      told.push(`${request.url} ${level}`);
      return response.end();
    });
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const address = `http://127.0.0.1:${server.address().port}`;

  const oven = { celsius: 300 };
  const url = new URL('/write?db=bakery', await inboxOf(lab.home)).href;
  const write = () => labFetch(url, { method: 'POST', body: `${name},line=north celsius=${oven.celsius}` });
  await write();
  const writer = setInterval(() => void write(), 1_000);

  await lab.goTo('Data');
  await page.getByRole('button', { name: `New rule for ${name}` }).click();
  await page.getByLabel('When the').selectOption('point');
  // The form proposes a comparison only once it has read the data, and not after a threshold has been typed.
  await page.getByLabel('Is', { exact: true }).selectOption('above');
  await page.getByLabel('Critical at').fill('250');
  await page.getByLabel('Task name').fill(name);
  await page.getByLabel('Send to').selectOption('HTTP POST');
  await page.getByLabel('Address', { exact: true }).fill(`${address}/a`);
  await tasks.save.click();
  await expect.poll(() => told).toEqual(['/a CRITICAL']);

  const members = await runningMembers(lab.home);
  const [{ api }] = members;
  const choose = async (item: string) => {
    await page.getByRole('button', { name: `Actions for ${name}` }).click();
    await page.getByRole('menuitem', { name: item }).click();
  };
  const end = async () => {
    clearInterval(writer);
    server.close();
    for (const member of members) await call(member.api, 'DELETE', `/tasks/${name}`);
    await call(api, 'DELETE', `/alerts/topics/${name}-alerts/handlers/rule-${name}`);
    await call(api, 'DELETE', `/alerts/topics/${name}-alerts`);
  };
  return { api, address, told, oven, choose, [Symbol.asyncDispose]: end };
}

test('a firing rule is edited three times, all members restart, and its first version is restored', async ({ lab }) => {
  test.slow();
  const { page, tasks } = lab;
  await using rule = await firingRule(lab, 'oven');
  const { told, oven } = rule;

  for (const [index, limit] of ['260', '280', '400'].entries()) {
    await page.getByLabel('Critical at').fill(limit);
    await tasks.save.click();
    await expect(
      tasks.view.getByRole('img', { name: new RegExp(`^Version ${index + 2}, saved .* by Kapacitor Lab`) }),
    ).toBeAttached();
    await expect(tasks.discard).toBeHidden();
  }
  await expect.poll(() => told).toEqual(['/a CRITICAL', '/a OK']);

  const members = await runningMembers(lab.home);
  for (const { name } of members) await labCommand(lab.home, 'fault', 'crash', name);
  await labCommand(lab.home, 'fault', 'heal');
  await allAlive(
    members.map(({ api }) => api),
    3,
    60_000,
  );
  for (const { name } of members) await expect(lab.memberLink(name)).toHaveAccessibleName(`${name}, alive`);

  await rule.choose('Versions');
  const versions = page.getByRole('dialog', { name: 'Versions of oven' });
  await expect(versions.getByRole('listitem')).toHaveCount(4);
  await versions.getByRole('button', { name: /^Version 1/ }).click();
  await expect(versions.getByRole('group', { name: 'Definition' })).toContainText(/250.*400/s);
  await versions.getByLabel('Compare with').selectOption('Version 2');
  await expect(versions.getByRole('group', { name: 'Definition' })).toContainText(/250.*260/s);
  await versions.getByRole('button', { name: 'Restore version 1' }).click();

  await expect(page.getByLabel('Critical at')).toHaveValue('250');
  await expect(tasks.discard).toBeHidden();
  await expect.poll(() => told, { timeout: 60_000 }).toEqual(['/a CRITICAL', '/a OK', '/a CRITICAL']);

  oven.celsius = 20;
  await expect.poll(() => told, { timeout: 60_000 }).toEqual(['/a CRITICAL', '/a OK', '/a CRITICAL', '/a OK']);

  await tasks.run('oven', 'Delete');
  await page.getByRole('alertdialog').getByRole('button', { name: 'Delete', exact: true }).click();
  await page.getByRole('button', { name: 'Undo', exact: true }).click();
  const count = async (api: string) =>
    (await (await labFetch(`${api}/kapacitor/v1/cluster/task-versions/oven`)).json()).versions?.length;
  for (const { api } of members) await expect.poll(() => count(api)).toBe(5);
});

test("a handler's old and new address both get the OK, and the old one then goes by itself", async ({ lab }) => {
  test.slow();
  const { page } = lab;
  await using rule = await firingRule(lab, 'kiln');
  const { api, address, told, oven } = rule;
  const handlers = async () =>
    (await call(api, 'GET', '/alerts/topics/kiln-alerts/handlers')).handlers.map(({ id }) => id);

  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'rule-kiln', exact: true }).press('Enter');
  await page.getByLabel('URL', { exact: true }).fill(`${address}/b`);
  await page.getByRole('button', { name: 'Save handler' }).click();
  const question = page.getByRole('alertdialog', { name: 'Save rule-kiln?' });
  await expect(question).toContainText('kiln:north');
  await question.getByRole('button', { name: 'Save', exact: true }).click();
  await expect.poll(() => told).toEqual(['/a CRITICAL', '/b CRITICAL']);
  expect(await handlers()).toEqual(['rule-kiln', 'rule-kiln.old']);

  oven.celsius = 20;
  await expect.poll(() => told.slice(2).sort()).toEqual(['/a OK', '/b OK']);
  await expect.poll(handlers, { timeout: 90_000 }).toEqual(['rule-kiln']);
});

test('what has made a rule fire becomes a test, and the rule is deployed to a cluster that the lab is no copy of', async ({
  lab,
}) => {
  test.slow();
  const { page } = lab;
  await using rule = await firingRule(lab, 'grill');
  rule.oven.celsius = 20;
  await expect.poll(() => rule.told).toEqual(['/a CRITICAL', '/a OK']);

  await page.getByRole('button', { name: 'Make it fire' }).click();
  const note = page.getByRole('status', { name: 'The simulated alert' });
  await expect(note).toContainText('CRITICAL', { timeout: 60_000 });
  await note.locator('..').getByRole('button', { name: 'Save as test' }).click();
  await page.getByRole('button', { name: 'Save test' }).click();
  await expect(lab.note(/Saved as a test that expects [1-9]/)).toBeVisible();
  await page.getByRole('button', { name: 'End the alert' }).click();

  const staging = await startMember();
  const tabs = page.getByRole('tablist', { name: 'Labs and connections' }).getByRole('tab');
  try {
    await tabs.first().click();
    await connect(page, { name: 'staging', addresses: [staging.api], members: 1 });
    await allowChanges(page);
    await tabs.nth(1).click();
    await rule.choose('Deploy to…');
    await page.getByRole('button', { name: 'Review' }).click();
    await expect(page.getByRole('heading', { name: 'Deploy grill' })).toBeVisible();
    await page.getByRole('button', { name: 'Roll out 2 changes' }).click();

    await expect
      .poll(async () => (await call(staging.api, 'GET', '/tasks')).tasks.map(({ id }) => id))
      .toEqual(['grill']);
    await call(staging.api, 'POST', '/write?db=bakery&rp=autogen', 'grill,line=south celsius=300');
    await expect
      .poll(async () => (await call(staging.api, 'GET', '/alerts/firing')).alerts)
      .toMatchObject([{ id: 'grill:south', delivery: 'delivered' }]);
    await page.getByRole('button', { name: /^(Continue|Finish) now/ }).click();
    await expect(page.getByRole('button', { name: /^Roll back/ })).toBeHidden({ timeout: 60_000 });
  } finally {
    await tabs.nth(1).click();
    await staging.stop();
  }
});

test("a new header repeats no page, and its field has room to say that it's saved", async ({ lab }) => {
  const { page, tasks } = lab;
  await using rule = await firingRule(lab, 'stove');

  await page.getByRole('button', { name: 'Add a header' }).click();
  await page.getByLabel('Header', { exact: true }).fill('Authorization');
  const value = page.getByLabel('Value', { exact: true });
  await value.fill('Bearer t0p5ecret');
  await tasks.save.click();
  await expect(value).toHaveAttribute('placeholder', /^saved/);
  await expect(tasks.discard).toBeHidden();

  const cutOffPixels = await value.evaluate((input) => {
    const { font, paddingLeft, paddingRight } = getComputedStyle(input);
    const pen = Object.assign(document.createElement('canvas').getContext('2d'), { font });
    const room = input.clientWidth - Number.parseFloat(paddingLeft) - Number.parseFloat(paddingRight);
    return pen.measureText(input.placeholder).width - room;
  });
  expect(cutOffPixels).toBeLessThanOrEqual(0);

  rule.oven.celsius = 20;
  await expect.poll(() => rule.told).toEqual(['/a CRITICAL', '/a OK']);
  const { handlers } = await call(rule.api, 'GET', '/alerts/topics/stove-alerts/handlers');
  expect(handlers.map(({ id }) => id)).toEqual(['rule-stove']);
});

const roomScript = (filter: string) =>
  `dbrp "house"."autogen"\nstream|from().measurement('room')${filter}.groupBy('name')
|alert().id('{{ index .Tags "name" }}').crit(lambda: "celsius" > 30).topic('rooms')\n`;

test('align and Sync name the open alerts that the copied version leaves behind', async ({ lab }) => {
  test.slow();
  const { page, home } = lab;
  const members = await runningMembers(home);
  const third = members.find(({ name }) => name === 'kapacitor-3');
  const define = (api: string, filter: string) =>
    call(api, 'PUT', '/cluster/tasks/rooms', { status: 'enabled', script: roomScript(filter) });
  const warning = 'nothing can end these open alerts: attic in rooms.';

  try {
    for (const { api } of members) await define(api, `.where(lambda: "name" != 'attic')`);
    await define(third.api, '');
    await call(
      third.api,
      'POST',
      '/write?db=house&rp=autogen',
      'room,name=attic celsius=40\nroom,name=hall celsius=40',
    );
    await expect
      .poll(async () => (await call(third.api, 'GET', '/alerts/firing')).alerts.map(({ id }) => id))
      .toEqual(expect.arrayContaining(['attic', 'hall']));

    const words = ['align', third.name, '--like', 'kapacitor-1', '--dir', labFolder(home)];
    expect(await run('lab/kapacitor-lab.js', words)).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(warning),
    });

    await define(third.api, '');
    await compareMembers(page);
    await page.getByRole('radio', { name: /^kapacitor-1/ }).check();
    await page.getByRole('list', { name: 'Differences' }).getByRole('checkbox', { name: 'rooms' }).check();
    await page.getByRole('button', { name: 'Sync kapacitor-3' }).click();
    await expect(lab.note(/Syncing kapacitor-3 affects open alerts/)).toContainText(warning);
  } finally {
    for (const { api } of members) await call(api, 'DELETE', '/tasks/rooms');
    await call(third.api, 'DELETE', '/alerts/topics/rooms');
  }
});
