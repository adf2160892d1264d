import { expect, test } from 'vitest';
import { loadConfig } from '../config/config.ts';
import { advertised, listening, memberAddresses } from './member-addresses.ts';

test.for([
  ['kap1.example', '10.0.0.5', 'kap1.example:9092'],
  ['localhost', '127.0.0.1', 'localhost:9092'],
  ['localhost', '10.0.0.5', '10.0.0.5:9092'],
  [undefined, '10.0.0.5', '10.0.0.5:9092'],
  [undefined, '127.0.0.1', '127.0.0.1:9092'],
])('with the hostname %s, an API on %s is listed as %s', ([hostname, host, listed]) => {
  const environment = { KAPACITOR_HTTP_BIND_ADDRESS: `${host}:9092`, KAPACITOR_RPC_BIND_ADDRESS: `${host}:9091` };
  const { config, hasHostname } = loadConfig({
    file: null,
    dataDirWithoutFile: '/d',
    environment,
    flags: { hostname },
  }).value;
  const { api, rpc } = memberAddresses(config, { isLabMember: false, hasHostname }).value;
  expect([advertised(api, 0), advertised(rpc, 0)]).toEqual([listed, `${host}:9091`]);
  // Programs read the log's address to reach the member, so it must not become a name that leads elsewhere.
  expect(listening(api, 9092)).toBe(`${host}:9092`);
});
