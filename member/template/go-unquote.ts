import { decodeUtf8 } from '../base/bytes/utf8.ts';

/** Parses a Go string literal in double quotes or backticks. Undefined if it is malformed. */
export function unquote(literal: string): string | undefined {
  if (literal.startsWith('`')) return literal.slice(1, -1).replaceAll('\r', '');
  return unescape(literal.slice(1, -1), '"');
}

/** Parses a Go character literal. Undefined if it is malformed. */
export function unquoteChar(literal: string): string | undefined {
  const text = unescape(literal.slice(1, -1), "'");
  return text !== undefined && Array.from(text).length === 1 ? text : undefined;
}

const simple: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
};
/** Matches a run of byte escapes (`\xe2\230`), a code point (`\u2603`) or any other escape. */
const escape = /((?:\\x[\da-fA-F]{2}|\\[0-7]{3})+)|\\(u[\da-fA-F]{4}|U[\da-fA-F]{8})|\\(.|$)/gsu;

function unescape(body: string, quote: string): string | undefined {
  let isValid = true;
  const text = body.replace(escape, (_, bytes?: string, code?: string, char: string = '') => {
    const named = char === quote ? quote : simple[char];
    const decoded = bytes !== undefined ? fromBytes(bytes) : code !== undefined ? fromCode(code) : named;
    isValid &&= decoded !== undefined;
    return decoded ?? '';
  });
  return isValid ? text : undefined;
}

/** The bytes are decoded together, because one UTF-8 character can span several of them. */
function fromBytes(escapes: string): string | undefined {
  const bytes = Array.from(escapes.match(/[^\\]+/g) ?? [], (one) => Number(one[0] === 'x' ? `0${one}` : `0o${one}`));
  return bytes.some((byte) => byte > 255) ? undefined : decodeUtf8(new Uint8Array(bytes));
}

function fromCode(escaped: string): string | undefined {
  const code = Number.parseInt(escaped.slice(1), 16);
  return code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff) ? undefined : String.fromCodePoint(code);
}
