/** Exposes the handlers in `kinds.ts` to the configuration, scripts, service tests and topics. */
import type { Fields } from '../base/config/config-fields.ts';
import type { Section } from '../base/config/config-section.ts';
import type { AlertService, HandlerKind } from './handler-kind.ts';
import * as kinds from './kinds.ts';

export const handlerKinds: readonly HandlerKind[] = Object.values(kinds);

const byName: ReadonlyMap<string, HandlerKind> = new Map(handlerKinds.map((kind) => [kind.kind, kind]));

export function handlerKind(name: string): HandlerKind | undefined {
  return byName.get(name);
}

/**
 * Handlers that have a configuration section and a service test. The key is the section's name, which is also the
 * test's name.
 */
export const alertServices: ReadonlyMap<string, AlertService & { readonly kind: string }> = new Map(
  handlerKinds.flatMap(({ kind, service }) => (service === undefined ? [] : [[service.name, { ...service, kind }]])),
);

type Kinds = (typeof kinds)[keyof typeof kinds];
type Configured = Extract<Kinds, { readonly service: { readonly name: string; readonly section: Section<Fields> } }>;
type Sections = {
  readonly [Kind in Configured as Kind['service']['name']]: Kind['service']['section'];
};

/** The configuration sections of all handlers, in alphabetical order, as in the standard kapacitor.conf. */
export const handlerSections = Object.fromEntries(
  [...alertServices.values()]
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, section }) => [name, section]),
  // The cast is safe because each section is keyed by its handler's name.
) as Sections;
