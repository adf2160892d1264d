/** Words the errors of a schema for somebody who writes YAML. Each message follows the name of its key. */
import type { z } from 'zod';
import { ownOf } from '../../../member/base/own-members.ts';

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
  return limit === 1
    ? 'must not be empty'
    : `must have ${side} ${limit} ${origin === 'string' ? 'characters' : 'items'}`;
}

export function issueText({ path, message }: Pick<z.core.$ZodIssue, 'path' | 'message'>): string {
  const key = path.findLast((step) => typeof step === 'string');
  if (message.startsWith('"')) return message;
  if (key === undefined) return `the file ${message}`;
  return `${key === path.at(-1) ? '' : 'this item of '}"${key}" ${message}`;
}
