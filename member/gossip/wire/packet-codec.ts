/**
 * Reads and writes datagrams. From the outside in, their layers are the label header, encryption, the CRC header, and a
 * message. The message may be compressed, or may be a compound message that bundles several others.
 */
import { encryptionOverhead, open, seal } from './encryption.ts';
import { compoundHeaderOverhead, readCompound } from './compound.ts';
import { concatBytes } from './bytes.ts';
import { crc32 } from '../../base/bytes/crc32.ts';
import { readCompressed, writeCompressed } from './compress.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { labelOverhead, withLabel, withoutLabel } from './label.ts';
import { limits } from '../settings.ts';
import { outgoingEncryption, type Envelope } from './envelope.ts';
import type { PacketMessage } from './message.ts';
import { readPacketMessage } from './message-codec.ts';
import type { RejectReason } from './reject-reason.ts';
import { typeByte } from './message-type.ts';

const crcHeaderBytes = 5;

/** How deeply compound and compressed messages may be nested. Real messages never reach this depth. */
const nestingLimit = 8;

/** How many bytes remain for broadcasts in a packet with a message of `messageBytes` bytes. */
export function broadcastBudget(envelope: Envelope, packetSizeLimit: number, messageBytes: number): number {
  const encryption = outgoingEncryption(envelope);
  const overhead = encryption === null ? 0 : encryptionOverhead(encryption.version);
  return packetSizeLimit - messageBytes - compoundHeaderOverhead - labelOverhead(envelope.label) - overhead;
}

/**
 * Encodes a datagram. `message` must include its type byte. Set `hasCrc` only if the receiver is known to support
 * checksums.
 */
export function writePacket(envelope: Envelope, message: Uint8Array, hasCrc: boolean): Uint8Array {
  let bytes = message;
  if (envelope.isCompressing) {
    const compressed = writeCompressed(bytes);
    if (compressed.length < bytes.length) bytes = compressed;
  }
  if (hasCrc) bytes = concatBytes(crcHeader(bytes), bytes);
  const encryption = outgoingEncryption(envelope);
  if (encryption !== null) bytes = seal(encryption, bytes, envelope.label);
  return withLabel(envelope.label, bytes);
}

export interface PacketReading {
  /** The messages, in the order they appear in the packet. */
  readonly messages: readonly PacketMessage[];
  /** One reason for each part that could not be read. */
  readonly rejections: readonly RejectReason[];
}

export function readPacket(envelope: Envelope, bytes: Uint8Array): PacketReading {
  const plain = openPacket(envelope, bytes);
  if (!plain.ok) return { messages: [], rejections: [plain.error] };
  const reading = new MessageCollector();
  reading.collect(plain.value, 0);
  return reading;
}

/** Removes the layers that occur once per packet: label, encryption, checksum. */
function openPacket(envelope: Envelope, bytes: Uint8Array): Result<Uint8Array, RejectReason> {
  const unlabelled = withoutLabel(envelope.label, bytes);
  if (!unlabelled.ok) return unlabelled;
  let plain = unlabelled.value;
  if (envelope.encryption !== null) {
    const opened = open(envelope.encryption, plain, envelope.label);
    if (opened.ok) plain = opened.value;
    else if (envelope.isVerifyingIncoming) return opened;
  }
  return checkCrc(plain);
}

function crcHeader(bytes: Uint8Array): Uint8Array {
  const crc = crc32(bytes);
  return Uint8Array.of(typeByte.crc, crc >>> 24, (crc >>> 16) & 0xff, (crc >>> 8) & 0xff, crc & 0xff);
}

/** Verifies and strips the checksum header. If the header is incomplete, returns the bytes unchanged. */
function checkCrc(bytes: Uint8Array): Result<Uint8Array, RejectReason> {
  if (bytes[0] !== typeByte.crc || bytes.length < crcHeaderBytes) return ok(bytes);
  const checked = bytes.subarray(crcHeaderBytes);
  const isRight = crcHeader(checked).every((byte, index) => byte === bytes[index]);
  return isRight ? ok(checked) : err('checksum');
}

class MessageCollector implements PacketReading {
  readonly messages: PacketMessage[] = [];
  readonly rejections: RejectReason[] = [];
  /** The decompression budget is shared by all nested messages, so that a small packet can't expand to gigabytes. */
  readonly #budget = { bytes: limits.decompressedBytes };

  collect(bytes: Uint8Array, depth: number): void {
    if (depth > nestingLimit) {
      this.rejections.push('nesting');
    } else if (bytes[0] === typeByte.compound) {
      this.#collectCompound(bytes.subarray(1), depth);
    } else if (bytes[0] === typeByte.compress) {
      const plain = readCompressed(bytes, this.#budget);
      if (plain.ok) this.collect(plain.value, depth + 1);
      else this.rejections.push(plain.error);
    } else {
      const message = readPacketMessage(bytes);
      if (message.ok) this.messages.push(message.value);
      else this.rejections.push(message.error);
    }
  }

  #collectCompound(body: Uint8Array, depth: number): void {
    const compound = readCompound(body);
    if (!compound.ok) {
      this.rejections.push(compound.error);
      return;
    }
    for (const part of compound.value.parts) this.collect(part, depth + 1);
    if (compound.value.missing > 0) this.rejections.push('truncated');
  }
}
