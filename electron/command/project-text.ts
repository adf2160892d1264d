/** Describes a lab's project folder for people. */
import { ignoredLines } from '../../member/api/ignored-lines.ts';
import type { ProjectState } from '../contract/project.ts';
import { table } from './human.ts';

export function fileText({ kind, error, refusal, definedOn, keepsEarlier }: ProjectState['files'][number]): string {
  const problem = error ?? refusal;
  if (problem !== null) return `error: ${problem}${keepsEarlier ? ' (the last good version keeps running)' : ''}`;
  if (kind === 'silence') return 'silence, for tests and apply';
  return kind === 'test' || kind === 'settings'
    ? kind
    : `on ${definedOn.length} ${definedOn.length === 1 ? 'member' : 'members'}`;
}

export function projectText({ dir, files, problem, isTrusted, environment, ignored = [] }: ProjectState): string {
  const trust = isTrusted
    ? ''
    : '\nIts alerts go to the inbox, and it runs no programs, until you run kapacitor-lab project --trust.';
  const list = problem ?? table(files.map((file) => [`  ${file.path}`, fileText(file)]));
  return [
    `The lab follows ${dir}${environment === undefined ? '' : `, with the environment ${environment}`}.${trust}`,
    list,
    ...ignoredLines(ignored),
  ].join('\n');
}
