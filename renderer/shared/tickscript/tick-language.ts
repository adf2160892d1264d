/**
 * Syntax highlighting and indentation for TICKscript. It follows the lexer (`member/tick/syntax/lexer.ts`), but also
 * works on unfinished scripts.
 */
import { StreamLanguage, type StreamParser, type StringStream } from '@codemirror/language';

interface State {
  /** The opening quote of a string that began on an earlier line and is still open. Null if there is none. */
  openString: "'" | "'''" | null;
  /** The operator before a name: `|` for nodes, `.` for properties. */
  sign: string;
  /**
   * Whether the previous token was a value. If so, a slash means division. Otherwise it starts a regular expression.
   */
  isAfterValue: boolean;
}

const keywords = new Set(['var', 'dbrp', 'lambda', 'AND', 'OR', 'stream', 'batch']);
const atoms = new Set(['TRUE', 'FALSE']);

const parser: StreamParser<State> = {
  name: 'tickscript',
  startState: () => ({ openString: null, sign: '', isAfterValue: false }),
  token(stream, state) {
    if (state.openString !== null) return readString(stream, state, state.openString);
    if (stream.eatSpace()) return null;
    const { sign, isAfterValue } = state;
    state.sign = '';
    state.isAfterValue = false;
    if (stream.match('//')) {
      stream.skipToEnd();
      return 'comment';
    }
    if (stream.match("'''")) return readString(stream, state, "'''");
    if (stream.match("'")) return readString(stream, state, "'");
    if (!isAfterValue && stream.match(/^\/(\\.|[^/\\])+\//)) return value(state, 'regexp');
    if (stream.match(/^"(\\.|[^"\\])*"?/)) return value(state, 'literal');
    if (stream.match(/^\d+(\.\d+)?(u|µ|ms|s|m|h|d|w)?(?![\w.])/)) return value(state, 'number');
    const name = stream.match(/^[\p{L}_][\p{L}\p{N}_]*/u);
    if (Array.isArray(name)) return value(state, nameStyle(name[0], sign, stream));
    const character = stream.next() ?? '';
    state.isAfterValue = character === ')' || character === ']';
    if (character === '|' || character === '.' || character === '@') state.sign = character;
    return 'operator';
  },
  indent: (state, text, { unit }) => (state.openString === null ? indentOf(text, unit) : null),
  languageData: {
    commentTokens: { line: '//' },
    closeBrackets: { brackets: ['(', '[', "'", '"'] },
    indentOnInput: /^\s*(?:[|@.]|var |dbrp )$/,
  },
};

/**
 * The indentation that the formatter would use for a line starting with `|`, `@`, `.`, `var` or `dbrp`. Null for any
 * other line, which then keeps the previous line's indentation.
 */
function indentOf(text: string, unit: number): number | null {
  if (/^[|@]/.test(text)) return unit;
  if (text.startsWith('.')) return 2 * unit;
  return /^(?:var|dbrp) /.test(text) ? 0 : null;
}

function nameStyle(name: string, sign: string, stream: StringStream): string | null {
  if (sign === '|') return 'keyword';
  if (sign === '.' || sign === '@') return 'propertyName';
  if (keywords.has(name)) return name === 'stream' || name === 'batch' ? null : 'keyword';
  if (atoms.has(name)) return 'atom';
  return stream.match(/^\s*\(/, false) === null ? null : 'variableName.function';
}

function value(state: State, style: string | null): string | null {
  state.isAfterValue = style !== 'keyword' && style !== 'propertyName';
  return style;
}

function readString(stream: StringStream, state: State, quotes: "'" | "'''"): string {
  const isClosed = stream.match(quotes === "'" ? /^(\\.|[^'\\])*'/ : /^.*?'''/) !== null;
  if (!isClosed) stream.skipToEnd();
  state.openString = isClosed ? null : quotes;
  state.isAfterValue = isClosed;
  return 'string';
}

export const tickLanguage = StreamLanguage.define(parser);
