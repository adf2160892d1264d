/** Describes a lab's project folder for people. */
import { ignoredLines } from '../../../member/api/ignored-lines.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import type { ProjectState } from '../../contract/project.ts';
import { table } from './human.ts';

/** A file's state in a few words: its error, or on how many members it is defined. */
export function fileText({ kind, error, refusal, definedOn, keepsEarlier }: ProjectState['files'][number]): string {
  const problem = error ?? refusal;
  if (problem !== null && keepsEarlier) return `error: ${problem} (the last good version keeps running)`;
  if (problem !== null) return `error: ${problem}`;

  if (kind === 'silence') return 'silence, for tests and apply';
  if (kind === 'test' || kind === 'settings') return kind;
  return definedOn.length === 1 ? 'on 1 member' : `on ${definedOn.length} members`;
}

/** Says which folder the lab follows, and lists its files with their states. */
export function projectText({ dir, files, problem, isTrusted, environment, ignored = [] }: ProjectState): string {
  const environmentNote = environment === undefined ? '' : `, with the environment ${environment}`;
  const lines = [`The lab follows ${dir}${environmentNote}.`];
  if (!isTrusted)
    lines.push('Its alerts go to the inbox, and it runs no programs, until you run kapacitor-lab project --trust.');

  const rows = files.map((file) => [`  ${file.path}`, fileText(file)]);
  lines.push(problem === null ? table(rows) : onOneLine(problem), ...ignoredLines(ignored).map(onOneLine));
  return lines.join('\n');
}
