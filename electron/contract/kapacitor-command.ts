/** The `kapacitor` commands that the app shows for what it sends. */
import type { TaskContent } from './rule-change.ts';
import { commandLine } from './shell-word.ts';
import type { LabMember } from './state.ts';

/**
 * Removes the lab's secret (`//user:secret@`) from an address that is displayed. The copy button beside an address
 * still copies it with the secret.
 */
export function withoutSecret(address: string): string {
  return address.replace(/\/\/[^/]*@/, '//');
}

/** A `kapacitor` command for one member, for example `kapacitor -url http://127.0.0.1:9092 enable cpu_high`. */
export function kapacitorCommand(member: Pick<LabMember, 'api'> | undefined, ...words: readonly string[]): string {
  const url = member === undefined ? [] : ['-url', withoutSecret(member.api)];
  return commandLine('kapacitor', ...url, ...words);
}

/** The arguments of the equivalent define command, which reads the script and the variables from files. */
export function defineWords({ id, isTemplate = false, templateId, dbrps, vars }: DefinedContent): readonly string[] {
  if (isTemplate) return ['define-template', id, '-tick', `${id}.tick`];
  return [
    'define',
    id,
    ...(templateId === '' ? ['-tick', `${id}.tick`] : ['-template', templateId]),
    ...(hasVars(vars) ? ['-vars', `${id}.vars.json`] : []),
    ...dbrps.flatMap(({ db, rp }) => ['-dbrp', `${dbrpPart(db)}.${dbrpPart(rp)}`]),
  ];
}

type DefinedContent = Omit<TaskContent, 'script' | 'vars'> & { readonly vars?: object | null | undefined };

function dbrpPart(name: string): string {
  return /^[\w-]+$/.test(name) ? name : `"${name.replaceAll('"', '\\"')}"`;
}

export function hasVars(vars: object | null | undefined): boolean {
  return Object.keys(vars ?? {}).length > 0;
}

/** Keeps a command from taking a name for a flag. */
export const operands = (...names: string[]): readonly string[] =>
  names.some((name) => name.startsWith('-')) ? ['--', ...names] : names;
