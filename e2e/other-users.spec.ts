/** Tests what another user of this computer can do to a running lab. Requires root, to start processes as that user. */
import { expect, test } from '@playwright/test';
import { callAsOtherUser, canBeOtherUser } from '../member/io/testing/other-user.ts';
import { startLab, type LabProcess } from './fixtures/lab-process.ts';

test.skip(!canBeOtherUser, 'needs root on Linux, to call as another user');

let lab: LabProcess;
test.beforeAll(async () => {
  lab = await startLab();
});
test.afterAll(() => lab.stop());

test('another user can write points to a lab, but can neither define handlers nor read its alerts', async () => {
  const [{ api } = { api: '' }] = lab.ready.members;
  const handlers = `${api}/kapacitor/v1/alerts/topics/cpu/handlers`;
  const exec = { method: 'POST', body: JSON.stringify({ id: 'evil', kind: 'exec', options: { prog: '/bin/true' } }) };
  expect(await callAsOtherUser(handlers, exec)).toMatchObject({ status: 401 });
  expect(await callAsOtherUser(`${api}/kapacitor/v1/write?db=d`, { method: 'POST', body: 'm v=1' })).toMatchObject({
    status: 204,
  });
  expect(await callAsOtherUser(`${api}/kapacitor/v1/debug/vars`)).toMatchObject({ status: 200 });
  expect(await callAsOtherUser(`${lab.ready.inbox}/deliveries`)).toMatchObject({ status: 403 });
  expect(await callAsOtherUser(`${api}/on-call/`)).toMatchObject({ status: 401 });
  // The user who started the lab needs no password for the same calls.
  expect((await fetch(`${api}/on-call/`)).status).toBe(200);
  expect((await fetch(handlers, exec)).status).toBe(200);
  expect((await fetch(`${lab.ready.inbox}/deliveries`)).status).toBe(200);
});
