import { expect, test } from 'vitest';
import { differingParts, hasOtherRecipient, variableChanges } from './handler-differences.ts';

const request = (body: string, team = 'a') => ({
  body,
  headers: [
    ['X-Team', team],
    ['Content-Length', String(body.length)],
  ],
});

test.each([
  [request('{"key":"a","in":{"n":[1,2]}}'), ''],
  [request('{"key":"secret","in":{"n":[1,3]}}'), 'key, in.n.1'],
  [request('{"in":{"n":[1,2]}}', 'b'), 'key, the header X-Team'],
  [request('{"a":1,"b":1,"c":1}'), 'a, b, c, key, in.n.0 and 1 more'],
  [request('key=secret'), 'the body'],
])('names the parts of a request that differ: %#', (after, parts) => {
  expect(differingParts(request('{"key":"a","in":{"n":[1,2]}}'), after)).toBe(parts);
});

test.each([
  ['${KEY}', '${KYE}', '${KYE}, not from ${KEY}'],
  ['${KEY}', 'secret', 'a value in its file, not from ${KEY}'],
  ['secret', '${KEY}', '${KEY}, not from a value in its file'],
  ['${KEY}', 'Bearer ${KEY}', null],
  ['secret', 'other', null],
])('says where an option comes from if %s becomes %s', (before, after, text) => {
  const handlers = (key: string) => [{ topic: 'db', id: 'pager', kind: 'post', options: { headers: { key } } }];
  expect(variableChanges(handlers(before), handlers(after))).toEqual(
    text === null ? [] : [`In the handler db/pager, headers.key now comes from ${text}.`],
  );
});

test.for([
  ['{"routing_key":"b","summary":"x"}', [], true],
  ['{"summary":"x"}', [], true],
  ['{"routing_key":"a","summary":"x","responders":[{"name":"db"}]}', [], true],
  ['{"routing_key":"a","summary":"x"}', [['To', 'db@example.com']], true],
  ['{"routing_key":"a","summary":"y","details":{"channel":"7"}}', [], false],
] as const)('the request %s with the headers %j has another recipient: %s', ([body, headers, wanted]) => {
  const before = { headers: [], body: '{"routing_key":"a","summary":"x"}' };
  expect(hasOtherRecipient(before, { headers, body })).toBe(wanted);
});
