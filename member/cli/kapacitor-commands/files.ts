/** Reads the files that commands are given. Warnings go to standard error, and don't change the exit code. */
import fs from 'node:fs';
import { parse as parseYaml } from 'yaml';
import { errorText } from '../../base/errors/error-text.ts';
import { isObject } from '../../base/values/shape.ts';
import { parseJson, parseYamlWith, type Syntax } from '../../base/files/text-checks.ts';
import { readTextFile } from '../../base/files/text-file.ts';
import { ignoredKeys } from '../../tasks/load/definition.ts';
import { failed } from '../client/failure.ts';
import { warn } from '../client/warn.ts';
import type { JsonObject } from '../client/shape.ts';

/** @throws Failure with exit code 3, naming the file and the problem. */
export function readText(path: string, syntax: Syntax): string {
  try {
    const { text, warnings } = readTextFile(fs, path, { syntax });
    warnAbout(path, warnings);
    return text;
  } catch (error) {
    throw failed(`cannot read ${path}: ${errorText(error)}`);
  }
}

/**
 * Reads a .json, .yaml or .yml file that contains a single object, and warns about keys that are not `known`.
 * @throws Failure with exit code 3, naming the file and the problem.
 */
export function readObjectFile(path: string, known: readonly string[]): JsonObject {
  const extension = /\.(json|ya?ml)$/.exec(path.toLowerCase())?.[1];
  if (extension === undefined) throw failed(`${path}: must end in .json, .yaml or .yml`);
  const text = readText(path, extension === 'json' ? 'json' : 'yaml');
  const read = extension === 'json' ? parseJson(text) : parseYamlWith(() => parseYaml(text, { version: '1.1' }), text);
  if (!read.ok) throw failed(`${path}: ${read.error}`);
  if (!isObject(read.value)) throw failed(`${path}: must contain an object`);
  warnAbout(path, ignoredKeys(read.value, text, known));
  const inKnownCase = (key: string): string => (known.includes(key.toLowerCase()) ? key.toLowerCase() : key);
  return Object.fromEntries(Object.entries(read.value).map(([key, value]) => [inKnownCase(key), value]));
}

function warnAbout(path: string, warnings: readonly string[]): void {
  for (const warning of warnings) warn(`${path}: ${warning}`);
}
