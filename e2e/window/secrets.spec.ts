/**
 * Runs a session that uses a password, a token and a client key. None of them may leak into files, logs, exports, the
 * journal or the process list.
 */
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { connect as connectTls, createServer, type Server } from 'node:tls';
import { testAuthority } from '../../electron/connections/testing/certificates.contract.ts';
import { leakingFiles, secretsIn, watchProcesses } from '../fixtures/leaks.ts';
import { startSecured, type SecuredMember } from '../fixtures/secured-member.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { connect } from '../pages/connect-wizard.ts';

const authority = testAuthority('Example CA');
const client = authority.sign('laptop');
const sharedSecret = 'known to the members alone';
const login = { user: 'operator', password: 'a-password-that-nobody-else-has' };

/** A user token, signed the way an administrator would sign it. */
function bearerToken(): string {
  const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
  const text = `${part({ alg: 'HS256', typ: 'JWT' })}.${part({ username: login.user, exp: Math.floor(Date.now() / 1_000) + 3_600 })}`;
  return `${text}.${createHmac('sha256', sharedSecret).update(text).digest('base64url')}`;
}

/** Puts a proxy in front of the member. The proxy requires a client certificate. */
async function guarded(member: SecuredMember): Promise<Server> {
  const { ca } = authority;
  const server = createServer({ ...authority.sign('localhost'), ca, requestCert: true }, (near) => {
    const far = connectTls({ host: 'localhost', port: Number(new URL(member.url).port), ca });
    near.pipe(far).pipe(near);
    for (const socket of [near, far]) socket.on('error', () => [near, far].forEach((each) => each.destroy()));
  });
  await new Promise<void>((resolve) => server.listen(0, 'localhost', resolve));
  return server;
}

test('secrets of connections appear in no file, export, log, journal or process list', async ({ fresh }) => {
  const member = await startSecured({ authority, ...login, sharedSecret });
  const server = await guarded(member);
  try {
    const token = bearerToken();
    const hook = 'the-token-of-a-web-hook';
    const secrets = { password: login.password, token, hook, 'client key': client.key.split('\n')[1] ?? '' };
    const options = { url: 'http://127.0.0.1:9/alerts', headers: { authorization: `Bearer ${hook}` } };
    await member.call('/alerts/topics/hot/handlers', { method: 'POST', json: { id: 'hook', kind: 'post', options } });
    const app = await fresh();
    const { page, home, pid } = app;
    const header = `Basic ${Buffer.from(`${login.user}:${login.password}`).toString('base64')}`;
    expect(secretsIn(header, secrets), 'the search finds encoded secrets').toEqual(['password']);
    const stopWatching = watchProcesses(pid, secrets);
    const address = `https://localhost:${(server.address() as AddressInfo).port}`;
    await connect(page, { name: 'by-password', addresses: [address], members: 1, ca: authority.ca, client, login });
    await page.getByRole('tab', { name: 'Home' }).click();
    await connect(page, { name: 'by-token', addresses: [member.url], members: 1, ca: authority.ca, login: { token } });

    for (const screen of ['Alerts', 'Tasks', 'Topics and handlers', 'Settings', 'Topology'])
      await page.getByRole('link', { name: screen, exact: true }).click();
    await page.getByRole('tab', { name: 'Logs' }).click();
    await expect(page.getByRole('log', { name: 'Log lines' })).toBeVisible();
    await page.getByRole('tab', { name: 'Home' }).click();
    const exported = test.info().outputPath('connections.json');
    await app.save(exported, () => page.getByRole('button', { name: 'Export' }).click());
    const text = readFileSync(exported, 'utf8');
    expect(text).toContain('by-token');
    expect(secretsIn(text, secrets)).toEqual([]);

    const changed = text
      .replace('by-token', 'from-a-colleague')
      .replaceAll('"isReadOnly": true', '"isReadOnly": false');
    expect(changed).toContain('"isReadOnly": false');
    const file = { name: 'team.json', mimeType: 'application/json', buffer: Buffer.from(changed) };
    await page.getByLabel('Connections file').setInputFiles(file);
    const preview = page.getByRole('dialog', { name: 'Import connections' });
    await expect(preview.getByRole('listitem')).toContainText(member.url);
    await expect(preview).toContainText('the name is in use: by-password');
    expect(readFileSync(join(home, 'connections.json'), 'utf8')).not.toContain('from-a-colleague');
    await preview.getByRole('button', { name: 'Add 1 connection' }).click();
    await expect(page.getByRole('button', { name: /^from-a-colleague/ })).toContainText(/read-only/i);

    // The new lab has its own journal and logs, which must not contain the secrets either.
    await page.getByRole('button', { name: 'More for by-token' }).click();
    await page.getByRole('menuitem', { name: 'Copy into a lab…' }).click();
    await page.getByRole('button', { name: 'Copy into a new lab' }).click();
    await expect(page.getByRole('dialog', { name: / is ready$/ })).toBeVisible({ timeout: 60_000 });
    expect(stopWatching()).toEqual([]);
    expect(leakingFiles(home, secrets)).toEqual([]);
  } finally {
    server.close();
    await member.stop();
  }
});
