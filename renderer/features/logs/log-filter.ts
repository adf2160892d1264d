import type { LogLine } from '../../../electron/contract/notices.ts';

export interface LogFilter {
  readonly member: string | null;
  /** The minimum level to show. */
  readonly level: LogLine['level'] | null;
  readonly task: string | null;
  readonly text: string;
}

export const levels: readonly LogLine['level'][] = ['debug', 'info', 'warn', 'error'];

/** The task that a line refers to, taken from its `task` field. */
export function taskOf({ text }: LogLine): string | null {
  return /\btask=("[^"]*"|\S+)/.exec(text)?.[1]?.replaceAll('"', '') ?? null;
}

/** The line's message, and its other fields. The log shows the time and the level in columns of their own. */
export function partsOf({ text }: LogLine): { readonly message: string; readonly fields: string } {
  const rest = text.replace(/^ts=\S+ lvl=\w+ /, '');
  const [lead, quoted, bare] = /^msg=(?:"((?:[^"\\]|\\.)*)"|([^\s"]+)) ?/.exec(rest) ?? [];
  if (lead === undefined) return { message: rest, fields: '' };

  return { message: bare ?? (quoted ?? '').replaceAll(/\\(["\\])/g, '$1'), fields: rest.slice(lead.length) };
}

export function isUnfiltered({ member, level, task, text }: LogFilter): boolean {
  return member === null && level === null && task === null && text.trim() === '';
}

function matcher({ member, level, task, text }: LogFilter): (line: LogLine) => boolean {
  const wanted = text.trim().toLowerCase();
  const least = level === null ? 0 : levels.indexOf(level);
  return (line) =>
    (member === null || line.member === member) &&
    levels.indexOf(line.level) >= least &&
    (task === null || taskOf(line) === task) &&
    (wanted === '' || line.text.toLowerCase().includes(wanted));
}

/** Filters a growing list. Each line is checked only once, so updates stay fast even with 100,000 old lines. */
export class FilteredLines {
  private key = '';
  private source: readonly LogLine[] = [];
  private found: readonly LogLine[] = [];

  of(lines: readonly LogLine[], filter: LogFilter): readonly LogLine[] {
    if (isUnfiltered(filter)) return lines;
    const key = JSON.stringify(filter);
    const { source } = this;
    const hasGrown =
      key === this.key &&
      lines.length >= source.length &&
      lines[0] === source[0] &&
      lines[source.length - 1] === source.at(-1);
    const added = (hasGrown ? lines.slice(source.length) : lines).filter(matcher(filter));
    if (!hasGrown) this.found = added;
    else if (added.length > 0) this.found = [...this.found, ...added];
    this.key = key;
    this.source = lines;
    return this.found;
  }
}
