import { expect, test } from 'vitest';
import { TelegrafWrites } from './telegraf-writes.ts';

/** The receivers decide about each write when the test says so. */
function scene() {
  const writes = new TelegrafWrites();
  const [passed, deciders] = [[], []];

  async function send(lines, place = 'db') {
    const sender = new AbortController();
    const outcome = writes.add({ place, body: Buffer.from(lines), signal: sender.signal }, (rest) => {
      passed.push(rest.toString());
      return new Promise((resolve) => void deciders.push(resolve));
    });
    await new Promise(setImmediate);
    return { outcome, hangUp: () => sender.abort() };
  }

  async function decide(isTaken = true) {
    deciders.shift()({ isTaken });
    await new Promise(setImmediate);
  }
  return { passed, send, decide };
}

test('each line passes once, however often Telegraf gives up on frozen members', async () => {
  const { passed, send, decide } = scene();
  (await send('a 1\n')).hangUp();
  const second = await send('a 1\na 2\n');
  second.hangUp();
  expect(await second.outcome).toBeUndefined();

  const last = await send('a 1\na 2\na 3\n');
  await decide();
  await decide();
  expect(await last.outcome).toEqual({ isTaken: true });
  expect(passed).toEqual(['a 1\n', 'a 2\na 3\n']);
});

test.for([
  ['has lost its oldest lines', 'a 2\na 3\n', 'db', true, 'a 3\n'],
  ['only ends like a line', '2\na 3\n', 'db', true, '2\na 3\n'],
  ['is for another database', 'a 1\na 2\n', 'other', true, 'a 1\na 2\n'],
  ['follows a write that nobody has taken', 'a 1\na 2\n', 'db', false, 'a 1\na 2\n'],
])('a resend that %s', async ([, resend, place, isTaken, rest]) => {
  const { passed, send, decide } = scene();
  (await send('a 1\na 2\n')).hangUp();
  await decide(isTaken);

  await send(resend, place);
  expect(passed.at(-1)).toBe(rest);
});

test('a line that repeats after its answer is kept, and so is one that repeats after its resend', async () => {
  const { passed, send, decide } = scene();
  for (const isAbandoned of [false, true, false, false]) {
    const { hangUp } = await send('a 1\n');
    if (isAbandoned) hangUp();
    await decide();
  }
  expect(passed).toEqual(['a 1\n', 'a 1\n', '', 'a 1\n']);
});
