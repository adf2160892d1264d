import { parse as parseYaml } from 'yaml';
import { isObject } from '../../base/shape.ts';
import type { CommandContext } from '../client/context.ts';
import { failed } from '../client/failure.ts';
import { type JsonObject } from '../client/shape.ts';

/**
 * Reads a .json, .yaml or .yml file that contains a single object.
 * @throws Failure with exit code 3, naming the file and the problem.
 */
export function readObjectFile(context: CommandContext, path: string): JsonObject {
  const extension = /\.(json|ya?ml)$/.exec(path)?.[1];
  if (extension === undefined) throw failed(`${path}: must end in .json, .yaml or .yml`);
  const text = context.readTextFile(path);
  let value: unknown;
  try {
    value = extension === 'json' ? JSON.parse(text) : parseYaml(text, { version: '1.1' });
  } catch (error) {
    throw failed(`${path}: ${error instanceof Error ? (error.message.split('\n')[0] ?? '') : String(error)}`);
  }
  if (!isObject(value)) throw failed(`${path}: must contain an object`);
  return value;
}
