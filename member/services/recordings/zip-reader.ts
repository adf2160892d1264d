/** Reads a zip archive's entries as streams, in the order in which the archive lists them. */
import { createReadStream } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { createInflateRaw } from 'node:zlib';
import { listZip, type ZipEntry } from '../../base/files/zip-directory.ts';

/** Rejects on a disk error, or if the file is not an archive. */
export async function readZip(path: string): Promise<readonly Readable[]> {
  const file = await open(path, 'r');
  try {
    const { size } = await file.stat();
    const entries = await listZip(size, (position, length) => bytesAt(file, position, length));
    if (!entries.ok) throw new Error(entries.error);

    return entries.value.map((entry) => contentsOf(path, entry));
  } finally {
    await file.close();
  }
}

function contentsOf(path: string, { offset, compressedBytes, isDeflated }: ZipEntry): Readable {
  if (compressedBytes === 0) return Readable.from([]);
  const raw = createReadStream(path, { start: offset, end: offset + compressedBytes - 1 });
  if (!isDeflated) return raw;
  const inflate = createInflateRaw();
  raw.on('error', (error) => inflate.destroy(error));
  return raw.pipe(inflate);
}

async function bytesAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const buffer = Buffer.alloc(length);
  const { bytesRead } = await file.read(buffer, 0, length, position);
  return buffer.subarray(0, bytesRead);
}
