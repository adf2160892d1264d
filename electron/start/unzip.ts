/**
 * Unpacks Electron's archive without native code. Electron's own unzipper is a native module, which Windows can't load
 * without the Visual C++ runtime, or under Smart App Control (electron/electron#52481).
 */
import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { dirname, resolve, sep } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { listZip } from '../../member/base/files/zip-directory.ts';

const typeBits = 0o170000;
const linkType = 0o120000;
const ownerMayRun = 0o100;

/** Takes the same arguments as `extract` of `@electron-internal/extract-zip`. */
export async function unzip(file: string, { dir }: { readonly dir: string }): Promise<void> {
  const archive = await readFile(file);
  const bytesAt = (position: number, length: number): Buffer => archive.subarray(position, position + length);
  const entries = await listZip(archive.length, async (position, length) => bytesAt(position, length));
  if (!entries.ok) throw new Error(entries.error);

  const links = new Map<string, string>();
  for (const { name, mode, offset, compressedBytes, isDeflated } of entries.value) {
    const path = resolve(dir, name);
    if (!`${path}${sep}`.startsWith(`${resolve(dir)}${sep}`)) throw new Error(`zip: ${name} is outside the archive`);

    const isFolder = name.endsWith('/');
    await mkdir(isFolder ? path : dirname(path), { recursive: true });
    if (isFolder) continue;

    const packed = bytesAt(offset, compressedBytes);
    const content = isDeflated ? inflateRawSync(packed) : packed;
    if ((mode & typeBits) === linkType) links.set(path, content.toString());
    else await writeFile(path, content, { mode: (mode & ownerMayRun) === 0 ? 0o644 : 0o755 });
  }

  // The frameworks of macOS have links. They come last, so that no file is written through one.
  for (const [path, target] of links) await symlink(target, path);
}
