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
  let from = 0;
  let until = 0;
  let kept = 0;
  const look = (seconds: number): number => {
    const day = Math.floor(seconds / daySeconds) * daySeconds;
    const hasChange = systemOffset(day) !== systemOffset(day + daySeconds);
    from = hasChange ? Math.floor(seconds / stepSeconds) * stepSeconds : day;
    until = from + (hasChange ? stepSeconds : daySeconds);
    kept = systemOffset(from);
    return kept;
  };
  const offset = (seconds: number): number => (seconds >= from && seconds < until ? kept : look(seconds));
  return {
    offset,
    name(seconds) {
      names ??= readNames();
      return names.get(offset(seconds)) ?? runtimeName(seconds);
    },
  };
}

function systemOffset(seconds: number): number {
  return -Math.round(60 * new Date(seconds * 1000).getTimezoneOffset());
}

function runtimeName(seconds: number): string {
  for (const locale of ['en-US', 'en-GB']) {
    const parts = new Intl.DateTimeFormat(locale, { timeZoneName: 'short' }).formatToParts(seconds * 1000);
    const name = parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
    if (/^[A-Z]+$/.test(name)) return name;
  }
  return '';
}
