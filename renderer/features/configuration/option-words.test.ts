import { describe, expect, test } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { optionAt } from '../../../member/config/schema.ts';
import { allowedText, fixFor, sourceNotes } from './option-words.ts';

const field = (path: string) => present(optionAt(path), path).field;

test('the allowed values come from the checks of the member', () => {
  expect(
    ['alert.redundancy', 'alert.delay-per-member', 'influxdb.0.subscription-mode', 'http.log-enabled'].map((path) =>
      allowedText(field(path)),
    ),
  ).toEqual([
    'a whole number, 0 or more',
    'a duration such as "10s" or "1m30s", longer than 0s',
    'one of "auto", "cluster", "server"',
    'true or false',
  ]);
});

test.each([
  ['alert.delay-per-member', '"2"', '"2s"'],
  ['alert.delay-per-member', '10', '"10s"'],
  ['alert.redundancy', '"3"', '3'],
  ['http.log-enabled', '"False"', 'false'],
  ['smtp.to', '"a@b.c"', '["a@b.c"]'],
  ['alert.delay-per-member', '"soon"', null],
])('%s = %s probably means %s', (path, written, meant) => {
  expect(fixFor(field(path), written)).toBe(meant);
});

describe('the notes at the end of lines', () => {
  test('name the source of each value', () => {
    const running =
      'hostname = "a"\n[alert]\nredundancy = 2\npersist-topics = true\n[smtp]\nport = 25\nhost = "mail"\n';
    const file = (text: string) => ({ text, source: 'file' as const });
    const values = {
      hostname: file('"a"'),
      'alert.redundancy': { text: '3', source: 'environment' as const },
      'alert.persist-topics': file('true'),
      'smtp.port': { text: '2525', source: 'override' as const },
      'smtp.host': file('"mail"'),
    };
    const notes = sourceNotes(running.replace('"mail"', '"post"'), {
      file: running,
      running,
      values,
      locked: ['hostname'],
    });
    expect([...notes].map(([line, { text }]) => `${line} ${text}`)).toEqual([
      '1 set by the lab',
      '3 KAPACITOR_ALERT_REDUNDANCY',
      '4 default',
      '6 changed to 2525',
      '7 edited',
    ]);
  });
});
