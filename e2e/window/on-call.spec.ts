/** The small form of estate-truth.ts. */
import { expectTruthAcrossReconnect, test } from '../fixtures/estate-test.ts';
import { expectToFit, withHugeText } from '../fixtures/huge-text.ts';
import { expect } from '../fixtures/app-test.ts';
import { OnCall } from '../pages/on-call.ts';

test("a connection's numbers are those of the API, also after a reconnect", async ({ fresh, start }) => {
  const size = { members: 2, tasks: 7, firingTasks: 3, hosts: 3 };
  const [estate, { page }] = await Promise.all([start(size), fresh()]);
  await expectTruthAcrossReconnect(page, estate, size);
  const onCall = new OnCall(page);

  await test.step('the inspector lists handlers and levels', async () => {
    await onCall.open('Alerts', 'Firing');
    await onCall.search.fill('check_001:web-2');
    const handlers = onCall.inspector.getByRole('list', { name: 'Handlers' });
    await expect(handlers).toHaveText(/^HTTP POST pager delivered at.*Sent by 127\./);
    await expect(onCall.inspector.getByRole('list', { name: 'Level changes' })).toHaveText(/CRITICAL .* so far$/);
  });
  await test.step('the lists and the sidebar are readable with huge text', () =>
    withHugeText(page, async () => {
      await expectToFit(onCall.sidebar.getByRole('link'));
      await expect(onCall.firing.getByRole('row', { expanded: true })).toContainText('check_001');
      await onCall.firing.press('Home');
      const outline = () =>
        onCall.firing.locator('..').evaluate((frame) => getComputedStyle(frame, '::after').borderLeftWidth);
      await expect.poll(outline).not.toBe('0px');
      await onCall.openTasks();
      await expectToFit(onCall.health.getByRole('columnheader'));
    }));
});
