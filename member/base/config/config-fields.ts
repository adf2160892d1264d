/**
 * The field types for the configuration schema. Each field has a type, a default, a set of allowed values, and help
 * text. TypeScript infers a section's type from its fields.
 */
import { parseGoDuration } from '../time/duration.ts';

export type FieldKind = 'string' | 'bool' | 'int' | 'float' | 'duration' | 'strings' | 'map' | 'tables';

/**
 * Checks a value that already has the right type. Returns null if the value is allowed, or otherwise a description of
 * the allowed values, such as "0 or more".
 */
export type Check<T> = (value: T) => string | null;

export interface Field<T> {
  readonly kind: FieldKind;
  /** What the option does, in one or two plain sentences. Shown beside the option in editors. */
  readonly help: string;
  readonly default: T;
  /**
   * Validates a value that already has the right type (see `Check`). This is a method because TypeScript checks method
   * parameters less strictly, which lets one table hold fields of all types.
   */
  check(value: T): string | null;
  /** The values to offer in editors. Empty if there are too many, or if they are just true and false. */
  readonly choices: readonly string[];
  /** If true, the API shows only whether the option is set, not its value. */
  readonly secret: boolean;
  /** If true, the option must not be empty when its section (or its entry in a `[[list]]` section) is enabled. */
  readonly needed: boolean;
  /**
   * If true, a zero or empty value in one of the file's `[[list]]` elements is replaced with the option's default, as
   * in Kapacitor 1.5.4.
   */
  readonly zeroIsDefault: boolean;
  /** The allowed keys in lower case, if the option is a table with a fixed set of keys. Users may write any case. */
  readonly keys: readonly string[];
  /** If true, the API prints an empty string as `null`, as 1.5.4 does. */
  readonly emptyIsNull: boolean;
  /** What is printed for an empty string. The member can then tell that the option is not set. */
  readonly emptyShownAs: string;
  /**
   * If true, the API and `kapacitord config` leave the option out while it has its default. Set it for options that
   * came after 1.5.4, so that the answers to older clients stay the same.
   */
  readonly isHiddenUntilSet: boolean;
  /** If true, spaces separate the items of a list in an environment variable, as commas do. */
  readonly takesSpaces: boolean;
  /** The benefit and cost of raising the value or turning the option on. Null if neither is worth mentioning. */
  readonly tradeOff: TradeOff | null;
}

export interface TradeOff {
  readonly gain: string;
  readonly price: string;
}

export type Fields = Readonly<Record<string, Field<unknown>>>;
export type ValuesOf<F extends Fields> = { readonly [K in keyof F]: F[K] extends Field<infer T> ? T : never };

/** Values of maps with arbitrary keys, as in `[influxdb.subscriptions]` or `[scraper.params]`. */
export type MapValue = Readonly<
  Record<string, string | number | boolean | readonly string[] | Readonly<Record<string, unknown>>>
>;

type FieldOptions<T> = Partial<Omit<Field<T>, 'kind' | 'help' | 'default' | 'check'>> & { readonly check?: Check<T> };

function field<T>(kind: FieldKind, help: string, value: T, options: FieldOptions<T>): Field<T> {
  return {
    kind,
    help,
    default: value,
    check: () => null,
    choices: [],
    secret: false,
    needed: false,
    zeroIsDefault: false,
    keys: [],
    emptyIsNull: false,
    emptyShownAs: '',
    isHiddenUntilSet: false,
    takesSpaces: false,
    tradeOff: null,
    ...options,
  };
}

/**
 * Sentinels for lists and tables that are missing from the file. They are needed because the API prints missing lists
 * and tables as `null`, but empty ones as `[]` or `{}`, as 1.5.4 does.
 */
export const unsetList: readonly string[] = [];
export const unsetMap: MapValue = {};

/**
 * The zero value of each field type, such as "" or 0. An option omitted from a `[[list]]` entry usually gets this value
 * instead of its default.
 */
export const zeroValues: Readonly<Record<FieldKind, unknown>> = {
  string: '',
  bool: false,
  int: 0,
  float: 0,
  duration: 0n,
  strings: unsetList,
  map: unsetMap,
  tables: unsetMap,
};

export function isEmpty(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0;
  return value === undefined || value === null || value === '' || value === 0 || value === 0n;
}

/** Whether printed configurations and the API's answers include the option. */
export function isShown(field: Field<unknown>, value: unknown): boolean {
  return !field.isHiddenUntilSet || value !== field.default;
}

