/**
 * Template values with the types that they would have in Go. A JavaScript number represents a float64, and a bigint
 * represents an int64. This makes a point's fields print as they do in Kapacitor 1.5.4. The classes below represent
 * the other Go types.
 */
import { utc, type TimeZone } from '../base/time/time-zone.ts';

export type TemplateValue =
  | null
  | string
  | boolean
  | number
  | bigint
  | GoInt
  | GoTime
  | GoDuration
  | GoMap
  | GoSlice
  | GoStruct
  | GoEnum
  | SafeText;

/** Go's `int`, used for lengths, counts and integers written in a template. */
export class GoInt {
  readonly value: bigint;
  constructor(value: bigint) {
    this.value = value;
  }
}

/** Go's `time.Time`. */
export class GoTime {
  readonly ns: bigint;
  /** The time zone in which the time is shown. */
  readonly zone: TimeZone;
  constructor(ns: bigint, zone: TimeZone = utc) {
    this.ns = ns;
    this.zone = zone;
  }
}

/** Go's `time.Duration`. */
export class GoDuration {
  readonly ns: bigint;
  constructor(ns: bigint) {
    this.ns = ns;
  }
}

/** A map with string keys. Iteration and printing follow the byte order of the keys. */
export class GoMap {
  readonly element: 'string' | 'interface {}';
  readonly entries: ReadonlyMap<string, TemplateValue>;
  /** The type's name in Go, such as `models.Tags`, or `map[string]string` for a plain map. */
  readonly typeName: string;
  constructor(element: 'string' | 'interface {}', entries: ReadonlyMap<string, TemplateValue>, typeName?: string) {
    this.element = element;
    this.entries = entries;
    this.typeName = typeName ?? `map[string]${element}`;
  }
}

export class GoSlice {
  readonly typeName: string;
  readonly items: readonly TemplateValue[];
  constructor(typeName: string, items: readonly TemplateValue[]) {
    this.typeName = typeName;
    this.items = items;
  }
}

/**
 * A named integer type whose values have names, such as `alert.Level`. Values are printed by name and compared as
 * integers.
 */
export class GoEnum {
  readonly typeName: string;
  readonly value: bigint;
  readonly text: string;
  constructor(typeName: string, value: bigint, text: string) {
    this.typeName = typeName;
    this.value = value;
    this.text = text;
  }
}

/** A struct. Its fields are in the order of declaration, with the names that templates use. */
export class GoStruct {
  /** The type's name in Go's errors, such as `kapacitor.messageInfo`. */
  readonly typeName: string;
  readonly fields: ReadonlyMap<string, TemplateValue>;
  /** The fields to write as JSON, in order. By default, all fields are written under their own names. */
  readonly json: readonly JsonField[] | undefined;
  #extra: readonly [string, TemplateValue] | undefined;
  constructor(typeName: string, fields: ReadonlyMap<string, TemplateValue>, json?: readonly JsonField[]) {
    this.typeName = typeName;
    this.fields = fields;
    this.json = json;
  }

  /** Adds a value that templates can name, but that is not printed with the whole struct, like a method in Go. */
  withExtra(name: string, value: TemplateValue): this {
    this.#extra = [name, value];
    return this;
  }

  /** Returns a field by name. As in Go, it also finds the fields of embedded structs (see `isEmbedded`). */
  field(name: string): TemplateValue | undefined {
    const own = this.fields.get(name);
    if (own !== undefined) return own;
    if (this.#extra?.[0] === name) return this.#extra[1];
    for (const [key, value] of this.fields) {
      if (!(value instanceof GoStruct) || !isEmbedded(key, value)) continue;
      const found = value.field(name);
      if (found !== undefined) return found;
    }
    return undefined;
  }
}

/**
 * Whether the field `key` is an embedded struct with an unexported (lower-case) type name. Go names an embedded field
 * after its type.
 */
export function isEmbedded(key: string, value: GoStruct): boolean {
  const { typeName } = value;
  return typeName.endsWith(key) && typeName.at(-key.length - 1) === '.' && /^[a-z]/.test(key);
}

export interface JsonField {
  readonly field: string;
  readonly name: string;
  readonly omitEmpty: boolean;
}

/** Text that a template function has marked as safe JavaScript, like `template.JS` in Go's `html/template`. */
export class SafeText {
  readonly typeName = 'template.JS';
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** A nil map: empty, but `null` in JSON. */
export const nilMap = new GoMap('string', new Map());

export function stringMap(record: Readonly<Record<string, string>>, typeName?: string): GoMap {
  return new GoMap('string', new Map(Object.entries(record)), typeName);
}

export function anyMap(record: Readonly<Record<string, TemplateValue>>, typeName?: string): GoMap {
  return new GoMap('interface {}', new Map(Object.entries(record)), typeName);
}

export function goStruct(
  typeName: string,
  fields: Readonly<Record<string, TemplateValue>>,
  json?: readonly JsonField[],
): GoStruct {
  const map = new Map<string, TemplateValue>();
  for (const name of Object.keys(fields)) map.set(name, fields[name] ?? null);
  return new GoStruct(typeName, map, json);
}
