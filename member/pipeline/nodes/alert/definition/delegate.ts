import type {
  FieldDefinition,
  MethodDefinition,
  ObjectDefinition,
  PropertyDefinition,
  ScriptObject,
} from '../../../../tick/evaluate/describe.ts';

/**
 * Returns a copy of `definition` whose properties and methods act on `target(self)` instead of `self`. Alert handlers
 * need this: in `.slack().crit(…)`, `crit` is called on the handler but belongs to the alert node, as in Kapacitor
 * 1.5.4. If a method returns nothing, the call chain continues on `after(self)`.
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
  // The cast is safe because only `Self` objects inherit from the definition returned below (through `embeds`). So the
  // evaluator never calls its methods on any other kind of object.
  const narrow = (self: ScriptObject): Self => self as Self;
  let properties: ObjectDefinition['properties'] | undefined;
  let chainMethods: ObjectDefinition['chainMethods'] | undefined;
  return {
    goType: definition.goType,
    get help() {
      return definition.help ?? {};
    },
    embeds: (definition.embeds ?? []).map((embedded) => delegated(embedded, target, after)),
    // Getters delay reading `properties` and `chainMethods` until a script is evaluated. Before that, the tables may be
    // incomplete, because each file that defines a node adds its entries when it loads.
    get properties() {
      return (properties ??= mapped(definition.properties, property));
    },
    get chainMethods() {
      return (chainMethods ??= mapped(definition.chainMethods, method));
    },
  };
}

function mapped<A, B>(record: Readonly<Record<string, A>>, change: (value: A) => B): Record<string, B> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));
}
