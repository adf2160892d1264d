/** Lists an object's methods and properties, for completion and help in editors. */
import type { Help } from '../../base/rules/help.ts';
import type { ArgType, MethodDefinition, ObjectDefinition, PropertyDefinition } from './describe.ts';

export interface Offer {
  /** The name as it is spelled in the `ObjectDefinition`, with a lower-case first letter. */
  readonly name: string;
  /** `|` adds a node, `.` sets a property. */
  readonly sign: '|' | '.';
  readonly args: readonly ArgType[];
  /** The type of any additional arguments. */
  readonly rest: ArgType | undefined;
  readonly help: Help | undefined;
}

/**
 * Lists a definition's methods and properties, including those it inherits through `embeds`. Its own come first and
 * hide inherited ones with the same name.
 */
export function offersOf(definition: ObjectDefinition): readonly Offer[] {
  const found = new Map<string, Offer>();
  const add = (sign: Offer['sign'], member: PropertyDefinition | MethodDefinition, name: string, help?: Help): void => {
    if (found.has(sign + name)) return;
    const [args, rest] = member.kind === 'field' ? [[member.type], undefined] : [member.args, member.rest];
    found.set(sign + name, { name, sign, args, rest, help });
  };
  const visit = ({ properties, chainMethods, help, embeds = [] }: ObjectDefinition): void => {
    for (const [name, property] of Object.entries(properties)) add('.', property, name, help?.[name]);
    for (const [name, method] of Object.entries(chainMethods)) add('|', method, name, help?.[name]);
    embeds.forEach(visit);
  };
  visit(definition);
  return [...found.values()];
}
