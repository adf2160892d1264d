import { expect, test } from 'vitest';
import { loadConfig } from '../config/config.ts';
import { advertised, directIp, listening, memberAddresses } from './member-addresses.ts';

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

test.for([
  ['one name', {}, '10.0.0.5', '10.0.0.5', '10.0.0.5'],
  ['calls on all interfaces', {}, '10.0.0.5', '0.0.0.0', '10.0.0.5'],
  ['calls on the IPv6 address of the name', {}, '10.0.0.5', 'fd00::5', ''],
  ['a name that /etc/hosts gives to loopback', {}, '127.0.1.1', '0.0.0.0', ''],
  ['gossip under another name', { KAPACITOR_CLUSTER_ADVERTISE_ADDRESS: 'nat.example:9090' }, '10.0.0.5', '::', ''],
])('the IP address for calls, with %s', ([, environment, gossip, rpc, ip]) => {
  const flags = { hostname: 'kap1.example' };
  const { config, hasHostname } = loadConfig({ file: null, dataDirWithoutFile: '/d', environment, flags }).value;
  expect(directIp(memberAddresses(config, { isLabMember: false, hasHostname }).value, { gossip, rpc })).toBe(ip);
});
