/** Refuses a new silence whose match could mean something else than its author thinks. */
import { pattern, type Match, type Matched } from '../../alerts/matchers/matching.ts';
import { listsTag } from '../../alerts/matchers/packed-match.ts';
import { tagTermsOf, type TagTerm } from '../../alerts/matchers/tag-terms.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { findOddSyntax } from '../../base/alerts/pattern-syntax.ts';

/** `firing` proves that an odd character is meant literally. It is called only for such a character. */
export function matchProblem(match: Match, firing: () => readonly Matched[]): string | undefined {
  const terms = tagTermsOf(match);
  if (match.topic + match.id + match.task === '' && terms.length === 0)
    return 'give a topic, an id, a task or tags; the id "*" matches every alert';
  const literalProblem = (what: string, value: string, read: (alert: Matched) => string): string | undefined => {
    // The default ID of an alert has commas between its tags.
    const odd = findOddSyntax(value, what === 'id' && value.includes('='));
    if (odd === undefined || firing().map(read).some(pattern(value))) return undefined;
    const several = what.startsWith('tag ') ? 'repeat the tag' : 'add one silence for each';
    return (
      `the ${what} ${JSON.stringify(value)} would be taken literally, and no firing alert has it. Only * is special. ` +
      `For several values, ${several}. If ${JSON.stringify(odd)} is part of the value, write * in its place`
    );
  };
  return [
    ...(['topic', 'id', 'task'] as const).map((field) => literalProblem(field, match[field], (alert) => alert[field])),
    ...Object.entries({ ...match['tags-in'], ...match['tags-not-in'] }).map(([name]) => listProblem(match, name)),
    ...terms.map((term) => termProblem(term, match)),
    ...terms.map(([name, , value]) => literalProblem(`tag ${name}`, value, ({ tags }) => ownOf(tags, name) ?? '')),
  ].find((problem) => problem !== undefined);
}

function listProblem({ tags, 'tags-in': among = {}, 'tags-not-in': except = {} }: Match, name: string) {
  if (ownOf(among, name)?.length === 0 || ownOf(except, name)?.length === 0)
    return `the list for the tag ${name} is empty; give at least one value`;
  return Object.hasOwn(tags, name) && Object.hasOwn(among, name)
    ? `the tag ${name} is in both tags and tags-in; put all its values into tags-in`
    : undefined;
}

function termProblem([name, operator, value]: TagTerm, match: Match): string | undefined {
  if (name.endsWith('!'))
    return `${JSON.stringify(name)} would be the name of a tag; for != use tags-not-in, or a newer client`;
  if (name === '' || name === listsTag || name !== name.trim() || /[*,]|[<>~]$/.test(name))
    return `${JSON.stringify(name)} is not the name of one tag; write it in full, followed by = or !=`;
  if (value === '') return `the tag ${name} has no value; ${name}=* matches every alert that has this tag`;
  if (operator === '!=')
    return /^\*+$/.test(value) ? `${name}!=* matches nothing, because != needs an alert that has this tag` : undefined;
  const excluded = ownOf(match['tags-not-in'] ?? {}, name)?.find((other) => pattern(other)(value));
  return excluded === undefined ? undefined : `${name}=${value} matches nothing, because of ${name}!=${excluded}`;
}
