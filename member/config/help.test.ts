import { expect, test } from 'vitest';
import type { Field, Fields } from '../base/config/config-fields.ts';
import { sections, top } from './schema.ts';

const options: readonly (readonly [path: string, field: Field<unknown>])[] = [
  ['', { fields: top as Fields }] as const,
  ...Object.entries(sections).map(([name, { fields }]) => [`${name}.`, { fields }] as const),
].flatMap(([place, { fields }]) => Object.entries(fields).map(([key, field]) => [`${place}${key}`, field] as const));

test('every option has a help text of a few plain sentences', () => {
  const isText = (text: string): boolean => /^[A-Z`].{4,158}\.$/.test(text) && text.split('`').length % 2 === 1;
  const wrong = options.filter(
    ([, { help, tradeOff }]) => ![help, ...(tradeOff === null ? [] : [tradeOff.gain, tradeOff.price])].every(isText),
  );
  expect(wrong.map(([path, { help }]) => `${path}: ${help}`)).toEqual([]);
  expect(options.length).toBeGreaterThan(350);
});

test('every numeric or duration option in [cluster] and [alert] explains the trade-off of raising it', () => {
  const silent = options.filter(
    ([path, { kind, tradeOff }]) =>
      /^(?:alert|cluster)\./.test(path) && /^(?:int|duration)$/.test(kind) && tradeOff === null,
  );
  expect(silent.map(([path]) => path)).toEqual([]);
});
