/** Stands in for a member's configuration where there is none: in `check`, the handler form, tests and backtests. */
import type { HandlerSpec } from '../alerts/model/event.ts';
import { choosingOptions } from '../api/handler-check.ts';
import { ownOf } from '../base/values/own-members.ts';
import { isObject } from '../base/values/shape.ts';
import type { TimeZone } from '../base/time/time-zone.ts';
import { optionOf } from './check/routes.ts';
import type { HandlerEnvironment } from './environment.ts';
import { textOf } from './json-parts.ts';
import { handlerKind } from './registry.ts';

/** The endpoint, workspace, cluster or broker that a handler names. Empty for the default one. */
export function chosenEntry(spec: Pick<HandlerSpec, 'kind' | 'options'>): string {
  return textOf(optionOf(spec, ownOf(choosingOptions, spec.kind) ?? ''));
}

/** The handler's service is on, with example values, and has the entry that the handler names. */
export function assumedEnvironment(spec: Pick<HandlerSpec, 'kind' | 'options'>, zone: TimeZone): HandlerEnvironment {
  const apiUrl = 'http://localhost:9092/kapacitor/v1';
  const plain = { config: {}, endpoints: [], apiUrl, memberId: null, zone, inbox: null };
  const [service, chosen] = [handlerKind(spec.kind)?.service, chosenEntry(spec)];
  if (service === undefined) return plain;
  if (spec.kind === 'post') {
    const url = `http://endpoint/${encodeURIComponent(chosen)}`;
    const endpoint = { endpoint: chosen, url, headers: {}, username: '', password: '', alertTemplate: '' };
    return { ...plain, endpoints: chosen === '' ? [] : [endpoint] };
  }
  const { name, section, example } = service;
  const defaults = Object.entries(section.fields).map(([option, field]) => [option, field.default] as const);
  const entry = { ...Object.fromEntries(defaults), ...example, enabled: true };
  return { ...plain, config: { [name]: section.repeats ? [{ ...entry, [section.elementKey ?? '']: chosen }] : entry } };
}

/** Finds the entry with the `chosen` name. A handler that names none uses the only entry, or else the default one. */
export function usedEntry<T extends Readonly<Record<string, unknown>>>(
  entries: readonly T[],
  elementKey: string | null,
  chosen: string,
): T | undefined {
  const named = entries.find((entry) => entry[elementKey ?? ''] === chosen);
  const usual = entries.length === 1 ? entries[0] : entries.findLast((entry) => entry['default'] === true);
  return chosen === '' ? (usual ?? named) : named;
}

/** The part of the configuration that a handler uses. Undefined if it uses none, or if that part is missing. */
export function findServiceEntry(
  kind: string,
  chosen: string,
  config: HandlerEnvironment['config'],
): Readonly<Record<string, unknown>> | undefined {
  const service = handlerKind(kind)?.service;
  // There is no default endpoint.
  if (service === undefined || (kind === 'post' && chosen === '')) return undefined;

  const entries = [config[service.name]].flat().filter(isObject);
  return usedEntry(entries, service.section.elementKey, chosen);
}
