/** Tests that the app does a dry run of a script as the user types it, without affecting any member. */
import { kapacitor } from '../fixtures/lab-process.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';

const id = 'cpu_high';
const script = `stream
    |from()
        .measurement('room')
    |eval(lambda: "celsius" * 2.0)
        .as('twice')
    |alert()
        .crit(lambda: "twice" > 60.0)
        .topic('rooms')
`;

async function tasksOn(apis: readonly string[]): Promise<readonly string[]> {
  return Promise.all(
    apis.map(async (api) => {
      const [list, shown] = [await kapacitor(api, 'list', 'tasks'), await kapacitor(api, 'show', id)];
      return list.stdout + /TICKscript:[^]*?DOT:/.exec(shown.stdout)?.[0];
    }),
  );
}

test('shows the points after every node and the alerts of pasted lines, without a task on any member', async ({
  lab,
}) => {
  const apis = (await runningMembers(lab.home)).map(({ api }) => api);
  const before = await tasksOn(apis);
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  const panel = lab.page.getByRole('region', { name: 'Try before saving' });
  await lab.tasks.tryOn('Pasted lines');
  await panel
    .getByRole('textbox')
    .fill('room,floor=first celsius=35 1000000000\nroom,floor=first celsius=20 2000000000');
  await lab.tasks.write(id, script);
  const outcome = panel.getByRole('status', { name: 'Trial run result' });
  await expect(outcome).toHaveText(/^It would have fired once, for room:nil at /);
  await panel.getByRole('radio', { name: 'Points' }).click();
  for (const [node, text] of [
    ['from1', /celsius.*35.*20/],
    ['eval2', /twice.*70.*40/],
  ] as const) {
    await panel.getByRole('button', { name: new RegExp(`^${node}`) }).click();
    await expect(panel.getByRole('region', { name: `Points of ${node}` })).toHaveText(text);
  }
  await panel.getByRole('radio', { name: 'Events' }).click();
  await expect(panel.getByTitle('room:nil goes to topic rooms')).toHaveText([/CRITICAL$/, /OK$/]);

  expect(await tasksOn(apis)).toEqual(before);
  await lab.tasks.discard.click();
});

test('shows on the last five minutes what a hot host would cause', async ({ lab }) => {
  await labCommand(lab.home, 'fault', 'incident', 'web-03', 'hot');
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  const panel = lab.page.getByRole('region', { name: 'Try before saving' });
  await lab.tasks.tryOn('Last 5 min');
  await expect(panel.getByRole('status', { name: 'Trial run result' })).toHaveText(
    /would have fired .*(web-03|alert IDs)/,
    {
      timeout: 40_000,
    },
  );
  await expect(panel.getByRole('img', { name: 'idle and the events that would fire' })).toContainText('web-03');
  await labCommand(lab.home, 'fault', 'incident', 'web-03', 'none');
});

test('stops a script that never ends, and then tries the next one', async ({ lab }) => {
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  const panel = lab.page.getByRole('region', { name: 'Try before saving' });
  await lab.tasks.tryOn('Pasted lines');
  await panel.getByRole('textbox').fill('room celsius=35 1000000000\nroom celsius=20 2000000000');
  const outcome = panel.getByRole('status', { name: 'Trial run result' });
  await lab.tasks.write(id, 'stream|from()|deadman(0.0, 1u)');
  await expect(outcome).toHaveText(/^Stopped: /);
  await lab.tasks.write(id, script);
  await expect(outcome).toHaveText(/^It would have fired once, for room:nil at /);
  await lab.tasks.discard.click();
});

test('runs all tests that are saved in the lab, and shows the command that does the same', async ({ lab }) => {
  await lab.goTo('Tasks');
  await lab.page.getByRole('button', { name: 'Tests and folder' }).click();
  await lab.page.getByRole('menuitem', { name: 'Run tests' }).click();
  const dialog = lab.page.getByRole('dialog', { name: 'Script tests' });
  await expect(dialog.getByRole('status')).toHaveText(/^All \d+ tests passed\.$/);
  await expect(dialog).toContainText('samples/cpu_high');
  await expect(dialog.getByRole('button', { name: 'Copy as command' })).toHaveAttribute(
    'title',
    /^kapacitor-lab test \//,
  );
  await lab.page.keyboard.press('Escape');
});

test("warns of a series that doesn't give what it seems to say", async ({ lab }) => {
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  const panel = lab.page.getByRole('region', { name: 'Try before saving' });
  await lab.tasks.tryOn('Pasted lines');
  await panel.getByRole('textbox').fill('cpu,cpu=cpu-total,host=a usage_idle: 80 to 4 over 2m, 80');
  await expect(panel.getByText('this ramp stops one point short of 4')).toBeVisible();
});
