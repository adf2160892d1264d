import { expect, test } from 'vitest';
import { ruleId } from '../../../../electron/contract/shipped-rules.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { literalRows, withLiterals, withTyped } from './literal-vars.ts';
import { thresholdVar, varSections } from './var-sections.ts';

const script = `// Größe
var crit = 92 // in percent
var low=-1.50
var by = ['host', *]
var only = lambda: ("cpu" == 'all') AND isPresent("v")
var name = 'a'
var text = name + '!'
var out = 'alerts'
var data = stream|from().measurement(name).groupBy(by).where(only)
data|alert().crit(lambda: "v" > crit OR "v" < low).message(text)|influxDBOut().measurement(out)
`;
const typed = (name, text) => withTyped(script, script, name, text);

test.for(ruleId.options)('%s has a valid field with help for each of its vars', (rule) => {
  const shipped = shippedScript(rule);
  const rows = literalRows(shipped, {}).filter(({ name }) => !name.startsWith('alerts'));

  expect(rows.map(({ name }) => name)).toEqual(shipped.match(/(?<=^var )(?!alerts)\w+/gm));
  expect(rows.filter(({ error, isMissing, description }) => error !== null || isMissing || description === '')).toEqual(
    [],
  );
  expect(withLiterals(shipped, rows)).toBe(shipped);
});

test.for([
  ['crit', '90', 'var crit = 92 ', 'var crit = 90 '],
  ['low', '3', 'low=-1.50', 'low=3.0'],
  ['by', 'dc, rack', "['host', *]", "['dc', 'rack']"],
  ['only', '"v" > 1', `("cpu" == 'all') AND isPresent("v")`, '"v" > 1'],
  ['name', "it's", "name = 'a'", String.raw`name = 'it\'s'`],
])('typing into %s replaces only its literal, and keeps its type', ([name, text, before, after]) => {
  expect(typed(name, text)).toBe(script.replace(before, after));
});

test.for([
  ['crit', '90.5'],
  ['crit', ''],
  ['only', '"v" >'],
  ['only', 'TRUE\nvar other = 1'],
])('%s keeps its value while its field has %j', ([name, text]) => {
  expect(typed(name, text)).toBe(script);
});

test('the saved value comes back as it was written', () => {
  expect(withTyped(typed('low', '3'), script, 'low', '-1.5')).toBe(script);
});

test('a var belongs to the section of the call that uses it', () => {
  expect(Object.fromEntries(varSections(script))).toEqual({
    name: 'Data',
    by: 'Data',
    only: 'Data',
    crit: 'Thresholds and times',
    low: 'Thresholds and times',
    text: 'Alert',
  });
});

test('a threshold can be dragged only if one var has its value', () => {
  const varOf = (value) =>
    thresholdVar(literalRows(script, {}), script, { level: 'CRITICAL', value, isAbove: true })?.name;
  expect([varOf(92), varOf(-1.5), varOf(7)]).toEqual(['crit', 'low', undefined]);
});

test.for([
  ['// CPU alert\nvar warn = 20.0\nvar crit = 10.0', ['', '']],
  ['// Warns\nvar warn = 20.0\n// Pages\nvar crit = 10.0', ['Warns', 'Pages']],
  ['// CPU alert\n\n// Warns\nvar warn = 20.0\nvar crit = 10.0', ['Warns', '']],
])('the header of a script describes no var: %j', ([text, descriptions]) => {
  const described = Object.fromEntries(literalRows(text, {}).map(({ name, description }) => [name, description]));
  expect([described.warn, described.crit]).toEqual(descriptions);
});
