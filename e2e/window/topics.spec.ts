/**
 * Tests topic handlers in the UI. A change made through one member must reach all members. Changes are rejected while
 * an owner is dead.
 */
import { expect, test } from '../fixtures/window-test.ts';
import type { LabWindow } from '../pages/lab-window.ts';
import { kapacitor } from '../fixtures/lab-process.ts';
import { clusterTopics } from '../fixtures/member-api.ts';
import { labCommand, labFolder, runningMembers } from '../fixtures/running-lab.ts';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const topic = 'cpu-alerts';

/** Waits until every member has the handler with these options, or until none has the handler if `options` is null. */
async function everywhere(lab: LabWindow, id: string, options: object | null): Promise<void> {
  const members = await membersOfLab(lab);
  const since = performance.now();
  const read = (): Promise<readonly unknown[]> =>
    Promise.all(
      members.map(async ({ api }) => {
        const answer = await fetch(`${api}/kapacitor/v1/alerts/topics/${topic}/handlers/${id}`);
        return answer.ok ? ((await answer.json()) as { options: object }).options : null;
      }),
    );
  await expect.poll(read, { intervals: [50] }).toEqual(members.map(() => options));
  console.log(`${id} is the same on all members after ${Math.round(performance.now() - since)} ms`);
}

/**
 * Caches the member list. Fetching it through the CLI is slow and would distort the timings that these tests measure.
 */
const known = new Map<string, ReturnType<typeof runningMembers>>();
function membersOfLab({ home }: LabWindow): ReturnType<typeof runningMembers> {
  const members = known.get(home) ?? runningMembers(home);
  known.set(home, members);
  return members;
}

test('the form points from a summary to a group, and refuses a group that feeds itself', async ({ lab }) => {
  const { page } = lab;
  await membersOfLab(lab);
  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'New handler', exact: true }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('by-rack');
  await page.getByRole('combobox', { name: 'Type' }).selectOption('aggregate');
  await page.getByRole('textbox', { name: 'Topic', exact: true }).fill(topic);
  await page.getByRole('button', { name: 'Use Group' }).click();
  await page.getByRole('textbox', { name: 'Tags' }).fill('rack');
  await page.getByRole('button', { name: 'Save handler' }).click();
  await expect(page.getByText(`This handler would create a loop: ${topic} → ${topic}.`)).toBeVisible();
  await page.getByRole('textbox', { name: 'Topic', exact: true }).fill('racks');
  await page.getByRole('button', { name: 'Save handler' }).click();
  await everywhere(lab, 'by-rack', { by: ['rack'], topic: 'racks', 'ok-wait': '30s', remind: '1h' });
  await page.getByRole('button', { name: 'Delete by-rack' }).click();
  await everywhere(lab, 'by-rack', null);
  for (const { api } of await membersOfLab(lab))
    await fetch(`${api}/kapacitor/v1/alerts/topics/racks`, { method: 'DELETE' });
});

test('a handler that is created, edited, tested and deleted in the window is the same on every member', async ({
  lab,
}) => {
  const { page } = lab;
  await membersOfLab(lab);
  // With an open alert, a handler that gets another address asks who is told its OK.
  await lab.goTo('Alerts');
  await lab.runFromPalette('raise web-04', 'Raise an alert for web-04');
  await lab.alerts.choose('CRITICAL', 'cpu_high:web-04');
  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'New handler', exact: true }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('slack-ops');
  await page.getByRole('textbox', { name: 'Channel' }).fill('#ops');
  await page.getByRole('button', { name: 'Save handler' }).click();
  await everywhere(lab, 'slack-ops', { channel: '#ops' });

  await page.getByRole('textbox', { name: 'Channel' }).fill('#night');
  await page.getByRole('button', { name: 'YAML' }).click();
  await expect(page.getByRole('textbox', { name: 'YAML of slack-ops' })).toContainText("channel: '#night'");
  await page.getByRole('button', { name: 'Save handler' }).click();
  const question = page.getByRole('alertdialog', { name: 'Save slack-ops?' });
  await expect(question).toContainText('cpu_high:web-04');
  await question.getByRole('radio', { name: /^Tell only the new address/ }).check();
  await question.getByRole('button', { name: 'Save', exact: true }).click();
  await everywhere(lab, 'slack-ops', { channel: '#night' });

  await page.getByRole('button', { name: 'Send test alert' }).click();
  await expect(page.getByRole('status', { name: 'Outcome of the test' })).toHaveText(
    /^Delivered by kapacitor-\d, the first owner\. The inbox responded in /,
  );
  await expect(page.getByRole('group', { name: 'Slack, #night' }).filter({ hasText: 'testing' })).toContainText(
    'testing cpu-alerts:slack-ops is CRITICAL',
  );

  await page.getByRole('button', { name: 'Delete slack-ops' }).click();
  await everywhere(lab, 'slack-ops', null);
  await lab.note('slack-ops deleted.').getByRole('button', { name: 'Undo' }).click();
  await everywhere(lab, 'slack-ops', { channel: '#night' });
  await page.getByRole('button', { name: 'slack-ops', exact: true }).click();
  await page.getByRole('button', { name: 'Delete slack-ops' }).click();
  await everywhere(lab, 'slack-ops', null);
});

