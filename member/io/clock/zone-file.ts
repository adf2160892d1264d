/**
 * Reads a time zone as the C library does: from a zone file (RFC 8536), or from a POSIX rule such as
 * `CET-1CEST,M3.5.0,M10.5.0/3`. Times are in seconds since 1970, and offsets in seconds ahead of UTC.
 */

/** From this moment on, the clocks have this offset. */
export interface ZoneChange {
  readonly at: number;
  readonly offset: number;
}

export interface ZoneFacts {
  /** Oldest first. The first is from the beginning of time. */
  readonly changes: readonly ZoneChange[];
  /** Today's abbreviations by offset, such as `CET` for 3600. */
  readonly names: ReadonlyMap<number, string>;
}

const headerBytes = 44;
const typeBytes = 6;

/** Null unless it is a zone file of version 2 or later. The changes reach at least to the end of `lastYear`. */
export function readZoneFile(file: Buffer, lastYear: number): ZoneFacts | null {
  // The data is there twice, first with 32-bit times.
  const header = file.indexOf('TZif', headerBytes, 'latin1');
  if (header < 0 || file.length < header + headerBytes) return null;

  const [count, typeCount] = [file.readUInt32BE(header + 32), file.readUInt32BE(header + 36)];
  const times = header + headerBytes;
  const indexes = times + 8 * count;
  const types = indexes + count;
  if (file.length < types + typeBytes * typeCount) return null;

  const offsets = Array.from({ length: typeCount }, (_, i) => file.readInt32BE(types + typeBytes * i));
  const listed = Array.from({ length: count }, (_, i) => ({
    at: Number(file.readBigInt64BE(times + 8 * i)),
    offset: offsets[file.readUInt8(indexes + i)] ?? 0,
  }));

  // The last line is the rule for the time after the listed changes.
  const rule = readZoneRule(file.toString('latin1').split('\n').at(-2) ?? '', lastYear);
  const later = rule?.changes.filter(({ at }) => at > (listed.at(-1)?.at ?? -Infinity)) ?? [];
  return {
    changes: [{ at: -Infinity, offset: offsets[0] ?? 0 }, ...listed, ...later],
    names: rule?.names ?? new Map(),
  };
}

const name = '(<[^>]+>|[A-Za-z]{3,})';
const time = String.raw`([-+]?\d+(?::\d+){0,2})`;
const date = String.raw`,M(\d+\.\d\.\d)(?:/${time})?`;
const rulePattern = new RegExp(`^${name}${time}(?:${name}${time}?${date}${date})?$`);
const yearsOfRule = 4;

/** Null if it is no such rule. A rule counts hours behind UTC, so `CET-1` is an hour ahead. */
export function readZoneRule(rule: string, lastYear: number): ZoneFacts | null {
  const match = rulePattern.exec(rule);
  if (match === null) return null;

  const [, winterName = '', winterBehind = '', summerName, summerBehind, ...dates] = match;
  const winter = 0 - secondsOf(winterBehind);
  const changes = [{ at: -Infinity, offset: winter }];
  const names = new Map([[winter, bare(winterName)]]);
  if (summerName === undefined) return { changes, names };

  const summer = summerBehind === undefined ? winter + 3600 : 0 - secondsOf(summerBehind);
  const [startDay = '', startTime = '2', endDay = '', endTime = '2'] = dates;
  for (let year = lastYear - yearsOfRule + 1; year <= lastYear; year++) {
    changes.push({ at: midnightOf(startDay, year) + secondsOf(startTime) - winter, offset: summer });
    changes.push({ at: midnightOf(endDay, year) + secondsOf(endTime) - summer, offset: winter });
  }
  return { changes: changes.toSorted((a, b) => a.at - b.at), names: names.set(summer, bare(summerName)) };
}

/** `3.5.0` is the fifth, or else the last, Sunday of March. */
function midnightOf(day: string, year: number): number {
  const [month = 1, week = 1, weekday = 0] = day.split('.').map(Number);
  const first = 1 + ((weekday - new Date(Date.UTC(year, month - 1, 1)).getUTCDay() + 7) % 7);
  const wanted = first + 7 * (week - 1);
  const daysInMonth = new Date(Date.UTC(year, month, 0)).getUTCDate();
  return Date.UTC(year, month - 1, wanted > daysInMonth ? wanted - 7 : wanted) / 1000;
}

function secondsOf(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace(/^[-+]/, '').split(':').map(Number);
  return (text.startsWith('-') ? -1 : 1) * (hours * 3600 + minutes * 60 + seconds);
}

function bare(abbreviation: string): string {
  return abbreviation.replace(/[<>]/g, '');
}