export const text = (help: string, value = '', options: FieldOptions<string> = {}): Field<string> =>
  field('string', help, value, options);
export const secret = (help: string, value = '', options: FieldOptions<string> = {}): Field<string> =>
  field('string', help, value, { ...options, secret: true });
export const bool = (help: string, value = false, options: FieldOptions<boolean> = {}): Field<boolean> =>
  field('bool', help, value, options);
export const int = (help: string, value = 0, options: FieldOptions<number> = {}): Field<number> =>
  field('int', help, value, options);
export const float = (help: string, value = 0, options: FieldOptions<number> = {}): Field<number> =>
  field('float', help, value, options);
export const list = (
  help: string,
  value: readonly string[] = unsetList,
  options: FieldOptions<readonly string[]> = {},
): Field<readonly string[]> => field('strings', help, value, options);
export const map = (help: string, value: MapValue = unsetMap, options: FieldOptions<MapValue> = {}): Field<MapValue> =>
  field('map', help, value, options);
/** An option that holds TOML tables whose names the user chooses, as in `[udf.functions.NAME]`. */
export const tables = (help: string): Field<MapValue> => field<MapValue>('tables', help, unsetMap, {});

/**
 * A duration option, written as a Go duration and stored in nanoseconds. The default must be a valid duration string.
 */
export function duration(help: string, value: string, options: FieldOptions<bigint> = {}): Field<bigint> {
  return field('duration', help, parseGoDuration(value) ?? 0n, options);
}

export const notEmpty: Check<string | readonly string[]> = (value) => (value.length > 0 ? null : 'set');
/** Checks whether Go accepts the text as a URL. The scheme may be missing, and a path alone is enough. */
export const webAddress: Check<string> = (value) => {
  const [, scheme = '', authority = ''] = /^([a-z][a-z0-9+.-]*:)?(?:\/\/([^/?#]*))?/i.exec(value) ?? [];
  const isSound =
    !/\p{Cc}|%(?![0-9a-f]{2})/iu.test(value) &&
    (scheme !== '' || !/^[^/?#]*:/.test(value)) &&
    /^(?:[^@\s]*@)?(?:\[[^\]\s]+\]|[^\s:<>"]*)(?::\d*)?$/.test(authority);
  return isSound ? null : 'a URL such as "http://host:8086"';
};
export const needed = { needed: true } as const;
export const hiddenUntilSet = { isHiddenUntilSet: true } as const;
export const zeroIsDefault = { zeroIsDefault: true } as const;
export const ofTexts: Check<MapValue> = (map) =>
  Object.values(map).every((value) => typeof value === 'string') ? null : 'a table of strings';
export const ofLists: Check<MapValue> = (map) =>
  Object.values(map).every((value) => Array.isArray(value)) ? null : 'a table of lists';
export const notNegative: Check<number> = (value) => (value >= 0 ? null : '0 or more');
export const notNegativeDuration: Check<bigint> = (value) => (value >= 0n ? null : '0s or more');
export const positiveDuration: Check<bigint> = (value) => (value > 0n ? null : 'longer than 0s');

export function oneOf(...allowed: readonly string[]): Check<string> {
  return (value) => (allowed.includes(value) ? null : `one of ${allowed.map((word) => `"${word}"`).join(', ')}`);
}

/** Options for a field that accepts only the given values. */
export function choiceOf(...allowed: readonly string[]): Pick<FieldOptions<string>, 'check' | 'choices'> {
  return { check: oneOf(...allowed), choices: allowed };
}

/** `host:port` or `:port`, as in every bind-address. */
export const bindAddress: Check<string> = (value) => {
  const match = /^(?:\[[^\]]+\]|[^:[\]]*):(\d{1,5})$/.exec(value);
  return match !== null && Number(match[1]) <= 65_535 ? null : 'host:port or :port with a port from 0 to 65535';
};

export const addressOrEmpty: Check<string> = (value) => (value === '' ? null : bindAddress(value));

/** TLS options for clients: the same four keys in every section that makes connections. */
export const tlsClient = {
  'ssl-ca': text("File with the certificate authority that signed the server's certificate."),
  'ssl-cert': text('File with the certificate that this member presents to the server.'),
  'ssl-key': text('File with the private key of that certificate.'),
  'insecure-skip-verify': bool("Accepts any certificate from the server. Use this only while you're testing.", false, {
    tradeOff: {
      gain: 'A server with a self-signed certificate works without further setup.',
      price: 'Anyone on the network path can pretend to be that server.',
    },
  }),
} as const;
