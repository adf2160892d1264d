/** The vendor's guide to creating a cluster, typed into the terminals of the first exercise. */
import { expect, test } from '../fixtures/app-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';
import { Terminals } from '../pages/terminals.ts';

const [one, two] = ['kapacitor-1', 'kapacitor-2'];

test("the guide's commands work as typed, and the map follows each", async ({ fresh }) => {
  const { page, home } = await fresh();
  const [lab, terminals] = [new LabWindow(page, home), new Terminals(page)];
  const assignment = page.getByRole('region', { name: 'Assignment' });
  const captions = page.getByRole('main').getByText(/^Cluster [\da-f]{8}$/);
  const list = async (member) => {
    const text = (await terminals.type(member, 'kapacitorctl member list')).join('\n');
    const [, state, cluster, id] = /State: (\w+)\nCluster ID: (\w+).*\nLocal Member ID: (\S+)/.exec(text);
    return { state, caption: `Cluster ${cluster}`, id };
  };
  const expectApart = async (...lists) => {
    for (const { caption } of lists) await expect(captions.filter({ hasText: caption })).toBeVisible();
    await expect(captions).toHaveCount(2);
  };
  await lab.player.openRow('Build your first cluster');
  await page.getByRole('button', { name: 'Open exercise' }).click();
  await expect(assignment).toContainText('Build your first cluster', { timeout: 90_000 });
  await assignment.getByRole('button', { name: 'Check' }).click();
  await expect(assignment).toContainText('Not yet. kapacitor-1 is not running.');
  await assignment.getByRole('button', { name: 'Hint' }).click();
  await expect(assignment).toContainText('Hint 1 of 4');
  await expect(page.getByRole('button', { name: 'Heal all faults' })).toBeHidden();

  await lab.openDock('Terminals');
  for (const member of [one, two]) {
    await terminals.expectPrompt(member);
    await terminals.type(member, `kapacitord -config ${member}/kapacitor.conf`);
    await expect(lab.memberLink(member)).toHaveAccessibleName(/alive/);
  }
  const [first, second] = [await list(one), await list(two)];
  expect([first.state, second.state]).toEqual(['uninitialized', 'uninitialized']);
  await expectApart(first, second);

  await terminals.type(one, 'kapacitorctl memb\tadd kapacitor-2:9091');
  await expect(captions).toHaveCount(0);
  expect(await list(two)).toMatchObject({ state: 'initialized', caption: first.caption });

  const task = 'kapacitor define cpu -tick samples/cpu_high.tick -dbrp telegraf.autogen; kapacitor enable cpu';
  for (const member of [one, two]) await terminals.type(member, task);
  await lab.goTo('Tasks');
  await expect(page.getByTitle('A task’s problems are hidden in an exercise.').first()).toBeVisible();
  await lab.goTo('Topology');
  await terminals.type(one, `echo '{ topic: cpu-alerts, id: chat, kind: slack }' > handler-file.yml`);
  expect(await terminals.type(one, 'kapacitor define-topic-handler ./handler-file.yml')).toEqual([]);
  await assignment.getByRole('button', { name: 'Check' }).click();
  await expect(assignment).toContainText('Passed.', { timeout: 120_000 });

  await terminals.type(one, `kapacitorctl member remove ${second.id} > removed.txt`);
  const removed = await list(two);
  expect(removed).toMatchObject({ state: 'uninitialized', id: second.id });
  await expectApart(first, removed);
  await lab.stopLab();
  await new FirstStart(page).startLab();
  await expectApart(first, removed);
});
