/** Encodes template values as JSON the way Go does, with map keys in byte order. */
import { byteOrder } from '../base/go/byte-order.ts';
import { jsonFloat, jsonText } from '../base/go/json-text.ts';
import { formatRfc3339 } from '../base/time/rfc3339.ts';
import { utc } from '../base/time/time-zone.ts';
import { formatTime } from './go-time.ts';
import {
  GoDuration,
  GoEnum,
  GoInt,
  GoMap,
  GoSlice,
  GoStruct,
  GoTime,
  SafeText,
  isEmbedded,
  nilMap,
  type TemplateValue,
} from './value.ts';

/** Null if the value contains an infinite float or NaN, which Go's encoder rejects. */
export function jsonValue(value: TemplateValue): string | null {
  if (value === null) return 'null';
  if (typeof value === 'string') return jsonText(value);
  if (typeof value === 'boolean' || typeof value === 'bigint') return String(value);
  if (typeof value === 'number') return jsonFloat(value);
  if (value instanceof GoInt) return value.value.toString();
  if (value instanceof GoTime) return `"${jsonTime(value)}"`;
  if (value instanceof GoDuration) return value.ns.toString();
  // `time.Month` and similar types are numbers in JSON, but `alert.Level` is a string.
  if (value instanceof GoEnum)
    return value.typeName.startsWith('time.') ? value.value.toString() : jsonText(value.text);
  if (value instanceof SafeText) return jsonText(value.text);
  if (value instanceof GoSlice) return joined(value.items.map(jsonValue), '[', ']');
  if (value === nilMap) return 'null';
  if (value instanceof GoMap) {
    const pairs = [...value.entries].sort(([a], [b]) => byteOrder(a, b));
    const members = pairs.map(([key, item]) => member(key, jsonValue(item)));
    return joined(members, '{', '}');
  }
  return joined(addMembers(value, []), '{', '}');
}

function jsonTime(time: GoTime): string {
  return time.zone === utc ? formatRfc3339(time.ns) : formatTime(time, '2006-01-02T15:04:05.999999999Z07:00');
}

function addMembers(value: GoStruct, members: (string | null)[]): (string | null)[] {
  const add = (item: TemplateValue, field: string, name: string): void => {
    if (item instanceof GoStruct && isEmbedded(field, item)) addMembers(item, members);
    else members.push(member(name, jsonValue(item)));
  };
  if (value.json === undefined) value.fields.forEach((item, field) => add(item, field, field));
  for (const { field, name, omitEmpty } of value.json ?? []) {
    const item = value.fields.get(field) ?? null;
    if (!omitEmpty || !isEmpty(item)) add(item, field, name);
  }
  return members;
}

function isEmpty(value: TemplateValue): boolean {
  if (value === null || value === '' || value === false || value === 0 || value === 0n) return true;
  return (value instanceof GoSlice && value.items.length === 0) || (value instanceof GoMap && value.entries.size === 0);
}

function member(name: string, text: string | null): string | null {
  return text === null ? null : `${jsonText(name)}:${text}`;
}

function joined(texts: readonly (string | null)[], open: string, close: string): string | null {
  return texts.includes(null) ? null : open + texts.join(',') + close;
}
