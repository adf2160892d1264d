import { expect, test } from 'vitest';
import { amend, configSection, unused } from './amend.ts';

const element = (section, options) => ({ link: { href: `/kapacitor/v1/config/${section}/a` }, options });
const get = (json) => ({ steps: [{ method: 'GET', expect: { status: 200, json } }] });

const amended = (api, difference) => amend('api', api, [difference]);

test('adds a new option wherever an answer shows its section, and leaves the recordings unchanged', () => {
  const recordings = (options) => ({
    one: get(element('influxdb', options)),
    all: get({ sections: { influxdb: { elements: [element('influxdb', options)] }, smtp: element('smtp', {}) } }),
  });
  const recorded = recordings({ name: 'a' });
  expect(amended(recorded, { where: configSection('influxdb'), field: 'options.token', value: false })).toEqual(
    recordings({ name: 'a', token: false }),
  );
  expect(recorded).toEqual(recordings({ name: 'a' }));
});

test('changes only the named recordings', () => {
  const difference = { recordings: 'api/b', where: { method: 'GET' }, field: 'expect.json.n', value: 2 };
  expect(amended({ a: get({ n: 1 }), b: get({ n: 1 }) }, difference)).toEqual({ a: get({ n: 1 }), b: get({ n: 2 }) });
});

test('never changes a request', () => {
  const step = (answer) => ({ a: { steps: [{ json: { id: 'x' }, expect: { json: answer } }] } });
  expect(amended(step({ id: 'x' }), { where: { id: /x/ }, field: 'owner', value: '@STR@' })).toEqual(
    step({ id: 'x', owner: '@STR@' }),
  );
});

test('makes a value from the recorded one, or removes the field', () => {
  const recorded = { a: get({ redacted: ['password'] }) };
  expect(amended(recorded, { where: {}, field: 'redacted', value: (old: string[]) => [...old, 'token'] })).toEqual({
    a: get({ redacted: ['password', 'token'] }),
  });
  expect(amended(recorded, { where: {}, field: 'redacted', value: undefined })).toStrictEqual({ a: get({}) });
});

test.each([
  ['selects nothing', { where: { id: 'y' }, field: 'n', value: 2 }],
  ['has the recorded value', { where: { id: 'x' }, field: 'n', value: 1 }],
  ['names a field whose parent is missing', { where: { id: 'x' }, field: 'options.n', value: 2 }],
])('finds an unused entry that %s', (_, difference) => {
  const groups = new Map([['api', { a: get({ id: 'x', n: 1 }) }]]);
  expect(unused(groups, [{ where: { id: 'x' }, field: 'n', value: 2 }, difference])).toEqual([difference]);
});
