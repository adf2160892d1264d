import { networkInterfaces } from 'node:os';
import { expect, test } from 'vitest';
import { isLocalCaller } from './local-caller.ts';

const from = (remoteAddress: string | undefined, headers = {}): boolean =>
  isLocalCaller({ headers, socket: { remoteAddress, localAddress: '198.51.100.1' } });

test.for(['127.0.0.1', '127.0.0.13', '::1', '::ffff:127.0.0.1', '198.51.100.1'])('%s is local', (address) => {
  expect(from(address)).toBe(true);
});

test("each of this computer's addresses is local", () => {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  expect(addresses.filter(({ address }) => !from(address))).toEqual([]);
});

test.for(['198.51.100.2', '::ffff:198.51.100.2', '2001:db8::2', undefined])('%s is not local', (address) => {
  expect(from(address)).toBe(false);
});

test.for([{ forwarded: 'for=127.0.0.1' }, { 'x-forwarded-for': '127.0.0.1' }, { 'x-forwarded-for': '' }])(
  'a request with %o is not local',
  (headers) => {
    expect(from('127.0.0.1', headers)).toBe(false);
  },
);
