/** Gives every point of a write its time in nanoseconds, so that all members get the same one. Has no side effects. */

/** `auto` is InfluxDB 3's default: the coarsest unit that gives a time before the year 2128. */
export type TimeUnit = bigint | 'auto';

const [micro, milli, second] = [1_000n, 1_000_000n, 1_000_000_000n];
const autoLimitNs = 5_000_000_000n * second;

export const timeUnits: ReadonlyMap<string, TimeUnit> = new Map<string, TimeUnit>([
  ...['n', 'ns', 'nanosecond'].map((name) => [name, 1n] as const),
  ...['u', 'us', 'microsecond'].map((name) => [name, micro] as const),
  ...['ms', 'millisecond'].map((name) => [name, milli] as const),
  ...['s', 'second'].map((name) => [name, second] as const),
  ['m', 60n * second],
  ['h', 3_600n * second],
  ['auto', 'auto'],
]);

/** An invalid line stays invalid, so that a member says what is wrong with it. */
export function timedLines(body: string, unit: TimeUnit, nowNs: bigint): readonly string[] {
  return wordsByLine(body).map((words) => {
    const [series, fields, time, surplus] = words;
    if (fields === undefined || surplus !== undefined || !/^-?\d{1,19}$/.test(time ?? '0')) return words.join(' ');
    return `${series} ${fields} ${time === undefined ? nowNs : inNs(BigInt(time), unit)}`;
  });
}

function inNs(time: bigint, unit: TimeUnit): bigint {
  if (unit !== 'auto') return time * unit;
  return [second, milli, micro].map((one) => time * one).find((ns) => ns < autoLimitNs && -ns < autoLimitNs) ?? time;
}

/** Spaces and line breaks may be escaped, or inside a field's string. Comments and empty lines are left out. */
function wordsByLine(body: string): readonly string[][] {
  const [text, lines] = [`${body}\n\n`, [] as string[][]];
  let [words, start, isQuoted] = [[] as string[], 0, false];
  for (let at = 0; at < text.length; at++) {
    const letter = text.charAt(at);
    if (letter === '#' && words.length === 0 && at === start) {
      at = text.indexOf('\n', at);
      start = at + 1;
    } else if (letter === '\\') at++;
    else if (letter === '"' && words.length === 1) isQuoted = !isQuoted && text[at - 1] === '=';
    else if ((!isQuoted || at === text.length - 1) && ' \r\n'.includes(letter)) {
      if (at > start) words.push(text.slice(start, at));
      start = at + 1;
      if (letter !== '\n' || words.length === 0) continue;
      lines.push(words);
      words = [];
    }
  }
  return lines;
}
