import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createMqttSender } from './mqtt-sender.ts';

/** A broker that hangs up on the messages that `isDropped` picks. `ids` are those that have connected. */
async function openBroker(isKnown: (id: string) => boolean, isDropped: (id: string, packet: Buffer) => boolean) {
  const ids: string[] = [];
  const broker = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (packet: Buffer) => {
      if (packet[0] === 0x10) {
        const id = packet.toString('utf8', 14);
        ids.push(id);
        socket.write(Buffer.from([0x20, 2, 0, isKnown(id) ? 0 : 2]));
      } else if (isDropped(ids.at(-1), packet)) socket.destroy();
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
  const send = (payload: string) =>
    sender.send({ port: 'mqtt', server, message: { topic: 't', payload, qos: 1, isRetained: false } }, 10_000).then(
      ({ refusal, isTooLarge }) => (isTooLarge ? 'too large' : (refusal ?? 'sent')),
      () => 'failed',
    );
  return { ids, send };
}

/** Sends five messages through a broker that drops the client `shared` whenever it publishes, as a takeover does. */
async function clientIdsAt(isKnown: (id: string) => boolean): Promise<string[]> {
  const { ids, send } = await openBroker(isKnown, (id) => id === 'shared');
  for (let i = 0; i < 5; i++) await send('p');
  return ids;
}

test('a member whose configured client ID is taken over twice switches to its own', async () => {
  expect(await clientIdsAt(() => true)).toEqual(['shared', 'shared', 'shared-1']);
});

test('it returns to the configured ID if the broker knows no other', async () => {
  expect((await clientIdsAt((id) => id === 'shared')).slice(0, 4)).toEqual(['shared', 'shared', 'shared-1', 'shared']);
});

test('a large message that the broker always hangs up on is refused, and the client keeps its ID', async () => {
  const { ids, send } = await openBroker(
    () => true,
    (_, packet) => packet.length > 2_000,
  );
  const outcomes = [];
  for (const length of [3_000, 3_000, 3_000, 10]) outcomes.push(await send('p'.repeat(length)));

  expect(outcomes).toEqual(['failed', 'failed', 'too large', 'sent']);
  expect(new Set(ids)).toEqual(new Set(['shared']));
});

test('a small message is never refused for a hang-up', async () => {
  const { send } = await openBroker(
    () => true,
    () => true,
  );
  for (let i = 0; i < 5; i++) expect(await send('p')).toBe('failed');
});

test('hang-ups on several large messages at once refuse none of them, and count as a takeover', async () => {
  const { ids, send } = await openBroker(
    () => true,
    () => true,
  );
  for (let round = 0; round < 4; round++)
    expect(await Promise.all(['a', 'b', 'c'].map((sign) => send(sign.repeat(2_000))))).toEqual(Array(3).fill('failed'));
  expect(ids.at(-1)).toBe('shared-1');
});
