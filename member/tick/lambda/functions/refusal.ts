/** The error messages that functions report for invalid arguments. They match Kapacitor 1.5.4's exactly. */
import { goTypes } from '../../text/go-types.ts';
import type { ValueType } from '../column.ts';

export function goTypeOfCell(type: ValueType): string {
  return goTypes[type];
}

const ordinals = ['first', 'second', 'third', 'fourth'];
const numbers = ['zero', 'one', 'two', 'three', 'four'];

/**
 * Creates the argument check for a function whose arguments each accept only one type. `style` determines where the
 * function name and argument position appear in the error message.
 */
export function refusePositions(
  name: string,
  args: readonly ValueType[],
  style: string,
): (types: readonly ValueType[]) => string {
  const isText = style.startsWith('as');
  return (types) => {
    // As in 1.5.4, the error message for `pow10` says that it needs two arguments, although it takes only one.
    const wanted = args.length === 1 && args[0] === 'int' ? 2 : args.length;
    if (types.length !== args.length)
      return `${name} expects exactly ${numbers[wanted]} argument${wanted === 1 ? '' : 's'}`;
    const at = args.findIndex((type, index) => type !== types[index]);
    const [expected, found] = [args[at] ?? 'missing', types[at] ?? 'missing'];
    const where = style.replace('NAME', name).replace('ORDINAL', ordinals[at] ?? '');
    return `cannot pass ${goTypes[found]} ${where}, must be ${isText ? expected : goTypes[expected]}`;
  };
}

export function refuseConversion(name: string, target: string): (types: readonly ValueType[]) => string {
  return ([type, ...more]) => {
    if (type === undefined || more.length > 0) return `${name} expects exactly one argument`;
    return `cannot convert ${goTypes[type]} to ${target}`;
  };
}

export function refuseDuration([type, unit, ...more]: readonly ValueType[]): string {
  if (type === undefined || more.length > 0) {
    return 'duration expects one or two arguments duration(value, unit) where unit is optional depending on the type of value.';
  }
  if (type !== 'int' && type !== 'float') return `cannot convert ${goTypes[type]} to duration`;
  return unit === undefined
    ? 'duration expects unit argument for int and float values'
    : `invalid duration unit type: ${goTypes[unit]}`;
}

export function refuseIf([condition, yes, no, ...more]: readonly ValueType[]): string {
  if (condition === undefined || yes === undefined || no === undefined || more.length > 0)
    return 'if expects exactly three arguments';
  if (condition !== 'bool')
    return `first argument to if must be a condition with type of bool - got ${goTypes[condition]}`;
  return `Different return types are not supported - second argument is ${goTypes[yes]} and third argument is ${goTypes[no]}`;
}
