import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createMqttSender } from './mqtt-sender.ts';

/** Sends five messages through a broker that drops the client `shared` whenever it publishes, as a takeover does. */
async function clientIdsAt(isKnown: (id: string) => boolean): Promise<string[]> {
  const ids: string[] = [];
  const broker = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (packet: Buffer) => {
      if (packet[0] === 0x10) {
        const id = packet.toString('utf8', 14);
        ids.push(id);
        socket.write(Buffer.from([0x20, 2, 0, isKnown(id) ? 0 : 2]));
      } else if (ids.at(-1) === 'shared') socket.destroy();
      else if (packet[0] === 0x32) socket.write(Buffer.from([0x40, 2, packet[5], packet[6]]));
    });
  });
  await once(broker.listen(0, '127.0.0.1'), 'listening');
  const sender = createMqttSender();
  onTestFinished(() => {
    sender.close();
    broker.close();
  });
  const url = `tcp://127.0.0.1:${(broker.address() as AddressInfo).port}`;
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const server = { url, clientId: 'shared', ownClientId: 'shared-1', username: '', password: '', tls };
  const message = { topic: 't', payload: 'p', qos: 1, isRetained: false };
  for (let i = 0; i < 5; i++) await Promise.allSettled([sender.send({ port: 'mqtt', server, message }, 10_000)]);
  return ids;
}

test('a member whose configured client ID is taken over twice switches to its own', async () => {
  expect(await clientIdsAt(() => true)).toEqual(['shared', 'shared', 'shared-1']);
});

test('it returns to the configured ID if the broker knows no other', async () => {
  expect((await clientIdsAt((id) => id === 'shared')).slice(0, 4)).toEqual(['shared', 'shared', 'shared-1', 'shared']);
});
