/**
 * Glob patterns for topics, tasks and other lists, as in Go's `path.Match`: `*` and `?` (neither matches a slash),
 * `[a-z]`, `[^a]`, and `\` to match the next character literally. An empty pattern matches everything.
 *
 * Patterns come from requests, so matching must never be slow. A regular expression can take exponential time for a
 * pattern with many stars. Here the time is at most the pattern's length times the text's length, because there is no
 * backtracking past a star.
 */
import { err, ok, type Result } from '../errors/result.ts';

export type Matcher = (text: string) => boolean;

/** Go's message for every malformed pattern. It appears in API responses. */
const malformed = 'syntax error in pattern';

/** Matches one character that is in one of the ranges of code points or, if negated, in none of them. */
interface CharacterSet {
  readonly ranges: readonly (readonly [low: number, high: number])[];
  readonly isNegated: boolean;
}

const slash = 0x2f;
const anyButSlash: CharacterSet = { ranges: [[slash, slash]], isNegated: true };

export function compileGlob(pattern: string): Result<Matcher, string> {
  if (pattern === '') return ok(() => true);
  const parts = parseParts(Array.from(pattern));
  return parts === undefined ? err(malformed) : ok((text) => matchParts(parts, codePoints(text)));
}

/** The pattern split at its stars. Undefined if it is malformed. */
function parseParts(characters: readonly string[]): readonly (readonly CharacterSet[])[] | undefined {
  let part: CharacterSet[] = [];
  const parts = [part];
  for (let i = 0; i < characters.length; i++) {
    const character = characters[i];
    if (character === '*') {
      part = [];
      parts.push(part);
    } else if (character === '?') part.push(anyButSlash);
    else if (character === '[') {
      const read = readClass(characters, i + 1);
      if (read === undefined) return undefined;
      part.push(read.set);
      i = read.end;
    } else {
      if (character === '\\') i++;
      const literal = characters[i]?.codePointAt(0);
      if (literal === undefined) return undefined;
      part.push({ ranges: [[literal, literal]], isNegated: false });
    }
  }
  return parts;
}

/** Reads a character class after its `[`. `end` is the index of its `]`. */
function readClass(
  characters: readonly string[],
  start: number,
): { readonly set: CharacterSet; readonly end: number } | undefined {
  const isNegated = characters[start] === '^';
  const ranges: [number, number][] = [];
  let i = isNegated ? start + 1 : start;
  while (characters[i] !== ']' || ranges.length === 0) {
    const low = readClassCharacter(characters, i);
    const high = low !== undefined && characters[low.next] === '-' ? readClassCharacter(characters, low.next + 1) : low;
    if (low === undefined || high === undefined) return undefined;
    ranges.push([low.codePoint, high.codePoint]);
    i = high.next;
  }
  return { set: { ranges, isNegated }, end: i };
}

function readClassCharacter(
  characters: readonly string[],
  at: number,
): { readonly codePoint: number; readonly next: number } | undefined {
  if (characters[at] === '-' || characters[at] === ']') return undefined;
  const next = characters[at] === '\\' ? at + 2 : at + 1;
  const codePoint = characters[next - 1]?.codePointAt(0);
  return codePoint === undefined || next >= characters.length ? undefined : { codePoint, next };
}

/** Matches the parts between the stars. A part after a star matches at the first possible position, as in Go. */
function matchParts(parts: readonly (readonly CharacterSet[])[], text: readonly number[]): boolean {
  let at = 0;
  for (const [index, part] of parts.entries()) {
    const isFirst = index === 0;
    const isLast = index === parts.length - 1;
    // The last part must end where the text ends, so there is only one position at which it can match.
    const first = isLast && !isFirst ? Math.max(at, text.length - part.length) : at;
    if (text.slice(at, first).includes(slash)) return false;
    let place = first;
    while (!fits(part, text, place)) {
      if (isFirst || place >= text.length || text[place] === slash) return false;
      place++;
    }
    at = place + part.length;
  }
  return at === text.length;
}

function fits(part: readonly CharacterSet[], text: readonly number[], at: number): boolean {
  return part.every((set, index) => {
    const codePoint = text[at + index];
    if (codePoint === undefined) return false;
    return set.ranges.some(([low, high]) => low <= codePoint && codePoint <= high) !== set.isNegated;
  });
}

function codePoints(text: string): readonly number[] {
  return Array.from(text, (character) => character.codePointAt(0) ?? 0);
}
