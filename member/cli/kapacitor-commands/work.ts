import { setTimeout as delay } from 'node:timers/promises';
import { option } from '../../base/commands/command-help.ts';
import type { CommandContext } from '../client/context.ts';
import { failed } from '../client/failure.ts';
import { flagsOf, type ParsedFlags } from '../client/flags.ts';
import { numberOf, objectOf, selfOf, textOf, type JsonObject } from '../client/shape.ts';
import { warn } from '../client/warn.ts';

const pollMs = 500;

/**
 * Starts a recording or replay and waits for it to finish, unless `-no-wait` is set. Prints only its ID, followed by an
 * error message if the recording or replay failed.
 */
export async function startWork(
  { connection, out, interrupted }: CommandContext,
  path: string,
  flags: ParsedFlags,
  body: JsonObject,
): Promise<void> {
  const started = await connection.json('POST', path, { json: body });
  let state = started;
  while (!flags.bool.has('no-wait') && textOf(state, 'status') === 'running' && !interrupted.aborted) {
    // Ctrl-C cuts the delay short. That is not an error: the ID is still printed.
    await delay(pollMs, undefined, { signal: interrupted }).catch(() => undefined);
    state = await connection.json('GET', selfOf(started));
  }
  out(`${textOf(started, 'id')}\n`);
  if (textOf(state, 'status') === 'failed') throw failed(textOf(state, 'error'));
  if (textOf(state, 'status') === 'finished' && hasPlayedNothing(state)) warn('the replay gave the task no points');
}

/** Only a replay has statistics. */
function hasPlayedNothing({ stats }: JsonObject): boolean {
  const nodes = Object.values(objectOf(objectOf(stats)['node-stats'])).map(objectOf);
  return nodes.length > 0 && nodes.every((node) => numberOf(node, 'collected') === 0);
}

/**
 * Validates an RFC3339 timestamp and returns it unchanged.
 * @throws Failure with exit code 3 if the timestamp is invalid.
 */
function rfc3339(text: string, flag: string): string {
  const valid =
    /^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}(?:\.\d+)?(?:Z|[+-]\d{2}:\d{2})$/.test(text) &&
    !Number.isNaN(Date.parse(text));
  if (!valid) throw failed(`invalid -${flag} ${JSON.stringify(text)}: it must be a time such as 2026-01-31T06:00:00Z`);
  return text;
}

const unitMs: Readonly<Record<string, number>> = {
  u: 0.001,
  µ: 0.001,
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
};

/**
 * Converts an InfluxQL duration (`1h30m`, `2d`) to milliseconds.
 * @throws Failure with exit code 3 if the duration is invalid.
 */
export function influxDurationMs(text: string, flag: string): number {
  if (!/^(?:\d+(?:ms|[u\u00b5smhdw]))+$/.test(text)) {
    throw failed(`invalid -${flag} ${JSON.stringify(text)}: it must be a duration such as 90s, 15m or 1h30m`);
  }
  let total = 0;
  for (const [, count = '', unit = ''] of text.matchAll(/(?<!\d)(\d+)(ms|[u\u00b5smhdw])/g))
    total += Number(count) * (unitMs[unit] ?? 0);
  return total;
}

export const rangeOptions = [
  option('start', 'TIME', 'the start of the time range, as in 2026-11-25T14:00:00Z'),
  option('past', 'DURATION', 'instead of -start: how far back the range begins, as in 20m'),
  option('stop', 'TIME', 'the end of the time range (default: now)'),
];
export const rangeFlags = flagsOf(rangeOptions);

export const queryOptions = [
  option('query', 'QUERY', 'an InfluxQL query'),
  option('cluster', 'NAME', 'the [[influxdb]] section to query (default: the default one)'),
];

export const noWaitOption = option('no-wait', null, 'print the ID without waiting');

/** Reads `-start` or `-past` (but not both), and `-stop`, which defaults to now. */
export function rangeOf(flags: ParsedFlags): { readonly start: string; readonly stop: string } {
  const [start, past, stop] = ['start', 'past', 'stop'].map((name) => flags.text.get(name));
  if (start !== undefined && past !== undefined) throw failed('-start and -past cannot be used together');
  const end = stop === undefined ? new Date().toISOString() : rfc3339(stop, 'stop');
  if (start !== undefined) return { start: rfc3339(start, 'start'), stop: end };
  if (past === undefined) throw failed('one of -start and -past must be given');
  return { start: new Date(Date.parse(end) - influxDurationMs(past, 'past')).toISOString(), stop: end };
}
