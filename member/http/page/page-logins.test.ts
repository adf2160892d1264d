import { createDecipheriv } from 'node:crypto';
import { expect, test } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import { mergeEndings, noEnding } from '../../cluster/logins.ts';
import { digestIn, hashPassword, saltOf } from '../../services/users/bcrypt.ts';
import { loginCookie } from './login-cookie.ts';
import { PageLogins } from './page-logins.ts';

const [oldKey, newKey] = ['a', 'b'].map((digit) => digit.repeat(64));
const place = { path: '/on-call/', isSecure: true };
const entry = async (password: string) => ({
  name: 'ada',
  hash: password && (await hashPassword(password, 4)),
  permissions: { '': ['KapacitorSilence'] },
});

async function loggedIn(password = 'pässword', more = {}) {
  const user = await entry('pässword');
  const world = {
    ms: 1e12,
    secrets: [oldKey],
    found: ok(user),
    others: [],
    ending: noEnding('ada'),
    usesMetaService: false,
    ...more,
  };
  const logins = new PageLogins({
    admit: () => world.found,
    users: { find: async () => world.found, revision: () => '' },
    shared: {
      share: async () => [],
      logOut: async (name, sinceMs) =>
        (world.ending = mergeEndings(world.ending, { ...noEnding(name), loggedOut: [sinceMs] })),
      endingOf: () => world.ending,
      othersNamed: () => world.others.map(({ hash }) => ({ salt: saltOf(hash) })),
    },
    usesMetaService: world.usesMetaService,
    cacheExpirationMs: 0,
    secrets: () => world.secrets,
    wallMs: () => world.ms,
    lifetimeMs: 3_600_000,
  });
  const made = await logins.logIn({ name: 'ada', password, address: 'phone' }, place);
  const [cookie] = made.value?.split(';') ?? [];
  const visit = async (header = cookie) => {
    const login = logins.loginIn(header);
    return login && logins.visitorOf(login);
  };
  return { world, user, logins, made, cookie, visit };
}

function contentOf(cookie: string): string {
  const sealed = Buffer.from(cookie.split(/[=;]/)[1], 'base64url');
  const decipher = createDecipheriv('aes-256-gcm', Buffer.from(oldKey, 'hex'), sealed.subarray(0, 12));
  return decipher.update(sealed.subarray(12, -16)).toString();
}

const ada = ok({ login: 'ada', refusal: null });

test('D44: the member ends a login after its lifetime, even if the browser keeps the cookie', async () => {
  const { world, made, visit } = await loggedIn();
  expect(made.value).toContain('; Max-Age=3600;');
  world.ms += 3_599_999;
  expect(await visit()).toEqual(ada);
  world.ms++;
  expect(await visit()).toBeUndefined();
  world.ms = 1e12 - 3_600_000;
  expect(await visit()).toBeUndefined();
});

test("a login lasts while the cluster's keys are replaced, and ends with the old key", async () => {
  const { world, visit } = await loggedIn();
  world.secrets = [newKey, oldKey];
  expect(await visit()).toEqual(ada);
  world.secrets = [newKey];
  expect(await visit()).toBeUndefined();
});

test("even with the cluster's key, the cookie shows no password, hash or salt", async () => {
  const { user, cookie } = await loggedIn();
  const content = contentOf(cookie);
  expect(JSON.parse(content).name).toBe('ada');
  for (const secret of ['ssword', digestIn(user.hash), saltOf(user.hash).slice(-22)])
    expect(content).not.toContain(secret);
});

test('any change makes the cookie worthless', async () => {
  const { cookie, visit } = await loggedIn();
  const [name, value] = cookie.split('=');
  const bytes = Buffer.from(value, 'base64url');
  for (const at of bytes.keys()) {
    const changed = Buffer.from(bytes).fill(bytes[at] ^ 1, at, at + 1);
    expect(await visit(`${name}=${changed.toString('base64url')}`)).toBeUndefined();
  }
  expect(await visit(`other=1; ${name}=; ${name}=%%; ${cookie}`)).toEqual(ada);
});

test('another member accepts the cookie only if its own entry has the same password', async () => {
  const others = [await entry('pässword'), await entry('another')];
  const { world, visit } = await loggedIn('pässword', { others });
  world.found = ok(others[0]);
  expect(await visit()).toEqual(ada);
  world.found = ok(others[1]);
  expect((await visit()).error).toEqual({ status: 401, message: expect.stringContaining("doesn't accept") });
});

test('a password that only the cache still accepts gets no cookie', async () => {
  expect((await loggedIn('the old one')).made.error.status).toBe(401);
});

test('a cookie that holds a password, as those of 0.4.0 did, is no login', async () => {
  const { world, visit } = await loggedIn();
  const login = { name: 'ada', sinceMs: world.ms, markMs: 0, password: 'pässword' };
  expect(await visit(loginCookie(login, oldKey, place, 3_600_000))).toBeUndefined();
});

test.each(['pässword', ''])('the login of a meta service stays ended if its user comes back (%j)', async (held) => {
  const user = await entry(held);
  const { world, visit } = await loggedIn('pässword', { usesMetaService: true, found: ok(user) });
  expect(await visit()).toEqual(ada);
  world.found = ok(undefined);
  expect((await visit()).error.status).toBe(401);
  world.found = ok(user);
  expect((await visit()).error.status).toBe(401);
});

test('users that cannot be read are no wrong password', async () => {
  const { world, visit } = await loggedIn();
  world.found = err('cannot read the users');
  expect((await visit()).error.status).toBe(503);
});

test('an empty password is never passed on', async () => {
  expect((await loggedIn('')).made.error.status).toBe(401);
});
