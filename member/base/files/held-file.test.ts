import { expect, test } from 'vitest';
import { retryWhileHeld } from './held-file.ts';

async function outcome(platform: string, code: string, failures: number) {
  let [attempts, waitedMs] = [0, 0];
  const result = await retryWhileHeld(
    async () => {
      if (++attempts <= failures) throw Object.assign(new Error(code), { code });
    },
    async (ms) => (waitedMs += ms),
    platform,
  ).then(
    () => 'done',
    (error: Error) => error.message,
  );
  return { result, attempts, waitedMs };
}

test.each(['EPERM', 'EACCES', 'EBUSY'])('on Windows, retries after %s until the file is released', async (code) => {
  expect(await outcome('win32', code, 3)).toEqual({ result: 'done', attempts: 4, waitedMs: 70 });
});

test('gives up with the error after about five seconds', async () => {
  expect(await outcome('win32', 'EPERM', Infinity)).toEqual({ result: 'EPERM', attempts: 11, waitedMs: 5_130 });
});

test.each([
  ['win32', 'ENOENT'],
  ['linux', 'EACCES'],
])('on %s, %s fails at once', async (platform, code) => {
  expect(await outcome(platform, code, 1)).toEqual({ result: code, attempts: 1, waitedMs: 0 });
});