test('the commands that the window shows for a handler do the same in a terminal', async ({ lab }) => {
  const { page } = lab;
  const [first] = await membersOfLab(lab);
  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'New handler', exact: true }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('quoted');
  await page.getByRole('textbox', { name: 'Channel' }).fill("#it's");
  await page.getByRole('button', { name: 'Save handler' }).click();
  await everywhere(lab, 'quoted', { channel: "#it's" });
  await page.getByRole('button', { name: 'Delete quoted' }).click();
  await everywhere(lab, 'quoted', null);

  await lab.openDock('Commands');
  const shown = lab.commands.getByRole('button', { name: /^Copy command .*quoted/ });
  await expect(shown).toHaveCount(2);
  const lines = await shown.evaluateAll((buttons) =>
    buttons.map((button) => button.getAttribute('aria-label')?.replace('Copy command ', '') ?? ''),
  );
  const folder = mkdtempSync(join(tmpdir(), 'shown-'));
  const environment = {
    PATH: `${labFolder(lab.home)}/bin:${process.env['PATH'] ?? ''}`,
    KAPACITOR_URL: first?.api ?? '',
  };
  for (const [line, options] of [
    [lines[0] ?? '', { channel: "#it's" }],
    [lines[1] ?? '', null],
  ] as const) {
    execFileSync('sh', ['-c', line], { cwd: folder, env: { ...process.env, ...environment } });
    await everywhere(lab, 'quoted', options);
  }
  rmSync(folder, { recursive: true });
  await lab.openDock('Timeline');
});

test('a handler that is defined in a terminal appears by itself', async ({ lab }) => {
  await lab.goTo('Topics and handlers');
  const [, second] = await runningMembers(lab.home);
  const folder = mkdtempSync(join(tmpdir(), 'handler-'));
  const file = join(folder, 'pager.yaml');
  writeFileSync(
    file,
    `topic: ${topic}\nid: pager\nkind: post\noptions:\n  url: http://127.0.0.1:1/pager\nmatch: level() == INFO\n`,
  );
  const api = second?.api ?? '';
  expect((await kapacitor(api, 'define-topic-handler', file)).code).toBe(0);
  const since = performance.now();
  const row = lab.page.getByRole('row').filter({ hasText: 'HTTP POST 127.0.0.1:1/pager' });
  await expect(row).toContainText('level() == INFO');
  console.log(`the handler appeared ${Math.round(performance.now() - since)} ms after its command`);
  expect((await kapacitor(api, 'delete', 'topic-handlers', topic, 'pager')).code).toBe(0);
  await expect(row).toBeHidden();
  rmSync(folder, { recursive: true });
});

test('while an owner is down, a change is refused with its ID, and one click starts it', async ({ lab }) => {
  const { page } = lab;
  const members = await runningMembers(lab.home);
  const { topics } = await clusterTopics(members[0]?.api ?? '');
  const owner = topics.find((one) => one.topic === topic)?.owners.at(-1)?.id ?? '';
  const name = members.find(({ id }) => id === owner)?.name ?? '';
  await labCommand(lab.home, 'fault', 'crash', name);
  await expect(lab.memberLink(name)).toHaveAccessibleName(new RegExp(`^${name}, dead`), { timeout: 30_000 });

  await lab.goTo('Topics and handlers');
  await page.getByRole('button', { name: 'New handler', exact: true }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('late');
  await page.getByRole('textbox', { name: 'Channel' }).fill('#late');
  await page.getByRole('button', { name: 'Save handler' }).click();
  const refusal = page.getByRole('alert').filter({ hasText: 'The handler could not be saved.' });
  await expect(refusal).toContainText(`status of ${owner} is dead`);
  await refusal.getByRole('button', { name: `Start ${name}` }).click();
  await expect(lab.memberLink(name)).toHaveAccessibleName(`${name}, alive`, { timeout: 30_000 });
  // The other owners may need a moment longer to detect that this owner is alive again.
  await expect(async () => {
    if (await refusal.isVisible()) await refusal.getByRole('button', { name: 'Try again' }).click();
    await expect(refusal).toBeHidden({ timeout: 2_000 });
  }).toPass({ timeout: 30_000 });
  await everywhere(lab, 'late', { channel: '#late' });
  await page.getByRole('button', { name: 'Delete late' }).click();
  await everywhere(lab, 'late', null);
});
