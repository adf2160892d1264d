/**
 * bcrypt, the password hash used by InfluxDB Enterprise, Apache's `htpasswd` and this member's own user file. Node does
 * not provide it. It is slow by design, so the work is split into slices, and the member continues to process points
 * and alerts in between.
 */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';

/** Maximum password length. bcrypt ignores any further bytes. */
export const longestPasswordBytes = 72;

const sliceMs = 2;
const rounds = 16;
const subkeys = rounds + 2;
const alphabet = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const form = /^\$2[abxy]?\$(\d\d)\$([./A-Za-z0-9]{22})([./A-Za-z0-9]{31})$/;

export async function hashPassword(password: string, cost: number, salt: Buffer = randomBytes(16)): Promise<string> {
  const digest = await digestOf(password, cost, salt);
  return `$2b$${String(cost).padStart(2, '0')}$${encode(salt)}${encode(digest)}`;
}

/** Whether the password matches the hash. Returns false if `hash` is not a bcrypt hash. */
export async function isPassword(password: string, hash: string): Promise<boolean> {
  const cost = costOf(hash);
  const [, , salt = '', digest = ''] = form.exec(hash) ?? [];
  return cost !== undefined && timingSafeEqual(await digestOf(password, cost, decode(salt)), decode(digest));
}

/** The cost exponent of a hash. Undefined if the text is not a hash. */
export function costOf(hash: string): number | undefined {
  const cost = form.exec(hash)?.[1];
  return cost === undefined || Number(cost) < 4 || Number(cost) > 31 ? undefined : Number(cost);
}

/** Blowfish's key schedule: 18 subkeys, then four S-boxes of 256 words. */
type Schedule = Int32Array;

async function digestOf(password: string, cost: number, salt: Buffer): Promise<Buffer> {
  const key = words(Buffer.from(`${password}\0`, 'utf8').subarray(0, longestPasswordBytes), subkeys);
  const salted = words(salt, subkeys);
  const state = Int32Array.from(initialSchedule());
  expand(state, key, words(salt, 4));
  const nothing = new Int32Array(4);
  let sliceEnd = performance.now() + sliceMs;
  for (let i = 2 ** cost; i > 0; i--) {
    expand(state, key, nothing);
    expand(state, salted, nothing);
    if (performance.now() < sliceEnd) continue;
    await nextTurn();
    sliceEnd = performance.now() + sliceMs;
  }
  const text = words(Buffer.from('OrpheanBeholderScryDoubt'), 6);
  for (let at = 0; at < text.length; at += 2) for (let i = 0; i < 64; i++) encipher(state, text, at);
  const digest = Buffer.alloc(24);
  text.forEach((word, i) => digest.writeInt32BE(word, 4 * i));
  // The last byte is omitted, as in every bcrypt implementation.
  return digest.subarray(0, 23);
}

/** Mixes `key` into the subkeys, then regenerates the whole schedule from its current contents and the salt. */
function expand(state: Schedule, key: Int32Array, salt: Int32Array): void {
  for (let i = 0; i < subkeys; i++) state[i] = (state[i] ?? 0) ^ (key[i] ?? 0);
  const block = new Int32Array(2);
  for (let at = 0; at < state.length; at += 2) {
    block[0] = (block[0] ?? 0) ^ (salt[at & 2] ?? 0);
    block[1] = (block[1] ?? 0) ^ (salt[(at & 2) + 1] ?? 0);
    encipher(state, block, 0);
    state[at] = block[0] ?? 0;
    state[at + 1] = block[1] ?? 0;
  }
}

/** Encrypts one 64-bit block in place. In the schedule, the S-boxes come after the subkeys. */
function encipher(state: Schedule, block: Int32Array, at: number): void {
  let left = (block[at] ?? 0) ^ (state[0] ?? 0);
  let right = block[at + 1] ?? 0;
  for (let i = 1; i <= rounds; i += 2) {
    right ^= (state[i] ?? 0) ^ mix(state, left);
    left ^= (state[i + 1] ?? 0) ^ mix(state, right);
  }
  block[at] = right ^ (state[subkeys - 1] ?? 0);
  block[at + 1] = left;
}

function mix(state: Schedule, word: number): number {
  const sum = (state[subkeys + (word >>> 24)] ?? 0) + (state[subkeys + 256 + ((word >>> 16) & 255)] ?? 0);
  return ((sum ^ (state[subkeys + 512 + ((word >>> 8) & 255)] ?? 0)) + (state[subkeys + 768 + (word & 255)] ?? 0)) | 0;
}

let schedule: Schedule | undefined;

/**
 * Blowfish is initialized with the fractional digits of pi, calculated with Machin's formula:
 * pi = 16 atan(1/5) - 4 atan(1/239).
 */
function initialSchedule(): Schedule {
  if (schedule !== undefined) return schedule;
  const length = subkeys + 4 * 256;
  const spareBits = 64n;
  const one = 1n << (BigInt(32 * length) + spareBits);
  const arctangentOfInverse = (n: bigint): bigint => {
    let power = one / n;
    let sum = power;
    for (let divisor = 3n, sign = -1n; power > 0n; divisor += 2n, sign = -sign) {
      power /= n * n;
      sum += (sign * power) / divisor;
    }
    return sum;
  };
  const pi = 16n * arctangentOfInverse(5n) - 4n * arctangentOfInverse(239n);
  const digits = Buffer.from(((pi % one) >> spareBits).toString(16).padStart(8 * length, '0'), 'hex');
  schedule = Int32Array.from({ length }, (_, i) => digits.readInt32BE(4 * i));
  return schedule;
}

/** Cycles through the bytes to fill `count` words. */
function words(bytes: Buffer, count: number): Int32Array {
  const byte = (i: number): number => bytes[i % bytes.length] ?? 0;
  return Int32Array.from(
    { length: count },
    (_, i) => (byte(4 * i) << 24) | (byte(4 * i + 1) << 16) | (byte(4 * i + 2) << 8) | byte(4 * i + 3),
  );
}

/**
 * The standard Base64 alphabet. bcrypt uses Base64 with its own `alphabet` and no padding, so we translate between the
 * two.
 */
const standard = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const translate = (text: string, from: string, to: string): string =>
  text.replace(/[^=]/g, (character) => to[from.indexOf(character)] ?? '');
const encode = (bytes: Buffer): string => translate(bytes.toString('base64').replaceAll('=', ''), standard, alphabet);
const decode = (text: string): Buffer => Buffer.from(translate(text, alphabet, standard), 'base64');
