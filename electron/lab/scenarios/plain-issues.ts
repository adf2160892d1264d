/** Words the errors of a schema for somebody who writes YAML. Each message follows the name of its key. */
import type { z } from 'zod';
import { ownOf } from '../../../member/base/values/own-members.ts';

const kinds = {
  string: "text; put it in quotes if it begins with a brace, as in '{first}'",
  number: 'a number',
  int: 'a whole number',
  array: 'a list',
  tuple: 'a list',
  object: 'a set of keys and values',
};

export const plainIssues: z.core.ParseContext<z.core.$ZodIssue> = {
  error(issue) {
    if (issue.input === undefined) return 'is missing';
    if (issue.code === 'invalid_type') return `must be ${ownOf(kinds, issue.expected) ?? issue.expected}`;
    if (issue.code === 'invalid_value') return `must be one of ${issue.values.map(String).join(', ')}`;
    if (issue.code === 'unrecognized_keys') return `has no key ${issue.keys.join(' or ')}`;
    if (issue.code === 'too_big') return limitText('at most', issue.maximum, issue.origin);
    if (issue.code === 'too_small') return limitText('at least', issue.minimum, issue.origin);
    return 'has a form that is not allowed here';
  },
};

function limitText(side: string, limit: number | bigint, origin: string): string {
  if (origin === 'number') return `must be ${side} ${limit}`;
  if (limit === 1) return 'must not be empty';

  const unit = origin === 'string' ? 'characters' : 'items';
  return `must have ${side} ${limit} ${unit}`;
}

/** Puts the name of the nearest key before the message. */
export function issueText({ path, message }: Pick<z.core.$ZodIssue, 'path' | 'message'>): string {
  const beginsWithItsValue = message.startsWith('"');
  if (beginsWithItsValue) return message;

  const key = path.findLast((step) => typeof step === 'string');
  if (key === undefined) return `the file ${message}`;

  const isInList = key !== path.at(-1);
  return isInList ? `this item of "${key}" ${message}` : `"${key}" ${message}`;
}
