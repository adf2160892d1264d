/**
 * Locates the store file. The path comes from `[storage] boltdb`, so that a backup copied there is picked up
 * (configuration.md#where-the-file-is). If a BoltDB file from Kapacitor 1.5.4 is at that path, it is left untouched
 * and our file is created next to it.
 */
import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { makePrivateFolder } from '../files/private-files.ts';

const boltMagic = 0xed0cdaed;
/** Both BoltDB files and our store files begin with a 16-byte page header, followed by a magic number. */
const magicOffset = 16;

export interface StoreFile {
  readonly path: string;
  /** The path of a BoltDB file from Kapacitor 1.5.4, if there is one at the configured path. */
  readonly boltPath: string | undefined;
}

/**
 * Chooses the store file and creates its folder. Throws on file system errors; the caller must add the name of the
 * configuration option to the message.
 */
export function locateStoreFile(configured: string): StoreFile {
  const path = resolve(configured);
  makePrivateFolder(dirname(path));
  return storeFileAt(path);
}

/** Whether a member has started with this store before. Throws on file system errors. */
export function hasStore(configured: string): boolean {
  return existsSync(storeFileAt(resolve(configured)).path);
}

function storeFileAt(path: string): StoreFile {
  return isBolt(path) ? { path: `${path}.lmdb`, boltPath: path } : { path, boltPath: undefined };
}

/** Whether these bytes are a BoltDB file that has as many pages as its header says. */
export function isWholeBolt(bytes: Buffer): boolean {
  const [pageBytesOffset, pagesOffset] = [24, 56];
  if (bytes.length < pagesOffset + 8 || bytes.readUInt32LE(magicOffset) !== boltMagic) return false;
  return bytes.length >= bytes.readUInt32LE(pageBytesOffset) * Number(bytes.readBigUInt64LE(pagesOffset));
}

function isBolt(path: string): boolean {
  if (!existsSync(path)) return false;
  const fd = openSync(path, 'r');
  try {
    const head = Buffer.alloc(magicOffset + 4);
    const length = readSync(fd, head, 0, head.length, 0);
    return length === head.length && head.readUInt32LE(magicOffset) === boltMagic;
  } finally {
    closeSync(fd);
  }
}
