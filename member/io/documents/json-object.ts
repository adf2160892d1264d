import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';

/** Parses text that must be a JSON object. The error may quote the text. */
export function jsonObject(text: string): Result<Readonly<Record<string, unknown>>, string> {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) ? ok(value) : err('not an object');
  } catch (error) {
    return err(errorText(error));
  }
}
