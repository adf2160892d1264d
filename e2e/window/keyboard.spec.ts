/** Tests each of the app's workflows using only the keyboard. */
import type { Page } from '@playwright/test';
import { kapacitor } from '../fixtures/lab-process.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { Keyboard } from '../pages/keyboard.ts';
import { Past } from '../pages/past.ts';

/**
 * Opens a screen with its number key, then selects a view, because a screen reopens with the view that was last shown.
 */
async function open(page: Page, keys: Keyboard, screen: number, view: string | RegExp): Promise<void> {
  await keys.press(`ControlOrMeta+${screen}`);
  const views = page.getByRole('tablist', { name: 'Views' });
  await keys.choose(views, views.getByRole('tab', { name: view }));
}

test('a script is written, defined on all members, and its alert is found', async ({ lab }) => {
  const { page, tasks, alerts } = lab;
  const keys = new Keyboard(page);
  const id = 'by_keys';
  // An earlier test may have left a task's page open.
  await lab.goTo('Tasks');
  await lab.goTo('Topology');
  await keys.press('ControlOrMeta+3');
  await keys.activate(page.getByRole('button', { name: 'New rule' }));
  await keys.write(page.getByRole('searchbox', { name: /^Search measurements/ }), 'cpu');
  await keys.activate(page.getByRole('region', { name: 'From your data' }).getByRole('button', { name: /^cpu / }));
  await keys.write(page.getByRole('spinbutton', { name: 'Critical at' }), '15');
  await keys.write(page.getByRole('textbox', { name: 'Task name' }), id);
  await keys.press('ControlOrMeta+e');
  await keys.reach(tasks.editor(id));
  await keys.press('ControlOrMeta+End');
  await page.keyboard.insertText('// typed\n');
  await keys.activate(page.getByRole('button', { name: 'Save', exact: true }));
  await expect(tasks.status).toBeVisible();
  await keys.activate(page.getByRole('button', { name: 'Back to Tasks' }));
  await expect(tasks.task(id)).not.toContainText('missing on');

  await keys.runFromPalette('raise web-04', 'Raise an alert for web-04');
  await open(page, keys, 2, 'History');
  const event = alerts.events('CRITICAL', `${id}:web-04`).first();
  await expect(event).toBeVisible({ timeout: 30_000 });
  // An earlier test may have left an older alert selected.
  await keys.reach(alerts.list);
  await keys.press('Home');
  await keys.choose(alerts.list, event, 'ArrowDown');
  await keys.press('Enter');
  await expect(alerts.outcome).toContainText('Delivered once');
  await keys.runFromPalette('end web-04', 'End the alert for web-04');
  for (const { api } of await runningMembers(lab.home)) await kapacitor(api, 'delete', 'tasks', id);
});

test('a handler is created, tested, deleted and restored', async ({ lab }) => {
  const { page } = lab;
  const keys = new Keyboard(page);
  await keys.press('ControlOrMeta+4');
  await keys.activate(page.getByRole('button', { name: 'New handler' }));
  await keys.write(page.getByRole('textbox', { name: 'Name' }), 'by-keys');
  await keys.write(page.getByRole('textbox', { name: 'Channel' }), '#ops');
  await keys.activate(page.getByRole('button', { name: 'Save handler' }));
  await keys.activate(page.getByRole('button', { name: 'Send test alert' }));
  await expect(page.getByRole('status', { name: 'Outcome of the test' })).toContainText('The inbox responded in');
  const remove = page.getByRole('button', { name: 'Delete by-keys' });
  await keys.activate(remove);
  await expect(remove).toBeHidden();
  await keys.activate(lab.note('by-keys deleted.').getByRole('button', { name: 'Undo' }));
  await keys.activate(page.getByRole('button', { name: 'by-keys', exact: true }));
  await keys.activate(remove);
  await expect(remove).toBeHidden();
});

test('a setting of one member is changed', async ({ lab }) => {
  const { page } = lab;
  const keys = new Keyboard(page);
  await open(page, keys, 6, 'File');
  const member = page.getByRole('tab', { name: 'kapacitor-2' });
  await keys.choose(page.getByRole('tablist').filter({ has: member }), member);
  const editor = page.getByRole('textbox', { name: 'kapacitor.conf of kapacitor-2' });
  await expect(editor).toBeVisible();
  await expect(member).toBeFocused();
  await keys.reach(editor);
  await keys.press('ControlOrMeta+Home');
  const line = editor.locator('.cm-activeLine');
  for (let at = 0; at < 500 && !(await line.textContent())?.startsWith('delay-per-member'); at += 1)
    await keys.press('ArrowDown');
  await keys.press('Home');
  await keys.press('Shift+End');
  await page.keyboard.insertText('delay-per-member = "3s"');
  await keys.activate(page.getByRole('button', { name: 'Save and restart kapacitor-2' }));
  await expect(lab.note('kapacitor-2 is running with the new settings.')).toBeVisible({ timeout: 40_000 });
  await labCommand(lab.home, 'config', 'kapacitor-2', 'alert.delay-per-member=2s');
});

