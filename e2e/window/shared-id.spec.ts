/** Two rules share an alert ID, and one of them recovers. */
import { expect } from '../fixtures/app-test.ts';
import { test } from '../fixtures/estate-test.ts';
import { OnCall } from '../pages/on-call.ts';

test('says why an OK waits, and keeps the other rule in Firing', async ({ fresh, start }) => {
  const estate = await start({ members: 2, tasks: 3, firingTasks: 0, hosts: 0 });
  for (const member of estate.members) {
    for (const field of ['ram', 'swap']) {
      const alert = `|alert().crit(lambda: "${field}" > 90).stateChangesOnly().topic('team-0')`;
      const script = `stream|from().measurement('mem').groupBy('host')${alert}`;
      const dbrps = [{ db: 'telegraf', rp: 'autogen' }];
      await member.call('POST', '/tasks', { id: field, type: 'stream', dbrps, script, status: 'enabled' });
    }
  }

  const { page } = await fresh();
  const onCall = new OnCall(page);
  await onCall.connect(estate);

  await estate.write(['mem,host=db ram=50,swap=50']);
  await estate.write(['mem,host=db ram=99,swap=99']);
  await expect.poll(() => estate.received).toEqual(['mem:host=db=CRITICAL', 'mem:host=db=CRITICAL']);
  await estate.write(['mem,host=db ram=99,swap=50']);

  await onCall.open('Alerts', 'History');
  await expect(onCall.history.first()).toContainText('it had to wait for an open alert of ram with the same ID');
  await onCall.history.first().click();
  await expect(onCall.entry).toContainText('an open alert of ram with the same ID');

  await onCall.open('Alerts', 'Firing');
  await expect(onCall.firing).toContainText('ram');
  await expect(onCall.inspector).toContainText('It fired at');
  await expect(onCall.inspector).not.toContainText('It recovered');
  expect(estate.received).toHaveLength(2);

  await estate.write(['mem,host=db ram=50,swap=50']);
  await expect.poll(() => estate.received.slice(2)).toEqual(['mem:host=db=OK', 'mem:host=db=OK']);
});
