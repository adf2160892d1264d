import { expect, test } from 'vitest';
import { quoting } from './warning.ts';

test('a summary does not end in the scheme of an example URL, and the alert keeps its ID', () => {
  const error = 'its url is not an address such as https://example.com/hook';

  expect(quoting('handler-unusable', ['t', 'hook'], 'because ', error)).toMatchObject({
    summary: 'because its url is not an address',
    text: `because ${error}`,
    idParts: ['t', 'hook', 'its url is not an address such as https'],
  });
});
