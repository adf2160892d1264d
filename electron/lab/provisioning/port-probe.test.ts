import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { freePorts } from '../../../member/io/testing/free-ports.ts';
import { isPortFree } from './port-probe.ts';

/** A system on which binding 127.0.0.1 succeeds, as it does beside a program that has bound all addresses. */
const lenient = (platform: NodeJS.Platform, sockets = '') => ({
  platform,
  canListen: () => Promise.resolve(true),
  canBind: () => Promise.resolve(true),
  sockets: () => Promise.resolve(sockets),
});

test.each(['darwin', 'win32'] as const)('on %s, a port that answers is in use although it can be bound', async (os) => {
  const [port = 0] = await freePorts(1);
  const server = createServer((socket) => socket.destroy());
  await once(server.listen(port, '127.0.0.1'), 'listening');
  expect(await isPortFree({ port, udp: false }, lenient(os))).toBe(false);
  await once(server.close(), 'close');
  expect(await isPortFree({ port, udp: true }, lenient(os))).toBe(true);
});

test('on Windows, a UDP port that the system lists is in use although it can be bound', async () => {
  const [port = 0] = await freePorts(1);
  expect(await isPortFree({ port, udp: true }, lenient('win32', `  UDP    0.0.0.0:${port}    *:*    7`))).toBe(false);
});
