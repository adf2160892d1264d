/** A task's `members`: patterns for the members on which it belongs. Projects and members read them in the same way. */
import { compileGlob } from '../go/glob.ts';

export function matchesAny(patterns: readonly string[], texts: readonly string[]): boolean {
  return patterns.map(compileGlob).some((matches) => matches.ok && texts.some((text) => matches.value(text)));
}

/**
 * `api` is the `host:port` of the member's API. A pattern may fit that, the host name, the first part of the host name,
 * or the URL. A task without patterns belongs everywhere.
 */
export function belongsAt(patterns: readonly string[], api: string): boolean {
  if (patterns.length === 0) return true;
  const host = api.replace(/:\d+$/, '');
  return matchesAny(patterns, [
    api,
    host,
    host.replace(/^([^.]*)\.(?![\d.]+$).*/, '$1'),
    `http://${api}`,
    `https://${api}`,
  ]);
}

export function isPattern(value: unknown): value is string {
  return typeof value === 'string' && value !== '' && compileGlob(value).ok;
}

/** Whether the patterns of `[cluster] intended-differences` name this option of a service, or the whole service. */
export function isMeantToDiffer(intended: readonly string[], section: string, option: string): boolean {
  return matchesAny(intended, [section, `${section}.${option}`]);
}

/** Whether each member has its own value of a service's option, even if the service is shared. */
export function isPerMemberOption(intended: readonly string[], section: string, option: string): boolean {
  // A broker disconnects a client when another one connects with the same ID.
  const isClientId = section === 'mqtt' && option === 'client-id';
  return isClientId || isMeantToDiffer(intended, section, option);
}
