/**
 * The `[udf.functions.NAME]` tables. Each describes a program that the member starts, or a socket that it connects to.
 */
import { formatGoDuration, parseGoDuration } from '../base/time/duration.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { isObject } from '../base/values/shape.ts';
import type { MemberConfig } from './schema.ts';

export interface UdfFunction {
  /** The socket to connect to. Empty if the UDF is a program that the member starts. */
  readonly socket: string;
  readonly program: string;
  readonly args: readonly string[];
  /** Environment variables for the program, in addition to the member's own. */
  readonly env: Readonly<Record<string, string>>;
  /** How long the UDF may be unresponsive before it is considered dead. */
  readonly timeoutNs: bigint;
}

export const udfFunctionKeys: readonly string[] = ['prog', 'args', 'env', 'timeout', 'socket'];

const leastTimeoutNs = 1_000_000n;

/**
 * The configured UDFs, keyed by name. If a setting is invalid, returns a one-line error that names the setting, its
 * value and the allowed values.
 */
export function udfFunctions({ udf }: Pick<MemberConfig, 'udf'>): Result<ReadonlyMap<string, UdfFunction>, string> {
  const functions = new Map<string, UdfFunction>();
  for (const [name, table] of Object.entries(udf.functions)) {
    const read = isObject(table) ? readFunction(table) : err('must be a table');
    if (!read.ok) return err(`[udf.functions.${name}] ${read.error}`);
    functions.set(name, read.value);
  }
  return ok(functions);
}

function readFunction(table: Readonly<Record<string, unknown>>): Result<UdfFunction, string> {
  const { socket = '', prog = '', args = [], env = {}, timeout = '0s' } = table;
  if (typeof socket !== 'string') return refused('socket', socket, 'a string in quotes');
  if (typeof prog !== 'string') return refused('prog', prog, 'a string in quotes');
  if (!Array.isArray(args) || !args.every((arg) => typeof arg === 'string'))
    return refused('args', args, 'a list of strings');
  if (!isTableOfStrings(env)) return refused('env', env, 'a table of strings');
  const timeoutNs = typeof timeout === 'string' ? parseGoDuration(timeout) : undefined;
  if (timeoutNs === undefined) return refused('timeout', timeout, 'a duration such as "10s" or "1m30s"');
  if (timeoutNs <= leastTimeoutNs)
    return err(`timeout = "${formatGoDuration(timeoutNs)}": timeout is too small, it must be longer than 1ms`);
  if (socket !== '' && (prog !== '' || args.length > 0 || Object.keys(env).length > 0))
    return err('both socket and process config provided: must be socket alone, or prog with args and env');
  if (socket === '' && prog === '') return err('must set either prog or socket');
  return ok({ socket, program: prog, args, env: { ...env }, timeoutNs });
}

function isTableOfStrings(value: unknown): value is Readonly<Record<string, string>> {
  return isObject(value) && Object.values(value).every((item) => typeof item === 'string');
}

function refused(key: string, value: unknown, allowed: string): Result<never, string> {
  return err(`${key} = ${JSON.stringify(value) ?? 'nothing'}: must be ${allowed}`);
}
