import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { err, ok } from '../../member/base/errors/result.ts';
import { aConnection } from '../contract/testing/states.ts';
import { checkTerminalRules, rulesVariable } from './terminal-rules.ts';

/** An original with this ID. It answers under any prefix, so it also stands in for the relay. */
async function server(id) {
  const listening = createServer(({ url }, response) =>
    response.writeHead(url.endsWith('/debug/vars') ? 200 : 404).end(JSON.stringify({ cluster_id: id })),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => listening.close().closeAllConnections());
  await once(listening, 'listening');
  return `http://127.0.0.1:${listening.address().port}`;
}

const refused = err('prod is read-only, so nothing was changed');

test.for<[Record<string, boolean>, (string | null)[], unknown]>([
  [{ isReadOnly: true }, ['same'], refused],
  [{ isReadOnly: true }, ['other', 'same'], refused],
  [{ isReadOnly: true }, ['other'], ok(null)],
  [{ isReadOnly: true }, [null], err(expect.stringContaining('use another shell'))],
  [{ isProduction: true }, ['same'], ok('prod')],
  [{ isProduction: true }, ['other'], ok(null)],
  [{}, ['same'], ok(null)],
])(
  'a terminal with %j judges a change to the servers %j, and another shell allows it',
  async ([rules, ids, result]) => {
    const saved = { name: 'prod', isReadOnly: false, isProduction: false, ...rules };
    const variables = rulesVariable(saved, [{ name: 'a', clusterId: null }], await server('same'));
    const target = { settings: aConnection({ urls: await Promise.all(ids.map(server)), login: 'none' }), secrets: {} };
    expect(await checkTerminalRules(target, variables)).toEqual(result);
    expect(await checkTerminalRules(target, {})).toEqual(ok(null));
  },
);
