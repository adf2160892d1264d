/**
 * Reads member responses defensively. A missing or unexpected value becomes the type's empty value, so that the CLI can
 * still print lists when the server runs a different version.
 */
import { isObject } from '../../base/values/shape.ts';

export type JsonObject = Readonly<Record<string, unknown>>;

/** A body that `member/api/routes` declares, as another release may send it: any field may be missing or different. */
export type Lenient<Body> = { readonly [Field in keyof Body]?: unknown };

export function objectOf(value: unknown): JsonObject {
  return isObject(value) ? value : {};
}

export function objectsOf(value: unknown): readonly JsonObject[] {
  return Array.isArray(value) ? value.filter(isObject) : [];
}

export function textOf<Body extends JsonObject>(object: Body, key: keyof Body): string {
  const value = object[key];
  return typeof value === 'string' ? value : '';
}

export function textsOf<Body extends JsonObject>(object: Body, ...keys: readonly (keyof Body)[]): string[] {
  return keys.map((key) => textOf(object, key));
}

/** The warnings in the answer about a task. */
export function warningsOf({ warnings }: JsonObject): readonly string[] {
  return Array.isArray(warnings) ? warnings.filter((one) => typeof one === 'string') : [];
}

export function numberOf<Body extends JsonObject>(object: Body, key: keyof Body): number {
  const value = object[key];
  return typeof value === 'number' ? value : 0;
}

/** Returns the `href` in an object's link: the path to the object itself. */
export function selfOf(object: JsonObject): string {
  return textOf(objectOf(object['link']), 'href').replace(/^\/kapacitor\/v1(?:preview)?/, '');
}
