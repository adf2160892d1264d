/** Freezes a member. The app must show both the real state of its process and the status that other members report. */
import { expect, test } from '../fixtures/window-test.ts';

test('freeze and thaw change the badge, story line, countdown and views', async ({ lab }) => {
  const { topology } = lab;
  await topology.member('kapacitor-2').press('Enter');
  await expect(topology.inspector.getByRole('heading', { name: 'kapacitor-2' })).toBeVisible();
  await topology.expectBelief('kapacitor-1', ['self', 'alive', 'alive']);
  await lab.keepStory();

  await topology.flip('kapacitor-2', 'Freeze');
  await topology.show('Details');
  await expect(lab.ownFaults).toContainText('You froze kapacitor-2.');
  await expect(topology.inspector.getByText('frozen', { exact: true })).toBeVisible();
  await expect(lab.memberLink('kapacitor-2')).toContainText(/frozen|\d s/);
  await expect(lab.page.getByRole('button', { name: '1 fault, list' })).toBeVisible();

  await expect(topology.member('kapacitor-2')).toHaveAccessibleName(/^kapacitor-2, suspect, dead in \d/, {
    timeout: 20_000,
  });
  await expect(topology.inspector.getByRole('progressbar', { name: 'Suspicion time left' })).toBeVisible();
  await expect(topology.member('kapacitor-2')).toHaveAccessibleName('kapacitor-2, dead', { timeout: 20_000 });
  await topology.expectBelief('kapacitor-1', ['self', 'dead', 'alive']);
  await topology.expectBelief('kapacitor-3', ['alive', 'dead', 'self']);
  // A frozen member does not respond, so its last known view of the cluster must not be shown as current.
  await topology.expectBelief('kapacitor-2', ['no reply', 'self', 'no reply']);
  await lab.expectStory(/\. kapacitor-2 is not responding\. No other member has noticed yet\.$/, 30_000);
  await lab.expectStory(/suspects? kapacitor-2\. It will be declared dead in \d.* unless it answers\.$/, 30_000);
  await lab.expectStory(/\. kapacitor-2 has been dead for \d+ s\.$/, 30_000);

  await topology.inspector.getByRole('button', { name: 'Heal kapacitor-2' }).click();
  await expect(topology.member('kapacitor-2')).toHaveAccessibleName('kapacitor-2, alive', { timeout: 30_000 });
  await topology.expectBelief('kapacitor-1', ['self', 'alive', 'alive'], 30_000);
  await topology.expectBelief('kapacitor-2', ['alive', 'self', 'alive'], 30_000);
  await expect(topology.inspector.getByText('frozen', { exact: true })).toBeHidden();
  await expect(lab.page.getByRole('button', { name: 'Heal all faults' })).toBeHidden();
  await expect(lab.story).toContainText('All three members agree on membership.', { timeout: 20_000 });

  await lab.openDock('Commands');
  await expect(lab.commands).toContainText('kapacitor-lab fault freeze kapacitor-2');
  await expect(lab.commands).toContainText('kapacitor-lab fault thaw kapacitor-2');
});
