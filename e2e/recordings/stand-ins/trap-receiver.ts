/** Receives SNMP v2c traps. It parses only the subset of BER (ASN.1's binary encoding) that traps use. */
import { createSocket } from 'node:dgram';
import type { Listening } from '../play/listening.ts';

export interface Trap {
  readonly version: string;
  readonly community: unknown;
  readonly pdu: string;
  readonly variables: readonly { readonly oid: unknown; readonly type: string; readonly value: unknown }[];
}

export async function openTrapReceiver(receive: (trap: Trap) => void): Promise<Listening> {
  const socket = createSocket('udp4');
  socket.on('message', (message) => receive(readTrap(message)));
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve));
  const { port } = socket.address();
  return { address: `127.0.0.1:${port}`, port, close: () => new Promise((resolve) => socket.close(() => resolve())) };
}

/** A decoded BER element: either a single value or a list of nested elements. */
interface Item {
  readonly tag: number;
  readonly type: string;
  readonly value: unknown;
  readonly items: readonly Item[];
}

function readTrap(message: Buffer): Trap {
  const [version, community, pdu] = readItems(message)[0]?.items ?? [];
  return {
    version: version?.value === 1 ? '2c' : String(version?.value),
    community: community?.value,
    pdu: pdu?.tag === 0xa7 ? 'SNMPv2-Trap' : `0x${pdu?.tag.toString(16)}`,
    variables: (pdu?.items[3]?.items ?? []).map(({ items: [oid, variable] }) => ({
      oid: oid?.value,
      type: variable?.type ?? 'none',
      value: variable?.value,
    })),
  };
}

function readItems(bytes: Buffer): readonly Item[] {
  const items: Item[] = [];
  for (let at = 0; at < bytes.length;) {
    const tag = bytes.readUInt8(at);
    const short = bytes.readUInt8(at + 1);
    // If this byte is above 127, its lower seven bits say how many bytes hold the length.
    const more = short > 127 ? short - 128 : 0;
    const length = more === 0 ? short : bytes.readUIntBE(at + 2, more);
    const start = at + 2 + more;
    items.push(readItem(tag, bytes.subarray(start, start + length)));
    at = start + length;
  }
  return items;
}

const types: Readonly<Record<number, readonly [string, (bytes: Buffer) => unknown]>> = {
  0x02: ['Integer', integer],
  0x04: ['OctetString', (bytes) => bytes.toString('utf8')],
  0x05: ['Null', () => null],
  0x06: ['Oid', objectId],
  0x41: ['Counter32', integer],
  0x43: ['TimeTicks', integer],
  0x46: ['Counter64', integer],
};

function readItem(tag: number, bytes: Buffer): Item {
  const isList = tag === 0x30 || (tag & 0xe0) === 0xa0;
  const [type, read] = types[tag] ?? [`0x${tag.toString(16)}`, (unknown: Buffer) => unknown.toString('hex')];
  return isList
    ? { tag, type, value: undefined, items: readItems(bytes) }
    : { tag, type, value: read(bytes), items: [] };
}

function integer(bytes: Buffer): number {
  return bytes.length === 0 ? 0 : Number(BigInt.asIntN(bytes.length * 8, BigInt(`0x${bytes.toString('hex')}`)));
}

function objectId(bytes: Buffer): string {
  const [first = 0, ...rest] = bytes;
  const parts = [Math.floor(first / 40), first % 40];
  let part = 0;
  for (const byte of rest) {
    part = part * 128 + (byte & 127);
    if (byte > 127) continue;
    parts.push(part);
    part = 0;
  }
  return parts.join('.');
}
