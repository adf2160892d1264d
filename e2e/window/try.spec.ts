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
  const panel = lab.tasks.view;
  await lab.tasks.tryOn('Pasted lines');
  await panel
    .getByRole('textbox', { name: 'Pasted lines' })
    .fill('room,floor=first celsius=35 1000000000\nroom,floor=first celsius=20 2000000000');
  await lab.tasks.write(id, script);
  const outcome = lab.tasks.headline;
  await expect(outcome).toHaveText(/^With this change, room:nil would have been critical at /);
  await lab.tasks.show('Steps');
  for (const [node, text] of [
    ['from1', /celsius.*20.*35/],
    ['eval2', /twice.*40.*70/],
  ] as const) {
    await lab.tasks.step(node.slice(0, -1)).click();
    await expect(panel.getByRole('region', { name: `Points of ${node}` })).toHaveText(text);
  }
  await lab.tasks.show('Events');
  await expect(panel.getByTitle('room:nil goes to topic rooms')).toHaveText([/is OK/, /is CRITICAL/]);

  expect(await tasksOn(apis)).toEqual(before);
  await lab.tasks.discard.click();
});

test('shows on the last five minutes what a hot host would cause', async ({ lab }) => {
  await labCommand(lab.home, 'fault', 'incident', 'web-03', 'hot');
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  const panel = lab.tasks.view;
  await lab.tasks.tryOn('Last 5 minutes');
  await expect(lab.tasks.headline).toHaveText(/web-03 is below the threshold of 10\./, {
    timeout: 40_000,
  });
  await expect(panel.getByRole('group', { name: /^Chart of/ })).toContainText('web-03');
  await labCommand(lab.home, 'fault', 'incident', 'web-03', 'none');
});

test('stops a script that never ends, and then tries the next one', async ({ lab }) => {
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  const panel = lab.tasks.view;
  await lab.tasks.tryOn('Pasted lines');
  await panel
    .getByRole('textbox', { name: 'Pasted lines' })
    .fill('room celsius=35 1000000000\nroom celsius=20 2000000000');
  const outcome = lab.tasks.headline;
  await lab.tasks.write(id, 'stream|from()|deadman(0.0, 1u)');
  await expect(outcome).toHaveText(/^Stopped: /);
  await lab.tasks.write(id, script);
  await expect(outcome).toHaveText(/^With this change, room:nil would have been critical at /);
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
  const panel = lab.tasks.view;
  await lab.tasks.tryOn('Pasted lines');
  await panel
    .getByRole('textbox', { name: 'Pasted lines' })
    .fill('cpu,cpu=cpu-total,host=a usage_idle: 80 to 4 over 2m, 80');
  await expect(panel.getByText('this ramp stops one point short of 4')).toBeVisible();
});
