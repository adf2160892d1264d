import { expect, test } from 'vitest';
import { callingUser, isOwnCaller, type Connection } from './caller.ts';

const connection: Connection = {
  remoteAddress: '127.0.0.1',
  remotePort: 0xc350,
  localAddress: '127.0.0.1',
  localPort: 0x4a94,
};
const head = '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n';
const line = (ends: string, user: number, inode: number, state = '01'): string =>
  `   7: ${ends} ${state} 00000000:00000000 02:000A7A5C 00000000 ${String(user).padStart(5)}        0 ${inode} 2 0000000000000000 20 4 30 10 -1\n`;
const ends = '0100007F:C350 0100007F:4A94';
const mapped = '0000000000000000FFFF00000100007F';

test.each<[string, string, number | undefined]>([
  ['the line whose local end is the caller', line('0100007F:4A94 0100007F:C350', 1, 9) + line(ends, 1001, 8), 1001],
  ['nobody when only others are listed', line('0100007F:C351 0100007F:4A94', 1001, 8), undefined],
  ['not whoever uses the same port to call somewhere else', line('0100007F:C350 0100007F:1538', 1001, 8), undefined],
  ['not whoever uses the same port of another address', line('0200007F:C350 0100007F:4A94', 1001, 8), undefined],
  ['nobody once the caller has closed its end', line(ends, 0, 0, '05'), undefined],
  ['nobody for a caller who is only about to connect', line(ends, 1001, 8, '02'), undefined],
  ['the user of a program that calls IPv4 with IPv6 sockets', line(`${mapped}:C350 ${mapped}:4A94`, 1001, 8), 1001],
])('names %s', (_name, lines, user) => {
  expect(callingUser(head + lines, connection)).toBe(user);
});

test('finds IPv6 addresses, and IPv4 ones on a socket that accepts both', () => {
  const loopback = '00000000000000000000000001000000';
  const at = (address: string): Connection => ({ ...connection, remoteAddress: address, localAddress: address });
  expect(callingUser(line(`${loopback}:C350 ${loopback}:4A94`, 1001, 8), at('::1'))).toBe(1001);
  expect(callingUser(line(ends, 1001, 8), at('::ffff:127.0.0.1'))).toBe(1001);
  const local = '000080FE000000000000000001000000';
  expect(callingUser(line(`${local}:C350 ${local}:4A94`, 1001, 8), at('fe80::1'))).toBe(1001);
});

test.each<[string, number, number | undefined, boolean]>([
  ['the same user', 1001, 1001, true],
  ['root', 0, 1001, true],
  ['another user', 1002, 1001, false],
  ['another user, seen by root', 1002, 0, false],
  ['a user whom this user namespace does not know', 65_534, 65_534, false],
  ['anybody, on a system without user IDs', 1001, undefined, false],
])('%s', async (_name, caller, ownUser, isOwn) => {
  const read = (path: string): Promise<string> =>
    Promise.resolve(path.endsWith('tcp') ? head + line(ends, caller, 8) : head);
  expect(await isOwnCaller(connection, { read, ownUser })).toBe(isOwn);
});

test("retries when the connection is missing from the kernel's list, and trusts nobody if the list is unreadable", async () => {
  const lists = [head, head, head + line(ends, 1001, 8), head];
  expect(await isOwnCaller(connection, { read: () => Promise.resolve(lists.shift() ?? ''), ownUser: 1001 })).toBe(true);
  const read = (): Promise<string> => Promise.reject(new Error('ENOENT'));
  expect(await isOwnCaller(connection, { read, ownUser: 1001 })).toBe(false);
});
