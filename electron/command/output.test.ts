import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { flushed } from '../../member/base/terminal-text.ts';
import { outputTo } from './output.ts';

test('the output counts as flushed only once a late reader has taken it', async () => {
  const pipe = new PassThrough({ highWaterMark: 16 });
  for (let line = 0; line < 200; line++) outputTo(pipe, pipe, false).text('a delivery');
  const unwritten = flushed(pipe).then(() => pipe.writableLength);
  await once(pipe, 'readable');
  pipe.resume();
  expect(await unwritten).toBe(0);
});
