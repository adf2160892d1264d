/** When mails that log in with OAuth get a new token, and a new connection. */
import { expect, onTestFinished, test } from 'vitest';
import { ok } from '../../base/errors/result.ts';
import { mailServer } from '../testing/mail-server.ts';
import { createMailSender } from './mail-sender.ts';

async function office(lifetimeSeconds = 3_599) {
  const replies = {};
  const issuer = { issued: 0 };
  const { port, connections } = await mailServer(replies, () => true);
  const sender = createMailSender(async () => {
    issuer.issued++;
    const token = { access_token: `token-${issuer.issued}`, expires_in: lifetimeSeconds };
    return ok({ status: 200, body: JSON.stringify(token) });
  });
  onTestFinished(() => sender.close());

  const server = {
    host: '127.0.0.1',
    port,
    username: 'k@x',
    password: '',
    idleMs: 600_000,
    tokenRequest: { url: '', body: '' },
  };
  const message = { from: 'k@x', to: ['a@x'], subject: 'alert', html: '' };
  const isAccepted = async () => (await sender.send({ server, message }, 30_000)).refusal === null;
  return { replies, issuer, connections, isAccepted };
}

test.each([
  { command: 'DATA', reply: '451 4.7.0 Try later', tokens: 1, total: 1 },
  { command: 'DATA', reply: '554 5.7.1 Spam', tokens: 1, total: 1 },
  { command: 'MAIL', reply: '451 4.7.0 Try later', tokens: 1, total: 2 },
  { command: 'MAIL', reply: '550 5.7.1 Session expired', tokens: 2, total: 2 },
  { command: 'DATA', reply: '530 5.7.57 Not authenticated', tokens: 2, total: 2 },
])('$reply after $command takes $tokens tokens and $total connections', async ({ command, reply, tokens, total }) => {
  const { replies, issuer, connections, isAccepted } = await office();
  expect(await isAccepted()).toBe(true);

  replies[command] = [reply];
  expect(await isAccepted()).toBe(tokens === 2);
  expect(await isAccepted()).toBe(true);

  expect(issuer.issued).toBe(tokens);
  await expect.poll(() => connections).toEqual({ total, open: 1 });
});

test("simultaneous mails share a new token, and the expired token's connection is closed", async () => {
  const { issuer, connections, isAccepted } = await office(1);

  for (let round = 0; round < 3; round++) expect(await Promise.all([isAccepted(), isAccepted()])).toEqual([true, true]);

  expect(issuer.issued).toBe(3);
  await expect.poll(() => connections).toEqual({ total: 3, open: 1 });
});

test('masks the password in a reply that quotes it in Base64', async () => {
  const { port } = await mailServer({
    EHLO: ['250-hello\r\n250 AUTH PLAIN'],
    AUTH: [`500 5.3.3 Unrecognized command ${btoa('\0k@x\0only-for-this-test')}`],
  });
  const sender = createMailSender(expect.unreachable);
  onTestFinished(() => sender.close());
  const server = { host: '127.0.0.1', port, username: 'k@x', password: 'only-for-this-test', idleMs: 0 };

  const { refusal } = await sender.send(
    { server, message: { from: 'k@x', to: ['a@x'], subject: '', html: '' } },
    30_000,
  );

  expect(refusal).toContain('Unrecognized command ***');
});
