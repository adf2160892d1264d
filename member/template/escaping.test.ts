import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { jsonText } from '../base/go/json-text.ts';
import { escapers } from './html-escapers.ts';

// A surrogate pair, plus each half on its own, because two adjacent halves may form a pair.
const surrogates = ['\ud83d\ude00', '\ud83d', '\ude00'];
const units = fc.constantFrom(
  ...Array.from('"\\\'&<>+a\u00e9\n\r\t\0\b\u001f\u007f\u0085\u009f\u2028\u2029$'),
  ...surrogates,
);
const texts = fc.array(units, { maxLength: 12 }).map((parts) => parts.join(''));

const shortJson: Readonly<Record<string, string>> = { '"': '\\"', '\\': '\\\\', '\n': '\\n', '\r': '\\r', '\t': '\\t' };
const html: Readonly<Record<string, string>> = {
  '\0': '\ufffd',
  '"': '&#34;',
  '&': '&amp;',
  "'": '&#39;',
  '+': '&#43;',
  '<': '&lt;',
  '>': '&gt;',
};

/** Converts each character as Go's encoder does. A lone surrogate becomes the replacement character. */
function jsonChar(char: string): string {
  const code = char.codePointAt(0) ?? 0;
  if (code >= 0xd800 && code <= 0xdfff) return '\\ufffd';
  const isEscaped = code < 0x20 || '<>&\u2028\u2029'.includes(char);
  return shortJson[char] ?? (isEscaped ? `\\u${code.toString(16).padStart(4, '0')}` : char);
}

test('escaping a text in JSON equals escaping its characters one by one', async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      expect(jsonText(text)).toBe(`"${Array.from(text, jsonChar).join('')}"`);
    }),
  );
});

test('escaping a text in HTML equals escaping its characters one by one', async () => {
  await fc.assert(
    fc.property(texts, (text) => {
      expect(escapers.html(text)).toBe(Array.from(text, (char) => html[char] ?? char).join(''));
    }),
  );
});
