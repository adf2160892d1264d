import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { savedForms } from '../../io/testing/saved-forms.ts';
import { decodeFile, decodeMixed, decodeText } from './text-decoding.ts';

const text = "// site\nvar site = 'Büro'\n";

test.each(savedForms(text))('a file saved with %s gives the same text', (name, bytes) => {
  const guess = 'line 2: the text is not UTF-8, so the byte 0xfc is read as "ü" (Windows-1252). Save the file as UTF-8';
  expect(decodeFile(bytes)).toEqual({ text, warnings: name === 'Windows-1252' ? [guess] : [] });
});

test('a lone CR ends a line only in a file without LF, and a body keeps its line ends', () => {
  expect(decodeFile(Buffer.from('a\rb\r')).text).toBe('a\nb\n');
  expect(decodeFile(Buffer.from("'a\rb'\n")).text).toBe("'a\rb'\n");
  expect(decodeText(Buffer.from('a\r\nb')).text).toBe('a\r\nb');
});

test('only the invalid bytes are read as Windows-1252', () => {
  expect(decodeMixed(Buffer.concat([Buffer.from('Büro 温 '), Buffer.of(0x80, 0x93, 0x9f, 0xe2)]))).toBe('Büro 温 €“Ÿâ');
  expect(decodeText(Buffer.from('a real \uFFFD'))).toEqual({ text: 'a real \uFFFD', warnings: [] });
});

test('no bytes are lost, and valid text never changes', async () => {
  await fc.assert(fc.property(fc.uint8Array(), (bytes) => !decodeMixed(bytes).includes('\uFFFD')));
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (valid) => {
      expect(decodeMixed(Buffer.concat([Buffer.from(valid), Buffer.of(0xfc)]))).toBe(`${valid}ü`);
    }),
  );
});
