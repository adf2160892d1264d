/**
 * Helpers for records whose keys come from data. In a plain object some names are special: an assignment to `__proto__`
 * is lost, and `constructor` exists on every object.
 */

/** Sets an own property. Unlike plain assignment, this also works for the name `__proto__`. */
export function setOwn<Value>(record: Record<string, Value>, name: string, value: Value): void {
  if (name === '__proto__')
    Object.defineProperty(record, name, { value, writable: true, enumerable: true, configurable: true });
  else record[name] = value;
}

/** Returns the value for this key, ignoring inherited properties such as `constructor`. */
export function ownOf<Value>(record: Readonly<Record<string, Value>>, name: string): Value | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}
