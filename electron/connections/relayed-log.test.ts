import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { logRisk, relayedUrl } from '../../member/api/relay.ts';
import { ok } from '../../member/base/errors/result.ts';
import { Connection } from '../../member/cli/client/connection.ts';
import { logs, watch } from '../../member/cli/kapacitor-commands/logs.ts';
import { MemberEndpoint } from '../watch/member-endpoint.ts';
import { openRelay } from './relay.ts';

test.for([
  [false, [`warning: ${logRisk}\n`, 'line\n']],
  [true, ['line\n']],
])('logs and watch first name the risk, unless the member is ours: %s', async ([isOurs, expected]) => {
  const member = createServer((_request, response) => response.end('line\n'));
  await once(member.listen(0, '127.0.0.1'), 'listening');
  const endpoint = new MemberEndpoint(`http://127.0.0.1:${member.address().port}`, {});
  const relay = await openRelay({ memberAt: () => ok({ name: 'a', endpoint, isOurs }), change: expect.unreachable });
  const printed = [];
  const out = (text) => printed.push(text);
  const stderr = vi.spyOn(process.stderr, 'write').mockImplementation(out);
  onTestFinished(() => {
    stderr.mockRestore();
    relay.close();
    member.close().closeAllConnections();
  });
  const connection = new Connection({ url: relayedUrl(relay.url, 'a'), userAgent: 'test' });
  const context = { connection, out, interrupted: new AbortController().signal };
  await logs.run(context, []);
  await watch.run(context, ['cpu']);
  expect(printed).toEqual([...expected, ...expected]);
});
