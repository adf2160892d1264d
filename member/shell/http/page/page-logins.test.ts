import { expect, test } from 'vitest';
import { err, ok } from '../../../base/result.ts';
import { PageLogins } from './page-logins.ts';

const [oldKey, newKey] = ['a', 'b'].map((digit) => digit.repeat(64));
const place = { path: '/on-call/', isSecure: true };

async function loggedIn(password = 'pässword') {
  const world = { ms: 1e12, secrets: [oldKey], answer: ok({ name: 'ada', permissions: { '': ['KapacitorSilence'] } }) };
  const options = { admit: () => world.answer, secrets: () => world.secrets, wallMs: () => world.ms };
  const logins = new PageLogins({ ...options, lifetimeMs: 3_600_000 });
  const made = await logins.logIn({ name: 'ada', password, address: 'phone' }, place);
  const [cookie] = made.value?.split(';') ?? [];
  return { world, made, cookie, visit: (header = cookie) => logins.visitorOf(header) };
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

test('the cookie shows neither the password nor its length, and any change makes it worthless', async () => {
  const { cookie, visit } = await loggedIn();
  const [name, value] = cookie.split('=');
  const bytes = Buffer.from(value, 'base64url');
  expect(bytes.toString()).not.toMatch(/ssword|"ada"/);
  expect((await loggedIn('x'.repeat(72))).cookie).toHaveLength(cookie.length);
  for (const at of bytes.keys()) {
    const changed = Buffer.from(bytes).fill(bytes[at] ^ 1, at, at + 1);
    expect(await visit(`${name}=${changed.toString('base64url')}`)).toBeUndefined();
  }
  expect(await visit(`other=1; ${name}=; ${name}=%%; ${cookie}`)).toEqual(ada);
});

test('users that cannot be read are no wrong password', async () => {
  const { world, visit } = await loggedIn();
  world.answer = err({ status: 503, message: 'cannot read the users' });
  expect((await visit()).error.status).toBe(503);
});

test('an empty password is never passed on', async () => {
  expect((await loggedIn('')).made.error.status).toBe(401);
});
