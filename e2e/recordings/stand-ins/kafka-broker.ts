/**
 * A fake Kafka broker with one partition per topic. Supports ApiVersions v0, Metadata v0 and v1, and Produce v0 to v2
 * with message formats 0 and 1.
 */
import { createServer, type AddressInfo, type Server } from 'node:net';
import { parsed } from '../play/exchange.ts';
import { ByteReader } from './byte-reader.ts';

export interface Produced {
  readonly topic: string | null;
  readonly key: string | null;
  /** The message's value, parsed if it is JSON. */
  readonly value: unknown;
}

const requests = { produce: 0, metadata: 3, versions: 18 };

export function kafkaBroker(receive: (message: Produced) => void): Server {
  const server = createServer((socket) => {
    let unread = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      unread = Buffer.concat([unread, chunk]);
      while (unread.length >= 4 && unread.length >= 4 + unread.readInt32BE(0)) {
        const end = 4 + unread.readInt32BE(0);
        const reader = new ByteReader(unread.subarray(4, end));
        unread = unread.subarray(end);
        const [request, version, correlation] = [reader.int16(), reader.int16(), reader.int32()];
        reader.text(reader.int16());
        const answer = respond(request, version, reader);
        if (answer !== null) socket.write(Buffer.concat([int32(answer.length + 4), int32(correlation), answer]));
      }
    });
  });

  function respond(request: number, version: number, reader: ByteReader): Buffer | null {
    if (request === requests.produce) return produce(reader, version, receive);
    if (request === requests.metadata) return metadata(reader, version, (server.address() as AddressInfo).port);
    if (request !== requests.versions) throw new Error(`the Kafka stand-in does not know request ${request}`);
    const known = [requests.produce, 0, 2, requests.metadata, 0, 1, requests.versions, 0, 0];
    const unsupported = 35;
    return Buffer.concat([int16(version > 0 ? unsupported : 0), int32(3), ...known.map(int16)]);
  }
  return server;
}

function metadata(reader: ByteReader, version: number, port: number): Buffer {
  const topics = Array.from({ length: reader.int32() }, () => reader.text(reader.int16()) ?? '');
  const isNew = version >= 1;
  const broker = [int32(0), text('127.0.0.1'), int32(port), ...(isNew ? [int16(-1), int32(0)] : [])];
  const partition = [int16(0), int32(0), int32(0), int32(1), int32(0), int32(1), int32(0)];
  const described = topics.flatMap((topic) => [
    int16(0),
    text(topic),
    Buffer.alloc(isNew ? 1 : 0),
    int32(1),
    ...partition,
  ]);
  return Buffer.concat([int32(1), ...broker, int32(topics.length), ...described]);
}

/** Handles a Produce request. Returns the response, or null if the sender does not expect one. */
function produce(reader: ByteReader, version: number, receive: (message: Produced) => void): Buffer | null {
  const acknowledgements = reader.int16();
  reader.skip(4);
  const topicCount = reader.int32();
  const answer = [int32(topicCount)];
  for (let topics = topicCount; topics > 0; topics--) {
    const topic = reader.text(reader.int16());
    const partitionCount = reader.int32();
    answer.push(text(topic ?? ''), int32(partitionCount));
    for (let partitions = partitionCount; partitions > 0; partitions--) {
      answer.push(int32(reader.int32()), int16(0), Buffer.alloc(8), Buffer.alloc(version >= 2 ? 8 : 0, 0xff));
      const size = reader.int32();
      for (const end = reader.at + size; reader.at < end;) receive({ topic, ...readMessage(reader) });
    }
  }
  return acknowledgements === 0 ? null : Buffer.concat([...answer, ...(version >= 1 ? [int32(0)] : [])]);
}

function readMessage(reader: ByteReader): Omit<Produced, 'topic'> {
  // Skips the offset, length and checksum.
  reader.skip(16);
  const hasTime = reader.int8() === 1;
  reader.skip(hasTime ? 9 : 1);
  const key = reader.text(reader.int32());
  const value = reader.text(reader.int32());
  return { key, value: parsed(value ?? '') ?? value };
}

function int16(value: number): Buffer {
  const bytes = Buffer.alloc(2);
  bytes.writeInt16BE(value);
  return bytes;
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

function text(value: string): Buffer {
  return Buffer.concat([int16(Buffer.byteLength(value)), Buffer.from(value)]);
}
