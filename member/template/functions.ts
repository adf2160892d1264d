/** The functions that every template can call, and the methods available on time and duration values. */
import { byteOrder } from '../base/go/byte-order.ts';
import { ownOf } from '../base/values/own-members.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { formatGoDuration } from '../base/time/duration.ts';
import { decodeUtf8, utf8Length } from '../base/bytes/utf8.ts';
import { daysFromCivil, zeroTimeNs } from '../base/time/rfc3339.ts';
import type { TimeZone } from '../base/time/time-zone.ts';
import { isPrintable } from '../base/go/go-quote.ts';
import { formatTime, months, shownTime, timeText, weekdays } from './go-time.ts';
import { printValue, sprint, sprintf, sprintln, typeName } from './printing.ts';
import { GoDuration, GoEnum, GoInt, GoMap, GoSlice, GoTime, SafeText, type TemplateValue } from './value.ts';

/** Type of a parameter. `any` accepts every value, including nil. */
export type ParameterType = 'any' | 'string' | 'int' | 'time.Time' | 'time.Duration';

export interface TemplateFunction {
  readonly parameters: readonly ParameterType[];
  /** Type of any additional arguments. Null if none are allowed. */
  readonly rest: ParameterType | null;
  readonly call: (args: readonly TemplateValue[]) => Result<TemplateValue, string>;
}

function fixed(
  parameters: readonly ParameterType[],
  call: (...args: TemplateValue[]) => Result<TemplateValue, string>,
): TemplateFunction {
  return { parameters, rest: null, call: (args) => call(...args) };
}

/** A function with one required argument, followed by any number of others. */
function variadic(
  type: ParameterType,
  call: (first: TemplateValue, rest: TemplateValue[]) => Result<TemplateValue, string>,
): TemplateFunction {
  return { parameters: [type], rest: 'any', call: ([first = null, ...rest]) => call(first, rest) };
}

function printer(print: (args: readonly TemplateValue[]) => string): TemplateFunction {
  return { parameters: [], rest: 'any', call: (args) => ok(print(args)) };
}

/** Joins an escaping function's arguments into one string. Nil is printed the same way as in normal template output. */
function argumentText(args: readonly TemplateValue[]): string {
  return sprint(args.map((arg) => arg ?? '<no value>'));
}

/** Creates a single-argument function that only some templates can call, such as `json` in alert details. */
export function functionOfOne(call: (value: TemplateValue) => TemplateValue): TemplateFunction {
  return fixed(['any'], (value = null) => ok(call(value)));
}

/** `and` and `or` are only placeholders here. They short-circuit, so `exec.ts` evaluates them itself. */
export const builtins: ReadonlyMap<string, TemplateFunction> = new Map<string, TemplateFunction>([
  ['and', variadic('any', ok)],
  ['or', variadic('any', ok)],
  ['not', fixed(['any'], (value = null) => ok(!isTrue(value)))],
  ['call', variadic('any', (value) => err(value === null ? 'call of nil' : `non-function of type ${typeName(value)}`))],
  ['html', printer((args) => htmlEscape(argumentText(args)))],
  ['js', printer((args) => jsEscape(argumentText(args)))],
  ['urlquery', printer((args) => queryEscape(argumentText(args)))],
  ['index', variadic('any', indexValue)],
  ['slice', variadic('any', sliceValue)],
  ['len', fixed(['any'], (value = null) => lengthOf(value))],
  ['print', printer(sprint)],
  ['println', printer(sprintln)],
  ['printf', variadic('string', (format, args) => ok(sprintf(typeof format === 'string' ? format : '', args)))],
  ['eq', variadic('any', equalsAny)],
  ['ne', fixed(['any', 'any'], (a = null, b = null) => negated(equalsAny(a, [b])))],
  ['lt', fixed(['any', 'any'], (a = null, b = null) => lessThan(a, b))],
  ['le', fixed(['any', 'any'], (a = null, b = null) => lessOrEqual(a, b))],
  ['gt', fixed(['any', 'any'], (a = null, b = null) => negated(lessOrEqual(a, b)))],
  ['ge', fixed(['any', 'any'], (a = null, b = null) => negated(lessThan(a, b)))],
]);

/** Whether a value is truthy. The zero value of any type is false. */
export function isTrue(value: TemplateValue): boolean {
  if (value instanceof GoMap) return value.entries.size > 0;
  if (value instanceof GoSlice) return value.items.length > 0;
  return Boolean(value instanceof SafeText ? value.text : (integerOf(value) ?? value));
}

