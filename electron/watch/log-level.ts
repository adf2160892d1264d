import type { LogLine } from '../contract/notices.ts';

/**
 * Returns the level of a logfmt line. Other lines are treated as errors if they look like errors, such as a stack trace
 * or a panic.
 */
export function logLevel(text: string): LogLine['level'] {
  const word = /\blvl=(\w+)/.exec(text)?.[1];
  if (word === 'debug' || word === 'info' || word === 'error') return word;
  if (word === 'warn' || word === 'warning') return 'warn';
  return /^(run: |\s+at |panic|fatal|AssertionError|\w*Error:)/.test(text) ? 'error' : 'info';
}

/** A member's log line as the page receives it. */
export function logLine(member: string, line: Pick<LogLine, 'seq' | 'at' | 'text'>): LogLine {
  return { member, seq: line.seq, at: line.at, level: logLevel(line.text), text: line.text };
}
