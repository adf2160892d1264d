/** Pure functions that validate line protocol with the members' own parser and explain any errors. */
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import { decodeUtf8 } from '../../../member/base/bytes/utf8.ts';
import { lineEnd, scanLine } from '../../../member/influx/line-protocol/scan-line.ts';

export interface LineFix {
  readonly label: string;
  /** The corrected line. */
  readonly text: string;
}

export interface LineProblem {
  /** A plain-language description of the problem. */
  readonly title: string;
  readonly help: string;
  /** The error that a member would return. */
  readonly original: string;
  /** The invalid part, as a range within the line. */
  readonly from: number;
  readonly to: number;
  readonly fixes: readonly LineFix[];
}

export interface CheckedLine {
  /**
   * The 1-based number of the line on which this point starts. A point can span several lines, because a quoted string
   * may contain line breaks.
   */
  readonly number: number;
  /** Where the line begins in the text. */
  readonly start: number;
  readonly text: string;
  readonly hasTime: boolean;
  readonly problem: LineProblem | null;
}

/** Validates each line of the text, skipping empty lines and comments. */
export function checkLines(text: string): readonly CheckedLine[] {
  const buffer = new TextEncoder().encode(text);
  const lines: CheckedLine[] = [];
  let number = 1;
  let start = 0;
  for (let position = 0; position < buffer.length;) {
    const end = lineEnd(buffer, position);
    const line = decodeUtf8(buffer.subarray(position, end));
    const trimmed = line.trimStart();
    if (trimmed !== '' && !trimmed.startsWith('#')) {
      const indent = line.length - trimmed.length;
      lines.push({ number, start: start + indent, text: trimmed, ...checkLine(trimmed) });
    }
    number += line.split('\n').length;
    start += line.length + 1;
    position = end + 1;
  }
  return lines;
}

/**
 * Adds a timestamp to each line that lacks one. Otherwise each member would timestamp the point with its own clock, so
 * the same alert would count as a different event on each member. Each line gets a different nanosecond value, to keep
 * the points distinct.
 */
export function timedLines(lines: readonly Pick<CheckedLine, 'text' | 'hasTime'>[], atMs: number): string {
  return lines
    .map(({ text, hasTime }, index) =>
      hasTime ? text : `${text.trimEnd()} ${Math.round(atMs)}${String(index % 1_000_000).padStart(6, '0')}`,
    )
    .join('\n');
}

function checkLine(line: string): Pick<CheckedLine, 'hasTime' | 'problem'> {
  const scanned = scanLine(new TextEncoder().encode(line), 'n');
  if (scanned.ok) return { hasTime: scanned.value.time !== undefined, problem: null };
  const original = `unable to parse '${line}': ${scanned.error}`;
  const value = isErrorOf('bad-field-value', scanned.error) ? wrongValue(line) : null;
  if (value !== null) return { hasTime: false, problem: { ...value, original } };
  const title = `${scanned.error.charAt(0).toUpperCase()}${scanned.error.slice(1)}.`;
  const help = 'The format is measurement,tag=value field=value, with an optional timestamp in nanoseconds at the end.';
  return { hasTime: false, problem: { title, help, original, from: 0, to: line.length, fixes: [] } };
}

const validValue = /^(-?(\d+(?:\.\d*)?|\.\d+)([eE][+-]?\d+)?|-?\d+i|t|T|true|True|TRUE|f|F|false|False|FALSE)$/;
const fieldPattern = /(?<![^,=\s])([^,=\s]+)=("(?:[^"\\]|\\.)*"|[^,\s]*)/g;

/** Finds the first field whose value is neither a number, a boolean nor a quoted string. */
function wrongValue(line: string): Omit<LineProblem, 'original'> | null {
  const space = /[^\\] /.exec(line);
  if (space === null) return null;
  const key = line.slice(0, space.index + 1);
  const rest = line.slice(space.index + 2);
  const fields = [...rest.matchAll(fieldPattern)];
  const wrong = fields.find(([, , value = '']) => !value.startsWith('"') && !validValue.test(value));
  if (wrong === undefined) return null;
  const [whole, name = '', value = ''] = wrong;
  const at = key.length + 1 + wrong.index;
  const from = at + name.length + 1;
  const quoted = `${line.slice(0, from)}"${value}"${line.slice(from + value.length)}`;
  const others = fields.filter((field) => field !== wrong).map(([field]) => field);
  const time = rest.slice((fields.at(-1)?.index ?? 0) + (fields.at(-1)?.[0].length ?? 0));
  const tag = { label: 'Convert to tag', text: `${key},${whole} ${others.join(',')}${time}` };
  return {
    title: `${value} is not a number.`,
    help: 'String values need quotes. Tags go before the first space.',
    from,
    to: from + value.length,
    fixes: [...(others.length > 0 ? [tag] : []), { label: 'Add quotes', text: quoted }],
  };
}
