import { decode, encode } from '../../electron/contract/codec.ts';

/** Copies a value through JSON, as the real connection does. Anything that JSON can't represent is lost here too. */
export function copy<T>(value: T): T {
  return decode(encode(value)) as T;
}
