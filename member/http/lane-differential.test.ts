/**
 * The fast path for writes parses HTTP itself. If it accepts a request, Node's parser must read the same request from
 * the same bytes and end at the same position. Otherwise an attacker could make a proxy and the member see different
 * requests.
 */
import * as fc from 'fast-check';
import { createServer, type IncomingMessage } from 'node:http';
import { Duplex } from 'node:stream';
import { afterAll, expect, test } from 'vitest';
import { readLaneHead } from './lane-head.ts';

interface Read {
  readonly url: string;
  readonly body: string;
}

let onRequest: (request: IncomingMessage) => void = () => undefined;
const server = createServer((request) => onRequest(request));
afterAll(() => void server.close());

/** The requests that Node parses from the bytes, in order, until it rejects one or reaches the end. */
function readByNode(bytes: Buffer): Promise<readonly Read[]> {
  return new Promise((resolve) => {
    const requests: Read[] = [];
    const connection = new Duplex({ read: () => undefined, write: (_chunk, _encoding, done) => done() });
    onRequest = (request) => {
      let body = '';
      request.on('data', (chunk) => (body += String(chunk)));
      request.on('end', () => requests.push({ url: request.url ?? '', body }));
    };
    connection.once('close', () => resolve(requests));
    server.emit('connection', connection);
    connection.push(bytes);
    connection.push(null);
    setImmediate(() => setImmediate(() => connection.destroy()));
  });
}

const lineEnds = fc.constantFrom('\r\n', '\r\n', '\r\n', '\r\n', '\r\n', '\r\n', '\n', '\r', '\r\n ', '\r\n\t');
const header = fc.oneof(
  { weight: 4, arbitrary: fc.constantFrom('Host: h', 'Content-Length: 5', 'User-Agent: x') },
  {
    weight: 1,
    arbitrary: fc.constantFrom(
      'Content-Length: 3',
      'Content-Length: 05',
      'Content-Length: 5, 5',
      'Content-Length: +5',
      'Content-Length: 0x5',
      'Content-Length:5',
      'Content-Length:  5',
      'Content-Length: 5 ',
      'Content-Length : 5',
      'Content-Length:\t5',
      'content-length: 5',
      'Transfer-Encoding: chunked',
      'Transfer-Encoding: identity',
      'Transfer-Encoding : chunked',
      'Transfer_Encoding: chunked',
      'Connection: keep-alive',
      'Connection: close',
      'Connection: upgrade',
      'Upgrade: h2c',
      'Expect: 100-continue',
      'Host: other',
      'X: \u0000',
      'Accept: a\u000bb',
      'Accept: \u00e9',
      ': nothing',
      'no colon',
      '',
    ),
  },
);
const requestLine = fc.oneof(
  { weight: 8, arbitrary: fc.constant('POST /write?db=d HTTP/1.1') },
  {
    weight: 1,
    arbitrary: fc.constantFrom(
      'POST /write?db=d HTTP/1.0',
      'POST  /write?db=d HTTP/1.1',
      'POST /write?db=d  HTTP/1.1',
      'POST /write?db=d HTTP/1.1 ',
      'POST /write?db=\u007f HTTP/1.1',
      'POST /write?db=d#x HTTP/1.1',
      'POST /write?db="<>{}|\\^`HTTP/1.1 HTTP/1.1',
      'post /write?db=d HTTP/1.1',
    ),
  },
);
const head = fc
  .tuple(requestLine, fc.array(fc.tuple(lineEnds, header), { minLength: 1, maxLength: 5 }), lineEnds)
  .map(([first, headers, end]) => `${first}${headers.map((parts) => parts.join('')).join('')}${end}\r\n`);

test('if the fast path accepts a request, Node parses it the same way and agrees on where the next one starts', async () => {
  let taken = 0;
  await fc.assert(
    fc.property(head, async (text) => {
      const bytes = Buffer.from(
        `${text}hello/worldPOST /next HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n`,
        'latin1',
      );
      const read = readLaneHead(bytes);
      if (typeof read === 'string') return;
      taken++;
      const end = read.bodyStart + read.contentLength;
      const next = Buffer.from('GET /next HTTP/1.1\r\nHost: h\r\n\r\n');
      expect(await readByNode(Buffer.concat([bytes.subarray(0, end), next]))).toEqual([
        { url: `/write?${read.queryText}`, body: bytes.toString('latin1', read.bodyStart, end) },
        { url: '/next', body: '' },
      ]);
    }),
    { numRuns: 5_000 },
  );
  expect(taken).toBeGreaterThan(10);
});

test('does not wait for the end of a header with bare newlines, because Node may accept it as complete', () => {
  expect(readLaneHead(Buffer.from('POST /write?db=d HTTP/1.1\nHost: h\nContent-Length: 0\n\n'))).toBe('foreign');
});
