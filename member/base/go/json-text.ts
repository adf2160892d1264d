/** Encodes strings and floats as JSON the way Go does: `<`, `>`, `&`, U+2028 and U+2029 are escaped. */

/** Characters that may need escaping. Most strings contain none. */
const special = /["\\<>&\u2028\u2029\ud800-\udfff]|\p{Cc}/u;
/**
 * Rare characters, which `escapeChar` replaces one by one. The pattern also matches the control characters U+007F to
 * U+009F, but those are left unchanged.
 */
const seldom = /[\u2028\u2029]|\p{Cc}|\p{Cs}/gu;

/** Encodes the text as a JSON string, including the quotes. */
export function jsonText(text: string): string {
  return special.test(text) ? `"${escapeText(text)}"` : `"${text}"`;
}

/**
 * Uses a separate `replace` for each of the common special characters. A callback per character would be slow, because
 * alert details often contain JSON or HTML, which is full of such characters.
 */
function escapeText(text: string): string {
  // Backslashes must be replaced first, because the other replacements introduce new ones.
  return text
    .replace(/\\/g, '\\\\')
    .replace(/"/g, '\\"')
    .replace(/\n/g, '\\n')
    .replace(/\r/g, '\\r')
    .replace(/\t/g, '\\t')
    .replace(/&/g, '\\u0026')
    .replace(/</g, '\\u003c')
    .replace(/>/g, '\\u003e')
    .replace(seldom, escapeChar);
}

function escapeChar(char: string): string {
  const code = char.charCodeAt(0);
  if (code >= 0x7f && code <= 0x9f) return char;
  return code >= 0xd800 && code <= 0xdfff ? '\\ufffd' : `\\u${code.toString(16).padStart(4, '0')}`;
}

/** Returns the float as text, or null if JSON can't represent it. */
export function jsonFloat(value: number): string | null {
  if (!Number.isFinite(value)) return null;
  return Object.is(value, -0) ? '-0' : String(value);
}