test('sample data is shaped, own lines are sent, and data is recorded', async ({ lab }) => {
  const { page } = lab;
  const keys = new Keyboard(page);
  await keys.press('ControlOrMeta+5');
  await keys.reach(page.getByRole('button', { name: 'Data of web-04' }));
  await keys.press('3');
  await expect(lab.data.host('web-04')).toHaveAccessibleName(/silent, /);
  await keys.press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Raise an alert' })).toBeFocused();
  await page.keyboard.type('Reset');
  await expect(page.getByRole('menuitem', { name: 'Reset all hosts' })).toBeFocused();
  await keys.press('Enter');
  await expect(lab.data.host('web-04')).toHaveAccessibleName(/steady/);

  await keys.activate(page.getByRole('button', { name: 'Add data' }));
  await expect(page.getByRole('menuitem', { name: 'Write points' })).toBeFocused();
  await keys.press('Enter');
  const editor = page.getByRole('textbox', { name: 'Line protocol' });
  await keys.write(editor, 'cpu,host=web-88,cpu=cpu-total usage_idle=50');
  // The test before this one ends by restarting that member.
  await expect(page.getByRole('checkbox', { name: 'kapacitor-2' })).toBeChecked();
  await keys.activate(page.getByRole('button', { name: 'Send 1 line' }));
  await expect(page.getByRole('status', { name: 'Outcome' })).toHaveText('1 line sent to 3 members.');

  await keys.press('ControlOrMeta+3');
  await keys.choose(lab.tasks.list, lab.tasks.task('cpu_high'), 'ArrowDown');
  await keys.press('Enter');
  await keys.activate(page.getByRole('button', { name: /^Data: / }));
  await page.keyboard.type('Rec');
  await expect(page.getByRole('menuitem', { name: 'Recordings' })).toBeFocused();
  await keys.press('Enter');
  await keys.activate(page.getByRole('button', { name: 'Record the stream' }));
  const dialog = page.getByRole('dialog', { name: 'Record data' });
  await keys.write(dialog.getByRole('textbox', { name: 'Name' }), 'by keys');
  await keys.activate(dialog.getByRole('button', { name: 'Record', exact: true }));
  const stop = page.getByRole('button', { name: 'Stop recording by keys' });
  await keys.activate(stop);
  await expect(stop).toBeHidden();
  await keys.activate(page.getByRole('button', { name: 'Delete by keys' }));
  await expect(lab.note('by keys was deleted.')).toBeVisible();
  await expect(page.getByRole('option', { name: /^by keys, / })).toBeHidden();
  await keys.activate(page.getByRole('button', { name: 'Close Recordings' }));
});

test('a member is crashed and restarted, the past is shown, and a lesson begins', async ({ lab }) => {
  const { page, topology, player } = lab;
  const keys = new Keyboard(page);
  await keys.activate(lab.memberLink('kapacitor-2'));
  await keys.reach(topology.member('kapacitor-2'));
  await keys.press('f');
  const crash = page.getByRole('group', { name: 'Faults for kapacitor-2' }).getByRole('switch', { name: 'Crash' });
  await expect(crash).toBeFocused();
  await keys.press('Space');
  await expect(lab.memberLink('kapacitor-2')).not.toHaveAccessibleName('kapacitor-2, alive');
  await keys.press('ControlOrMeta+z');
  await expect(lab.memberLink('kapacitor-2')).toHaveAccessibleName('kapacitor-2, alive', { timeout: 40_000 });

  const past = new Past(page);
  await keys.activate(page.getByRole('region', { name: 'Dock' }).getByRole('button', { name: 'Pause', exact: true }));
  await expect(past.story).toContainText(' ago. ', { timeout: 30_000 });
  const shown = await past.at();
  await keys.reach(past.moment);
  await keys.press('PageDown');
  await expect.poll(() => past.at()).toBeLessThan(shown);
  await keys.press('Escape');
  await expect(lab.story).toBeVisible();

  await keys.press('ControlOrMeta+7');
  await keys.activate(page.getByRole('button', { name: /^Failover/ }));
  await keys.activate(page.getByRole('button', { name: 'Start lesson' }));
  await expect(player.card).toBeVisible();
  await keys.activate(player.card.getByRole('button', { name: 'Leave scenario' }));
  const dialog = page.getByRole('dialog', { name: 'Leave the scenario' });
  await keys.activate(dialog.getByRole('button', { name: /^(Heal all and leave|Leave)$/ }));
  await expect(dialog).toBeHidden();
  await expect(player.card).toBeHidden();
});
