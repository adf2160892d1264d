import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { readScenario } from './scenario-file.ts';

function errorOf(action: unknown, files: Record<string, string> = {}): string | null {
  const steps = [{ title: 'x', text: 'y', do: [action] }];
  const lesson = { title: 'T', description: 'D', about: '1s', topic: 't', needs: { members: 1 }, files, steps };
  const read = readScenario('mine', stringify(lesson));
  return read.ok ? null : read.error;
}
const running = (run: string) => ({ run, on: '{first}' });

test.each([
  'sh -c id',
  'kapacitord -config a.conf',
  'kapacitor backup copy.db',
  'kapacitor list tasks; id',
  'kapacitor list tasks -url http://example.com',
  'kapacitor -url http://example.com list tasks',
  'kapacitor show -url',
  'kapacitorctl member add example.com:9091',
  'kapacitorctl member add 127.0.0.1:9091',
  'kapacitorctl member add kapacitor-2.example.com:9091',
  'kapacitor define a -tick /etc/a.tick',
  'kapacitor define a -tick ../a.tick',
  String.raw`kapacitor define a -tick C:\a.tick`,
])('a lesson that runs %s is refused when it is opened', (line) => {
  expect(errorOf(running(line))).toMatch(/^scenario mine, line \d+: .* is not a command that a lesson may run/);
});

test('a command may read only a file that is in the lesson', () => {
  const define = running('kapacitor define a -tick a.tick');
  expect(errorOf(define)).toContain('a.tick is not among the lesson\'s "files"');
  expect(errorOf(define, { 'a.tick': "// not .exec('x')\nstream|from()|alert().topic('t')" })).toBeNull();
  expect(errorOf({ heal: 'all' }, { '../a.tick': '' })).toContain('must be a plain name');
});

test.each([
  ["stream|from()|alert().exec('id')", '.exec'],
  ["stream|from()|alert(). // hidden\n post('http://example.com')", '.post'],
  ["stream|from().where(lambda: \"a\" =~ /'/)|alert().log('/tmp/a')", '.log'],
  ["stream|from()|httpPost('http://example.com')", '|httpPost'],
  ["stream|from()|sideload().source('file:///etc')", '|sideload'],
  ['stream|from()@mine()', '@mine'],
  ["batch|query('SELECT * INTO a FROM b')", '|query'],
])('the script %s is refused', (script, name) => {
  expect(errorOf({ heal: 'all' }, { 'a.tick': script })).toContain(`"a.tick" uses ${name},`);
});

test.each([
  ['post', { url: '{inbox}/pager' }, true],
  ['post', { url: 'http://example.com' }, false],
  ['post', { url: '{inbox}@example.com' }, false],
  ['post', { url: '{inbox}/a', endpoint: 'mine' }, false],
  ['exec', { prog: 'id' }, false],
])('a %s handler with %j is allowed: %s', (kind, options, isAllowed) => {
  const files = { 'h.yaml': stringify({ topic: 't', id: 'h', kind, options }) };
  expect(errorOf({ heal: 'all' }, files) === null).toBe(isAllowed);
});

test.each([
  [{ 'cluster.gossip-members': 2 }, null],
  [{ 'alert.delay-per-member': 'soon' }, expect.stringContaining('must be a duration')],
  [{ 'alert.redirect-to': '' }, expect.stringContaining('a lesson may not set this option')],
  [{ 'smtp.host': 'example.com' }, expect.stringContaining('a lesson may not set this option')],
  [{ 'load.dir': '/etc' }, expect.stringContaining('a lesson may not set this option')],
])('setting %j', (set, error) => expect(errorOf({ set })).toEqual(error));
