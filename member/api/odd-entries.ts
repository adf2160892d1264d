/** Two kinds of entries that an original runs well with, but that its API can't show. */
import { isObject } from '../base/values/shape.ts';

/** Why an original lists a template as `{}`, even without its ID. */
export const uncompiledCause = "the server can't compile it, for example because its UDF is no longer configured";

export function isNameless(entry: unknown): boolean {
  return isObject(entry) && Object.keys(entry).length === 0;
}

/** An original takes what comes before the slash for the topic's name, and answers for that topic or with 404. */
export const slashCause = "InfluxData's Kapacitor can't show a topic whose name has a slash";

/** Whether a request below this topic has failed because of `slashCause`. A null status is that of a malformed answer. */
export function isMisrouted(
  topic: string,
  { code, status }: { readonly code: string; readonly status?: number | null },
): boolean {
  // A name with a slash at one end, or with two in a row, is redirected.
  return topic.includes('/') && (code === 'malformed' || code === 'not-found' || status === 301);
}

/** No server allows a handler in a topic with a slash, so nobody needs to ask an original, which would answer wrongly. */
export function mayHaveHandlers(topic: string): boolean {
  return !topic.includes('/');
}

/** Stands for an ID that is not known. No real ID has this character. */
export const unknownId = '?';

/** How many entries without an ID the list of templates has for a pattern. Null if the list can't be read. */
type CountNameless = (pattern: string) => Promise<number | null>;

/** An ID takes about eight requests for each of its characters. */
const mostRequests = 1_000;
/** IDs have letters, digits, `-`, `.` and `_`. Few have a letter above `z`. */
const codePoints = { lowest: 0x2d, highestAscii: 0x7a, highest: 0xd7ff };

/**
 * Finds the IDs of the `total` templates that are listed without one. The server matches patterns against the stored
 * IDs, so halving a range of characters reveals them. An ID that is not found is given as `unknownId`.
 */
export async function findNamelessTemplates(total: number, countNameless: CountNameless): Promise<readonly string[]> {
  const ids: string[] = [];
  let requestsLeft = mostRequests;

  const count = async (pattern: string): Promise<number> => {
    const answer = requestsLeft-- > 0 ? await countNameless(pattern) : null;
    if (answer === null) requestsLeft = 0;
    return answer ?? 0;
  };

  /** `wanted` IDs begin with the prefix, and go on with a character in the range. */
  const search = async (prefix: string, low: number, high: number, wanted: number): Promise<void> => {
    if (wanted <= 0 || requestsLeft <= 0) return;

    if (low === high) {
      const longer = prefix + String.fromCodePoint(low);
      const exact = await count(longer);
      if (exact > 0) ids.push(longer);
      return search(longer, codePoints.lowest, codePoints.highest, wanted - exact);
    }

    const isMixed = low <= codePoints.highestAscii && high > codePoints.highestAscii;
    const middle = isMixed ? codePoints.highestAscii : Math.floor((low + high) / 2);
    const lower = await count(`${prefix}[\\${String.fromCodePoint(low)}-\\${String.fromCodePoint(middle)}]*`);
    await search(prefix, low, middle, lower);
    await search(prefix, middle + 1, high, wanted - lower);
  };

  await search('', codePoints.lowest, codePoints.highest, total);
  return Array.from({ length: total }, (_, index) => ids[index] ?? unknownId);
}
