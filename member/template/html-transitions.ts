/**
 * Tracks how a template's literal text changes the HTML context (inside a tag, an attribute, a script and so on). Like
 * Go's scanner, it advances by one tag, attribute, quote or comment at a time.
 */
import { ownOf } from '../base/values/own-members.ts';
import { goQuote } from '../base/go/go-quote.ts';

/** These tables map the possible values of `Context`'s fields to the names used in Go's error messages. */
const goStates = {
  text: 'stateText',
  tag: 'stateTag',
  'attr-name': 'stateAttrName',
  'after-name': 'stateAfterName',
  'before-value': 'stateBeforeValue',
  'html-comment': 'stateHTMLCmt',
  rcdata: 'stateRCDATA',
  attr: 'stateAttr',
  url: 'stateURL',
  srcset: 'stateSrcset',
  js: 'stateJS',
  'js-dq': 'stateJSDqStr',
  'js-sq': 'stateJSSqStr',
  'js-template': 'stateJSBqStr',
  'js-regexp': 'stateJSRegexp',
  'js-block-comment': 'stateJSBlockCmt',
  'js-line-comment': 'stateJSLineCmt',
  css: 'stateCSS',
  'css-dq': 'stateCSSDqStr',
  'css-sq': 'stateCSSSqStr',
  'css-url-dq': 'stateCSSDqURL',
  'css-url-sq': 'stateCSSSqURL',
  'css-url': 'stateCSSURL',
  'css-comment': 'stateCSSBlockCmt',
};
const goDelimiters = {
  none: 'delimNone',
  double: 'delimDoubleQuote',
  single: 'delimSingleQuote',
  space: 'delimSpaceOrTagEnd',
};
const goUrlParts = {
  none: 'urlPartNone',
  path: 'urlPartPreQuery',
  query: 'urlPartQueryOrFrag',
  unknown: 'urlPartUnknown',
};
const goSlashes = {
  regexp: 'jsCtxRegexp',
  division: 'jsCtxDivOp',
  unknown: 'jsCtxUnknown',
};
const goAttributes = {
  none: 'attrNone',
  script: 'attrScript',
  'script-type': 'attrScriptType',
  style: 'attrStyle',
  url: 'attrURL',
  srcset: 'attrSrcset',
};

type State = keyof typeof goStates;

export interface Context {
  readonly state: State;
  readonly delimiter: keyof typeof goDelimiters;
  readonly urlPart: keyof typeof goUrlParts;
  readonly jsSlash: keyof typeof goSlashes;
  readonly attr: keyof typeof goAttributes;
  readonly element: 'none' | 'script' | 'style' | 'textarea' | 'title';
}

/** Formats a context as Go does. */
export function describe({ state, delimiter, urlPart, jsSlash, attr, element }: Context): string {
  const names = [goStates[state], goDelimiters[delimiter], goUrlParts[urlPart], goSlashes[jsSlash], goAttributes[attr]];
  return `{${names.join(' ')} element${element.charAt(0).toUpperCase()}${element.slice(1)} <nil>}`;
}

/** Thrown if a template can't be escaped safely. `planEscaping` catches it. */
export class EscapeError extends Error {
  /** The position of the problem. Set only for errors where Go's message includes a position. */
  readonly position: string | undefined;
  constructor(message: string, position?: string) {
    super(message);
    this.position = position;
  }
}

export const startContext: Context = {
  state: 'text',
  delimiter: 'none',
  urlPart: 'none',
  jsSlash: 'regexp',
  attr: 'none',
  element: 'none',
};

interface Step {
  readonly context: Context;
  /** Number of characters that were read. */
  readonly length: number;
}

const urlAttributes = new Set(
  'action archive background cite classid codebase data formaction href icon longdesc manifest poster profile src usemap xmlns'.split(
    ' ',
  ),
);
const spaces = ' \t\n\f\r';

/**
 * Returns the HTML context at the end of `text`, and the version of `text` to output, in which comments are removed and
 * any stray `<` is escaped.
 */
