import type {
  FieldDefinition,
  MethodDefinition,
  ObjectDefinition,
  PropertyDefinition,
  ScriptObject,
} from '../../../tick/evaluate/describe.ts';

/**
 * Returns a definition that forwards its properties and methods to another object. In Kapacitor 1.5.4, an alert node's
 * handlers embed the node, so a script can follow a handler with the node's properties or with the next node. If a
 * method returns nothing, the call chain continues on the object that `after` returns.
 */
export function delegated<Self extends ScriptObject>(
  definition: ObjectDefinition,
  target: (self: Self) => ScriptObject,
  after: (self: Self) => ScriptObject,
): ObjectDefinition {
  const method = (inner: MethodDefinition): MethodDefinition => ({
    ...inner,
    apply: (self, args, call) => inner.apply(target(narrow(self)), args, call) ?? after(narrow(self)),
  });
  const field = (inner: FieldDefinition): FieldDefinition => ({
    ...inner,
    set: (self, value) => inner.set(target(narrow(self)), value),
    get: (self) => inner.get(target(narrow(self))),
  });
  const property = (inner: PropertyDefinition): PropertyDefinition =>
    inner.kind === 'method' ? method(inner) : field(inner);
  // The cast is safe because the evaluator passes only objects whose own definition embeds the one returned here.
  const narrow = (self: ScriptObject): Self => self as Self;
  return {
    goType: definition.goType,
    get help() {
      return definition.help ?? {};
    },
    embeds: (definition.embeds ?? []).map((embedded) => delegated(embedded, target, after)),
    // Node files add to these tables as they load, so the tables must not be read until a script is evaluated.
    get properties() {
      return mapped(definition.properties, property);
    },
    get chainMethods() {
      return mapped(definition.chainMethods, method);
    },
  };
}

function mapped<A, B>(record: Readonly<Record<string, A>>, change: (value: A) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));
}
