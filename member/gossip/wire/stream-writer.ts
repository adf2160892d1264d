/**
 * Encodes a message for a gossip stream. Each side of a stream sends exactly one message. The side that opened the
 * stream prefixes its message with the label header (see `Envelope`). Encryption and compression depend on the
 * settings.
 */
import { ByteSink, concatBytes } from './bytes.ts';
import { encryptedLength, seal } from './encryption.ts';
import { outgoingEncryption, type Envelope } from './envelope.ts';
import { typeByte } from './message-type.ts';
import { withLabel } from './label.ts';
import { writeCompressed } from './compress.ts';

/** The size of an encryption frame's type byte and length. */
export const frameHeaderBytes = 5;

/** Encodes `message` for a stream. The message must include its type byte. */
export function writeStream(envelope: Envelope, message: Uint8Array, isDialler: boolean): Uint8Array {
  let bytes = envelope.isCompressing ? writeCompressed(message) : message;
  const encryption = outgoingEncryption(envelope);
  if (encryption !== null) {
    const sink = new ByteSink(frameHeaderBytes);
    sink.byte(typeByte.encrypt);
    sink.bigEndian(encryptedLength(encryption.version, bytes.length), 4);
    const header = sink.view();
    bytes = concatBytes(header, seal(encryption, bytes, concatBytes(header, envelope.label)));
  }
  return isDialler ? withLabel(envelope.label, bytes) : bytes;
}