export function afterText(start: Context, text: string): { readonly context: Context; readonly text: string } {
  let context = start;
  let at = 0;
  let written = 0;
  let output = '';
  while (at < text.length) {
    const step = nextStep(context, text.slice(at));
    const after = step.context;
    const next = at + step.length;
    if (context.state === 'text' || context.state === 'rcdata') {
      let end = next;
      if (after.state !== context.state) end = Math.max(at, text.lastIndexOf('<', next - 1));
      for (let i = at; i < end; i++) {
        if (text[i] !== '<' || text.slice(i, i + 9).toUpperCase() === '<!DOCTYPE') continue;
        output += `${text.slice(written, i)}&lt;`;
        written = i + 1;
      }
    } else if (isComment(context) && context.delimiter === 'none') {
      if (context.state === 'js-block-comment')
        output += /[\n\r\u2028\u2029]/.test(text.slice(written, next)) ? '\n' : ' ';
      else if (context.state === 'css-comment') output += ' ';
      written = next;
    }
    if (context.state !== after.state && isComment(after) && after.delimiter === 'none') {
      output += text.slice(written, next - (after.state === 'html-comment' ? 4 : 2));
      written = next;
    }
    context = after;
    at = next;
  }
  const endsInComment = isComment(context) && context.delimiter === 'none';
  if (written === 0) return { context, text: endsInComment && start.state === context.state ? '' : text };
  if (!endsInComment) output += text.slice(written);
  return { context, text: output };
}

function isComment({ state }: Context): boolean {
  return (
    state === 'html-comment' || state === 'js-block-comment' || state === 'js-line-comment' || state === 'css-comment'
  );
}

