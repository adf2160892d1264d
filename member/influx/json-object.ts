/**
 * Reads untrusted JSON from InfluxDB and from recordings. A value of the wrong type is replaced with an empty value of
 * the expected type.
 */
import { isObject } from '../base/values/shape.ts';
import type { QueriedValue } from './queried-batch.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

export function parseObject(line: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return isObject(value) ? value : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

export function tagsOf(value: unknown): Readonly<Record<string, string>> {
  return isObject(value) ? Object.fromEntries(Object.entries(value).map(([key, tag]) => [key, String(tag)])) : {};
}

export function valueOf(value: unknown): QueriedValue {
  return typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean' ? value : null;
}
