/**
 * Reads a stream's single message as its bytes arrive. Each byte is parsed only once, so a message that trickles in
 * costs no more than one that arrives in one piece.
 */
import { nilBytes, ByteSink, concatBytes } from './bytes.ts';
import { open } from './encryption.ts';
import type { Envelope } from './envelope.ts';
import { readCompressed } from './compress.ts';
import { withoutLabel } from './label.ts';
import type { StreamMessage, SyncRecord } from './message.ts';
import { errorReply, packetMaps, syncHeader, syncRecord, userHeader, type SyncHeader } from './message-codec.ts';
import { typeByte } from './message-type.ts';
import { MsgpackReader } from './msgpack-reader.ts';
import type { RejectReason } from './reject-reason.ts';
import { frameHeaderBytes } from './stream-writer.ts';
import { limits } from '../settings.ts';

export type StreamReading =
  | { readonly kind: 'incomplete' }
  | { readonly kind: 'message'; readonly message: StreamMessage }
  /**
   * `isAnswered` means that the peer must be sent an error response. It is set for errors in the encryption and
   * compression layers, and for an empty message.
   */
  | { readonly kind: 'rejected'; readonly reason: RejectReason; readonly isAnswered: boolean };

const incomplete: StreamReading = { kind: 'incomplete' };

/** The size limit for a full sync's header and for each of its records. Legitimate ones are never this long. */
const mapBytesLimit = 1024 * 1024;

export class StreamReader {
  readonly #envelope: Envelope;
  #next: 'label' | 'frame' | 'compression' | 'message';
  #received = new ByteSink();
  /**
   * True once the message has been decrypted or decompressed. The message is then complete and can't grow, even if more
   * bytes arrive.
   */
  #isWhole = false;
  #body: SyncBody | null = null;

  /** `isFromDialler` is true if the peer opened the stream. Only then can its data start with a label header. */
  constructor(envelope: Envelope, isFromDialler: boolean) {
    this.#envelope = envelope;
    this.#next = isFromDialler ? 'label' : 'frame';
  }

  /** Number of bytes buffered for the incomplete message. */
  get buffered(): number {
    return this.#received.length;
  }

  /** Whether the reader is in the middle of a full sync. The number of concurrent full syncs is limited. */
  get isInFullSync(): boolean {
    return this.#body !== null;
  }

  push(bytes: Uint8Array): StreamReading {
    if (!this.#isWhole) this.#received.append(bytes);
    if (this.#received.length > limits.decompressedBytes) return rejected('too-large', false);
    const reading = this.#removeLayers() ?? this.#readMessage(this.#received.view());
    return this.#isWhole && reading.kind === 'incomplete' ? rejected('truncated', false) : reading;
  }

  /**
   * Unwraps the message: strips the label, decrypts, then decompresses. Returns null when that is done, otherwise
   * `incomplete` or a rejection.
   */
  #removeLayers(): StreamReading | null {
    if (this.#received.length === 0) return incomplete;
    if (this.#next === 'label') {
      const unlabelled = withoutLabel(this.#envelope.label, this.#received.view());
      if (!unlabelled.ok) return unlabelled.error === 'truncated' ? incomplete : rejected(unlabelled.error, false);
      this.#hold(unlabelled.value);
      this.#next = 'frame';
      if (this.#received.length === 0) return incomplete;
    }
    if (this.#next === 'frame') {
      const failure = this.#decrypt(this.#received.view());
      if (failure !== null) return failure;
      this.#next = 'compression';
    }
    if (this.#next === 'compression') {
      const failure = this.#decompress(this.#received.view());
      if (failure !== null) return failure;
      this.#next = 'message';
    }
    return null;
  }

  #decrypt(bytes: Uint8Array): StreamReading | null {
    const { encryption, label, isVerifyingIncoming } = this.#envelope;
    if (bytes[0] !== typeByte.encrypt)
      return encryption !== null && isVerifyingIncoming ? rejected('not-encrypted', true) : null;
    if (encryption === null) return rejected('no-key', true);
    if (bytes.length < frameHeaderBytes) return incomplete;
    const header = bytes.slice(0, frameHeaderBytes);
    const length = header.subarray(1).reduce((value, byte) => value * 0x100 + byte, 0);
    if (length > limits.frameBytes) return rejected('too-large', true);
    const end = frameHeaderBytes + length;
    if (bytes.length < end) return incomplete;
    const opened = open(encryption, bytes.subarray(frameHeaderBytes, end), concatBytes(header, label));
    if (!opened.ok) return rejected(opened.error, true);
    this.#hold(opened.value);
    this.#isWhole = true;
    return null;
  }

  #decompress(bytes: Uint8Array): StreamReading | null {
    if (bytes[0] !== typeByte.compress) return null;
    const plain = readCompressed(bytes, { bytes: limits.decompressedBytes });
    if (!plain.ok) return plain.error === 'truncated' ? incomplete : rejected(plain.error, true);
    this.#hold(plain.value);
    this.#isWhole = true;
    return null;
  }

  #readMessage(bytes: Uint8Array): StreamReading {
    const reader = new MsgpackReader(bytes, 1);
    switch (bytes[0]) {
      case undefined:
        return rejected('empty', true);
      case typeByte.ping:
        return finish(reader, { kind: 'ping', ...packetMaps.ping.read(reader) });
      case typeByte.ack:
        return finish(reader, { kind: 'ack', ...packetMaps.ack.read(reader) });
      case typeByte.error:
        return finish(reader, { kind: 'error', ...errorReply.read(reader) });
      case typeByte.user:
        return readUserStream(bytes, reader);
      case typeByte.pushPull:
        this.#body ??= new SyncBody();
        return this.#body.read(bytes);
      default:
        return rejected('unsupported-type', false);
    }
  }

  #hold(bytes: Uint8Array): void {
    const sink = new ByteSink(Math.max(1, bytes.length));
    sink.append(bytes);
    this.#received = sink;
  }
}

