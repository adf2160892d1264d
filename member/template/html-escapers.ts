/** Escapes a value for its HTML context, as Go's `html/template` does. */
import { spend } from '../base/cores/work.ts';
import { GoDuration, GoEnum, SafeText, type TemplateValue } from './value.ts';
import { jsonValue } from './go-json.ts';
import { sprint } from './printing.ts';

const unsafe = 'ZgotmplZ';
/** Work units charged for each byte that must be processed separately (see `spend`). */
const byteWork = 300;

/** Converts a value to text. Nil becomes an empty string. */
function textOf(value: TemplateValue): string {
  if (typeof value === 'string') return value;
  return value === null ? '' : sprint([value]);
}

/**
 * Escapes HTML. Alert details contain many quotes, so one `replace` per special character is faster than a single
 * `replace` that calls a function for each match.
 */
function htmlText(value: TemplateValue): string {
  const text = textOf(value);
  if (!/[\0"&'+<>]/.test(text)) return text;
  // Ampersands must be replaced first, because the other replacements introduce new ones.
  return text
    .replace(/&/g, '&amp;')
    .replace(/"/g, '&#34;')
    .replace(/'/g, '&#39;')
    .replace(/\+/g, '&#43;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/\0/g, '\ufffd');
}

const entities: Readonly<Record<string, string>> = { '\0': '&#xfffd;', '&': '&amp;', '<': '&lt;', '>': '&gt;' };

/** Escapes the value of an attribute without quotes, where even a space would end the value. */
function nospace(value: TemplateValue): string {
  return textOf(value).replace(/[\0\t\n\v\f\r "&'+<=>`]/g, (char) => entities[char] ?? `&#${char.charCodeAt(0)};`);
}

function isSafeUrl(text: string): boolean {
  const colon = text.indexOf(':');
  const scheme = text.slice(0, colon);
  return colon < 0 || scheme.includes('/') || /^(?:https?|mailto)$/i.test(scheme);
}

/** Percent-encodes a string. If `isNormalized` is true, reserved characters and existing escapes are kept. */
function urlText(text: string, isNormalized: boolean): string {
  spend(byteWork * text.length);
  const bytes = new TextEncoder().encode(text);
  let encoded = '';
  for (let i = 0; i < bytes.length; i++) {
    const byte = bytes[i] ?? 0;
    const char = String.fromCharCode(byte);
    const isEscape =
      char === '%' && isNormalized && /^[\da-fA-F]{2}$/.test(String.fromCharCode(...bytes.slice(i + 1, i + 3)));
    const isKept = /[A-Za-z0-9\-._~]/.test(char) || (isNormalized && /[!#$&*+,/:;=?@[\]]/.test(char)) || isEscape;
    encoded += isKept ? char : `%${byte.toString(16).padStart(2, '0')}`;
  }
  return encoded;
}

function srcset(value: TemplateValue): string {
  return textOf(value)
    .split(',')
    .map((part) => {
      const [, before = '', url = '', rest = ''] = /^([ \t\n\f\r]*)([^ \t\n\f\r]*)(.*)/s.exec(part) ?? [];
      return isSafeUrl(url) && /^[ \t\n\f\rA-Za-z0-9]*$/.test(rest) ? before + urlText(url, true) + rest : `#${unsafe}`;
    })
    .join(',');
}

function jsValue(value: TemplateValue): string {
  if (value instanceof SafeText) return value.text;
  const printed = value instanceof GoDuration || value instanceof GoEnum ? textOf(value) : value;
  const json = jsonValue(printed);
  if (json === null) return ` /* json: unsupported value: ${textOf(value)} */null `;
  const isWord = /^[$\w]|[$\w]$/.test(json);
  return isWord ? ` ${json} ` : json;
}

/** Escapes control characters, line separators and whatever `special` matches, for use in JavaScript. */
function jsText(text: string, special: RegExp): string {
  return text
    .replace(/[\u2028\u2029]|\p{Cc}/gu, escapeChar)
    .replace(special, (char) => (/["&'+<>`]/.test(char) ? escapeChar(char) : `\\${char}`));
}

const shortEscapes: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\f': '\\f', '\r': '\\r' };

function escapeChar(char: string): string {
  const code = char.charCodeAt(0);
  if (code >= 0x7f && code <= 0x9f) return char;
  return shortEscapes[char] ?? `\\u${code.toString(16).padStart(4, '0')}`;
}

function jsString(value: TemplateValue): string {
  // Backslashes must be replaced first, because the other replacements introduce new ones.
  return jsText(textOf(value).replaceAll('\\', '\\\\'), /["&'+/<>`]/g);
}

function jsRegexp(value: TemplateValue): string {
  const text = jsText(textOf(value).replaceAll('\\', '\\\\'), /["$&'()*+\-./<>?[\]^{|}]/g);
  return text === '' ? '(?:)' : text;
}

function cssText(value: TemplateValue): string {
  // A CSS hex escape is followed by a space if the next character could be read as part of it, or if the text ends
  // there.
  return textOf(value).replace(/[\0\t\n\f\r"&'()+/:;<>\\{}]/g, (char, at: number, text: string) => {
    if (char === '\\') return '\\\\';
    const next = text[at + 1];
    return `\\${char.charCodeAt(0).toString(16)}${next === undefined || /[\da-fA-F \t\n\f\r]/.test(next) ? ' ' : ''}`;
  });
}

function cssValue(value: TemplateValue): string {
  const text = textOf(value);
  if (/[\0"'()/;@[\\\]`{}<>]/.test(text)) return unsafe;
  const letters = text.toLowerCase().replace(/[^a-z]/g, '');
  return letters.includes('expression') || letters.includes('mozbinding') || text.includes('--') ? unsafe : text;
}

function htmlName(value: TemplateValue): string {
  const name = textOf(value).toLowerCase();
  return /^[a-z0-9]+$/.test(name) &&
    !/^(?:on|style|src|href|action|data|srcset|srcdoc|formaction|background|cite|poster)/.test(name)
    ? name
    : unsafe;
}

export type EscaperName = keyof typeof escapers;

export const escapers = {
  html: htmlText,
  attr: htmlText,
  rcdata: htmlText,
  nospace,
  'url-filter': (value) => (isSafeUrl(textOf(value)) ? textOf(value) : `#${unsafe}`),
  'url-normal': (value) => urlText(textOf(value), true),
  url: (value) => urlText(textOf(value), false),
  srcset,
  'js-value': jsValue,
  'js-text': jsString,
  'js-regexp': jsRegexp,
  'css-value': cssValue,
  css: cssText,
  name: htmlName,
  comment: () => '',
} satisfies Record<string, (value: TemplateValue) => string>;
