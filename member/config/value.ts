import { parseGoDuration } from '../base/time/duration.ts';
import { parseGoBool } from '../base/go/go-bool.ts';
import { maskedText } from '../base/secrets/find-secrets.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import type { Field, FieldKind } from '../base/config/config-fields.ts';
import { isObject } from '../base/values/shape.ts';

/** A human-readable description of the expected value for each kind. */
export const wanted: Readonly<Record<FieldKind, string>> = {
  string: 'a string in quotes',
  bool: 'true or false',
  int: 'a whole number',
  float: 'a number',
  duration: 'a duration such as "10s" or "1m30s"',
  strings: 'a list of strings',
  map: 'a table',
  tables: 'a table of tables',
};

/** Reads one value from the configuration file or from an API override. Every error message starts with "must be". */
export function readValue(field: Field<unknown>, raw: unknown): Result<unknown, string> {
  const value = typedValue(field, raw);
  return value.ok ? checkValue(field, value.value) : value;
}

/** Converts the value to the field's type. Unlike `readValue`, it doesn't validate the result. */
export function typedValue(field: Field<unknown>, raw: unknown): Result<unknown, string> {
  const value = coerce(field.kind, raw);
  if (value === undefined) return err(`must be ${wanted[field.kind]}`);
  return ok(field.keys.length > 0 && isObject(value) ? withKnownKeys(value, field.keys) : value);
}

/** Corrects the case of the keys that are in `known`. */
export function withKnownKeys(
  table: Readonly<Record<string, unknown>>,
  known: readonly string[],
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(table).map(([key, value]) => {
      const folded = key.toLowerCase();
      return [known.includes(key) ? key : (known.find((name) => name.toLowerCase() === folded) ?? key), value];
    }),
  );
}

/** Checks a value that already has the field's type. */
export function checkValue(field: Field<unknown>, value: unknown): Result<unknown, string> {
  const problem = field.check(value);
  return problem === null ? ok(value) : err(`must be ${problem}`);
}

/** Converts the value to the field's type. Undefined if that is not possible. */
function coerce(kind: FieldKind, raw: unknown): unknown {
  switch (kind) {
    case 'string':
      return typeof raw === 'string' ? raw : undefined;
    case 'bool':
      return typeof raw === 'boolean' ? raw : undefined;
    case 'int':
      return typeof raw === 'number' && Number.isSafeInteger(raw) ? raw : undefined;
    case 'float':
      return typeof raw === 'number' && Number.isFinite(raw) ? raw : undefined;
    case 'duration':
      return typeof raw === 'string' ? parseGoDuration(raw) : undefined;
    case 'strings':
      return Array.isArray(raw) && raw.every((item) => typeof item === 'string') ? raw : undefined;
    case 'map':
      return isObject(raw) ? raw : undefined;
    case 'tables':
      return isObject(raw) && Object.values(raw).every(isObject) ? raw : undefined;
  }
}

/**
 * Parses the text of an environment variable, such as `true`, `10` or `10s`. Undefined if it is not a valid value of
 * this kind.
 */
export function valueFromText(kind: FieldKind, text: string): unknown {
  switch (kind) {
    case 'string':
    case 'duration':
      return text;
    case 'bool':
      return parseGoBool(text);
    case 'int':
      return /^[+-]?(?:\d+|0x[0-9a-fA-F]+)$/.test(text) ? Number(text) : undefined;
    case 'float':
      return text.trim() !== '' && Number.isFinite(Number(text)) ? Number(text) : undefined;
    case 'strings':
    case 'map':
    case 'tables':
      return undefined;
  }
}

/**
 * The value as shown in error messages. Long values are shortened. Secret options and any passwords in URLs are hidden.
 */
export function shown(field: Field<unknown>, raw: unknown): string {
  if (field.secret) return '(a secret)';
  const json = maskedText(typeof raw === 'bigint' ? raw.toString() : (JSON.stringify(raw) ?? String(raw)));
  return json.length > 80 ? `${json.slice(0, 77)}...` : json;
}
