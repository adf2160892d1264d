/**
 * The hash function of the alerts core. It chooses a topic's owners, and shortens keys. All members and all releases
 * must get the same results. It is fast, and not cryptographic.
 */

/** MurmurHash3 x86 32-bit (Austin Appleby, public domain), little endian. Rule D14 requires it for choosing owners. */
export function murmur3(bytes: Uint8Array, seed = 0): number {
  const c1 = 0xcc9e2d51;
  const c2 = 0x1b873593;
  const whole = bytes.length & ~3;
  let hash = seed;

  for (let i = 0; i < whole; i += 4) {
    let k =
      byteAt(bytes, i) | (byteAt(bytes, i + 1) << 8) | (byteAt(bytes, i + 2) << 16) | (byteAt(bytes, i + 3) << 24);
    k = Math.imul(k, c1);
    k = (k << 15) | (k >>> 17);
    hash ^= Math.imul(k, c2);
    hash = (hash << 13) | (hash >>> 19);
    hash = (Math.imul(hash, 5) + 0xe6546b64) | 0;
  }

  let tail = 0;
  for (let i = bytes.length - 1; i >= whole; i--) tail = (tail << 8) | byteAt(bytes, i);

  if (whole < bytes.length) {
    tail = Math.imul(tail, c1);
    tail = (tail << 15) | (tail >>> 17);
    hash ^= Math.imul(tail, c2);
  }

  hash ^= bytes.length;
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

function byteAt(bytes: Uint8Array, index: number): number {
  return bytes[index] ?? 0;
}

const encoder = new TextEncoder();
/** Most texts are keys, and fit in here. A new buffer for each would cost more than the hash. */
const scratch = new Uint8Array(1_024);

/** Returns a 64-bit hash of a string as 16 hex digits, made by combining two hashes with different seeds. */
export function textHash(text: string): string {
  const { read, written } = encoder.encodeInto(text, scratch);
  const bytes = read === text.length ? scratch.subarray(0, written) : encoder.encode(text);
  return hex8(murmur3(bytes, 0)) + hex8(murmur3(bytes, 0x9747b28c));
}

/** A 32-bit number as eight hex digits. */
export function hex8(value: number): string {
  return (value >>> 0).toString(16).padStart(8, '0');
}
