/** Derives schemas from a table of fields. A reader checks only the fields that it uses, so other releases still satisfy it. */
import { z } from 'zod';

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

  #cached<T>(key: string, build: () => z.ZodType): z.ZodType<T> {
    const schema = this.#derived.get(key) ?? build();
    this.#derived.set(key, schema);

    // The key names the fields, and those determine the type.
    return schema as z.ZodType<T>;
  }
}
