import { expect, test } from 'vitest';
import { matchFor } from './silence-draft.ts';
import { commandWords } from '../../../../electron/contract/silence-command.ts';
import { formOf, requestOf } from './silence-request.ts';

const empty = formOf({}, 'Europe/Berlin');

test('needs a matcher and a reason', () => {
  expect(Object.keys(requestOf(empty, 'ops').error)).toEqual(['match', 'reason']);
  expect(requestOf({ ...empty, tags: 'fra1', reason: 'x' }, 'ops').error).toHaveProperty('tags');
});

test('shows the command that makes the same silence', () => {
  const form = { ...empty, id: 'disk:db-*', tags: 'dc = fra1, role=db', reason: 'Moving' };
  const words = (part: object) => commandWords(requestOf({ ...form, ...part }, 'ops').value).join(' ');
  expect(words({})).toBe('silence add -id disk:db-* -tag dc=fra1 -tag role=db -for 2h -reason Moving');
  expect(words({ isWeekly: true, tags: '' })).toBe(
    'silence add -id disk:db-* -weekly sun 02:00-06:00 -zone Europe/Berlin -reason Moving',
  );
});

test('keeps repeated and excluded tags through an edit', () => {
  const tags = 'host=a, host=b, dc!=fra1';
  const request = requestOf({ ...empty, tags, reason: 'x' }, 'ops').value;
  expect(request.match).toMatchObject({ 'tags-in': { host: ['a', 'b'] }, 'tags-not-in': { dc: ['fra1'] } });
  expect(commandWords(request).join(' ')).toContain('-tag host=a -tag host=b -tag dc!=fra1');
  expect(formOf(request, 'UTC').tags).toBe(tags);
});

test('fills in what several alerts have in common', () => {
  const alert = (id: string) => ({ topic: 'disks', id, task: 'disk' });
  expect(matchFor([alert('disk:db-01')])).toEqual({ topic: 'disks', id: 'disk:db-01', task: '', tags: {} });
  expect(matchFor([alert('disk:db-01'), alert('disk:db-12')])).toEqual({
    topic: 'disks',
    id: 'disk:db-*',
    task: 'disk',
    tags: {},
  });
});
