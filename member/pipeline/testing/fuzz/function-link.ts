/** Generates UDF calls for a script. Most calls use options that the UDF declares, but some use undeclared ones. */
import type { UdfOptionType } from '../../nodes/udf/messages.ts';
import type { Draw } from './draw.ts';
import type { FunctionOption, FuzzFunction } from './fuzz-function.ts';
import type { EdgeKind, Link } from './fuzz-nodes.ts';
import * as value from './fuzz-values.ts';

/** The proportion of nodes that are UDFs, provided a suitable UDF exists. */
const share = 0.35;

/** Generates a UDF call, or returns undefined if a different kind of node should be used here. */
export function functionLink(
  draw: Draw,
  edge: EdgeKind,
  functions: readonly FuzzFunction[],
): { readonly link: Link; readonly gives: EdgeKind } | undefined {
  const fitting = draw.chance(0.01) ? functions : functions.filter(({ wants }) => wants === edge);
  if (fitting.length === 0 || !draw.chance(share)) return undefined;
  const { name, provides, options } = draw.pick(fitting);
  const args = draw.chance(0.03) ? value.scalar(draw) : '';
  const properties = draw.list(0, options.length, () => optionCall(draw, draw.pick(options)));
  if (draw.chance(0.005)) properties.push(`.nothing(${value.scalar(draw)})`);
  if (draw.chance(0.05)) properties.push('.quiet()');
  return { link: { call: `@${draw.chance(0.005) ? 'nothing' : name}(${args})`, properties }, gives: provides };
}

function optionCall(draw: Draw, { name, types }: FunctionOption): string {
  const args = types.map((type) => (draw.chance(0.005) ? value.scalar(draw) : argument(draw, type)));
  if (draw.chance(0.01)) args.push(value.scalar(draw));
  const first = name.slice(0, 1);
  const called = draw.chance(0.03) ? draw.pick([first.toUpperCase(), first.toLowerCase()]) : first;
  return `.${called}${name.slice(1)}(${args.join(', ')})`;
}

/**
 * Generates a literal of exactly the given type. It never generates a variable or a wrongly typed number, because the
 * fuzzer already tries those as arguments to other nodes.
 */
function argument(draw: Draw, type: UdfOptionType): string {
  switch (type) {
    case 'BOOL':
      return draw.pick(['TRUE', 'FALSE']);
    case 'INT':
      return draw.mostly(['1', '10'], ['0', '-1', '9223372036854775807', '0777']);
    case 'DOUBLE':
      return draw.mostly(['0.5', '10.0'], ['-1.0', '1000000000000000000000000.0', '0.0000001']);
    case 'STRING':
      return draw.mostly(["'x'", "'some text'"], ["''", "'é😀'", "'a\\'b'", "'line\nbreak'"]);
    case 'DURATION':
      return draw.mostly(['1s', '10m'], ['0s', '-1s', '1u', '5200w']);
  }
}
