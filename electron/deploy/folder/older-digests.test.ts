import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { digestText } from '../../../member/api/hidden.ts';
import { groupDefinitions } from '../definition.ts';
import { resolveDigests } from './digests.ts';
import { projectChanges } from './project-changes.ts';

const digest = (text) => digestText(createHash('sha256').update(text).digest('hex'), false);
const handler = (url, jwt) => ({
  id: 'h',
  topic: 't',
  kind: 'post',
  match: '',
  options: { url, headers: { 'X-JWT': jwt } },
});
const template = (...lines) => ({ id: 'rule', type: 'stream', script: ['stream', ...lines, ''].join('\n') });

/** What a member of 0.11.0 shows. It leaves the header's key in, and takes the long word for one. */
const held = [
  handler(digest('http://pager/removed'), digest('hush')),
  template(`// ${digest(".header('X-JWT', 'hush')")}`, `// ${digest(".topic('a')")}`),
];

function changedIds(jwt, { url = 'http://pager/alertnotifications', topic = 'a', hasOlderDigests = true } = {}) {
  const files = [handler(url, jwt), template(`.header('X-JWT', '${jwt}')`, `.topic('${topic}')`)];
  const member = { name: 'm1', api: { shown: 'http://m1:9092' }, before: groupDefinitions(held) };
  const source = { entries: files.map((authored) => ({ authored })), hasOlderDigests };
  const { entries, members } = resolveDigests(source, [member]);
  return projectChanges(entries, members, { version: 2, isBlind: true })
    .map(({ id }) => id)
    .sort();
}

test.for(['__kept_secret__', 'hush'])("a file with %s is like the older member's definition", (jwt) => {
  expect(changedIds(jwt)).toEqual([]);
});

test('a change beside a marked text still shows', () => {
  expect(changedIds('__kept_secret__', { url: 'http://other/alertnotifications', topic: 'b' })).toEqual(['h', 'rule']);
});

test("today's members get no such allowance", () => {
  expect(changedIds('__kept_secret__', { hasOlderDigests: false })).toEqual(['h', 'rule']);
});
