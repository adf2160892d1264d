/**
 * Quotes a string like Go's `strconv.Quote` (`%q`): in double quotes, with escapes for quotes, backslashes and
 * unprintable characters.
 */
export function goQuote(text: string): string {
  let out = '"';
  for (const character of text) out += character === '"' ? '\\"' : escaped(character);
  return `${out}"`;
}

/** Quotes a character like `%q` does for a Go rune, in single quotes. */
export function goQuoteRune(character: string): string {
  return character === "'" ? "'\\''" : `'${escaped(character)}'`;
}

/**
 * Like Go's `unicode.IsPrint`: true for letters, marks, numbers, punctuation and symbols. The only printable space is
 * the ASCII one.
 */
export function isPrintable(character: string): boolean {
  return /^[ \p{L}\p{M}\p{N}\p{P}\p{S}]$/u.test(character);
}

const shortEscapes: Readonly<Record<string, string>> = {
  '\u0007': '\\a',
  '\b': '\\b',
  '\f': '\\f',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
  '\v': '\\v',
  '\\': '\\\\',
};

function escaped(character: string): string {
  const short = shortEscapes[character];
  if (short !== undefined) return short;
  if (isPrintable(character)) return character;
  const code = character.codePointAt(0) ?? 0xfffd;
  if (code < 0x80) return `\\x${code.toString(16).padStart(2, '0')}`;
  // Go strings can't contain a lone surrogate: Go would have decoded it as U+FFFD.
  if (code >= 0xd800 && code <= 0xdfff) return '\ufffd';
  return code < 0x10000 ? `\\u${code.toString(16).padStart(4, '0')}` : `\\U${code.toString(16).padStart(8, '0')}`;
}
