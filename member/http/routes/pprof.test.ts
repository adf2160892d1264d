import { expect, test } from 'vitest';
import { encodePprof } from '../../io/profiling/pprof.ts';
import { basePath } from '../../api/paths.ts';
import type { Exchange } from '../exchange.ts';
import { parseQuery } from '../../io/network/query.ts';
import { createRouter } from '../router.ts';
import { pprofRoutes } from './pprof.ts';

const router = createRouter(pprofRoutes(['kapacitord', '-config', 'f']));

async function get(name: string, query = ''): Promise<unknown> {
  const path = `${basePath}/debug/pprof/${name}`;
  const exchange = { method: 'GET', path, query: parseQuery(query) } as Exchange;
  return router.find('GET', path)?.handle(exchange);
}

test.each(['allocs', 'block', 'goroutine', 'heap', 'mutex', 'threadcreate', 'profile', 'trace'])(
  '%s can be fetched as a file',
  async (name) => {
    const reply = await get(name, 'seconds=0.01');
    expect(reply).toMatchObject({
      kind: 'bytes',
      status: 200,
      fileName: name,
      contentType: 'application/octet-stream',
    });
  },
);

test('a profile can be read as text, and an unknown one gives a 404', async () => {
  expect(await get('heap', 'debug=1')).toMatchObject({
    status: 200,
    text: expect.stringMatching(/^heap profile: total/),
  });
  expect(await get('nosuch')).toMatchObject({ status: 404 });
});

/**
 * To verify the expected bytes below, pass them to `go tool pprof -raw`. It prints the profile that this test defines.
 */
test("writes a profile in pprof's format", () => {
  const frame = (name: string) => ({ name, file: 'f.ts', line: 3 });
  const samples = [{ stack: [frame('inner'), frame('outer')], value: 300 }];
  const bytes = encodePprof({ type: 'cpu', unit: 'nanoseconds', samples, durationMs: 1 });
  expect(Buffer.from(bytes).toString('hex')).toBe(
    '0a040801100212070801080210ac02220808012204080110032a080801100318032004220808022204080210032a08080210' +
      '051805200432003203637075320b6e616e6f7365636f6e64733205696e6e65723204662e747332056f7574657250c0843d',
  );
});
