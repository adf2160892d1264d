import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { readBlacklist } from './blacklist.ts';
import { createHttpSender } from './http-sender.ts';

test.each([
  [
    'private',
    ['10.1.2.3', '172.31.0.1', '192.168.0.1', '169.254.0.1', '::1', 'fd00::1', '::ffff:10.0.0.1'],
    ['172.32.0.1', '2001:db8::1'],
  ],
  ['127.0.0.0/8, 2001:db8::/32', ['127.9.9.9', '0.0.0.0', '2001:db8::1'], ['10.0.0.1', '::1']],
])('%s blocks its addresses and no others', (text, blocked, allowed) => {
  const blacklist = readBlacklist(text).value;
  expect([...blocked, ...allowed].filter((address) => blacklist.blocks(address))).toEqual(blocked);
});

test.each(['10.0.0.0', '10.0.0.0/33', 'lan/8', '10.0.0.0/8,'])('refuses the list %s', (text) => {
  expect(readBlacklist(text).error).toContain('each item must be a range');
});

test('a blocked server is reached neither by its address nor by its name', async () => {
  let requests = 0;
  const server = createServer((_request, response) => response.end(String(++requests)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const get = (ranges, host) => {
    const sender = createHttpSender({}, readBlacklist(ranges).value);
    const url = `http://${host}:${server.address().port}/`;
    return sender
      .exchange({ method: 'GET', url, headers: {}, body: '', timeoutMs: null })
      .finally(() => sender.close());
  };
  const refused = { kind: 'failed', cause: 'invalid', reason: expect.stringContaining('blocked by -blacklist-cidrs') };
  expect([await get('private', '127.0.0.1'), await get('private', 'localhost')]).toEqual([refused, refused]);
  expect(await get('::1/128', 'localhost')).toMatchObject({ status: 200, body: '1' });
});
