/**
 * Makes the process use the time zone that `date` uses. The runtime goes by names alone. So it misses a file that is
 * mounted over the link `/etc/localtime`, and a path or a rule in `TZ`.
 */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { localZone, offsetMs } from '../../base/time/time-zone.ts';
import { readZoneFile, readZoneRule, type ZoneChange, type ZoneFacts } from './zone-file.ts';

const zoneFolder = '/usr/share/zoneinfo';
const yearSeconds = 366 * 86_400;

type OffsetAt = (seconds: number) => number;

/** Null if the system doesn't know the zone, as on Windows or without zone files. The runtime's choice then stands. */
export function systemZone(variable: string | undefined, nowMs: number): ZoneFacts | null {
  const given = variable?.replace(/^:/, '') ?? '/etc/localtime';
  const path = resolve(zoneFolder, given);
  const lastYear = new Date(nowMs).getUTCFullYear() + 1;

  const file = readIfPossible(path);
  return file === null ? readZoneRule(given, lastYear) : readZoneFile(file, lastYear);
}

/** The C library too takes `TZ` for a rule if it can't read such a file, for whatever reason. */
function readIfPossible(path: string): Buffer | null {
  try {
    return readFileSync(path);
  } catch {
    return null;
  }
}

/** The name of a zone whose clocks are those of `zone` from a year ago to a year ahead. Undefined if `own` is one, or none is. */
export function zoneToUse({ changes }: ZoneFacts, own: OffsetAt, nowMs: number): string | undefined {
  const now = Math.floor(nowMs / 1000);
  const near = changes.filter(({ at }) => Math.abs(at - now) < yearSeconds);
  const quarters = [-3, -2, -1, 0, 1, 2, 3].map((count) => now + (count * yearSeconds) / 4);
  const moments = [...quarters, ...near.flatMap(({ at }) => [at - 1, at])];
  const fits = (offsetAt: OffsetAt): boolean => moments.every((at) => offsetAt(at) === offsetIn(changes, at));
  if (fits(own)) return undefined;

  // Many zones have the same clocks today. Their past tells them apart.
  const past = changes.filter(({ at }) => Number.isFinite(at) && at > -100 * yearSeconds);
  const scoreOf = (zone: string): number => past.filter(({ at, offset }) => offsetsOf(zone)(at) === offset).length;
  const fitting = ['UTC', ...Intl.supportedValuesOf('timeZone')].filter((zone) => fits(offsetsOf(zone)));
  return fitting.map((zone) => ({ zone, score: scoreOf(zone) })).toSorted((a, b) => b.score - a.score)[0]?.zone;
}

/** Call this before anything reads the local time. */
export function followSystemZone(): void {
  const nowMs = Date.now();
  const given = process.env['TZ'];
  const system = systemZone(given, nowMs);
  const zone = system === null ? undefined : zoneToUse(system, localZone().offset, nowMs);
  if (zone === undefined) return;

  // Setting the variable is the only way to tell the runtime. The programs that this one starts may have no file for
  // that name, so they get a copy of the environment as it was.
  process.env['TZ'] = zone;
  process.env = { ...process.env, TZ: given };
}

function offsetIn(changes: readonly ZoneChange[], seconds: number): number | undefined {
  return changes.findLast(({ at }) => at <= seconds)?.offset;
}

function offsetsOf(zone: string): OffsetAt {
  return (seconds) => offsetMs(zone, seconds * 1000) / 1000;
}
