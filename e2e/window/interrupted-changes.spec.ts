/** The app quits in the middle of each change of a firing rule. The pager hears nothing false, and the app says what is left. */
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { json } from 'node:stream/consumers';
import { scriptOf } from '../../renderer/shared/rules/rule-script.ts';
import { freshRule } from '../../renderer/shared/rules/rule.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { call } from '../fixtures/deployment.ts';
import { startMember } from '../fixtures/member-process.ts';
import { connect } from '../pages/connect-wizard.ts';
import { LabWindow } from '../pages/lab-window.ts';

let member;
test.beforeEach(async () => void (member = await startMember()));
test.afterEach(() => member.stop());

async function listen(answer) {
  const server = createServer(answer);
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

/** A proxy that passes the chosen write on, and never answers it. */
async function startProxy(member) {
  let held = null;
  const url = await listen((incoming, response) => {
    const { method, url: path, headers } = incoming;
    const hold = held?.pattern.test(`${method} ${path}`) ? held : null;
    if (hold !== null) held = null;

    const onward = request(member + path, { method, headers, agent: false }, (answer) =>
      hold === null ? answer.pipe(response.writeHead(answer.statusCode, answer.headers)) : hold.resolve(),
    );
    onward.on('error', () => response.destroy());
    incoming.pipe(onward);
  });
  return { url, hold: (pattern) => new Promise((resolve) => (held = { pattern, resolve })) };
}

/** Defines the rule `slow`. `expectPages` writes its fault, and takes all pages since its last call. */
async function defineRule(api) {
  const pages = [];
  const pager = await listen((incoming, response) => {
    void json(incoming).then(({ id, level, message }) => {
      pages.push(`${incoming.url} ${id} ${level}${level === 'OK' ? message.replace(/.* by hand/, '') : ''}`);
      return response.end();
    });
  });

  const rule = {
    ...freshRule,
    db: 'app',
    rp: 'autogen',
    measurement: 'calls',
    field: 'ms',
    take: 'point',
    each: ['host'],
  };
  const script = scriptOf({ ...rule, limits: { ...rule.limits, crit: { is: '>', value: 500 } }, topic: 'calls' });
  const handler = { id: 'rule-slow', kind: 'post', match: "taskName() == 'slow'", options: { url: `${pager}/a` } };
  await call(api, 'POST', '/alerts/topics/calls/handlers', handler);
  await call(api, 'POST', '/tasks', { id: 'slow', script, dbrps: [{ db: 'app', rp: 'autogen' }], status: 'enabled' });
  const write = () => call(api, 'POST', '/write?db=app&rp=autogen', 'calls,host=a ms=900');
  const expectPages = async (...expected) => {
    await expect.poll(() => write().then(() => pages.toSorted((a, b) => a.localeCompare(b)))).toEqual(expected);
    pages.length = 0;
  };
  return { pager, expectPages };
}

test('a firing rule is edited, redirected, renamed and deleted, and the app quits in each', async ({ fresh }) => {
  test.slow();
  const { api } = member;
  const proxy = await startProxy(api);
  const { pager, expectPages } = await defineRule(api);
  await expectPages('/a slow:a CRITICAL');

  let app = await fresh();
  await connect(app.page, { name: 'prod', addresses: [proxy.url], members: 1 }, () =>
    app.page.getByRole('switch', { name: 'Read-only' }).click(),
  );
  const question = () => app.page.getByRole('alertdialog');
  const press = (name) => question().getByRole('button', { name, exact: true }).click();
  const answer = async (action) => {
    await question().getByRole('radio', { name: 'End it' }).check();
    await press(action);
  };

  /** Opens the rule, begins a change, and quits once the member has taken the chosen request. */
  const interrupt = async (id, pattern, begin) => {
    const window = new LabWindow(app.page, app.home);
    await window.tasks.showList();
    await window.tasks.task(id).click();

    const held = proxy.hold(pattern);
    await begin(window);
    await held;
    await app.close();
    app = await fresh(app.home);
    await expect(question()).toContainText('was interrupted');
  };

  await interrupt('slow', /^PUT .*cluster\/tasks/, async ({ page, tasks }) => {
    await page.getByLabel('Critical at').fill('600');
    await tasks.save.click();
  });
  await expect(question()).toContainText('slow might not have been saved');
  await press('Close');

  await interrupt('slow', /^PUT .*handlers/, async ({ page, tasks }) => {
    await page.getByLabel('Address', { exact: true }).fill(`${pager}/b`);
    await tasks.save.click();
  });
  await expect(question()).toContainText('The new destination may lack the alerts that are open.');
  await press('Close');
  await expectPages();

  await interrupt('slow', /^PATCH /, async ({ page }) => {
    await page.getByRole('button', { name: 'Rename' }).click();
    await page.getByLabel('New name').fill('pay');
    await page.keyboard.press('Enter');
    await answer('Rename');
  });
  await expect(question()).toContainText('These alerts may still be open: slow:a.');
  await expectPages('/b pay:a CRITICAL');
  await press('Finish');
  await answer('Rename');
  const renamed = 'OK, because the rule slow was renamed to pay. The fault may last.';
  await expectPages(`/a slow:a ${renamed}`, `/b slow:a ${renamed}`);

  await interrupt('pay', /^DELETE .*tasks/, async ({ tasks }) => {
    await tasks.run('pay', 'Delete');
    await answer('Delete');
  });
  await expect(question()).toContainText('These alerts may still be open: pay:a.');
  await expectPages();
  await press('Finish');
  await answer('Delete');
  const deleted = 'OK, because the rule pay was deleted. The fault may last.';
  await expectPages(`/a pay:a ${deleted}`, `/b pay:a ${deleted}`);

  const handlers = async () => (await call(api, 'GET', '/alerts/topics/calls/handlers')).handlers;
  await expect.poll(handlers).toEqual([]);
});
