/**
 * Links that open a lab or a connection in the desktop app, such as
 * `kapacitor-lab://open/triangle-mon?at=1798000000000&screen=alerts`. Any web page or email can contain such a link.
 * For safety, a link can only select what to show, and all its parts are validated.
 */
import { z } from 'zod';
import { err, ok, type Result } from '../../member/base/errors/result.ts';

export const linkScheme = 'kapacitor-lab:';
const longestLink = 2_048;

/** Schema for a name in a link, which is later matched against known names. Control characters are not allowed. */
const name = (limit: number) =>
  z
    .string()
    .min(1)
    .max(limit)
    .regex(/^\P{Cc}+$/u);

const place = z.strictObject({
  /** The name of a lab or of a connection. */
  cluster: name(64),
  /** The moment to show, in wall-clock milliseconds. Null for the present. */
  at: z.number().int().min(0).max(8.64e15).nullable(),
  screen: name(32).nullable(),
  alert: name(512).nullable(),
  member: name(128).nullable(),
});

/** The destination of a link or notification. */
export type Place = z.infer<typeof place>;

const empty = { at: null, screen: null, alert: null, member: null };
const form = /^kapacitor-lab:\/\/open\/([^/?#]+)\/?(?:\?([^#]*))?$/;

export function appLink({ cluster, ...rest }: Place): string {
  const query = Object.entries(rest)
    .flatMap(([key, value]) => (value === null ? [] : [`${key}=${encodeURIComponent(value)}`]))
    .join('&');
  return `${linkScheme}//open/${encodeURIComponent(cluster)}${query === '' ? '' : `?${query}`}`;
}

/** Parses a link. Error messages explain the problem but never quote the link, because it is untrusted input. */
export function readAppLink(text: string): Result<Place, string> {
  const [, cluster, query = ''] = (text.length <= longestLink && form.exec(text)) || [];
  if (cluster === undefined) return err('The link must begin with kapacitor-lab://open/ and a name.');
  const pairs = query.split('&').filter((pair) => pair !== '');
  const read = place.safeParse({
    ...empty,
    ...Object.fromEntries(pairs.map((pair) => valueOf(pair.split('=')))),
    cluster: decoded(cluster),
  });
  if (read.success) return ok(read.data);
  const [issue] = read.error.issues;
  return err(`The "${issue?.path.join('.') || 'query'}" part of the link is not valid.`);
}

function valueOf([key = '', ...value]: readonly string[]): readonly [string, unknown] {
  const text = decoded(value.join('='));
  return [key, key === 'at' && /^\d+$/.test(text ?? '') ? Number(text) : text];
}

/** Null if the text is not encoded correctly. */
function decoded(text: string): string | null {
  try {
    return decodeURIComponent(text);
  } catch {
    return null;
  }
}

/**
 * The link to this app among the command-line arguments, or null. When the user opens such a link, the OS passes it as
 * an argument.
 */
export function linkAsked(words: readonly string[]): string | null {
  return words.find((word) => word.startsWith(linkScheme)) ?? null;
}