function integerOf(value: TemplateValue): bigint | undefined {
  if (typeof value === 'bigint') return value;
  if (value instanceof GoInt || value instanceof GoEnum) return value.value;
  return value instanceof GoDuration ? value.ns : undefined;
}

/** The value in a form that JavaScript can compare. Undefined for nil, maps, slices and structs. */
function basic(value: TemplateValue): bigint | number | string | boolean | undefined {
  if (value instanceof SafeText) return value.text;
  return typeof value === 'object' ? integerOf(value) : value;
}

const incompatible = 'incompatible types for comparison';
const invalid = 'invalid type for comparison';

function equalsAny(first: TemplateValue, others: readonly TemplateValue[]): Result<boolean, string> {
  if (others.length === 0) return err('missing argument for comparison');
  const a = basic(first);
  for (const other of others) {
    const b = basic(other);
    if (typeof a !== typeof b) {
      if (first !== null && other !== null) return err(incompatible);
    } else if (a !== undefined) {
      if (a === b) return ok(true);
    } else if (first === null || other === null) {
      if (first === other) return ok(true);
    } else if (goKind(first) !== goKind(other))
      return err(sprintf('non-comparable types %s: %v, %s: %v', [first, typeName(first), typeName(other), other]));
    else if (other instanceof GoMap || other instanceof GoSlice)
      return err(sprintf('non-comparable type %s: %v', [other, typeName(other)]));
    else if (typeName(first) === typeName(other) && printValue(first) === printValue(other)) return ok(true);
  }
  return ok(false);
}

function goKind(value: TemplateValue): 'map' | 'slice' | 'struct' {
  return value instanceof GoMap ? 'map' : value instanceof GoSlice ? 'slice' : 'struct';
}

function lessThan(first: TemplateValue, second: TemplateValue): Result<boolean, string> {
  const a = basic(first);
  const b = basic(second);
  if (a === undefined || b === undefined) return err(invalid);
  if (typeof a !== typeof b) return err(incompatible);
  if (typeof a === 'boolean') return err(invalid);
  if (typeof a === 'string' && typeof b === 'string') return ok(byteOrder(a, b) < 0);
  return ok(a < b);
}

function lessOrEqual(first: TemplateValue, second: TemplateValue): Result<boolean, string> {
  const less = lessThan(first, second);
  return !less.ok || less.value ? less : equalsAny(first, [second]);
}

function negated(result: Result<boolean, string>): Result<boolean, string> {
  return result.ok ? ok(!result.value) : result;
}

function lengthOf(value: TemplateValue): Result<TemplateValue, string> {
  if (typeof value === 'string') return ok(new GoInt(BigInt(utf8Length(value))));
  if (value instanceof SafeText) return lengthOf(value.text);
  if (value instanceof GoMap) return ok(new GoInt(BigInt(value.entries.size)));
  if (value instanceof GoSlice) return ok(new GoInt(BigInt(value.items.length)));
  return err(value === null ? 'reflect: call of reflect.Value.Type on zero Value' : `len of type ${typeName(value)}`);
}

function indexNumber(index: TemplateValue, limit: number): Result<number, string> {
  if (index === null) return err('cannot index slice/array with nil');
  const integer = integerOf(index);
  if (integer === undefined) return err(`cannot index slice/array with type ${typeName(index)}`);
  return integer < 0n || integer > BigInt(limit) ? err(`index out of range: ${integer}`) : ok(Number(integer));
}

function indexValue(item: TemplateValue, indexes: readonly TemplateValue[]): Result<TemplateValue, string> {
  if (item === null) return err('index of untyped nil');
  let current: TemplateValue = item;
  for (const index of indexes) {
    const next = indexOne(current, index);
    if (!next.ok) return next;
    current = next.value;
  }
  return ok(current);
}

function indexOne(item: TemplateValue, index: TemplateValue): Result<TemplateValue, string> {
  if (item instanceof GoMap) {
    if (index === null) return err('value is nil; should be of type string');
    if (typeof index !== 'string') return err(`value has type ${typeName(index)}; should be string`);
    return ok(item.entries.get(index) ?? (item.element === 'string' ? '' : null));
  }
  if (item instanceof GoSlice || typeof item === 'string') {
    const items =
      typeof item === 'string' ? [...new TextEncoder().encode(item)].map((byte) => BigInt(byte)) : item.items;
    const at = indexNumber(index, items.length);
    if (!at.ok) return at;
    const found = items[at.value];
    return found === undefined
      ? err(`reflect: ${typeof item === 'string' ? 'string' : 'slice'} index out of range`)
      : ok(found);
  }
  return err(item === null ? 'index of nil pointer' : `can't index item of type ${typeName(item)}`);
}

