/**
 * Reads the definition files in the folder that the `[load]` section names. Like Go's JSON decoder, it ignores the case
 * of property names and skips unknown properties.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import { lineAt } from '../../base/files/text-decoding.ts';
import { readVars } from '../task-vars.ts';
import { isWireList, isWireObject, type WireObject, type WireValue } from '../../base/values/wire-value.ts';

export const taskKeys = ['template-id', 'dbrps', 'vars', 'members'];
export const handlerKeys = ['topic', 'id', 'kind', 'options', 'match'];

/**
 * Warns about the top-level keys that are not `known`. They usually belong under `options` or `vars`, and lost their
 * indentation when the text was pasted.
 */
export function ignoredKeys(document: unknown, text: string, known: readonly string[]): readonly string[] {
  const keys = isObject(document) ? Object.keys(document).filter((key) => !known.includes(key.toLowerCase())) : [];
  const parent = known.includes('options') ? 'options' : 'vars';
  return keys.slice(0, 10).map((key) => {
    const at = [`\n${key}:`, `"${key}"`].map((written) => `\n${text}`.indexOf(written)).find((index) => index >= 0);
    const advice = `If it belongs to ${parent}, indent it below "${parent}:"`;
    return `${at === undefined ? '' : `line ${lineAt(text, at)}: `}the key ${JSON.stringify(key)} is ignored. ${advice}`;
  });
}

/** The request body that creates or updates a task from a template. An empty document produces an empty body. */
export function taskDefinition(document: WireValue): Result<WireObject, string> {
  if (document === null) return ok({});
  if (!isWireObject(document)) return err(`expected template-id, dbrps and vars, got ${describe(document)}`);
  const { 'template-id': templateId, dbrps, vars, members } = folded(document, taskKeys);
  if (templateId !== undefined && textOf(templateId) === undefined) return err('template-id must be a string');
  const places = dbrps === undefined || dbrps === null ? [] : dbrps;
  if (!isWireList(places)) return err('dbrps must be a list of {db, rp}');
  const readPlaces: WireObject[] = [];
  for (const place of places) {
    if (!isWireObject(place)) return err('each entry in dbrps must be {db, rp}');
    const { db, rp } = folded(place, ['db', 'rp']);
    readPlaces.push({ db: textOf(db ?? '') ?? null, rp: textOf(rp ?? '') ?? null });
  }
  const readValues = isWireObject(vars)
    ? Object.fromEntries(Object.entries(vars).map(([name, value]) => [name, varOf(value)]))
    : (vars ?? {});
  const checked = readVars(readValues);
  if (!checked.ok) return checked;
  return ok({
    ...(templateId === undefined ? {} : { 'template-id': textOf(templateId) ?? '' }),
    ...(readPlaces.length === 0 ? {} : { dbrps: readPlaces }),
    ...(checked.value.size === 0 ? {} : { vars: readValues }),
    ...(members === undefined ? {} : { members }),
  });
}

function varOf(value: WireValue): WireValue {
  if (!isWireObject(value)) return value;
  return folded(value, ['type', 'value', 'description']);
}

export interface LoadedHandler {
  readonly topic: string;
  readonly id: string;
  /** The request body that creates or updates the handler. */
  readonly body: WireObject;
}

export function handlerDefinition(document: WireValue): Result<LoadedHandler, string> {
  const given = document ?? {};
  if (!isWireObject(given)) return err(`expected topic, id, kind, options and match, got ${describe(document)}`);
  const read = folded(given, handlerKeys);
  const texts: Record<string, string> = {};
  for (const name of ['topic', 'id', 'kind', 'match']) {
    const text = textOf(read[name] ?? '');
    if (text === undefined) return err(`${name} must be a string`);
    texts[name] = text;
  }
  const { topic = '', id = '', kind = '', match = '' } = texts;
  return ok({ topic, id, body: { id, kind, options: read['options'] ?? null, match } });
}

/** Picks the properties listed in `names`, ignoring case. The keys of the result are lower case. */
function folded(object: WireObject, names: readonly string[]): WireObject {
  const entries = Object.entries(object).flatMap(([key, value]): [string, WireValue][] => {
    const name = key.toLowerCase();
    return names.includes(name) ? [[name, value]] : [];
  });
  return Object.fromEntries(entries);
}

/**
 * Reads a value as a string. Numbers and booleans are accepted too, because a string such as `10` is often written
 * without quotes in YAML.
 */
function textOf(value: WireValue): string | undefined {
  if (value === null) return '';
  return typeof value === 'object' ? undefined : String(value);
}

function describe(value: WireValue): string {
  return isWireList(value) ? 'a list' : `a ${typeof value}`;
}
