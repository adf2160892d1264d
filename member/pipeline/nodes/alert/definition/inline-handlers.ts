/**
 * The inline handlers of an alert node. Each kind of handler defines its own script methods. These methods set the same
 * options that a topic handler has, so the alerts layer treats inline and topic handlers alike.
 */
import type { HelpTable } from '../../../../base/rules/help.ts';
import type { JsonValue } from '../../../../base/cores/store.ts';
import { textOf } from '../../../../handlers/json-parts.ts';
import { handlerKinds } from '../../../../handlers/registry.ts';
import type { ScriptCall, ScriptField, ScriptHandler, ScriptProperty } from '../../../../handlers/script.ts';
import type {
  MethodDefinition,
  ObjectDefinition,
  PropertyDefinition,
  ScriptObject,
} from '../../../../tick/evaluate/describe.ts';
import type { ScriptValue } from '../../../../tick/evaluate/value.ts';
import { boolValue, durationValue, intValue, nilValue, stringValue } from '../../../graph/script-values.ts';
import type { AlertNode } from '../alert.ts';

/** A handler defined in a script, such as `.slack()`. It collects the options that the script sets on it. */
export class InlineHandler implements ScriptObject {
  readonly definition: ObjectDefinition;
  readonly alert: AlertNode;
  readonly kind: string;
  readonly options: Record<string, JsonValue> = {};
  readonly #script: ScriptHandler;

  constructor(definition: ObjectDefinition, alert: AlertNode, kind: string, script: ScriptHandler) {
    this.definition = definition;
    this.alert = alert;
    this.kind = kind;
    this.#script = script;
  }

  /** Sets options. As in Kapacitor 1.5.4, an empty value is treated as missing. */
  set(options: Readonly<Record<string, JsonValue>>, keepsZero = false): void {
    for (const [key, value] of Object.entries(options)) {
      if (value === '' || (value === 0 && !keepsZero) || value === false) delete this.options[key];
      else this.options[key] = value;
    }
  }

  /** Returns an error message, worded as in Kapacitor 1.5.4, if the options are invalid. */
  validate(): string | undefined {
    return this.#script.problem?.(this.options);
  }
}

/** Defines a script method. `apply` need not check the argument types, because the evaluator has already done so. */
function callOf<Self extends ScriptObject>(
  { args, rest }: ScriptCall,
  apply: (self: Self, values: readonly JsonValue[]) => ScriptObject | undefined,
): MethodDefinition<Self> {
  return { kind: 'method', args, rest, apply: (self, values) => apply(self, values.map(jsonOf)) };
}

function propertyOf(property: ScriptProperty): PropertyDefinition<InlineHandler> {
  if (property.kind === 'call') {
    return callOf(property, (handler: InlineHandler, values) => {
      const { alertProperty } = property;
      if (alertProperty !== undefined && values.length > 0) handler.alert[alertProperty] = textOf(values[0]);
      else handler.set(property.set(values, handler.options));
      return undefined;
    });
  }
  const { type, option, keepsZero } = property;
  return {
    kind: 'field',
    type,
    set: (handler, value) => (option === null ? undefined : handler.set({ [option]: jsonOf(value) }, keepsZero)),
    get: (handler) => (option === null ? nilValue : scriptValue(type, handler.options[option])),
  };
}

/** Converts an option to a script value. An unset option becomes the empty value of its type. */
function scriptValue(type: ScriptField['type'], value: JsonValue | undefined): ScriptValue {
  const number = BigInt(typeof value === 'number' ? value : 0);
  if (type === 'int') return intValue(number);
  if (type === 'duration') return durationValue(number);
  return type === 'bool' ? boolValue(value === true) : stringValue(typeof value === 'string' ? value : '');
}

/**
 * Builds the alert node's methods that add handlers, such as `.slack()`. `embedded` returns the alert node's
 * definition. Each handler inherits from that definition, so a script can keep setting alert properties after a
 * handler, as in `.slack().message('…')`.
 */
export function handlerMethods(
  embedded: () => ObjectDefinition,
): Readonly<Record<string, MethodDefinition<AlertNode>>> {
  return Object.fromEntries(
    handlerKinds.flatMap(({ kind, script }) => {
      if (script === null) return [];
      const definition: ObjectDefinition<InlineHandler> = {
        goType: script.goType,
        help: script.help,
        isNode: true,
        get embeds() {
          return [embedded()];
        },
        properties: Object.fromEntries(
          Object.entries(script.properties).map(([name, property]) => [name, propertyOf(property)]),
        ),
        chainMethods: {},
      };
      const create = callOf(script.create, (alert: AlertNode, values) => {
        const handler = new InlineHandler(definition, alert, kind, script);
        handler.set(script.create.set(values, {}));
        alert.handlers.push(handler);
        return handler;
      });
      return [[script.name, create]];
    }),
  );
}

export const handlerHelp: HelpTable = Object.fromEntries(
  handlerKinds.flatMap(({ script }) => {
    const help = script?.help[script.name];
    return script === null || help === undefined ? [] : [[script.name, help]];
  }),
);

/**
 * Converts a method argument to JSON. Arguments of type `any` arrive as script values, and all others as plain values.
 */
function jsonOf(value: unknown): JsonValue {
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  return typeof value === 'bigint' ? Number(value) : scriptJson(value as ScriptValue);
}

/** Converts a script value to JSON. Lambdas, nodes and similar values have no JSON representation. */
function scriptJson(value: ScriptValue): JsonValue {
  if (value.type === 'bool' || value.type === 'float' || value.type === 'string' || value.type === 'regex')
    return value.value;
  if (value.type === 'int' || value.type === 'duration') return Number(value.value);
  return value.type === 'list' ? value.value.map(scriptJson) : null;
}
