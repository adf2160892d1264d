import { expect, test } from 'vitest';
import { maskedText, textWithoutSecrets } from './find-secrets.ts';

test.for([
  'http://db:8086/write?db=a&u=me&p=hush&rp=week',
  'http://db:8086?p=hush&u=me',
  'uri=/write?db=a&p=hush status=204',
  String.raw`{"url":"http://db/write?u=me\u0026p=hush\u0026db=a"}`,
])('masks the password in %s', (text) => {
  expect(maskedText(text)).toBe(text.replace('hush', '[REDACTED]'));
});

test('a definition loses the parameter p only beside a user', () => {
  expect(textWithoutSecrets('http://db/write?u=me&p=hush http://wiki/?p=12')).toBe(
    'http://db/write?u=me&p=removed http://wiki/?p=12',
  );
});
