import { assert, present } from '../errors/assert.ts';

/**
 * Validates a value of unknown shape. Returns null if it is valid. Otherwise reports which part is invalid and what is
 * allowed there.
 */
export interface Check {
  (value: unknown, at: string): string | null;
  /** How the value is encoded in messages between members. Undefined if it is never sent. */
  readonly wire?: Wire | undefined;
}

/** The format of a value in protocol buffers, which `io/rpc/protobuf.ts` writes and reads. */
export type Wire =
  | WirePart
  /** An optional field, which is read as null if it is missing. */
  | { readonly optional: WirePart }
  | { readonly list: WirePart }
  /** A map, described by the fields of each entry (see `mapEntry`). */
  | { readonly map: WireFields };

export type WirePart =
  | 'text'
  | 'flag'
  | 'uint32'
  | 'double'
  /** A 64-bit integer on the wire. In the decoded message, it is a decimal string. */
  | 'int64'
  | 'json'
  | 'json-object'
  | 'json-list'
  | 'null'
  | { readonly fields: WireFields };

/** The fields of a message. Each field's index is its field number in protocol buffers. */
export type WireFields = readonly ({ readonly name: string; readonly wire: Wire } | undefined)[];

export function mapEntry(value: WirePart): WireFields {
  return [undefined, { name: 'name', wire: 'text' }, { name: 'value', wire: value }];
}

/** The same check with a wire format. */
export function written(wire: Wire, check: Check): Check {
  return setWire(wire, (value, at) => check(value, at));
}

/** A field that the rows or messages of earlier versions lack. */
export function added(check: Check): Check {
  const wire = present(check.wire, 'the format of an added field');
  return written(wire, (value, at) => (value === undefined ? null : check(value, at)));
}

/** Changes `check`, so it must be a new function. Each received field saves a call this way. */
function setWire(wire: Wire, check: Check): Check {
  return Object.assign(check, { wire });
}

/**
 * Attaches a wire format to `check`, which validates a container such as a list. `wireOf` derives the container's
 * format from its items' format. Nested containers (a list of lists) get no wire format, because they can't be sent.
 */
function within({ wire }: Check, wireOf: (part: WirePart) => Wire, check: Check): Check {
  return wire !== undefined && isPart(wire) ? setWire(wireOf(wire), check) : check;
}

function isPart(wire: Wire): wire is WirePart {
  return typeof wire === 'string' || 'fields' in wire;
}

export const text = setWire('text', (value, at) => (typeof value === 'string' ? null : `${at}: expected text`));

export const flag = setWire('flag', (value, at) =>
  typeof value === 'boolean' ? null : `${at}: expected true or false`,
);

export function matching(isAllowed: (value: string) => boolean, allowed: string): Check {
  return setWire('text', (value, at) =>
    typeof value === 'string' && isAllowed(value) ? null : `${at}: expected ${allowed}`,
  );
}

export function integer(min: number, max: number): Check {
  return setWire(max < 2 ** 32 ? 'uint32' : 'double', (value, at) =>
    typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
      ? null
      : `${at}: expected an integer from ${min} to ${max}`,
  );
}

export function words(...allowed: readonly string[]): Check {
  return matching((value) => allowed.includes(value), `one of ${allowed.join(', ')}`);
}

export function nullable(check: Check): Check {
  return within(
    check,
    (wire) => ({ optional: wire }),
    (value, at) => (value === null ? null : check(value, at)),
  );
}

export function list(check: Check, limit = Infinity): Check {
  const allowed = limit === Infinity ? 'a list' : `a list of at most ${limit}`;
  return within(
    check,
    (wire) => ({ list: wire }),
    (value, at) => {
      if (!Array.isArray(value) || value.length > limit) return `${at}: expected ${allowed}`;
      for (let i = 0; i < value.length; i++) {
        const problem = check(value[i], '');
        if (problem !== null) return `${at}[${i}]${problem}`;
      }
      return null;
    },
  );
}

