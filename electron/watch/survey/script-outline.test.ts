import { expect, test } from 'vitest';
import { handlerKinds } from '../../../member/handlers/registry.ts';
import { outlineOf } from './script-outline.ts';

test('knows every handler that a script can have', () => {
  const kinds = handlerKinds.filter(({ script }) => script !== null);
  const script = `stream|from()|alert()${kinds.map((one) => `.${one.script.name}()`).join('')}`;
  expect(outlineOf(script, {}).services).toEqual(kinds.map(({ kind }) => kind));
});

test('follows vars, and is not misled by comments, strings, patterns or the log node', () => {
  const script = `var team string
    var expect_data = 5m
    // .slack() isn't used
    var trigger = stream|from().where(lambda: "url" =~ /it's\\/(/ AND "a" / 2 > 1)|window().period(10m).every(1m)
      |alert().message('.post(').warn(lambda: TRUE).topic('to-' + team)
    trigger|log()
    trigger.crit(lambda: TRUE).quiet()`;
  expect(outlineOf(script, { team: { type: 'string', value: 'ops' } })).toMatchObject({
    nodes: [{ kind: 'from' }, { kind: 'window' }, { kind: 'alert', conditions: 2, isQuiet: true }, { kind: 'log' }],
    topics: ['to-ops'],
    services: [],
    periodMs: 600_000,
    expectedMs: 300_000,
  });
});

test('does not guess a computed topic', () => {
  expect(outlineOf("stream|from()|alert().topic(strToLower('A'))", {}).topics).toBeNull();
});

test('finds the database of a loopback, and not that of other nodes', () => {
  const script = "var to = 'loop'\nstream|from().database('in')|kapacitorLoopback().database(to).retentionPolicy('r')";
  expect(outlineOf(script, {}).loopbacks).toEqual(['loop']);
});
