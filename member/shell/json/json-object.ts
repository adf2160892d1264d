import { errorText } from '../../base/error-text.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { isObject } from '../../base/shape.ts';

/** Parses text that must be a JSON object. The error may quote the text. */
export function jsonObject(text: string): Result<Readonly<Record<string, unknown>>, string> {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? ok(value) : err('not an object');
  } catch (error) {
    return err(errorText(error));
  }
}
