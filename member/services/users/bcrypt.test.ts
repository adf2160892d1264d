import { expect, test } from 'vitest';
import { hashPassword, isPassword } from './bcrypt.ts';

/**
 * These hashes were created with Linux's crypt(3). The last one is an example in the documentation of InfluxDB
 * Enterprise.
 */
test.each([
  ['changeit', '$2b$04$abcdefghijklmnopqrstuudwGrhhx5JklpO9.j/ckWDCf3exvs1/2'],
  ['', '$2b$05$CCCCCCCCCCCCCCCCCCCCC.7uG0VCzI2bS7j6ymqJi9CdcdxiRTWNy'],
  ['pässwörd', '$2b$04$abcdefghijklmnopqrstuuyx2n0Zzopyr9QuYTMCfOJJOj526QVoC'],
  ['changeit', '$2a$10$NelNfrWdxubN0/TnP7DwquKB9/UmJnyZ7gy0i69MPldK73m.2WfCu'],
])('the password %j matches only the hash %s', async (password, hash) => {
  expect(await isPassword(password, hash)).toBe(true);
  expect(await isPassword(`${password}x`, hash)).toBe(false);
});

test.each(['$2$', '$2a$', '$2x$', '$2y$'])('a hash with the prefix %s is accepted too', async (prefix) => {
  expect(await isPassword('changeit', `${prefix}04$abcdefghijklmnopqrstuudwGrhhx5JklpO9.j/ckWDCf3exvs1/2`)).toBe(true);
});

test('only 72 bytes of a password count, as in every bcrypt', async () => {
  const hash = '$2b$04$abcdefghijklmnopqrstuubzadhGtS2zEF.gu0yd0opP6cVzb.e0i';
  expect(await isPassword('x'.repeat(100), hash)).toBe(true);
  expect(await isPassword('x'.repeat(71), hash)).toBe(false);
});

test('a new hash has the requested cost and its own salt', async () => {
  const [first, second] = await Promise.all([hashPassword('hush', 4), hashPassword('hush', 4)]);
  expect(first).toMatch(/^\$2b\$04\$/);
  expect(second).not.toBe(first);
  expect(await isPassword('hush', first)).toBe(true);
});

test.each(['', 'hush', '$2b$99$abcdefghijklmnopqrstuudwGrhhx5JklpO9.j/ckWDCf3exvs1/2', '$1$abc$def'])(
  'no password matches %j, which is not a hash',
  async (hash) => {
    expect(await isPassword('hush', hash)).toBe(false);
  },
);

test('the event loop keeps running while a hash is calculated', async () => {
  let turns = 0;
  const count = (): void => {
    turns++;
    timer = setImmediate(count);
  };
  let timer = setImmediate(count);
  await hashPassword('hush', 9);
  clearImmediate(timer);
  expect(turns).toBeGreaterThan(3);
});
