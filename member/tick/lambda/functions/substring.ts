import { utf8Length } from '../../../base/utf8.ts';
import type { Int } from '../column.ts';
import type { KernelContext } from '../kernel.ts';
import { bytesBetween } from './text-functions.ts';

/**
 * The bytes from `start` up to `stop`. `stop` must be less than the string's byte length, so the last byte can't be
 * included, as in 1.5.4.
 */
export function substring(text: string, start: Int, stop: Int, context: KernelContext): string {
  if (start < 0) context.fault = `found negative index for strSubstring: ${start}`;
  else if (stop < 0) context.fault = `found negative index for strSubstring: ${stop}`;
  else if (stop >= utf8Length(text)) context.fault = `stop index too large for string in strSubstring: ${stop}`;
  // Kapacitor 1.5.4 crashes with this message. We report it as a normal error.
  else if (start > stop) context.fault = `runtime error: slice bounds out of range [${start}:${stop}]`;
  else return bytesBetween(text, Number(start), Number(stop));
  return '';
}
