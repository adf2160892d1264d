/**
 * Checks a store's file without LMDB. LMDB maps the file into memory and trusts it, so a missing page ends the process
 * with SIGBUS. The offsets are those of LMDB's data format 2 on 64-bit systems. It has no checksums, so a changed byte
 * that leaves valid JSON is not found.
 */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

export interface StoreBytes {
  readonly size: number;
  /** The range must lie inside the file. */
  read(offset: number, length: number): Buffer;
}

/** Each check returns what is wrong, or undefined. */
type Check = (bytes: StoreBytes) => string | undefined;

const lmdbMagic = 0xbeefc0de;
const headerBytes = 24;
const pageAt = { number: 0, flags: 18, pointerBytes: 20 } as const;
const metaAt = {
  magic: 24,
  version: 28,
  pageBytes: 48,
  freeTree: 48,
  rowTree: 96,
  lastPage: 144,
  transaction: 152,
  end: 168,
} as const;
const treeAt = { depth: 6, entries: 32, root: 40 } as const;
const nodeAt = { flags: 4, keyBytes: 6, key: 8 } as const;
const kinds = { branch: 1, leaf: 2, overflow: 4, meta: 8 } as const;
const kindBits = 0xf;
const isInOverflowPages = 1;
const largestStoreBytes = 2 ** 44;

export function bytesIn(buffer: Buffer): StoreBytes {
  return { size: buffer.length, read: (offset, length) => buffer.subarray(offset, offset + length) };
}

/** @throws the file system's error. */
export function checkFile(path: string, check: Check): string | undefined {
  const fd = openSync(path, 'r');
  const read = (offset: number, length: number): Buffer => {
    const buffer = Buffer.allocUnsafe(length);
    return buffer.subarray(0, readSync(fd, buffer, 0, length, offset));
  };
  try {
    return check({ size: fstatSync(fd).size, read });
  } finally {
    closeSync(fd);
  }
}

/** Checks the two meta pages, which are all that LMDB reads while it opens a file. */
export function headerDamage(bytes: StoreBytes): string | undefined {
  if (bytes.size === 0) return 'it is empty';
  if (bytes.size < metaAt.end) return cutShort(bytes);
  if (isFrom32Bits(bytes)) return undefined;
  const first = bytes.read(0, metaAt.end);
  const pageBytes = first.readUInt32LE(metaAt.pageBytes);
  const isMeta = (page: Buffer): boolean =>
    (page.readUInt16LE(pageAt.flags) & kindBits) === kinds.meta &&
    page.readUInt32LE(metaAt.magic) === lmdbMagic &&
    page.readUInt16LE(metaAt.version) === 2 &&
    page.readUInt32LE(metaAt.pageBytes) === pageBytes &&
    numberAt(page, metaAt.lastPage) * pageBytes < largestStoreBytes;
  if (!isMeta(first) || pageBytes < 512 || !Number.isInteger(Math.log2(pageBytes)))
    return 'it does not begin like a store';
  if (bytes.size < 2 * pageBytes) return cutShort(bytes);
  return isMeta(bytes.read(pageBytes, metaAt.end)) ? undefined : 'page 1 is unreadable';
}

/** Reads every page and row of the latest transaction. The file may end before pages that are free. */
export function storeDamage(bytes: StoreBytes): string | undefined {
  const problem = headerDamage(bytes);
  if (problem !== undefined || isFrom32Bits(bytes)) return problem;
  const first = bytes.read(0, metaAt.end);
  const pageBytes = first.readUInt32LE(metaAt.pageBytes);
  const second = bytes.read(pageBytes, metaAt.end);
  const meta = numberAt(first, metaAt.transaction) >= numberAt(second, metaAt.transaction) ? first : second;
  const file = { bytes, pageBytes, lastPage: numberAt(meta, metaAt.lastPage), seen: new Set<number>() };
  try {
    countEntries(file, meta.subarray(metaAt.freeTree), () => undefined);
    const tree = meta.subarray(metaAt.rowTree);
    const rows = countEntries(file, tree, (value) => void JSON.parse(value.toString()));
    return rows === numberAt(tree, treeAt.entries) ? undefined : 'some of its rows are missing';
  } catch (error) {
    if (error instanceof Damage) return error.message;
    throw error;
  }
}

/** Such a file has a shorter page header and other offsets. It can't be checked, and must not be refused for that. */
function isFrom32Bits(bytes: StoreBytes): boolean {
  return bytes.read(16, 4).readUInt32LE() === lmdbMagic;
}

class Damage extends Error {}

interface PagedFile {
  readonly bytes: StoreBytes;
  readonly pageBytes: number;
  readonly lastPage: number;
  readonly seen: Set<number>;
}

/** @throws Damage. `checkValue` throws a SyntaxError for a value that is damaged. */
function countEntries(file: PagedFile, tree: Buffer, checkValue: (value: Buffer) => void): number {
  const depth = tree.readUInt16LE(treeAt.depth);
  const waiting = tree.readBigInt64LE(treeAt.root) === -1n ? [] : [{ number: numberAt(tree, treeAt.root), level: 1 }];
  let entries = 0;
  for (const { number, level } of waiting) {
    const isLeaf = level === depth;
    const page = readPage(file, number, isLeaf ? kinds.leaf : kinds.branch, file.pageBytes);
    try {
      for (let at = 0; at < page.readUInt16LE(pageAt.pointerBytes); at += 2) {
        const node = page.subarray(headerBytes + page.readUInt16LE(headerBytes + at));
        if (isLeaf) checkValue(valueOf(file, node));
        else waiting.push({ number: node.readUIntLE(0, 6), level: level + 1 });
        if (isLeaf) entries++;
      }
    } catch (error) {
      throw error instanceof RangeError || error instanceof SyntaxError ? unreadable(number) : error;
    }
  }
  return entries;
}

/** @throws RangeError if the node reaches beyond its page. */
function valueOf(file: PagedFile, node: Buffer): Buffer {
  const [size, start] = [node.readUInt32LE(0), nodeAt.key + node.readUInt16LE(nodeAt.keyBytes)];
  if ((node.readUInt16LE(nodeAt.flags) & isInOverflowPages) !== 0)
    return readPage(file, numberAt(node, start), kinds.overflow, headerBytes + size).subarray(headerBytes);
  if (start + size > node.length) throw new RangeError('the value reaches beyond its page');
  return node.subarray(start, start + size);
}

function readPage(
  { bytes, pageBytes, lastPage, seen }: PagedFile,
  number: number,
  kind: number,
  length: number,
): Buffer {
  const end = number + Math.ceil(length / pageBytes);
  if (end > lastPage + 1 || seen.has(number)) throw unreadable(number);
  if (end * pageBytes > bytes.size) throw new Damage(cutShort(bytes));
  seen.add(number);
  const page = bytes.read(number * pageBytes, length);
  if (numberAt(page, pageAt.number) !== number || (page.readUInt16LE(pageAt.flags) & kindBits) !== kind)
    throw unreadable(number);
  return page;
}

function numberAt(buffer: Buffer, offset: number): number {
  return Number(buffer.readBigUInt64LE(offset));
}

function unreadable(page: number): Damage {
  return new Damage(`page ${page} is unreadable`);
}

function cutShort({ size }: StoreBytes): string {
  return `it was cut short after ${size} bytes`;
}