function nextStep(context: Context, text: string): Step {
  if (context.delimiter === 'none') {
    const end = specialTagEnd(context, text);
    if (end === 0) return { context: startContext, length: 0 };
    return transition(context, text.slice(0, end));
  }
  const end = attributeEnd(context, text);
  const value = text.slice(0, end);
  const bad = context.delimiter === 'space' ? /["'<=`]/.exec(value) : null;
  if (bad !== null) throw new EscapeError(`${goQuote(bad[0])} in unquoted attr: ${goQuote(value)}`);
  if (end < text.length) {
    const length = context.delimiter === 'space' ? end : end + 1;
    // A script element whose type attribute is not a recognized script type does not contain JavaScript.
    const element = context.attr === 'script-type' && !isScriptType(value) ? 'none' : context.element;
    return { context: { ...startContext, state: 'tag', element }, length };
  }
  let inside = context;
  for (let rest = decodeEntities(text); rest !== '';) {
    const step = transition(inside, rest);
    inside = step.context;
    rest = rest.slice(step.length);
  }
  return { context: inside, length: text.length };
}

const scriptTypes =
  /^(?:application|text)\/(?:x-)?(?:ecmascript|javascript|json|livescript|jscript|javascript1\.[0-5])$/;

function isScriptType(value: string): boolean {
  const type = (value.split(';')[0] ?? '').trim().toLowerCase();
  return type === 'module' || type === 'application/ld+json' || scriptTypes.test(type);
}

function attributeEnd({ delimiter }: Context, text: string): number {
  const pattern = delimiter === 'double' ? /"/ : delimiter === 'single' ? /'/ : /[ \t\n\f\r>]/;
  const found = text.search(pattern);
  return found < 0 ? text.length : found;
}

/**
 * Returns the index where a script, style, textarea or title element ends, or the text's length if it does not end
 * here.
 */
function specialTagEnd({ element }: Context, text: string): number {
  if (element === 'none') return text.length;
  const found = text.search(new RegExp(`</${element}[> \\t\\n\\f/]`, 'i'));
  return found < 0 ? text.length : found;
}

const entities: Readonly<Record<string, string>> = { quot: '"', amp: '&', apos: "'", lt: '<', gt: '>' };

function decodeEntities(text: string): string {
  return text.replace(
    /&(?:#(\d+)|#x([\da-fA-F]+)|(quot|amp|apos|lt|gt));/g,
    (whole, decimal?: string, hex?: string, name?: string) => {
      if (name !== undefined) return ownOf(entities, name) ?? whole;
      const code = Number.parseInt(decimal ?? hex ?? '', decimal === undefined ? 16 : 10);
      return code > 0 && code <= 0x10ffff ? String.fromCodePoint(code) : '\ufffd';
    },
  );
}

function transition(context: Context, text: string): Step {
  switch (context.state) {
    case 'text':
      return inText(context, text);
    case 'tag':
      return inTag(context, text);
    case 'attr-name': {
      const end = attributeNameEnd(text, 0);
      return { context: end === text.length ? context : { ...context, state: 'after-name' }, length: end };
    }
    case 'after-name': {
      const at = skipSpaces(text);
      if (at === text.length) return { context, length: at };
      return text[at] === '='
        ? { context: { ...context, state: 'before-value' }, length: at + 1 }
        : { context: { ...context, state: 'tag' }, length: at };
    }
    case 'before-value':
      return beforeValue(context, text);
    case 'html-comment': {
      const end = text.indexOf('-->');
      return end < 0 ? { context, length: text.length } : { context: startContext, length: end + 3 };
    }
    case 'url':
    case 'srcset':
      return { context: inUrl(context, text), length: text.length };
    case 'js':
      return inScript(context, text);
    case 'js-dq':
    case 'js-sq':
    case 'js-template':
    case 'js-regexp':
      return inScriptText(context, text);
    case 'js-block-comment':
    case 'css-comment': {
      const end = text.indexOf('*/');
      return end < 0
        ? { context, length: text.length }
        : { context: { ...context, state: context.state === 'css-comment' ? 'css' : 'js' }, length: end + 2 };
    }
    case 'js-line-comment': {
      const end = text.search(/[\n\r\u2028\u2029]/);
      return end < 0 ? { context, length: text.length } : { context: { ...context, state: 'js' }, length: end };
    }
    case 'css':
      return inStyle(context, text);
    case 'css-dq':
    case 'css-sq':
    case 'css-url-dq':
    case 'css-url-sq':
    case 'css-url':
      return inStyleText(context, text);
    case 'rcdata':
    case 'attr':
      return { context, length: text.length };
    default:
      return context.state satisfies never;
  }
}

function inText(context: Context, text: string): Step {
  const match = /<!--|<(\/?)([A-Za-z][A-Za-z0-9]*(?:[:-][A-Za-z0-9]+)*)/.exec(text);
  if (match === null) return { context, length: text.length };
  const [whole, slash, name = ''] = match;
  const length = match.index + whole.length;
  if (whole === '<!--') return { context: { ...startContext, state: 'html-comment' }, length };
  return { context: { ...startContext, state: 'tag', element: slash === '/' ? 'none' : elementOf(name) }, length };
}

function elementOf(name: string): Context['element'] {
  const lower = name.toLowerCase();
  return lower === 'script' || lower === 'style' || lower === 'textarea' || lower === 'title' ? lower : 'none';
}

function skipSpaces(text: string): number {
  let at = 0;
  while (at < text.length && spaces.includes(text[at] ?? '?')) at++;
  return at;
}

function attributeNameEnd(text: string, from: number): number {
  for (let i = from; i < text.length; i++) {
    const char = text[i] ?? '';
    if (spaces.includes(char) || char === '=' || char === '>') return i;
    if (char === "'" || char === '"' || char === '<')
      throw new EscapeError(`${goQuote(char)} in attribute name: ${goQuote(Array.from(text).slice(0, 32).join(''))}`);
  }
  return text.length;
}

function inTag(context: Context, text: string): Step {
  const at = skipSpaces(text);
  if (at === text.length) return { context, length: at };
  if (text[at] === '>') {
    const states = { none: 'text', script: 'js', style: 'css', textarea: 'rcdata', title: 'rcdata' } as const;
    return { context: { ...startContext, state: states[context.element], element: context.element }, length: at + 1 };
  }
  const end = attributeNameEnd(text, at);
  if (end === at) throw new EscapeError(`expected space, attr name, or end of tag, but got ${goQuote(text.slice(at))}`);
  const name = text.slice(at, end).toLowerCase();
  const attr = context.element === 'script' && name === 'type' ? 'script-type' : attributeKind(name);
  const state = end === text.length ? 'attr-name' : 'after-name';
  return { context: { ...startContext, state, element: context.element, attr }, length: end };
}

function attributeKind(given: string): Context['attr'] {
  const name = given.replace(/^(?:data-|[^:]*:)/, '');
  if (given.startsWith('xmlns:') || urlAttributes.has(name)) return 'url';
  if (name === 'srcset') return 'srcset';
  if (name === 'style') return 'style';
  if (name.startsWith('on')) return 'script';
  return /src|uri|url/.test(name) && name !== 'srcdoc' && name !== 'srclang' ? 'url' : 'none';
}

/** The state in which each kind of attribute value begins. */
export const valueStates: Readonly<Record<Context['attr'], State>> = {
  none: 'attr',
  'script-type': 'attr',
  script: 'js',
  style: 'css',
  url: 'url',
  srcset: 'srcset',
};

function beforeValue(context: Context, text: string): Step {
  const at = skipSpaces(text);
  if (at === text.length) return { context, length: at };
  const quote = text[at];
  const delimiter = quote === '"' ? 'double' : quote === "'" ? 'single' : 'space';
  return {
    context: { ...context, state: valueStates[context.attr], delimiter },
    length: delimiter === 'space' ? at : at + 1,
  };
}

function inUrl(context: Context, text: string): Context {
  if (/[#?]/.test(text)) return { ...context, urlPart: 'query' };
  return skipSpaces(text) < text.length && context.urlPart === 'none' ? { ...context, urlPart: 'path' } : context;
}

const regexpWords =
  /(?:^|[^$\w])(?:break|case|continue|delete|do|else|finally|in|instanceof|return|throw|try|typeof|void)$/;

/** Whether a slash after this script text would begin a regular expression or be a division sign. */
function slashAfter(text: string, before: Context['jsSlash']): Context['jsSlash'] {
  const trimmed = text.replace(/(?<![\t\n\f\r \u2028\u2029])[\t\n\f\r \u2028\u2029]+$/, '');
  if (trimmed === '') return before;
  const signs = /((?<!\+)\++|(?<!-)-+)$/.exec(trimmed);
  if (signs !== null) return (signs[0].length & 1) === 1 ? 'regexp' : 'division';
  if (trimmed.endsWith('.')) return /\d\.$/.test(trimmed) ? 'division' : 'regexp';
  if (/[,<>=*%&|^?!~([:;{}]$/.test(trimmed)) return 'regexp';
  return regexpWords.test(trimmed) ? 'regexp' : 'division';
}

function inScript(context: Context, text: string): Step {
  const at = text.search(/["`'/]/);
  if (at < 0) return { context: { ...context, jsSlash: slashAfter(text, context.jsSlash) }, length: text.length };
  const jsSlash = slashAfter(text.slice(0, at), context.jsSlash);
  const char = text[at];
  const quoted = char === '"' ? 'js-dq' : char === "'" ? 'js-sq' : char === '`' ? 'js-template' : null;
  if (quoted !== null) return { context: { ...context, state: quoted, jsSlash: 'regexp' }, length: at + 1 };
  if (text[at + 1] === '/') return { context: { ...context, state: 'js-line-comment', jsSlash }, length: at + 2 };
  if (text[at + 1] === '*') return { context: { ...context, state: 'js-block-comment', jsSlash }, length: at + 2 };
  if (jsSlash === 'regexp') return { context: { ...context, state: 'js-regexp', jsSlash }, length: at + 1 };
  if (jsSlash === 'division') return { context: { ...context, jsSlash: 'regexp' }, length: at + 1 };
  throw new EscapeError(
    `'/' could start a division or regexp: ${goQuote(Array.from(text.slice(at)).slice(0, 32).join(''))}`,
  );
}

function inScriptText(context: Context, text: string): Step {
  const end =
    context.state === 'js-sq' ? "'" : context.state === 'js-template' ? '`' : context.state === 'js-regexp' ? '/' : '"';
  let inCharset = false;
  for (let i = 0; i < text.length; i++) {
    const char = text[i];
    if (char === '\\') {
      i++;
      if (i === text.length) throw new EscapeError(`unfinished escape sequence in JS string: ${goQuote(text)}`);
    } else if (context.state === 'js-regexp' && (char === '[' || char === ']')) inCharset = char === '[';
    else if (char === end && !inCharset)
      return { context: { ...context, state: 'js', jsSlash: 'division' }, length: i + 1 };
  }
  if (inCharset) throw new EscapeError(`unfinished JS regexp charset: ${goQuote(text)}`);
  return { context, length: text.length };
}

function inStyle(context: Context, text: string): Step {
  const match = /url[ \t\n\f\r]*\([ \t\n\f\r]*(["']?)|\/\/|\/\*|["']/i.exec(text);
  if (match === null) return { context, length: text.length };
  const [whole, quote] = match;
  const urlState = quote === '"' ? 'css-url-dq' : quote === "'" ? 'css-url-sq' : 'css-url';
  const otherState = whole === '"' ? 'css-dq' : whole === "'" ? 'css-sq' : 'css-comment';
  const state = quote === undefined ? otherState : urlState;
  return { context: { ...context, state }, length: match.index + whole.length };
}

function inStyleText(context: Context, text: string): Step {
  const ends = context.state === 'css-url' ? '\t\n\f\r )' : context.state.endsWith('dq') ? '"' : "'";
  let current = context;
  for (let i = 0; i < text.length; i++) {
    const char = text[i] ?? '';
    if (char === '\\') {
      i++;
      if (i === text.length) throw new EscapeError(`unfinished escape sequence in CSS string: ${goQuote(text)}`);
    } else if (ends.includes(char)) return { context: { ...current, state: 'css', urlPart: 'none' }, length: i + 1 };
    current = inUrl(current, char);
  }
  return { context: current, length: text.length };
}
