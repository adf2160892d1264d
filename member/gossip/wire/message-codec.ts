/** Converts messages to bytes and back. A message is encoded as a type byte followed by a MessagePack map. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { limits } from '../settings.ts';
import { ByteSink, concatBytes } from './bytes.ts';
import type { FullSync, PacketMessage, StreamMessage, SyncRecord, UserMessage } from './message.ts';
import { typeByte } from './message-type.ts';
import { MsgpackReader } from './msgpack-reader.ts';
import { MsgpackWriter } from './msgpack-writer.ts';
import type { RejectReason } from './reject-reason.ts';
import { bytes, flag, optional, text, u16, u32, uint, WireMap } from './wire-map.ts';

type MapMessage = Exclude<PacketMessage, UserMessage>;
type MapKind = MapMessage['kind'];

const source = {
  sourceAddress: ['SourceAddr', optional(bytes)],
  sourcePort: ['SourcePort', optional(u16)],
  sourceName: ['SourceNode', optional(text)],
} as const;
const accusation = { incarnation: ['Incarnation', u32], node: ['Node', text], from: ['From', text] } as const;

export const packetMaps: {
  readonly [Kind in MapKind]: WireMap<Omit<Extract<MapMessage, { readonly kind: Kind }>, 'kind'>>;
} = {
  ping: new WireMap({ seqNo: ['SeqNo', u32], node: ['Node', text], ...source }),
  'indirect-ping': new WireMap({
    seqNo: ['SeqNo', u32],
    target: ['Target', bytes],
    port: ['Port', u16],
    node: ['Node', text],
    wantsNack: ['Nack', flag],
    ...source,
  }),
  ack: new WireMap({ seqNo: ['SeqNo', u32], payload: ['Payload', bytes] }),
  nack: new WireMap({ seqNo: ['SeqNo', u32] }),
  alive: new WireMap({
    incarnation: ['Incarnation', u32],
    node: ['Node', text],
    address: ['Addr', bytes],
    port: ['Port', u16],
    meta: ['Meta', bytes],
    versions: ['Vsn', bytes],
  }),
  suspect: new WireMap(accusation),
  dead: new WireMap(accusation),
};
const packetKinds: ReadonlyMap<number, MapKind> = new Map(
  Object.keys(packetMaps).map((kind) => [typeByte[kind as MapKind], kind as MapKind]),
);

export interface SyncHeader {
  readonly records: number;
  readonly userStateBytes: number;
  readonly isJoin: boolean;
}

export const syncHeader = new WireMap<SyncHeader>({
  records: ['Nodes', uint(limits.syncRecords)],
  userStateBytes: ['UserStateLen', uint(limits.frameBytes)],
  isJoin: ['Join', flag],
});
export const syncRecord = new WireMap<SyncRecord>({
  name: ['Name', text],
  address: ['Addr', bytes],
  port: ['Port', u16],
  meta: ['Meta', bytes],
  incarnation: ['Incarnation', u32],
  state: ['State', u32],
  versions: ['Vsn', bytes],
});
export const userHeader = new WireMap<{ readonly payloadBytes: number }>({
  payloadBytes: ['UserMsgLen', uint(limits.frameBytes)],
});
export const errorReply = new WireMap<{ readonly text: string }>({ text: ['Error', text] });

/** Reads a single message, starting at its type byte. Does not handle compound or compressed messages. */
export function readPacketMessage(packet: Uint8Array): Result<PacketMessage, RejectReason> {
  const type = packet[0];
  if (type === undefined) return err('empty');
  if (type === typeByte.user) return ok({ kind: 'user', payload: packet.slice(1) });
  const kind = packetKinds.get(type);
  if (kind === undefined) return err('unsupported-type');
  const reader = new MsgpackReader(packet, 1);
  // `packetMaps[kind]` always reads the right fields for `kind`, but the compiler can't infer that.
  const message = { kind, ...packetMaps[kind].read(reader) } as PacketMessage;
  return reader.failure === null ? ok(message) : err(reader.failure);
}

export function writePacketMessage(message: PacketMessage): Uint8Array {
  if (message.kind === 'user') return concatBytes(Uint8Array.of(typeByte.user), message.payload);
  const map: Pick<WireMap<never>, 'write'> = packetMaps[message.kind];
  return map.write(start(typeByte[message.kind]), message as never).done();
}

export function writeStreamMessage(message: StreamMessage): Uint8Array {
  switch (message.kind) {
    case 'ping':
    case 'ack':
      return writePacketMessage(message);
    case 'full-sync':
      return writeFullSync(message);
    case 'user': {
      const header = userHeader.write(start(typeByte.user), { payloadBytes: message.payload.length }).done();
      return concatBytes(header, message.payload);
    }
    case 'error':
      return errorReply.write(start(typeByte.error), message).done();
  }
}

function start(type: number, sink = new ByteSink()): MsgpackWriter {
  sink.byte(type);
  return new MsgpackWriter(sink);
}

function writeFullSync({ isJoin, records, userState }: FullSync): Uint8Array {
  const sink = new ByteSink(128 * (1 + records.length));
  const writer = start(typeByte.pushPull, sink);
  syncHeader.write(writer, { isJoin, records: records.length, userStateBytes: userState.length });
  for (const record of records) syncRecord.write(writer, record);
  sink.append(userState);
  return sink.view();
}
