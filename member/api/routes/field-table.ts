/** Derives schemas from a table of fields. A reader checks only the fields that it uses, so other releases still satisfy it. */
import { z } from 'zod';
import { isObject } from '../../base/values/shape.ts';
import { isNameless } from '../odd-entries.ts';

export class FieldTable<Schema extends z.ZodObject, Item = z.output<Schema>> {
  readonly #schema: Schema;
  readonly #derived = new Map<string, z.ZodType>();

  constructor(schema: Schema) {
    this.#schema = schema;
  }

  /** The schema of an object with these fields. */
  pick<Field extends keyof Item & string>(fields: readonly Field[]): z.ZodType<Pick<Item, Field>> {
    return this.#cached(fields.join(), () => {
      const entries = fields.map((field) => [field, this.#schema.shape[field]]);
      return z.object(Object.fromEntries(entries));
    });
  }

  /** The schema of a response that has a list of such objects under `key`. */
  list<Key extends string, Field extends keyof Item & string>(
    key: Key,
    fields: readonly Field[],
  ): z.ZodType<Record<Key, Pick<Item, Field>[]>> {
    return this.#cached(`${key}:${fields.join()}`, () => z.object({ [key]: z.array(this.pick(fields)) }));
  }

  /** Like `list`, but it leaves out the entries that are empty, and counts them. */
  listWithNameless<Key extends string, Field extends keyof Item & string>(
    key: Key,
    fields: readonly Field[],
  ): z.ZodType<Record<Key, Pick<Item, Field>[]> & { readonly namelessCount?: number }> {
    const separate = (body: unknown): unknown => {
      const entries: unknown = isObject(body) ? body[key] : undefined;
      if (!Array.isArray(entries) || !entries.some(isNameless)) return body;

      const named = entries.filter((entry) => !isNameless(entry));
      return { [key]: named, namelessCount: entries.length - named.length };
    };

    return this.#cached(`nameless ${key}:${fields.join()}`, () =>
      z.preprocess(separate, z.object({ [key]: z.array(this.pick(fields)), namelessCount: z.number().optional() })),
    );
  }

  #cached<T>(key: string, build: () => z.ZodType): z.ZodType<T> {
    const schema = this.#derived.get(key) ?? build();
    this.#derived.set(key, schema);

    // The key names the fields, and those determine the type.
    return schema as z.ZodType<T>;
  }
}
