/** The offset and name of a time zone. */
export interface TimeZone {
  /** How many seconds the zone's clocks are ahead of UTC. `seconds` is an instant in seconds since 1970. */
  readonly offset: (seconds: number) => number;
  /** The zone's abbreviation, such as `CET`. Empty if unknown. */
  readonly name: (seconds: number) => string;
}

export const utc: TimeZone = { offset: () => 0, name: () => 'UTC' };

const daySeconds = 86_400;
/** A zone's UTC offset changes only on the quarter hour, and at most once a day. */
const stepSeconds = 900;

/**
 * This machine's time zone. `readNames` is called lazily and returns a map from UTC offset to abbreviation, such as
 * 3600 to `CET`. If the map is empty, the JavaScript runtime's limited set of abbreviations is used instead. The offset
 * is cached, normally for a whole day at a time, because lambdas need it for every data point.
 */
export function localZone(readNames: () => ReadonlyMap<number, string> = () => new Map()): TimeZone {
  let names: ReadonlyMap<number, string> | undefined;
  const offset = cached(systemOffset);
  return {
    offset,
    name(seconds) {
      names ??= readNames();
      return names.get(offset(seconds)) ?? runtimeName(seconds);
    },
  };
}

/** A zone such as `Europe/Berlin`, which the runtime must know. */
export function namedZone(zone: string): TimeZone {
  return {
    offset: cached((seconds) => offsetMs(zone, seconds * 1000) / 1000),
    name: (seconds) => runtimeName(seconds, zone),
  };
}

function cached(offsetAt: TimeZone['offset']): TimeZone['offset'] {
  let from = 0;
  let until = 0;
  let kept = 0;
  const look = (seconds: number): number => {
    const day = Math.floor(seconds / daySeconds) * daySeconds;
    const hasChange = offsetAt(day) !== offsetAt(day + daySeconds);
    from = hasChange ? Math.floor(seconds / stepSeconds) * stepSeconds : day;
    until = from + (hasChange ? stepSeconds : daySeconds);
    kept = offsetAt(from);
    return kept;
  };
  return (seconds) => (seconds >= from && seconds < until ? kept : look(seconds));
}

function systemOffset(seconds: number): number {
  return -Math.round(60 * new Date(seconds * 1000).getTimezoneOffset());
}

function runtimeName(seconds: number, timeZone?: string): string {
  for (const locale of ['en-US', 'en-GB']) {
    const parts = new Intl.DateTimeFormat(locale, { timeZone, timeZoneName: 'short' }).formatToParts(seconds * 1000);
    const name = parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
    if (/^[A-Z]+$/.test(name)) return name;
  }
  return '';
}

const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(timeZone: string): Intl.DateTimeFormat {
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en-US', { timeZone, timeZoneName: 'longOffset' });
  formats.set(timeZone, format);
  return format;
}

export function offsetMs(zone: string, atMs: number): number {
  const [, sign, hours = '0', minutes = '0'] = /GMT([+-])(\d+):(\d+)/.exec(formatOf(zone).format(atMs)) ?? [];
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * 60_000;
}

export function isZone(zone: string): boolean {
  try {
    formatOf(zone);
    return true;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}
