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
  /** This flag and `allowsTable` are explained in `RepeatingOptions`. */
  readonly soleIsBuiltIn: boolean;
  readonly allowsTable: boolean;
  /** The option that identifies the elements of a repeating section. */
  readonly elementKey: string | null;
  /** Whether the section can be changed through the API (http-api.md#configuration-overrides). */
  readonly overridable: boolean;
  /** False if the section is read, validated and printed, but has no effect yet. */
  readonly hasEffect: boolean;
}

interface SectionOptions {
  readonly overridable?: boolean;
  readonly hasEffect?: boolean;
}

/**
 * Options for a repeating section (`[[name]]`). As in Kapacitor 1.5.4, defaults are not applied to the elements in the
 * file, so each element must set all the options that it needs. `soleIsBuiltIn` is the one exception.
 */
interface RepeatingOptions extends SectionOptions {
  readonly builtIn?: Readonly<Record<string, string | boolean>>;
  /**
   * If true and the file has only one `[[name]]` element, any options that the element omits are taken from `builtIn`
   * or from their defaults.
   */
  readonly soleIsBuiltIn?: boolean;
  /**
   * If true, `[name]` is also accepted and defines a single element. That syntax dates from before the section allowed
   * multiple elements.
   */
  readonly allowsTable?: boolean;
}

export function single<F extends Fields>(
  fields: F,
  options: SectionOptions = {},
): Section<F> & { readonly repeats: false } {
  return {
    fields,
    repeats: false,
    builtIn: null,
    soleIsBuiltIn: false,
    allowsTable: true,
    elementKey: null,
    overridable: options.overridable ?? false,
    hasEffect: options.hasEffect ?? true,
  };
}

export function repeating<F extends Fields>(
  fields: F,
  elementKey: string | null,
  options: RepeatingOptions = {},
): Section<F> & { readonly repeats: true } {
  return {
    fields,
    repeats: true,
    builtIn: options.builtIn ?? null,
    soleIsBuiltIn: options.soleIsBuiltIn ?? false,
    allowsTable: options.allowsTable ?? false,
    elementKey,
    overridable: options.overridable ?? false,
    hasEffect: options.hasEffect ?? true,
  };
}

/** A section's parsed value: one element, or a list of them. */
export type SectionValue<S> = S extends { readonly repeats: true; readonly fields: infer F extends Fields }
  ? readonly ValuesOf<F>[]
  : S extends { readonly fields: infer F extends Fields }
    ? ValuesOf<F>
    : never;
