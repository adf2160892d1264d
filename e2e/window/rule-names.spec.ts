/** The name of a rule from Chronograf, typed into the history and into a silence, with one real member. */
import { expect, test } from '../fixtures/app-test.ts';
import { call } from '../fixtures/deployment.ts';
import { startMember } from '../fixtures/member-process.ts';
import { connect } from '../pages/connect-wizard.ts';
import { OnCall } from '../pages/on-call.ts';

const script = `var name = 'Disk full'\nstream|from().measurement('m')|alert().id(name).crit(lambda: "v" > 0).topic('infra')`;
const task = { id: 'chronograf-v1-a', type: 'stream', status: 'enabled', dbrps: [{ db: 'd', rp: 'r' }], script };

test('the history and a silence take the name of a rule, and an unknown task gets a warning', async ({ fresh }) => {
  const member = await startMember();
  try {
    await call(member.api, 'POST', '/tasks', task);
    await fetch(`${member.api}/kapacitor/v1/write?db=d&rp=r`, { method: 'POST', body: 'm v=1' });
    const { page } = await fresh();
    await connect(page, { name: 'eu', addresses: [member.api], members: 1 }, () =>
      page.getByRole('switch', { name: 'Read-only' }).click(),
    );
    const onCall = new OnCall(page);
    const taskField = page.getByLabel('Task', { exact: true });

    await onCall.open('Alerts', 'History');
    await taskField.fill('"Disk"');
    await expect(page.getByText('has no task with the ID or name "Disk"')).toBeVisible();
    await taskField.fill('Disk full');
    await expect(onCall.history).toHaveText([/Disk full/]);

    await onCall.view('Silences').click();
    await page.getByRole('button', { name: 'New silence' }).first().click();
    const form = page.getByRole('complementary', { name: 'New silence' });
    await taskField.fill('Disk full');
    await form.getByLabel('Reason').fill('new disks');
    await expect(form).toContainText('Matches 1 firing alert');

    await taskField.fill('Disk');
    await form.getByRole('button', { name: 'Save silence' }).click();
    await expect(page.getByText('The silence is saved, but this member has no task').first()).toBeVisible();
  } finally {
    await member.stop();
  }
});
