/** Reads time zone names such as `CET` and `CEST` from the system's time zone files, as Go does. */
import { readFileSync } from 'node:fs';

const folder = '/usr/share/zoneinfo/';

/**
 * The abbreviations for this machine's time zone, keyed by UTC offset in seconds (3600 for `CET`). Empty if the system
 * has no time zone files.
 */
export function zoneNames(zone = new Intl.DateTimeFormat().resolvedOptions().timeZone): ReadonlyMap<number, string> {
  try {
    // The last line of a time zone file contains the rule for future dates.
    return namesOfRule(
      readFileSync(folder + zone, 'latin1')
        .trimEnd()
        .split('\n')
        .at(-1) ?? '',
    );
  } catch {
    return new Map();
  }
}

/**
 * Parses a POSIX time zone rule such as `CET-1CEST,M3.5.0,M10.5.0/3` or `<+0330>-3:30`. Its offsets count hours behind
 * UTC, so `CET-1` means UTC+1.
 */
export function namesOfRule(rule: string): ReadonlyMap<number, string> {
  const name = '(<[^>]+>|[A-Za-z]+)';
  const behind = String.raw`([-+]?\d+(?::\d+)*)`;
  const match = new RegExp(`^${name}${behind}(?:${name}${behind}?)?(?:,|$)`).exec(rule);
  const names = new Map<number, string>();
  if (match === null) return names;
  const [, standard = '', standardBehind = '', summer, summerBehind] = match;
  const offset = -secondsOf(standardBehind);
  names.set(offset, bare(standard));
  if (summer !== undefined)
    names.set(summerBehind === undefined ? offset + 3600 : -secondsOf(summerBehind), bare(summer));
  return names;
}

function secondsOf(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace(/^[-+]/, '').split(':').map(Number);
  return (text.startsWith('-') ? -1 : 1) * (hours * 3600 + minutes * 60 + seconds);
}

function bare(name: string): string {
  return name.replace(/[<>]/g, '');
}
