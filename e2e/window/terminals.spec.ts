/**
 * Each member has a terminal with a real shell and its own prompt. The command-line tools in it talk to that member.
 */
import { withHugeText } from '../fixtures/huge-text.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { runningMembers } from '../fixtures/running-lab.ts';

test('member list, typed into the terminal of kapacitor-2, prints the layout shown in the guide @browser', async ({
  lab,
}) => {
  const members = await runningMembers(lab.home);
  const second = members[1];
  if (second === undefined) throw new Error('the lab has three members');
  await lab.openDock('Terminals');
  await lab.maximiseDock();
  for (const { name } of members) await lab.terminals.expectPrompt(name);
  await lab.terminals.layOut('One');
  await lab.terminals.front('kapacitor-2');
  await lab.terminals.expectPrompt('kapacitor-2');

  const printed = await lab.terminals.type('kapacitor-2', 'kapacitorctl member list | cat');
  expect(printed[0]).toBe('State: initialized');
  expect(printed[1]).toMatch(/^Cluster ID: [0-9a-f-]{36}$/);
  expect(printed[2]).toBe(`Local Member ID: ${second.id}`);
  expect(printed[3]).toMatch(/^Member ID {31}Gossip Address {2,}RPC Address {2,}API Address {2,}Roles {2}Status$/);
  const listed = printed.slice(4).map((line) => line.split(/ +/).join(' '));
  expect(listed.toSorted()).toEqual(
    members
      .map(({ id, gossip, rpc, api }) => [id, gossip, rpc, new URL(api).host, 'worker', 'alive'].join(' '))
      .toSorted(),
  );

  // Only a person gets the names too.
  expect(await lab.terminals.type('kapacitor-2', 'kapacitorctl member list')).toContainEqual(
    expect.stringMatching(new RegExp(`^${second.id} .* alive +kapacitor-2$`)),
  );

  const found = await lab.terminals.type(
    'kapacitor-2',
    'command -v kapacitor kapacitorctl kapacitord | xargs -n 1 basename',
  );
  expect(found).toEqual(['kapacitor', 'kapacitorctl', 'kapacitord']);
  expect(await lab.terminals.type('kapacitor-2', 'echo $KAPACITOR_URL')).toEqual([second.api]);
  expect((await lab.terminals.type('kapacitor-2', 'kapacitor list tasks')).join('\n')).toMatch(
    /^cpu_high .*stream.*enabled/m,
  );

  await lab.terminals.layOut('All');
  await lab.restoreDock();
});

test('the terminals leave room for a lesson, and close for it in a small window with huge text', async ({ lab }) => {
  await lab.openDock('Terminals');
  await lab.terminals.expectPrompt('kapacitor-1');
  await lab.player.run('Failover');
  await lab.player.expectFulfilled('All members agree', 90_000);
  const expectLessonInView = async (hasTerminals) => {
    await expect(lab.page.getByRole('tabpanel', { name: 'Terminals' })).toBeVisible({ visible: hasTerminals });
    await expect(lab.player.card.getByRole('heading')).toBeInViewport();
    await expect(lab.player.next).toBeInViewport();
  };
  await expectLessonInView(true);
  await withHugeText(lab.page, () => expectLessonInView(false));
  await lab.player.card.getByRole('button', { name: 'Leave scenario' }).click();
  await lab.page.getByRole('dialog').getByRole('button', { name: 'Leave', exact: true }).click();
  await expect(lab.sidebar).toBeVisible();
  await expect(lab.player.card).toBeHidden();
});

test('at 1280 × 720, each terminal has the whole dock, and typing to all still reaches every one', async ({ lab }) => {
  const { page, terminals } = lab;
  const size = page.viewportSize();
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.reload();
  await lab.openDock('Terminals');

  await terminals.front('kapacitor-3');
  await terminals.expectPrompt('kapacitor-3');
  expect(await terminals.pane('kapacitor-3').locator('.xterm-rows > div').count()).toBeGreaterThanOrEqual(7);

  await terminals.typeToAll('true', ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']);
  await page.setViewportSize(size);
});
