/** Lists the entries of a zip archive. The caller reads the bytes, and inflates them. */
import { err, ok, type Result } from '../errors/result.ts';

export interface ZipEntry {
  /** A folder's name ends with a slash. */
  readonly name: string;
  /** The file's type and permissions, as on Unix. It is 0 if the archive was made on a system without them. */
  readonly mode: number;
  /** Where the entry's data begins in the archive. */
  readonly offset: number;
  readonly compressedBytes: number;
  readonly isDeflated: boolean;
}

/** Gives fewer bytes if the archive ends before. */
type ReadBytes = (position: number, length: number) => Promise<Uint8Array>;

const endSignature = 0x0605_4b50;
const endLength = 22;
const directorySignature = 0x0201_4b50;
const recordLength = 46;
const headerSignature = 0x0403_4b50;
const headerLength = 30;
const stored = 0;
const deflated = 8;
/**
 * How far from the end of the file to search for zip's "end of central directory" record. A comment of up to 64 KiB may
 * follow that record.
 */
const longestTail = endLength + 0xffff;

const notValid = 'zip: not a valid zip file';

/** The entries are in the order in which the archive lists them. */
export async function listZip(size: number, read: ReadBytes): Promise<Result<readonly ZipEntry[], string>> {
  const tailStart = Math.max(0, size - longestTail);
  const tail = viewOf(await read(tailStart, size - tailStart));
  let end = tail.byteLength - endLength;
  while (end >= 0 && tail.getUint32(end, true) !== endSignature) end--;
  if (end < 0) return err(notValid);

  const count = tail.getUint16(end + 10, true);
  const directoryLength = Math.min(size, tail.getUint32(end + 12, true));
  const directoryBytes = await read(tail.getUint32(end + 16, true), directoryLength);
  const directory = viewOf(directoryBytes);

  const entries: ZipEntry[] = [];
  let at = 0;
  while (entries.length < count) {
    const nameStart = at + recordLength;
    if (nameStart > directory.byteLength || directory.getUint32(at, true) !== directorySignature) return err(notValid);

    const method = directory.getUint16(at + 10, true);
    if (method !== stored && method !== deflated) return err('zip: unsupported compression algorithm');

    const headerStart = directory.getUint32(at + 42, true);
    const header = viewOf(await read(headerStart, headerLength));
    if (header.byteLength < headerLength || header.getUint32(0, true) !== headerSignature) return err(notValid);

    const nameEnd = nameStart + directory.getUint16(at + 28, true);
    entries.push({
      name: new TextDecoder().decode(directoryBytes.subarray(nameStart, nameEnd)),
      mode: directory.getUint16(at + 40, true),
      offset: headerStart + headerLength + header.getUint16(26, true) + header.getUint16(28, true),
      compressedBytes: directory.getUint32(at + 20, true),
      isDeflated: method === deflated,
    });
    at = nameEnd + directory.getUint16(at + 30, true) + directory.getUint16(at + 32, true);
  }

  return ok(entries);
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
