/** Reads a duration, as every command of `kapacitor-lab` takes it. Has no side effects. */
import { parseLongDuration } from '../../../member/base/time/duration.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';

interface DurationRule {
  readonly example: string;
  readonly least?: string;
  readonly most?: string;
  /** The unit of a number without one. Only for arguments that release 0.3.0 read in this way. */
  readonly bareUnit?: 'ms' | 's';
}

/** Parses a duration into milliseconds, and checks its range. `name` begins the error message. */
export function durationMs(name: string, text: string, rule: DurationRule): Result<number, string> {
  const { example, least = '0s', most, bareUnit = '' } = rule;
  const withUnit = /^\d+$/.test(text) ? text + bareUnit : text;
  const ms = parseMs(withUnit);
  const mostMs = most === undefined ? Infinity : parseMs(most);

  if (ms >= parseMs(least) && ms <= mostMs) return ok(ms);
  return err(`${name} must be a duration${rangeText(least, most)} such as ${example}, not ${JSON.stringify(text)}`);
}

function rangeText(least: string, most: string | undefined): string {
  if (most !== undefined) return ` from ${least} to ${most},`;
  return least === '0s' ? '' : ` of at least ${least},`;
}

/** A duration in whole milliseconds. NaN if the text is no duration, or a negative one. */
function parseMs(text: string): number {
  const ns = parseLongDuration(text);
  return ns === undefined || ns < 0n ? Number.NaN : Number((ns + 500_000n) / 1_000_000n);
}
