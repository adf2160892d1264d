/**
 * A match as it is stored and sent to other members. Earlier versions drop the fields that they don't know, so they
 * would silence too much, and pass the shortened record on. Therefore the lists of tags travel as the value of one tag
 * that no alert has. Such a member keeps the record whole, and silences nothing with it.
 */
import { list, record, shape, text } from '../../base/values/shape.ts';
import type { Match, Matched } from './matching.ts';

export type PackedMatch = Matched;

/** Earlier versions show this name in their lists. */
export const listsTag = '(needs a newer version)';

const lists = shape({ 'tags-in': record(list(text)), 'tags-not-in': record(list(text)) });

export function packMatch({ 'tags-in': among = {}, 'tags-not-in': except = {}, ...plain }: Match): PackedMatch {
  if (Object.keys(among).length + Object.keys(except).length === 0) return plain;
  return { ...plain, tags: { ...plain.tags, [listsTag]: JSON.stringify({ 'tags-in': among, 'tags-not-in': except }) } };
}

/** Anybody could give an earlier version this tag. If its value isn't ours, it remains an ordinary tag. */
export function unpackMatch(match: PackedMatch): Match {
  const { [listsTag]: packed, ...tags } = match.tags;
  const value = packed === undefined ? undefined : parsed(packed);
  if (lists(value, '') !== null) return match;

  // The check above guarantees the type.
  const { 'tags-in': among, 'tags-not-in': except } = value as Match;
  return { ...match, tags, 'tags-in': among, 'tags-not-in': except };
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
