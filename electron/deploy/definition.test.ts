import { expect, test } from 'vitest';
import { reviewText } from './definition.ts';

test("the order of a handler's options makes no difference in a review", () => {
  const handler = (options) => ({ topic: 't', id: 'h', kind: 'post', match: '', options });
  const text = reviewText(handler({ url: 'http://a/', headers: { B: '2', A: '1' }, timeout: '5s' }));
  expect(text).toBe(reviewText(handler({ timeout: '5s', headers: { A: '1', B: '2' }, url: 'http://a/' })));
  expect(text).toContain('"timeout": "5s"');
});
