import { parseGoBool } from '../../../base/go/go-bool.ts';
import { goQuote } from '../../../base/go/go-quote.ts';
import { formatFloatPlain } from '../../../base/go/plain-float.ts';
import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import type { Cell, ValueType } from '../../../tick/lambda/column.ts';
import { goTypeOfCell } from '../../../tick/lambda/functions/refusal.ts';
import { intFromBig } from '../../../tick/lambda/int64.ts';
import { parseFloat64 } from '../../../tick/text/number.ts';
import type { SideloadValue } from '../../ports/node-ports.ts';

/**
 * Converts a value from a sideload file to the type of the default value given in the script. Error messages match
 * Kapacitor 1.5.4. An integer parsed from a string becomes a normal integer, whereas Kapacitor 1.5.4 gives it a type
 * that no lambda can read.
 */
export function converted(value: Exclude<SideloadValue, null>, type: ValueType): Result<Cell, string> {
  if (typeof value === 'string') return fromText(value, type);
  if (typeof value === 'number') {
    if (type === 'float') return ok(value);
    if (type === 'string') return ok(formatFloatPlain(value));
    if (type === 'int' && Number.isInteger(value) && Math.abs(value) < 2 ** 63) return ok(intFromBig(BigInt(value)));
  }
  if (typeof value === 'boolean') {
    if (type === 'bool') return ok(value);
    if (type === 'string') return ok(String(value));
  }
  return err(`cannot convert value of type ${goTypeOfLoaded(value)} to type ${goTypeOfCell(type)}`);
}

function fromText(text: string, type: ValueType): Result<Cell, string> {
  if (type === 'string') return ok(text);
  if (type === 'int') {
    const value = /^[+-]?\d+$/.test(text) ? BigInt(text.replace('+', '')) : undefined;
    if (value !== undefined && BigInt.asIntN(64, value) === value) return ok(intFromBig(value));
    const problem = value === undefined ? 'invalid syntax' : 'value out of range';
    return err(`cannot convert string to int64: strconv.Atoi: parsing ${goQuote(text)}: ${problem}`);
  }
  if (type === 'float') {
    const value = parseFloat64(text);
    if (typeof value === 'number') return ok(value);
    return err(`cannot convert string to float64: strconv.ParseFloat: parsing ${goQuote(text)}: ${value}`);
  }
  if (type === 'bool') {
    const value = parseGoBool(text);
    if (value !== undefined) return ok(value);
    return err(`cannot convert string to bool: strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`);
  }
  return err(`cannot convert value of type string to type ${goTypeOfCell(type)}`);
}

/** Returns the Go type name of a loaded value. All numbers are floats, because JSON has no other number type. */
export function goTypeOfLoaded(value: Exclude<SideloadValue, null>): string {
  if (typeof value === 'string') return 'string';
  if (typeof value === 'number') return 'float64';
  if (typeof value === 'boolean') return 'bool';
  return value.kind === 'list' ? '[]interface {}' : 'map[string]interface {}';
}
