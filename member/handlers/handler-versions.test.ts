import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { neededVersion } from '../api/handler-versions.ts';
import { functionLibrary } from '../tick/lambda/functions/library.ts';
import { eventTemplateData } from './event-json.ts';
import { rowFunctions } from './match.ts';
import { eventTextFields } from './option-templates.ts';
import { handlerKinds } from './registry.ts';

const event = { level: 'OK', previousLevel: 'OK', timeNs: 0n, durationNs: 0n, series: [], tags: {}, fields: {} };
const fields = [...eventTemplateData(event).fields.keys(), ...Object.keys(eventTextFields(event))];

/** Each word that a definition can use, with a definition that uses it. */
const words = [
  ...handlerKinds.flatMap(({ kind, form }) => [
    [kind, { kind, options: null }],
    ...form.fields.map(({ name }) => [`${kind}.${name}`, { kind, options: { [name]: null } }]),
  ]),
  ...[...functionLibrary.keys(), ...Object.keys(rowFunctions)].map((name) => [
    `${name}()`,
    { kind: 'log', options: null, match: `${name}()` },
  ]),
  ...fields.map((name) => [`.${name}`, { kind: 'slack', options: { channel: `{{ .${name} }}` } }]),
];

test('whatever has come after 0.1.0 names the version that it needs', () => {
  const first = readFileSync(new URL('testdata/words-of-0.1.0.txt', import.meta.url), 'utf8').split(/\s+/);
  const unnamed = words.filter(([word, definition]) => first.includes(word) !== (neededVersion(definition) === null));
  expect(unnamed.map(([word]) => word)).toEqual([]);
});

test("a new option of a later kind doesn't hide behind that kind's version", () => {
  const counts = handlerKinds
    .filter(({ kind }) => neededVersion({ kind, options: null }) !== null)
    .map(({ kind, form }) => [kind, form.fields.length]);
  // Name a new option in `laterWords` before you raise its kind's number here.
  expect(Object.fromEntries(counts)).toEqual({ bigpanda: 6, group: 7, servicenow: 8, zenoss: 12 });
});

test.for([
  ['group', { wait: '1s' }, '', 4, 'handlers of kind "group"'],
  ['group', { remind: '1h' }, '', 5, 'the option "remind"'],
  ['group', { 'OK-wait': '0s' }, '', 5, 'the option "ok-wait"'],
  ['group', { interval: '1d' }, '', 5, 'the unit in "interval: 1d"'],
  ['group', { message: '{{ len .Recovered }}' }, '', 5, 'the option "message: .Recovered"'],
  ['slack', { channel: 'see {{.Link}}' }, '', 5, 'the option "channel: .Link"'],
  ['log', { 'until-ok': true }, 'rand() > 1', 5, 'the option "until-ok"'],
  ['log', null, 'alertDuration () > 5m', 3, 'alertDuration() in a match'],
])('%s with %j and the match "%s" needs version %i', ([kind, options, match, version, what]) => {
  expect(neededVersion({ kind, options, match })).toEqual({ version, what });
});

test.for([
  [{ channel: '{{ .Tags.Link }}' }, ''],
  [{ channel: '{{ .Level }}.Recovered' }, ''],
  [null, `"rand()" == 'alertDuration()'`],
])('every release runs %j with the match %s', ([options, match]) => {
  expect(neededVersion({ kind: 'slack', options, match })).toBeNull();
});
