/**
 * LMDB's key encoding escapes the bytes 0 to 4 only in strings of under 64 characters, but its reader assumes that it
 * always has. It takes a longer key with such a byte for a list, or throws. This reader undoes what the writer really does.
 */
import type { RootDatabase } from 'lmdb';

type ReadKey = (bytes: Buffer, start: number, end: number) => unknown;

const shortestUnescaped = 64;
const escape = 4;

export function mendKeyReader(database: RootDatabase): void {
  const own: ReadKey = Reflect.get(database, 'readKey');
  const readKey: ReadKey = (bytes, start, end) => {
    const key = mayBeEscaped(bytes, start, end) ? own(bytes, start, end) : null;
    return typeof key === 'string' && key.length < shortestUnescaped ? key : bytes.toString('utf8', start, end);
  };
  Reflect.set(database, 'readKey', readKey);
}

function mayBeEscaped(bytes: Buffer, start: number, end: number): boolean {
  if (end - start >= 3 * shortestUnescaped) return false;
  for (let at = start; at < end; at++) {
    const byte = bytes[at] ?? 0;
    if (byte < escape || (byte === escape && (++at === end || (bytes[at] ?? 0) > escape))) return false;
  }
  return true;
}
