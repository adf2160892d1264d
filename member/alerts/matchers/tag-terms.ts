/**
 * Converts between the tags of a `Match` and the terms that people type in the command and in the app: `host=a` and
 * `host!=a`. Several terms for one tag become a list.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Match, TagLists } from './matching.ts';

type TagMatch = Pick<Match, 'tags' | 'tags-in' | 'tags-not-in'>;

export type TagTerm = readonly [name: string, operator: '=' | '!=', value: string];

/** The error is the first term that is invalid. Lists are left out unless needed, because earlier versions refuse them. */
export function readTagTerms(terms: readonly string[]): Result<TagMatch, string> {
  const wanted = new Map<string, string[]>();
  const unwanted = new Map<string, string[]>();
  for (const term of terms) {
    const [, left = '', not, right = ''] = /^([^=]*?)(!?)=(.*)$/s.exec(term) ?? [];
    const name = left.trim();
    const into = not === '!' ? unwanted : wanted;
    if (name === '') return err(term);

    into.set(name, [...new Set([...(into.get(name) ?? []), right.trim()])]);
  }

  const several = [...wanted].filter(([, values]) => values.length > 1);
  const single = [...wanted].flatMap(([name, [value = '', ...more]]) => (more.length > 0 ? [] : [[name, value]]));
  return ok({
    tags: Object.fromEntries(single),
    ...(several.length > 0 && { 'tags-in': Object.fromEntries(several) }),
    ...(unwanted.size > 0 && { 'tags-not-in': Object.fromEntries(unwanted) }),
  });
}

export function tagTermsOf(match: Partial<TagMatch>): readonly TagTerm[] {
  const termsOf = (operator: TagTerm[1], lists: TagLists = {}): readonly TagTerm[] =>
    Object.entries(lists).flatMap(([name, values]) => values.map((value) => [name, operator, value] as const));
  return [
    ...Object.entries(match.tags ?? {}).map(([name, value]) => [name, '=', value] as const),
    ...termsOf('=', match['tags-in']),
    ...termsOf('!=', match['tags-not-in']),
  ];
}
