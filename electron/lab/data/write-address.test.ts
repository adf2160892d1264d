import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { ok } from '../../../member/base/result.ts';
import { timedLines } from './timed-lines.ts';
import { WriteAddress } from './write-address.ts';

/** Each member answers with its status. One without a status is frozen. */
function labOf(statuses) {
  const [got, taken] = [[], []];
  const send = (member, write) => {
    got.push(write);
    return new Promise((resolve) => void (statuses[member] && resolve(ok({ status: statuses[member], body: 'why' }))));
  };
  const address = new WriteAddress({
    members: () => Object.keys(statuses),
    send,
    onTaken: (write) => taken.push(write),
  });
  return {
    got,
    taken,
    post: (path, body, encoding) => address.answer(new URL(path, 'http://lab'), Buffer.from(body), encoding),
  };
}

test.for([
  ['/write?db=app&precision=s', 'autogen'],
  ['/api/v2/write?bucket=app/week&org=x&precision=s', 'week'],
  ['/api/v3/write_lp?db=app', 'autogen'],
])('%s is taken', async ([path, rp]) => {
  const { got, post, taken } = labOf({ a: 204 });
  expect(await post(path, gzipSync('a\\ b v=1 1700000000'), 'gzip')).toEqual({ status: 204 });
  expect(got).toEqual([{ db: 'app', rp, lines: 'a\\ b v=1 1700000000000000000\n' }]);
  expect(taken).toEqual(got);
});

test('all members get one time, and neither a frozen nor a cut-off one stops the write', async () => {
  const { got, post } = labOf({ frozen: null, cut: 503, well: 204 });
  expect(await post('/write?db=app', 'm v=1')).toEqual({ status: 204 });
  expect(got).toEqual([got[0], got[0], got[0]]);
  expect(got[0].lines).toMatch(/^m v=1 \d{19}\n$/);
});

test.for([
  [{}, 503],
  [{ cut: 503 }, 503],
  [{ well: 400 }, 400],
])('with the members %j, the writer learns that nothing was taken', async ([statuses, status]) => {
  const { post, taken } = labOf(statuses);
  expect([(await post('/write?db=app', 'm v=')).status, taken]).toEqual([status, []]);
});

test('strings, comments and invalid lines keep their meaning', () => {
  const body = '# a="b\r\nm,t="x s="a \\" 1\nb 2"\r\n\nm v=1 2\nm\nm v=1 soon';
  expect(timedLines(body, 1_000n, 7n)).toEqual(['m,t="x s="a \\" 1\nb 2" 7', 'm v=1 2000', 'm', 'm v=1 soon']);
});
