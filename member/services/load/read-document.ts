/** Reads a YAML or JSON file in the `[load]` folder. 64-bit integers keep their full precision. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
import { parseLenientJson } from '../../io/documents/lenient-json.ts';
import { firstDocument } from '../../io/documents/go-yaml.ts';

export function readDocument(format: 'yaml' | 'json', text: string): Result<WireValue, string> {
  return format === 'json' ? parseLenientJson(text) : readYaml(text);
}

function readYaml(text: string): Result<WireValue, string> {
  const first = firstDocument(text, { intAsBigInt: true });
  if (!first.ok) return err(`error converting YAML to JSON: yaml: ${first.error}`);
  try {
    return ok(wireValue(first.value));
  } catch (error) {
    if (error instanceof NotJson) return err(error.message);
    throw error;
  }
}

class NotJson extends Error {}

function wireValue(value: unknown): WireValue {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  if (typeof value === 'number' && !Number.isFinite(value)) throw new NotJson(`json: unsupported value: ${value}`);
  if (typeof value === 'string' || typeof value === 'boolean' || typeof value === 'number') return value;
  if (value === null || value === undefined) return null;
  if (Array.isArray(value)) return value.map(wireValue);
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, wireValue(member)]));
}
