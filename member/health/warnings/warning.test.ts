import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { quoting } from './warning.ts';
import { warningKinds } from './warnings.ts';

test('a summary does not end in the scheme of an example URL, and the alert keeps its ID', () => {
  const error = 'its url is not an address such as https://example.com/hook';

  expect(quoting('handler-unusable', ['t', 'hook'], 'because ', error)).toMatchObject({
    summary: 'because its url is not an address',
    text: `because ${error}`,
    idParts: ['t', 'hook', 'its url is not an address such as https'],
  });
});

test('each warning keeps the alert ID that it was released with', () => {
  const released = readFileSync(new URL('testdata/released-ids.txt', import.meta.url), 'utf8');
  const ids = Object.entries(warningKinds).map(([code, { id }]) => `${code}: ${id('A', 'B', 'C')}`);

  expect(ids).toEqual(expect.arrayContaining(released.trimEnd().split(/\r?\n/)));
});