/**
 * Parses the header, records and user state of a full sync. When more bytes arrive, parsing resumes after the last
 * complete record.
 */
class SyncBody {
  #header: SyncHeader | null = null;
  readonly #records: SyncRecord[] = [];
  #offset = 1;

  read(bytes: Uint8Array): StreamReading {
    if (this.#header === null) {
      const reader = new MsgpackReader(bytes, this.#offset);
      const header = syncHeader.read(reader);
      if (reader.failure !== null) return unfinished(reader, bytes.length - this.#offset);
      this.#header = header;
      this.#offset = reader.offset;
    }
    const { records, userStateBytes, isJoin } = this.#header;
    while (this.#records.length < records) {
      const reader = new MsgpackReader(bytes, this.#offset);
      const record = syncRecord.read(reader);
      if (reader.failure !== null) return unfinished(reader, bytes.length - this.#offset);
      this.#records.push(record);
      this.#offset = reader.offset;
    }
    const end = this.#offset + userStateBytes;
    if (bytes.length < end) return incomplete;
    const userState = userStateBytes === 0 ? nilBytes : bytes.slice(this.#offset, end);
    return { kind: 'message', message: { kind: 'full-sync', isJoin, records: this.#records, userState } };
  }
}

function readUserStream(bytes: Uint8Array, reader: MsgpackReader): StreamReading {
  const { payloadBytes } = userHeader.read(reader);
  if (reader.failure !== null) return unfinished(reader, bytes.length);
  const end = reader.offset + payloadBytes;
  if (bytes.length < end) return incomplete;
  return { kind: 'message', message: { kind: 'user', payload: bytes.slice(reader.offset, end) } };
}

function finish(reader: MsgpackReader, message: StreamMessage): StreamReading {
  return reader.failure === null ? { kind: 'message', message } : unfinished(reader, reader.offset);
}

/**
 * Handles a msgpack value that could not be read. If it is only truncated, waits for more bytes. Any other error
 * rejects the message.
 */
function unfinished(reader: MsgpackReader, bytesSoFar: number): StreamReading {
  const reason = reader.failure ?? 'truncated';
  if (reason !== 'truncated') return rejected(reason, false);
  return bytesSoFar > mapBytesLimit ? rejected('too-large', false) : incomplete;
}

function rejected(reason: RejectReason, isAnswered: boolean): StreamReading {
  return { kind: 'rejected', reason, isAnswered };
}
