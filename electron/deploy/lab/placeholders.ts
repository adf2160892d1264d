/**
 * Finds the places where `withoutSecrets` removed a secret from a lab's definitions, so that incomplete definitions are
 * never rolled out. This module has no side effects.
 */
import { placeholder } from '../../../member/base/secrets/find-secrets.ts';
import { asSent, textsIn, type Definition } from '../definition.ts';

/** It ends at a nested URL, so that each part of a text is scanned once. */
const urlStart = String.raw`https?://(?:(?!https?://)[^\s'"])*`;

const headerStart = String.raw`authorization: *\w+ +|(?:\bx-[\w-]{1,64}|cookie|authorization): ?`;

/**
 * Matches `removed`, the placeholder for a removed secret, but only in places where a secret could appear. Elsewhere,
 * such as in a sentence or a comparison, it is just an ordinary word.
 */
const placeholders = new RegExp(
  String.raw`^${placeholder}$|'(?<![=!]=\s*')${placeholder}'|(?:=|bearer |${headerStart}|"\s*:\s*"|${urlStart})\b${placeholder}\b`,
  'gi',
);
const urls = /\w:\/\/([^\s'"\\/]*@)?([^\s'"\\/?#]+)/gi;

function matchesIn(value: unknown, pattern: RegExp): readonly RegExpExecArray[] {
  return textsIn(value).flatMap((text) => [...text.matchAll(pattern)]);
}

/**
 * Returns the host of each URL in these definitions that contains `user:password@`. Copying definitions into a lab
 * removes these credentials without leaving a placeholder.
 */
export function hostsWithLogin(definitions: readonly Definition[]): readonly string[] {
  const hosts = new Set<string>();
  for (const [, login, host = ''] of matchesIn(definitions, urls)) {
    if (login !== undefined) hosts.add(host);
  }

  return [...hosts];
}

/**
 * Returns a message if `after` is missing a secret, otherwise null. Ignores secrets that are also missing from the
 * member's current version (`before`).
 */
export function missingSecret(
  before: Definition | null,
  after: Definition | null,
  hosts: readonly string[],
): string | null {
  const had = asSent(before);
  const wanted = asSent(after);
  const advice = 'Enter it in the lab, or make this change in the cluster.';
  if (matchesIn(wanted, placeholders).length > matchesIn(had, placeholders).length)
    return `It has the placeholder "${placeholder}" instead of a secret that was not copied. ${advice}`;

  const host = hostLackingLogin(had, wanted, hosts);
  return host === undefined ? null : `Its URL for ${host} lacks the login, which was not copied. ${advice}`;
}

/** The first of these hosts for which `wanted` has more URLs without a login than `had`. */
export function hostLackingLogin(
  had: Definition | null,
  wanted: Definition | null,
  hosts: readonly string[],
): string | undefined {
  return hosts.find((host) => countUrlsWithoutLogin(wanted, host) > countUrlsWithoutLogin(had, host));
}

function countUrlsWithoutLogin(definition: Definition | null, host: string): number {
  const matches = matchesIn(asSent(definition), urls);
  return matches.filter(([, login, name]) => login === undefined && name === host).length;
}
