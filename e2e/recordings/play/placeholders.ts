/** Placeholders in recordings for IDs, addresses and folders, which vary between runs. */
import { randomBytes } from 'node:crypto';

export type Names = readonly (readonly [placeholder: string, value: string])[];

/**
 * Returns a random ID of exactly eight characters. The CLI sizes each column to fit its longest value, so IDs of
 * varying length would change the recorded output.
 */
export function newId(): string {
  return `c${randomBytes(4).toString('hex').slice(0, 7)}`;
}

export function fill(text: string, names: Names): string {
  return names.reduce((filled, [placeholder, value]) => filled.replaceAll(placeholder, () => value), text);
}

export function fillAll<T>(value: T, names: Names): T {
  return JSON.parse(
    fill(
      JSON.stringify(value),
      names.map(([placeholder, inner]) => [placeholder, escaped(inner)]),
    ),
  );
}

/** Replaces each actual value with its placeholder. */
export function blankAll<T>(value: T, names: Names): T {
  return JSON.parse(
    fill(
      JSON.stringify(value),
      names.map(([placeholder, inner]) => [escaped(inner), placeholder]),
    ),
  );
}

/** The text as written inside a JSON string. */
function escaped(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}
