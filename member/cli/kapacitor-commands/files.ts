import { readFileSync } from 'node:fs';
import { parse as parseYaml } from 'yaml';
import { errorText } from '../../base/error-text.ts';
import { isObject } from '../../base/shape.ts';
import { failed } from '../client/failure.ts';
import type { JsonObject } from '../client/shape.ts';

export function readTextFile(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    throw failed(`cannot read ${path}: ${errorText(error)}`);
  }
}

/**
 * Reads a .json, .yaml or .yml file that contains a single object.
 * @throws Failure with exit code 3, naming the file and the problem.
 */
export function readObjectFile(path: string): JsonObject {
  const extension = /\.(json|ya?ml)$/.exec(path)?.[1];
  if (extension === undefined) throw failed(`${path}: must end in .json, .yaml or .yml`);
  const text = readTextFile(path);
  let value: unknown;
  try {
    value = extension === 'json' ? JSON.parse(text) : parseYaml(text, { version: '1.1' });
  } catch (error) {
    throw failed(`${path}: ${errorText(error).split('\n')[0]}`);
  }
  if (!isObject(value)) throw failed(`${path}: must contain an object`);
  return value;
}
