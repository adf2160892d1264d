import type { SideloadFiles, SideloadValue } from '../../ports/node-ports.ts';

/** Searches the files in the given order and returns the first value found for the key, even if it is null. */
export function lookUp(files: SideloadFiles, order: readonly string[], key: string): SideloadValue {
  const name = cleanPath(key);
  for (const path of order) {
    const value = files.get(path)?.get(name);
    if (value !== undefined) return value;
  }
  return null;
}

/**
 * Normalizes a key as if it were a file path, as Kapacitor 1.5.4 does: `a//b` becomes `a/b`, and `a/../b` becomes `b`.
 */
export function cleanPath(path: string): string {
  const isRooted = path.startsWith('/');
  const kept: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part !== '..') kept.push(part);
    else if (kept.length > 0 && kept.at(-1) !== '..') kept.pop();
    else if (!isRooted) kept.push('..');
  }
  const joined = kept.join('/');
  return isRooted ? `/${joined}` : joined === '' ? '.' : joined;
}
