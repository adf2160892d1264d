/** Puts a handler's `match` into words, but only if it has a known form. This module has no side effects. */

export type MatchWords =
  | { readonly kind: 'words' | 'code'; readonly text: string }
  | { readonly kind: 'rule'; readonly task: string };

const knownMatches: ReadonlyMap<string, string> = new Map([
  ['', 'All'],
  ['changed()', 'Changes of level'],
  ['changed()==TRUE', 'Changes of level'],
  ['level()==CRITICAL', 'Critical ones'],
  ['level()>=CRITICAL', 'Critical ones'],
  ['level()>WARNING', 'Critical ones'],
  ['level()==WARNING', 'Warnings'],
  ['level()>=WARNING', 'Warnings and critical ones'],
  ['level()>INFO', 'Warnings and critical ones'],
  ['level()==OK', 'Recoveries'],
]);

export function matchWords(match: string): MatchWords {
  const code = match.trim();

  const [, task] = /^taskName\(\)\s*==\s*'([^'\\]+)'$/.exec(code) ?? [];
  if (task !== undefined) return { kind: 'rule', task };

  const words = knownMatches.get(code.replaceAll(/\s/g, ''));
  return words === undefined ? { kind: 'code', text: code } : { kind: 'words', text: words };
}
