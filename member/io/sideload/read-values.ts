/**
 * Reads the values in sideload files in the same way as Kapacitor 1.5.4, which parses YAML 1.1 and converts it to JSON.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import { parseJson } from '../../base/files/text-checks.ts';
import type { SideloadFiles, SideloadValue } from '../../pipeline/ports/node-ports.ts';
import { firstDocument } from '../documents/go-yaml.ts';

export type Values = ReadonlyMap<string, SideloadValue>;

const none: Values = new Map();

/** The syntax that a sideload file's extension stands for. Undefined if the file is neither YAML nor JSON. */
export function syntaxOf(path: string): 'yaml' | 'json' | undefined {
  return /\.ya?ml$/.test(path) ? 'yaml' : path.endsWith('.json') ? 'json' : undefined;
}

/** Parses a sideload file according to its extension. Files that are neither YAML nor JSON yield no values. */
export function readValues(path: string, text: string): Result<Values, string> {
  const syntax = syntaxOf(path);
  if (syntax === undefined) return ok(none);
  return prefixed(`failed to unmarshal ${syntax} values`, path, syntax === 'yaml' ? yaml(text) : json(text));
}

function prefixed(what: string, path: string, values: Result<Values, string>): Result<Values, string> {
  return values.ok ? values : err(`${what} ${JSON.stringify(path)}: ${values.error}`);
}

function json(text: string): Result<Values, string> {
  const read = parseJson(text);
  return read.ok ? objectValues(read.value) : read;
}

/** Parses what a web source returns: a JSON object from each file's path to its values. */
export function readFiles(text: string): Result<SideloadFiles, string> {
  const read = parseJson(text);
  if (!read.ok) return read;
  if (!isObject(read.value)) return err('the response must be a JSON object, with an object of values for each path');
  const files = new Map<string, Values>();
  for (const [path, content] of Object.entries(read.value)) {
    const values = prefixed('failed to unmarshal json values', path, objectValues(content));
    if (!values.ok) return values;
    files.set(path, values.value);
  }
  return ok(files);
}

function objectValues(parsed: unknown): Result<Values, string> {
  if (parsed === null) return ok(none);
  if (typeof parsed !== 'object' || Array.isArray(parsed)) return err(notAMap(parsed));
  return ok(new Map(Object.entries(parsed).map(([key, value]) => [key, valueOf(value)])));
}

function yaml(text: string): Result<Values, string> {
  const first = firstDocument(text, { uniqueKeys: false }, { mapAsMap: true });
  if (!first.ok) return err(`yaml: ${first.error}`);
  const content = first.value;
  const wrong = notJson(content);
  if (wrong !== undefined) return err(`error converting YAML to JSON: ${wrong}`);
  if (content === null) return ok(none);
  if (!(content instanceof Map)) return err(`error unmarshaling JSON: ${notAMap(content)}`);
  return ok(new Map([...content].map(([key, value]) => [String(key), value === 0 ? 0 : valueOf(value)])));
}

function valueOf(value: unknown): SideloadValue {
  if (value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value;
  return { kind: Array.isArray(value) ? 'list' : 'map' };
}

/** Finds any value that is valid in YAML but can't be represented in JSON. */
function notJson(value: unknown): string | undefined {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    const name = Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
    return `json: unsupported value: ${name}`;
  }
  if (Array.isArray(value)) return value.map(notJson).find(Boolean);
  if (!(value instanceof Map)) return undefined;
  const isScalar = (key: unknown): boolean => ['string', 'number', 'boolean'].includes(typeof key);
  const wrongKey = 'a map key must be a string, a number or a boolean';
  return Array.from(value, ([key, held]) => (isScalar(key) ? notJson(held) : wrongKey)).find(Boolean);
}

function notAMap(value: unknown): string {
  const name = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return `json: cannot unmarshal ${name} into Go value of type map[string]interface {}`;
}