function sliceValue(item: TemplateValue, indexes: readonly TemplateValue[]): Result<TemplateValue, string> {
  if (item === null) return err('slice of untyped nil');
  if (indexes.length > 3) return err(`too many slice indexes: ${indexes.length}`);
  if (typeof item !== 'string' && !(item instanceof GoSlice)) return err(`can't slice item of type ${typeName(item)}`);
  if (typeof item === 'string' && indexes.length === 3) return err('cannot 3-index slice a string');
  const bytes = new TextEncoder().encode(typeof item === 'string' ? item : '');
  const length = typeof item === 'string' ? bytes.length : item.items.length;
  const bounds = [0, length];
  for (const [i, index] of indexes.entries()) {
    const at = indexNumber(index, length);
    if (!at.ok) return at;
    bounds[i] = at.value;
  }
  const [from = 0, to = length] = bounds;
  if (from > to) return err(`invalid slice index: ${from} > ${to}`);
  if (item instanceof GoSlice) return ok(new GoSlice(item.typeName, item.items.slice(from, to)));
  return ok(decodeUtf8(bytes.subarray(from, to)));
}

/**
 * Like Go's `template.HTMLEscapeString`. It leaves `+` unchanged, whereas the automatic escaping in HTML templates does
 * not.
 */
export function htmlEscape(text: string): string {
  return text.replace(/[\0"'&<>]/g, (char) => htmlEntities[char] ?? char);
}

const htmlEntities: Readonly<Record<string, string>> = {
  '\0': '\ufffd',
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
};

/** Like `template.JSEscapeString`. */
function jsEscape(text: string): string {
  let escaped = '';
  for (const char of text) {
    const code = char.codePointAt(0) ?? 0;
    if (char === '\\' || char === "'" || char === '"') escaped += `\\${char}`;
    else if ('<>&='.includes(char) || code < 0x20)
      escaped += `\\u00${code.toString(16).toUpperCase().padStart(2, '0')}`;
    else escaped += code < 0x80 || isPrintable(char) ? char : `\\u${code.toString(16).toUpperCase().padStart(4, '0')}`;
  }
  return escaped;
}

/** Like `url.QueryEscape`. */
function queryEscape(text: string): string {
  return Array.from(new TextEncoder().encode(text), (byte) => {
    const char = String.fromCharCode(byte);
    if (/[A-Za-z0-9\-_.~]/.test(char)) return char;
    return char === ' ' ? '+' : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  }).join('');
}

type Method<Receiver> = readonly [
  parameters: readonly ParameterType[],
  call: (receiver: Receiver, ...args: TemplateValue[]) => TemplateValue,
];

/**
 * Looks up a method by name and binds it to the value. Undefined if there is no such method. `local` is the time zone
 * for `Time.Local`.
 */
export function methodOf(value: TemplateValue, name: string, local: TimeZone): TemplateFunction | undefined {
  if (value instanceof GoTime && name === 'Local') return fixed([], () => ok(new GoTime(value.ns, local)));
  if (value instanceof GoTime) return bound(value, ownOf(timeMethods, name));
  if (value instanceof GoDuration) return bound(value, ownOf(durationMethods, name));
  if (value instanceof GoEnum && name === 'String') return fixed([], () => ok(value.text));
  return undefined;
}

function bound<Receiver>(receiver: Receiver, method: Method<Receiver> | undefined): TemplateFunction | undefined {
  if (method === undefined) return undefined;
  const [parameters, call] = method;
  return { parameters, rest: null, call: (args) => ok(call(receiver, ...args)) };
}

const int = (value: number): GoInt => new GoInt(BigInt(value));
const nsOf = (value: TemplateValue | undefined): bigint =>
  value instanceof GoTime || value instanceof GoDuration ? value.ns : 0n;
const numberOf = (value: TemplateValue | undefined): number => (value instanceof GoInt ? Number(value.value) : 0);
const millisecond = 1_000_000n;
const second = 1_000_000_000n;
const day = 86_400n * second;

const timeMethods: Readonly<Record<string, Method<GoTime>>> = {
  Format: [['string'], (time, layout) => formatTime(time, typeof layout === 'string' ? layout : '')],
  String: [[], timeText],
  Unix: [[], ({ ns }) => floorTo(ns, second) / second],
  UnixNano: [[], ({ ns }) => ns],
  UnixMilli: [[], ({ ns }) => floorTo(ns, millisecond) / millisecond],
  UnixMicro: [[], ({ ns }) => floorTo(ns, 1000n) / 1000n],
  Year: [[], (time) => int(shownTime(time).year)],
  Month: [[], (time) => enumOf('time.Month', shownTime(time).month, months[shownTime(time).month - 1])],
  Day: [[], (time) => int(shownTime(time).day)],
  Hour: [[], (time) => int(shownTime(time).hour)],
  Minute: [[], (time) => int(shownTime(time).minute)],
  Second: [[], (time) => int(shownTime(time).second)],
  Nanosecond: [[], (time) => int(shownTime(time).nanosecond)],
  YearDay: [[], (time) => int(shownTime(time).yearDay)],
  Weekday: [[], (time) => enumOf('time.Weekday', shownTime(time).weekday, weekdays[shownTime(time).weekday])],
  UTC: [[], ({ ns }) => new GoTime(ns)],
  IsZero: [[], ({ ns }) => ns === zeroTimeNs],
  Add: [['time.Duration'], ({ ns, zone }, by) => new GoTime(ns + nsOf(by), zone)],
  AddDate: [
    ['int', 'int', 'int'],
    (time, years, monthsBy, days) => addDate(time, numberOf(years), numberOf(monthsBy), numberOf(days)),
  ],
  Sub: [['time.Time'], ({ ns }, other) => new GoDuration(ns - nsOf(other))],
  Before: [['time.Time'], ({ ns }, other) => ns < nsOf(other)],
  After: [['time.Time'], ({ ns }, other) => ns > nsOf(other)],
  Equal: [['time.Time'], ({ ns }, other) => ns === nsOf(other)],
  Truncate: [['time.Duration'], (time, to) => counted(time, (ns) => truncate(ns, nsOf(to)))],
  Round: [['time.Duration'], (time, to) => counted(time, (ns) => round(ns, nsOf(to)))],
};

function enumOf(type: string, value: number, text = ''): GoEnum {
  return new GoEnum(type, BigInt(value), text);
}

/** Applies `change` to the time, counted in nanoseconds since Go's zero time (the year 1). */
function counted({ ns, zone }: GoTime, change: (ns: bigint) => bigint): GoTime {
  return new GoTime(zeroTimeNs + change(ns - zeroTimeNs), zone);
}

const durationMethods: Readonly<Record<string, Method<GoDuration>>> = {
  String: [[], ({ ns }) => formatGoDuration(ns)],
  Nanoseconds: [[], ({ ns }) => ns],
  Microseconds: [[], ({ ns }) => ns / 1000n],
  Milliseconds: [[], ({ ns }) => ns / millisecond],
  Seconds: [[], ({ ns }) => Number(ns / second) + Number(ns % second) / 1e9],
  Minutes: [[], ({ ns }) => Number(ns / (60n * second)) + Number(ns % (60n * second)) / 60e9],
  Hours: [[], ({ ns }) => Number(ns / (3600n * second)) + Number(ns % (3600n * second)) / 3600e9],
  Abs: [[], ({ ns }) => new GoDuration(ns < 0n ? -ns : ns)],
  Truncate: [['time.Duration'], ({ ns }, to) => new GoDuration(truncate(ns, nsOf(to)))],
  Round: [['time.Duration'], ({ ns }, to) => new GoDuration(round(ns, nsOf(to)))],
};

function floorTo(ns: bigint, unit: bigint): bigint {
  const rest = ns % unit;
  return rest < 0n ? ns - rest - unit : ns - rest;
}

function truncate(ns: bigint, to: bigint): bigint {
  return to <= 0n ? ns : ns - (ns % to);
}

/** Rounds to the nearest multiple of `to`. Halves are rounded away from zero. */
function round(ns: bigint, to: bigint): bigint {
  if (to <= 0n) return ns;
  const rest = ns % to;
  const abs = rest < 0n ? -rest : rest;
  if (abs * 2n < to) return ns - rest;
  return rest < 0n ? ns - rest - to : ns - rest + to;
}

/** Changes the date but keeps the time of day, unless a daylight saving transition skips that time on the new date. */
function addDate(time: GoTime, years: number, monthsBy: number, days: number): GoTime {
  const shown = shownTime(time);
  const month = shown.month - 1 + monthsBy;
  const year = shown.year + years + Math.floor(month / 12);
  const from = daysFromCivil(shown.year, shown.month, shown.day);
  const to = daysFromCivil(year, (((month % 12) + 12) % 12) + 1, 1) + shown.day - 1 + days;
  const { ns, zone } = time;
  const moved = ns + BigInt(to - from) * day;
  const before = zone.offset(Number(ns / second));
  const clock = Number(moved / second) + before;
  const after = zone.offset(clock - zone.offset(clock));
  return new GoTime(moved + BigInt(before - after) * second, zone);
}
