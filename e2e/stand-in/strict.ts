/**
 * Wraps a fake object so that reading a property it doesn't implement throws an error with that property's name. This
 * keeps tests from passing by accident.
 */
export function strict<T extends object>(name: string, object: T): T {
  return new Proxy(object, {
    get(target, key) {
      // Allow reading `then`, because `await` checks every value for that property.
      if (typeof key === 'string' && key !== 'then' && !(key in target)) unmodelled(`${name}.${key}`);
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' && !isClass(value) ? value.bind(target) : value;
    },
  });
}

export function unmodelled(name: string): never {
  process.send?.({ kind: 'unmodelled', name });
  throw new Error(`stand-in: ${name} is not modelled`);
}

function isClass(value: object): boolean {
  return Function.prototype.toString.call(value).startsWith('class');
}