/** An object with arbitrary keys whose values must all pass the check. */
export function record(check: Check): Check {
  return within(
    check,
    (wire) => ({ map: mapEntry(wire) }),
    (value, at) => {
      if (!isObject(value)) return `${at}: expected an object`;
      for (const name of Object.keys(value)) {
        const problem = check(value[name], '');
        if (problem !== null) return `${at}.${name}${problem}`;
      }
      return null;
    },
  );
}

/** Additional properties are allowed, because a newer member may send more. */
export function shape(checks: Readonly<Record<string, Check>>): Check {
  const fields = Object.entries(checks).map(([name, check]) => ({ name, check }));
  return (value, at) => {
    if (!isObject(value)) return `${at}: expected an object`;
    for (const { name, check } of fields) {
      // Nearly every value is valid, so its path is put together only for a problem.
      const problem = check(value[name], '');
      if (problem !== null) return `${at}.${name}${problem}`;
    }
    return null;
  };
}

/** The field number and value check for each field in a message. Omitting a field is a compile-time error. */
type MessageFields<Message> = { readonly [Name in keyof Message]-?: readonly [number: number, check: Check] };

/**
 * A message between members, or a part of one. A field's number must never be reused, because members that run an
 * earlier version still use it for the old field. New fields may be missing, because such members don't send them.
 */
export function message<Message>(fields: MessageFields<Message>): Check {
  const checks: Record<string, Check> = {};
  const numbered: WireFields[number][] = [];
  for (const [name, [number, check]] of Object.entries<readonly [number, Check]>(fields)) {
    checks[name] = check;
    numbered[number] = { name, wire: present(check.wire, `the format of ${name}`) };
  }
  return setWire({ fields: numbered }, shape(checks));
}

type VariantOf<Union, Tag extends keyof Union, Kind> = Union extends unknown
  ? Kind extends Union[Tag]
    ? Omit<Union, Tag>
    : never
  : never;

/**
 * Defines one message per variant of a union. Leave the discriminator property (`kind` by default) out of each
 * message's fields.
 */
export function messages<Union extends { readonly [Name in Tag]: string }, Tag extends string = 'kind'>(fields: {
  readonly [Kind in Union[Tag]]: MessageFields<VariantOf<Union, Tag, Kind>>;
}): { readonly [Kind in Union[Tag]]: Check } {
  const checks = Object.entries<Readonly<Record<string, readonly [number, Check]>>>(fields).map(([kind, own]) => [
    kind,
    message(own),
  ]);
  return Object.fromEntries(checks);
}

/** A message part with several variants. `tag` is the number and name of the discriminator field. */
export function messageOneOf(
  kinds: Readonly<Record<string, Check>>,
  tag: readonly [number: number, name: string] = [1, 'kind'],
): Check {
  const fields: WireFields[number][] = [];
  fields[tag[0]] = { name: tag[1], wire: 'text' };
  for (const { wire } of Object.values(kinds)) {
    if (typeof wire !== 'object' || !('fields' in wire)) continue;
    for (const [number, field] of wire.fields.entries()) {
      if (field === undefined) continue;
      const isClash = fields.some((other, at) => (other?.name === field.name) !== (at === number));
      assert(!isClash, `the variants of a message must agree on the number of "${field.name}"`);
      fields[number] = { name: field.name, wire: isPart(field.wire) ? { optional: field.wire } : field.wire };
    }
  }
  return setWire({ fields }, oneOf(kinds, tag[1]));
}

/** Selects a check based on the discriminator property named by `tag`. */
export function oneOf(kinds: Readonly<Record<string, Check>>, tag = 'kind'): Check {
  return (value, at) => {
    const kind = isObject(value) ? value[tag] : undefined;
    const check = typeof kind === 'string' && Object.hasOwn(kinds, kind) ? kinds[kind] : undefined;
    return check === undefined ? `${at}.${tag}: expected one of ${Object.keys(kinds).join(', ')}` : check(value, at);
  };
}

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
