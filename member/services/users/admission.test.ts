import { createHmac } from 'node:crypto';
import { expect, test } from 'vitest';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { parseQuery } from '../../io/network/query.ts';
import { createLog } from '../../io/log/log.ts';
import { createAdmission, type AdmissionOptions, type Entry } from './admission.ts';
import { everything, type Refusal, type User } from './permissions.ts';
import { createSubscriptionTokens } from '../../io/logins/subscription-tokens.ts';
import type { KnownUser, UserSource } from './user-source.ts';

/** The hash of the password "changeit". */
const hash = '$2b$04$abcdefghijklmnopqrstuudwGrhhx5JklpO9.j/ckWDCf3exvs1/2';
const alice: KnownUser = { name: 'alice', hash, permissions: everything };
const tokens = createSubscriptionTokens('key');

class Users implements UserSource {
  asked = 0;
  state = 'first';
  found: Result<KnownUser | undefined, string> | null = null;
  readonly revision = (): string => this.state;
  readonly isPassword = (_name: string, password: string): Promise<Result<boolean, string>> =>
    Promise.resolve(ok(password === 'elsewhere'));
  readonly find = (name: string): Promise<Result<KnownUser | undefined, string>> => {
    this.asked++;
    return Promise.resolve(this.found ?? ok(name === 'alice' ? alice : undefined));
  };
}

function open(users: Users, changes: Partial<AdmissionOptions> = {}) {
  const lines: string[] = [];
  const admit = createAdmission({
    users,
    tokens,
    sharedSecret: 'secret',
    cacheExpirationMs: 600_000,
    bcryptCost: 4,
    logger: createLog({
      sink: { write: (line) => void lines.push(line), close: () => Promise.resolve() },
      level: 'debug',
      now: () => 0,
    }),
    wallMs: () => 0,
    nowMs: () => 0,
    ...changes,
  });
  return { admit, lines };
}

const basic = (name: string, password: string): string =>
  `Basic ${Buffer.from(`${name}:${password}`).toString('base64')}`;
const asks = (authorization: string, changes: Partial<Entry> = {}): Entry => ({
  method: 'GET',
  path: '/kapacitor/v1/tasks',
  query: parseQuery(''),
  authorization,
  ...changes,
});
const status = (answer: Result<User, Refusal>): number => (answer.ok ? 200 : answer.error.status);

test('a user gets access only with the right password', async () => {
  const { admit } = open(new Users());
  expect(await admit(asks(basic('alice', 'changeit')))).toEqual(ok({ name: 'alice', permissions: everything }));
  for (const wrong of [
    basic('alice', 'x'),
    basic('alice', ''),
    basic('mallory', 'changeit'),
    basic('Alice', 'changeit'),
  ])
    expect(await admit(asks(wrong))).toMatchObject(err({ status: 401, message: 'authorization failed' }));
});

test('a second request with the same credentials gets its answer at once, until the cache expires', async () => {
  const users = new Users();
  let now = 0;
  const { admit } = open(users, { nowMs: () => now });
  await admit(asks(basic('alice', 'changeit')));
  now = 599_999;
  expect(admit(asks(basic('alice', 'changeit')))).toEqual(ok({ name: 'alice', permissions: everything }));
  expect(users.asked).toBe(1);
  now = 600_000;
  await admit(asks(basic('alice', 'changeit')));
  expect(users.asked).toBe(2);
});

test('requests at the same time share one check', async () => {
  const users = new Users();
  const { admit } = open(users);
  const answers = await Promise.all(Array.from({ length: 50 }, async () => admit(asks(basic('alice', 'changeit')))));
  expect(new Set(answers.map(status))).toEqual(new Set([200]));
  expect(users.asked).toBe(1);
});

test('refusals are not cached, and changing the users clears the cache', async () => {
  const users = new Users();
  const { admit } = open(users);
  await admit(asks(basic('alice', 'wrong')));
  await admit(asks(basic('alice', 'wrong')));
  expect(users.asked).toBe(2);
  await admit(asks(basic('alice', 'changeit')));
  users.found = ok(undefined);
  expect(status(await admit(asks(basic('alice', 'changeit'))))).toBe(200);
  users.state = 'second';
  expect(status(await admit(asks(basic('alice', 'changeit'))))).toBe(401);
});

test('guessing passwords fills only a short queue, which known users skip', async () => {
  const { admit } = open(new Users());
  await admit(asks(basic('alice', 'changeit')));
  const guesses = Array.from({ length: 40 }, async (_, i) => admit(asks(basic('alice', `guess ${i}`))));
  expect(status(await admit(asks(basic('alice', 'changeit'))))).toBe(200);
  const answers = (await Promise.all(guesses)).map(status);
  expect([answers.filter((code) => code === 401).length, answers.filter((code) => code === 503).length]).toEqual([
    32, 8,
  ]);
  expect(status(await admit(asks(basic('alice', 'one more'))))).toBe(401);
});

test('checking an unknown user takes as much work as a known one', async () => {
  const slow: KnownUser = { ...alice, hash: hash.replace('$04$', '$09$') };
  const users = new Users();
  const { admit } = open(users);
  const timeOf = async (found: KnownUser | undefined, password: string): Promise<number> => {
    users.found = ok(found);
    const start = process.cpuUsage();
    await admit(asks(basic('alice', password)));
    return process.cpuUsage(start).user;
  };
  await timeOf(slow, 'warm up');
  const [known, unknown] = [await timeOf(slow, 'a'), await timeOf(undefined, 'b')];
  // An unknown user's password is checked against a dummy hash. Otherwise the rejection would be a hundred times
  // faster, which would reveal that the user does not exist.
  expect(unknown).toBeGreaterThan(known / 4);
});

test('if the source has no hashes, it checks the password itself', async () => {
  const users = new Users();
  users.found = ok({ ...alice, hash: '' });
  const { admit } = open(users);
  expect(status(await admit(asks(basic('alice', 'elsewhere'))))).toBe(200);
  expect(status(await admit(asks(basic('alice', 'changeit'))))).toBe(401);
});

test("if the users can't be read, nobody new gets access, and the log says why without a password", async () => {
  const users = new Users();
  users.found = err('connection refused');
  const { admit, lines } = open(users);
  expect(status(await admit(asks(basic('alice', 'changeit'))))).toBe(503);
  expect(lines.join('')).toContain('connection refused');
  expect(lines.join('')).not.toContain('changeit');
});

test("a valid token gives its user's permissions, but nothing for an unknown user", async () => {
  const part = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');
  const bearer = (username: string): string => {
    const head = `${part({ alg: 'HS256' })}.${part({ username, exp: 60 })}`;
    return `Bearer ${head}.${createHmac('sha256', 'secret').update(head).digest('base64url')}`;
  };
  const { admit } = open(new Users());
  expect(await admit(asks(bearer('alice')))).toEqual(ok({ name: 'alice', permissions: everything }));
  expect(status(await admit(asks(bearer('mallory'))))).toBe(401);
});

test("a subscription's token allows only writing to its database", async () => {
  const { admit } = open(new Users());
  const shown = basic('~subscriber', tokens.of('telegraf'));
  const write = { method: 'POST', path: '/write', query: parseQuery('db=telegraf&rp=autogen') };
  expect(status(await admit(asks(shown, write)))).toBe(200);
  expect(status(await admit(asks(shown, { ...write, query: parseQuery('db=other') })))).toBe(401);
  expect(status(await admit(asks(basic('~subscriber', 'guess'), write)))).toBe(401);
  expect(status(await admit(asks(shown, { query: parseQuery('db=telegraf') })))).toBe(403);
});
