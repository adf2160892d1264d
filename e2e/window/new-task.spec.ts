/**
 * Tests converting an alert rule from the form to a script and back. The resulting task must fire when the rule's
 * condition is met.
 */
import { kapacitor } from '../fixtures/lab-process.ts';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';

const id = 'e2e_idle';

test.afterEach(async ({ lab }) => {
  for (const { api } of await runningMembers(lab.home)) await kapacitor(api, 'delete', 'tasks', id);
});

test('a threshold rule is written as TICKscript, fires, and opens as a form again', async ({ lab }) => {
  const { page } = lab;
  const words = page.getByRole('status', { name: 'The rule in words' });
  const critical = page.getByRole('spinbutton', { name: 'Critical at' });
  await lab.goTo('Tasks');
  await lab.tasks.startRule('cpu');
  await expect(page.getByRole('combobox', { name: 'Measurement' })).toHaveValue('telegraf.autogen.cpu');
  await page.getByRole('textbox', { name: 'Task name' }).fill(id);
  await critical.fill('15');
  await expect(words).toContainText('Critical when');
  await expect(lab.tasks.headline).toContainText(/the threshold of 15|would be critical/);

  // The threshold can be changed in the chart, too.
  await page.getByRole('slider', { name: 'Critical threshold' }).press('ArrowUp');
  await expect(critical).toHaveValue('16');

  // What the user types in the script appears in the form, or else in the form of its vars.
  await lab.tasks.show('Script');
  const lines = await lab.tasks
    .editor(id)
    .locator('.cm-line')
    .evaluateAll((all) =>
      all.map((line) =>
        line.textContent.slice(
          0,
          line.textContent.length - (line.querySelector('.cm-line-note')?.textContent.length ?? 0),
        ),
      ),
    );
  const typed = lines.join('\n');
  await lab.tasks.write(id, typed.replace('    |alert()', '    |log()\n    |alert()'));
  await lab.tasks.show('Form');
  await expect(page.getByRole('textbox', { name: 'crit', exact: true })).toHaveValue('16.0');
  await lab.tasks.show('Script');
  await lab.tasks.write(id, typed.replace('var crit = 16.0', 'var crit = 12.0'));
  await lab.tasks.show('Form');
  await expect(critical).toHaveValue('12');

  await lab.tasks.saveRule();
  await expect(lab.tasks.task(id)).not.toContainText('missing on');
  for (const { api } of await runningMembers(lab.home))
    expect((await kapacitor(api, 'show', id)).stdout).toContain('var crit = 12.0');
  await lab.runFromPalette('raise web-04', 'Raise an alert for web-04');
  await lab.goTo('Alerts');
  await lab.alerts.choose('CRITICAL', `${id}:web-04`);
  await lab.runFromPalette('end web-04', 'End the alert for web-04');

  await lab.goTo('Tasks');
  await lab.tasks.task(id).click();
  await expect(critical).toHaveValue('12');
  await expect(words).toContainText('Critical when the mean usage_idle of a host');
  // The next test uses the same name, and must not inherit this alert.
  await labCommand(lab.home, 'inbox', 'wait', `id=${id}:web-04`, 'level=OK', '--timeout', '60s');
});

test('members accept what the form writes for relative and deadman rules', async ({ lab }) => {
  const { page } = lab;
  const [member] = await runningMembers(lab.home);
  for (const [kind, node] of [
    ['changing by more than', 'join'],
    ['not arriving', 'deadman'],
  ] as const) {
    await lab.goTo('Tasks');
    await lab.tasks.startRule('cpu');
    await expect(page.getByRole('combobox', { name: 'Measurement' })).toHaveValue('telegraf.autogen.cpu');
    await page.getByRole('combobox', { name: 'Is', exact: true }).selectOption(kind);
    await page.getByRole('textbox', { name: 'Task name' }).fill(id);
    await lab.tasks.saveRule();
    await expect(lab.tasks.task(id)).not.toContainText('missing on');
    const { stdout } = await kapacitor(member?.api ?? '', 'show', id);
    expect(stdout).toContain(`|${node}(`);
    expect(stdout).toMatch(/Executing:\s+true/);
    await lab.tasks.task(id).click();
    await lab.tasks.run(id, 'Delete');
    await expect(lab.tasks.list).toBeVisible();
    await expect(lab.tasks.task(id)).toBeHidden();
  }
});

test('a template becomes a form with one row per variable', async ({ lab }) => {
  const { page } = lab;
  const members = await runningMembers(lab.home);
  const template = {
    id: 'e2e_template',
    type: 'stream',
    script: `var crit float
var period = 10s
stream
    |from()
        .measurement('cpu')
    |window()
        .period(period)
        .every(period)
    |mean('usage_idle')
    |alert()
        .crit(lambda: "mean" < crit)
`,
  };
  for (const { api } of members) {
    const answer = await fetch(`${api}/kapacitor/v1/templates`, { method: 'POST', body: JSON.stringify(template) });
    expect(answer.status).toBe(200);
  }
  await lab.goTo('Tasks');
  await lab.tasks.startRule(template.id);
  await page.getByRole('textbox', { name: 'Task name' }).fill(id);
  await expect(page.getByRole('status', { name: 'What is missing' })).toHaveText('One value is missing: crit.');
  const define = lab.tasks.save;
  await expect(define).toHaveAttribute('aria-disabled', 'true');
  await page.getByRole('textbox', { name: 'crit' }).fill('12.5');
  await define.click();
  await expect(lab.tasks.status).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'crit' })).toHaveValue('12.5');
  expect((await kapacitor(members[0]?.api ?? '', 'show', id)).stdout).toMatch(/crit\s+float\s+12.5/);
  for (const { api } of members) {
    await kapacitor(api, 'delete', 'tasks', id);
    await kapacitor(api, 'delete', 'templates', template.id);
  }
});

test('a rule for data that the lab lacks gets made-up data and a Slack handler, and pages', async ({ lab }) => {
  const { page } = lab;
  await lab.goTo('Tasks');
  await lab.tasks.startRule('Another measurement');
  await page.getByRole('textbox', { name: 'Measurement' }).fill('queue');
  await page.getByLabel('Field', { exact: true }).fill('length');
  await page.getByRole('spinbutton', { name: 'Critical at' }).fill('100');
  await page.getByRole('button', { name: 'Simulate data' }).click();
  await page.getByLabel('Send to').selectOption('Slack');
  await page.getByRole('textbox', { name: 'Channel' }).fill('#queues');
  await lab.tasks.saveRule();
  await lab.openDock('Inbox');
  const paged = page.getByRole('row', { name: /CRITICAL queue_length_high:made-up .*Slack, #queues/ });
  await expect(paged.first()).toBeVisible({ timeout: 90_000 });
  await labCommand(lab.home, 'data', 'stop', 'form-queue-length');
  for (const { api } of await runningMembers(lab.home))
    for (const path of [
      'tasks/queue_length_high',
      'alerts/topics/queue-alerts/handlers/rule-queue_length_high',
      'alerts/topics/queue-alerts',
    ])
      await labFetch(`${api}/kapacitor/v1/${path}`, { method: 'DELETE' });
});
