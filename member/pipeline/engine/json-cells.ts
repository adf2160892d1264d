/** Writes values as JSON, which lacks big integers, infinity, NaN and -0. This format is stored, and sent to other members. */
import type { Cell } from '../../tick/lambda/column.ts';

export type JsonCell = number | string | boolean | null | ['int' | 'float', string];

export function encodeCell(cell: Cell | null): JsonCell {
  if (typeof cell === 'bigint') return ['int', String(cell)];
  if (typeof cell !== 'number') return cell;
  if (Object.is(cell, -0)) return ['float', '-0'];
  return Number.isFinite(cell) ? cell : ['float', String(cell)];
}

export function decodeCell(cell: JsonCell): Cell | null {
  if (!Array.isArray(cell)) return cell;

  const [type, digits] = cell;
  return type === 'int' ? BigInt(digits) : Number(digits);
}

export function isJsonCell(value: unknown): value is JsonCell {
  if (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean') return true;
  if (!Array.isArray(value)) return value === null;

  const [type, digits]: readonly unknown[] = value;
  return typeof digits === 'string' && (type === 'float' || (type === 'int' && /^-?\d{1,20}$/.test(digits)));
}
