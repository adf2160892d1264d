/** Reads values from JSON that has already been validated, such as the options of a service test. */
import type { JsonValue } from '../base/cores/store.ts';

export type JsonObject = Readonly<Record<string, JsonValue>>;

export function listOf(value: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(value) ? value : [];
}

export function recordOf(value: JsonValue | undefined): JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as JsonObject) : {};
}

/** Returns the value of a string option, or an empty string if it is missing. */
export function textOf(value: JsonValue | undefined): string {
  return typeof value === 'string' ? value : '';
}

/** Returns null for an empty list, because that is how the API prints empty lists in the configuration. */
export function listed(values: readonly string[]): JsonValue {
  return values.length === 0 ? null : values;
}

/** Returns a service's name and the destination of its alerts, such as `Slack, #ops`. */
export function withTarget(service: string, target: JsonValue | undefined): string {
  return textOf(target) === '' ? service : `${service}, ${textOf(target)}`;
}

/** Undefined if the text is not JSON. */
export function jsonIn(text: string): JsonValue | undefined {
  try {
    return JSON.parse(text) as JsonValue;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/** For services whose custom attributes must be strings. Other values are written as JSON. */
export function asTexts(values: Readonly<Record<string, JsonValue | bigint>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      typeof value === 'object' ? JSON.stringify(value) : String(value),
    ]),
  );
}

/** Leaves out the empty strings. */
export function filled(values: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== ''));
}
