/** Reads a duration, as every command of `kapacitor-lab` takes it. Has no side effects. */
import { parseLongDuration } from '../../member/base/duration.ts';
import { err, ok, type Result } from '../../member/base/result.ts';

interface DurationRule {
  readonly example: string;
  readonly least?: string;
  readonly most?: string;
  /** The unit of a number without one. Only for arguments that release 0.3.0 read in this way. */
  readonly bareUnit?: 'ms' | 's';
}

/** `name` begins the error message. */
export function durationMs(name: string, text: string, rule: DurationRule): Result<number, string> {
  const { example, least = '0s', most, bareUnit = '' } = rule;
  const ms = msIn(/^\d+$/.test(text) ? text + bareUnit : text);
  if (ms >= msIn(least) && (most === undefined || ms <= msIn(most))) return ok(ms);
  const range = most !== undefined ? ` from ${least} to ${most},` : least === '0s' ? '' : ` of at least ${least},`;
  return err(`${name} must be a duration${range} such as ${example}, not ${JSON.stringify(text)}`);
}

/** NaN if the text is no duration, or a negative one. */
function msIn(text: string): number {
  const ns = parseLongDuration(text);
  return ns === undefined || ns < 0n ? Number.NaN : Number((ns + 500_000n) / 1_000_000n);
}
