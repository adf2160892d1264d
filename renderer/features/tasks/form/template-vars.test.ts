import { expect, test } from 'vitest';
import { templateRows, varsToSend } from './template-vars.ts';

const template = {
  script: `// Measurement to watch
var measurement string
var groups = [*]
var period = 10s
var warn = 20.0
var crit float
var filter = lambda: TRUE

stream
    |from()
`,
  // Sorted by name, as the API sends them.
  vars: {
    crit: { type: 'float', value: null, description: '' },
    filter: { type: 'lambda', value: 'TRUE', description: '' },
    groups: { type: 'list', value: [{ type: 'star', value: { typeOf: 'star' } }], description: '' },
    measurement: { type: 'string', value: null, description: 'Measurement to watch' },
    period: { type: 'duration', value: 10_000_000_000, description: '' },
    warn: { type: 'float', value: 20, description: '' },
  },
};

test('one row per variable in the order of the script, with its default', () => {
  expect(templateRows(template, {}).map(({ name, text, line, isMissing }) => [name, text, line, isMissing])).toEqual([
    ['measurement', '', 2, true],
    ['groups', '*', 3, false],
    ['period', '10s', 4, false],
    ['warn', '20.0', 5, false],
    ['crit', '', 6, true],
    ['filter', 'TRUE', 7, false],
  ]);
});

test('sends only what differs from the default, in the form of the API', () => {
  const typed = {
    measurement: 'cpu',
    groups: 'host, region',
    period: '1m',
    warn: '20.0',
    crit: '10',
    filter: '"a" > 1',
  };
  const values = templateRows(template, typed).map(({ name, value }) => [name, value?.value ?? null]);
  expect(Object.fromEntries(values)).toEqual({
    measurement: 'cpu',
    groups: [
      { type: 'string', value: 'host' },
      { type: 'string', value: 'region' },
    ],
    period: '1m',
    warn: null,
    crit: 10,
    filter: '"a" > 1',
  });
});

test('says what is wrong with a value', () => {
  const errors = templateRows(template, { period: 'soon', crit: 'x', filter: '"a" >' }).map(({ error }) => error);
  expect(errors).toEqual([
    null,
    null,
    'Enter a duration, such as 10s or 5m.',
    null,
    'Enter a number, such as 10.0.',
    expect.stringMatching(/^parser: /),
  ]);
});

test('sends a default when all variables of an existing task are reset', () => {
  const vars = { crit: { type: 'float', value: 10, description: '' } };
  const rows = templateRows({ script: 'var crit = 10.0', vars }, {});
  expect([varsToSend(rows, false), varsToSend(rows, true)]).toEqual([{}, vars]);
});
