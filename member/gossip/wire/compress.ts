/** The `compress` message type, which wraps another message in LZW-compressed form. Used in packets and streams. */
import { err, type Result } from '../../base/errors/result.ts';
import { ByteSink } from './bytes.ts';
import { lzwCompress, lzwDecompress, type PlainBudget } from './lzw.ts';
import { typeByte } from './message-type.ts';
import { MsgpackReader } from './msgpack-reader.ts';
import { MsgpackWriter } from './msgpack-writer.ts';
import type { RejectReason } from './reject-reason.ts';
import { bytes, uint, WireMap } from './wire-map.ts';

const lzwAlgorithm = 0;
const body = new WireMap({ algorithm: ['Algo', uint(0xff)], packed: ['Buf', bytes] });

export function writeCompressed(message: Uint8Array): Uint8Array {
  const packed = lzwCompress(message);
  const sink = new ByteSink(packed.length + 20);
  sink.byte(typeByte.compress);
  return body.write(new MsgpackWriter(sink), { algorithm: lzwAlgorithm, packed }).done();
}

/**
 * Returns the inner message, or the error `truncated` if `message` is incomplete. `message` must include its type byte.
 */
export function readCompressed(message: Uint8Array, budget: PlainBudget): Result<Uint8Array, RejectReason> {
  const reader = new MsgpackReader(message, 1);
  const { algorithm, packed } = body.read(reader);
  if (reader.failure !== null) return err(reader.failure);
  return algorithm === lzwAlgorithm ? lzwDecompress(packed, budget) : err('unknown-algorithm');
}
