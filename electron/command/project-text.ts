/** Describes a lab's project folder for people. */
import type { ProjectState } from '../contract/project.ts';
import { table } from './human.ts';

export function fileText({ kind, error, refusal, definedOn, keepsEarlier }: ProjectState['files'][number]): string {
  const problem = error ?? refusal;
  if (problem !== null) return `error: ${problem}${keepsEarlier ? ' (the last good version keeps running)' : ''}`;
  return kind === 'test' ? 'test' : `on ${definedOn.length} ${definedOn.length === 1 ? 'member' : 'members'}`;
}

export function projectText({ dir, files, problem, isTrusted }: ProjectState): string {
  const trust = isTrusted
    ? ''
    : '\nIts alerts go to the inbox, and it runs no programs, until you run kapacitor-lab project --trust.';
  return `The lab follows ${dir}.${trust}\n${problem ?? table(files.map((file) => [`  ${file.path}`, fileText(file)]))}`;
}
