/**
 * Keeps a program's bytecode for a runtime that the build didn't have, such as Electron. Node's own compile cache
 * lacks the functions that are compiled when they are first called.
 *
 * Programs start faster from bytecode, which the build makes by running them. In any other runtime, a lab's members
 * save their own in `.bytecode` beside the labs, with a checksum. Elsewhere they start from source, because V8 can
 * crash on another patch's bytecode.
 */
import { createHash } from 'node:crypto';
import { renameSync, rmSync, writeFileSync } from 'node:fs';

const checksumBytes = 20;

/** V8 may crash on bytecode that is damaged, or is from another source or runtime. `origin` has those two. */
function checksum(origin: readonly (string | Buffer)[], bytecode: Buffer): Buffer {
  const hash = createHash('sha1');
  for (const part of origin) hash.update(part);
  return hash.update(bytecode).digest();
}

/** Returns undefined unless `writeBytecodeCache` has written exactly this content for the same origin. */
export function unpackBytecodeCache(content: Buffer, origin: readonly (string | Buffer)[]): Buffer | undefined {
  const bytecode = content.subarray(0, -checksumBytes);
  const isIntact = checksum(origin, bytecode).equals(content.subarray(-checksumBytes));
  return isIntact ? bytecode : undefined;
}

/** Several members may do this at once. Throws if the file can't be written. */
export function writeBytecodeCache(file: string, origin: readonly (string | Buffer)[], bytecode: Buffer): void {
  const unfinished = `${file}.${process.pid}`;

  try {
    writeFileSync(unfinished, Buffer.concat([bytecode, checksum(origin, bytecode)]), { mode: 0o600 });
    renameSync(unfinished, file);
  } finally {
    rmSync(unfinished, { force: true });
  }
}
