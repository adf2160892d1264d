/** Defines the syntax of a kapacitor.conf section, and its type after parsing. */
import type { Fields, ValuesOf } from './config-fields.ts';

export interface Section<F extends Fields> {
  readonly fields: F;
  /** True for `[[name]]`, which may appear several times. False for `[name]`. */
  readonly repeats: boolean;
  /**
   * Options for the default element that a repeating section gets if the file defines none. Null if the section stays
   * empty in that case.
   */
  readonly builtIn: Readonly<Record<string, string | boolean>> | null;
  /**
   * If true and the file has only one `[[name]]` element, any options that the element omits are taken from `builtIn`
   * or from their defaults.
   */
  readonly soleIsBuiltIn: boolean;
  /**
   * If true, a repeating section may also be written as `[name]`, which defines a single element. That syntax dates
   * from before the section allowed multiple elements.
   */
  readonly allowsTable: boolean;
  /** The option that identifies the elements of a repeating section. */
  readonly elementKey: string | null;
  /** Whether the section can be changed through the API (http-api.md#configuration-overrides). */
  readonly overridable: boolean;
  /** False if the section is read, validated and printed, but has no effect yet. */
  readonly hasEffect: boolean;
}

const defaults = { builtIn: null, soleIsBuiltIn: false, allowsTable: false, overridable: false, hasEffect: true };

export function single<F extends Fields>(
  fields: F,
  options: Partial<Pick<Section<F>, 'overridable' | 'hasEffect'>> = {},
): Section<F> & { readonly repeats: false } {
  return { ...defaults, ...options, fields, repeats: false, allowsTable: true, elementKey: null };
}

/**
 * Defines a repeating section (`[[name]]`). As in Kapacitor 1.5.4, defaults are not applied to the elements in the
 * file, so each element must set all the options that it needs. `soleIsBuiltIn` is the one exception.
 */
export function repeating<F extends Fields>(
  fields: F,
  elementKey: string | null,
  options: Partial<Pick<Section<F>, keyof typeof defaults>> = {},
): Section<F> & { readonly repeats: true } {
  return { ...defaults, ...options, fields, repeats: true, elementKey };
}

/** A section's parsed value: one element, or a list of them. */
export type SectionValue<S> = S extends { readonly repeats: true; readonly fields: infer F extends Fields }
  ? readonly ValuesOf<F>[]
  : S extends { readonly fields: infer F extends Fields }
    ? ValuesOf<F>
    : never;
