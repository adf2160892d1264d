/** Finds out what a member's configuration lacks for a handler. Has no side effects. */
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { isSectionName } from '../../../member/config/schema.ts';
import { chosenEntry, usedEntry } from '../../../member/handlers/assumed-services.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { fieldsOf, textOf, type Entry } from './entries.ts';
import type { ServiceChange } from './service-change.ts';

export interface ServiceNeed {
  /** Switches the service on. The user's values are added to it. */
  readonly change: ServiceChange;
  /** The options to ask for: where to send, and the login. */
  readonly keys: readonly string[];
  /** The member's present values, or the defaults for a new entry. */
  readonly held: Entry['options'];
  readonly isOn: boolean;
}

/** A `post` handler uses the configuration only if it names an endpoint. */
export const usesService = (handler: HandlerSpec): boolean =>
  handler.kind === 'post' ? chosenEntry(handler) !== '' : handlerKind(handler.kind)?.service !== undefined;

/** Null if the handler needs no service, or its service is on. */
export function serviceNeed(handler: HandlerSpec, entries: readonly Entry[]): ServiceNeed | null {
  const need = serviceOf(handler, entries);
  return need?.isOn === false ? need : null;
}

/** Null if the handler needs no service. */
export function serviceOf(handler: HandlerSpec, entries: readonly Entry[]): ServiceNeed | null {
  const [service, chosen] = [handlerKind(handler.kind)?.service, chosenEntry(handler)];
  if (service === undefined || !usesService(handler)) return null;
  const section = service.name;
  if (!isSectionName(section)) return null;
  const { elementKey } = service.section;
  const own = entries.filter((entry) => entry.section === section).map(({ options }) => options);
  const held = usedEntry(own, elementKey, chosen);
  // Without a name, there is no entry that could be added.
  if (held === undefined && chosen === '') return null;
  const fields = fieldsOf(section);
  const login = Object.keys(fields).filter((key) =>
    key === 'username' ? 'password' in fields : fields[key]?.secret === true && !key.startsWith('sasl'),
  );
  return {
    isOn: held !== undefined && held['enabled'] !== false,
    change: {
      kind: held === undefined ? 'add' : 'edit',
      section,
      name: held === undefined ? chosen : textOf(held[elementKey ?? '']),
      values: 'enabled' in fields ? { enabled: true } : {},
    },
    keys: [...new Set([...service.address, ...Object.keys(service.example), ...login])].filter(
      (key) => key !== elementKey,
    ),
    held: held ?? Object.fromEntries(Object.entries(fields).map(([key, field]) => [key, field.default])),
  };
}
