/** Puts the points of a project's test into the order of their times, as a member would get them. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import type { TestWrite } from './test-data.ts';

export interface TimedWrite {
  readonly atMs: number;
  readonly place: Dbrp;
  readonly lines: readonly string[];
}

/** One write for each millisecond and place. `usual` gives the place of the points that name none. */
export function timedWrites(
  writes: readonly TestWrite[],
  usual: () => Result<Dbrp, string>,
): Result<readonly TimedWrite[], string> {
  const found = new Map<string, TimedWrite & { readonly lines: string[] }>();
  for (const { place: named, lines } of writes) {
    const place = named === null ? usual() : ok(named);
    if (!place.ok) return place;
    let last: { readonly time: string; readonly lines: string[] } | undefined;
    for (const line of pointsIn(lines)) {
      const time = line.slice(line.lastIndexOf(' ') + 1);
      if (time !== last?.time) {
        if (!/^-?\d+$/.test(time))
          return err(`every point needs a time in nanoseconds, but this has none: ${line.slice(0, 200)}`);
        const atMs = Number(BigInt(time) / 1_000_000n);
        const key = `${atMs} ${place.value.db}\n${place.value.rp}`;
        const write = found.get(key) ?? { atMs, place: place.value, lines: [] };
        found.set(key, write);
        last = { time, lines: write.lines };
      }
      last.lines.push(line);
    }
  }
  return ok([...found.values()].sort((a, b) => a.atMs - b.atMs));
}

/** A text in a field may have line breaks. */
function* pointsIn(text: string): Generator<string> {
  let begun = '';
  for (const line of text.split('\n')) {
    const point = begun + line;
    const isOpen = point.includes('="') && /="(?:[^"\\]|\\.)*$/.test(point.replace(/="(?:[^"\\]|\\.)*"/g, ''));
    begun = isOpen ? `${point}\n` : '';
    if (!isOpen && !/^\s*(?:#|$)/.test(point)) yield point.trim();
  }
  if (begun !== '') yield begun.trim();
}
