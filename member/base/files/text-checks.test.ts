import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { lookAlikeWarnings, nestingProblem, parseJson, parseYamlWith } from './text-checks.ts';

test.each([
  ['yaml', 'a:\n\u00A0 b: 1', 'line 2: there is a no-break space (U+00A0) outside quotes'],
  ['yaml', "a: it's\nb: c\u00A0d", 'line 2: there is a no-break space'],
  ['yaml', 'a: |\n  x\nb: ‘#ops’', 'line 3: there is a curly quote (U+2018)'],
  ['yaml', '```yaml\na: 1\n```', 'line 1: there is a Markdown code fence outside quotes'],
  ['toml', '# it’s\na = “b”', 'line 2: there is a curly quote (U+201C)'],
  ['tick', "// it's\nstream\n\u200B|from()", 'line 3: there is an invisible character (U+200B)'],
  ['json', '{\n"a":\u00A01}', 'line 2: there is a no-break space'],
] as const)('names the line of a look-alike character in %s: %j', (syntax, text, warning) => {
  expect(lookAlikeWarnings(text, syntax)).toEqual([expect.stringContaining(warning)]);
});

test.each([
  ['yaml', "a: 'b''\u00A0'\nc: \"\\\"\u00A0\" # \u00A0\nd: It’s “fine”\ne: |\n  f: “g”\u00A0\n\n  \u00A0\n"],
  ['toml', 'a = \'\u00A0\' # \u00A0\nb = """\n“c”\n"""'],
  ['tick', "var a = '\\'\u00A0' // “b”\nvar c = '''\n'\u00A0'''\nvar d = lambda: \"e\" =~ /\u00A0/"],
  ['json', '{"a": "\\"\u00A0“b”"}'],
] as const)('says nothing about strings and comments in %s', (syntax, text) => {
  expect(lookAlikeWarnings(text, syntax)).toEqual([]);
});

test.each([
  ['brackets', '['.repeat(100_000)],
  ['lists on one line', '- '.repeat(100_000)],
  ['keys on one line', 'a: '.repeat(100_000)],
  ['indentation', Array.from({ length: 1_000 }, (_, depth) => `${' '.repeat(depth)}a:`).join('\n')],
  ['an alias that refers to itself', 'a: &a [*a, *a]'],
])('refuses YAML that is nested too deeply with %s', (_, text) => {
  expect(parseYamlWith(parse, text)).toEqual({ ok: false, error: expect.stringContaining('limit of 200 levels') });
});

test('a long document is not a deep one', () => {
  const items = "- a: [1, {b: '[['}]\n  c: |\n    [[\n  d:\n    - e # [\n".repeat(1_000);
  expect(nestingProblem(items, 'yaml')).toBeUndefined();
  const objects = Array.from({ length: 1_000 }, () => ({ a: '[' }));
  expect(nestingProblem(JSON.stringify(objects, null, 1), 'yaml')).toBeUndefined();
});

test.each([
  ['{\n"password": "x",\n}', 'line 2: not valid JSON, which allows no comments, single quotes or trailing commas'],
  ['{\n"a": "//"\n"b": 1}', 'line 3: not valid JSON'],
  ['', 'not valid JSON: the file is empty'],
  ['['.repeat(201), 'line 1: the document is nested deeper than the limit of 200 levels'],
])('explains invalid JSON without quoting it (%#)', (text, error) => {
  expect(parseJson(text)).toEqual({ ok: false, error });
});
