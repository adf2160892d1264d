/** An MQTT 3.1 and 3.1.1 broker that accepts every client and acknowledges every message. */
import { createServer, type Server, type Socket } from 'node:net';
import { ByteReader } from './byte-reader.ts';

interface Client {
  readonly clientId: string | null;
  readonly username?: string | null;
  readonly password?: string | null;
  readonly cleanSession: boolean;
}

export interface Published extends Partial<Client> {
  readonly topic: string | null;
  readonly qos: number;
  readonly retained: boolean;
  readonly payload: string;
}

export function mqttBroker(receive: (message: Published) => void): Server {
  return createServer((socket) => {
    let unread = Buffer.alloc(0);
    let client: Client | undefined;
    socket.on('data', (chunk: Buffer) => {
      unread = Buffer.concat([unread, chunk]);
      for (let packet = firstPacket(unread); packet !== null; packet = firstPacket(unread)) {
        unread = unread.subarray(packet.end);
        const type = packet.head >> 4;
        if (type === 1) {
          client = readConnect(packet.body);
          socket.write(Buffer.from([0x20, 2, 0, 0]));
        } else if (type === 3) receive({ ...client, ...takePublish(socket, packet) });
        else if (type === 6) socket.write(Buffer.from([0x70, 2, ...packet.body.subarray(0, 2)]));
        else if (type === 12) socket.write(Buffer.from([0xd0, 0]));
        else if (type === 14) socket.end();
      }
    });
  });
}

interface Packet {
  readonly head: number;
  readonly body: Buffer;
  /** The offset of the next packet. */
  readonly end: number;
}

/** Parses the first packet in `bytes`. Returns null if the packet is incomplete. */
function firstPacket(bytes: Buffer): Packet | null {
  let length = 0;
  for (let at = 1; at < bytes.length; at++) {
    const byte = bytes.readUInt8(at);
    length += (byte & 127) * 128 ** (at - 1);
    if (byte > 127) continue;
    const end = at + 1 + length;
    return bytes.length < end ? null : { head: bytes.readUInt8(0), body: bytes.subarray(at + 1, end), end };
  }
  return null;
}

function readConnect(body: Buffer): Client {
  const reader = new ByteReader(body);
  const text = (): string | null => reader.text(reader.int16());
  text();
  reader.skip(1);
  const flags = reader.int8();
  reader.skip(2);
  const clientId = text();
  // Skips the client's Last Will topic and message.
  for (let left = (flags & 4) === 0 ? 0 : 2; left > 0; left--) text();
  return {
    clientId,
    ...((flags & 128) === 0 ? {} : { username: text() }),
    ...((flags & 64) === 0 ? {} : { password: text() }),
    cleanSession: (flags & 2) !== 0,
  };
}

function takePublish(socket: Socket, { head, body }: Packet): Published {
  const reader = new ByteReader(body);
  const topic = reader.text(reader.int16());
  const qos = (head >> 1) & 3;
  if (qos > 0) {
    socket.write(Buffer.from([qos === 1 ? 0x40 : 0x50, 2, ...body.subarray(reader.at, reader.at + 2)]));
    reader.skip(2);
  }
  return { topic, qos, retained: (head & 1) !== 0, payload: reader.rest() };
}
