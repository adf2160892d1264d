import { ok } from '../../member/base/errors/result.ts';
import { parseLine } from '../command/command-line.ts';
import type { Variables } from '../command/arguments/options.ts';

/** The order that a command line gives to its command. */
export function parseCommand(line: readonly string[], variables: Variables = {}) {
  const parsed = parseLine(line, variables);
  return parsed.ok && 'order' in parsed.value ? ok({ kind: parsed.value.command.name, ...parsed.value.order }) : parsed;
}
