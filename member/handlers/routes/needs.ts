/**
 * Judges whether a handler and its service together say where to send. Plans, members and the surveys of originals all
 * ask here. Unlike an obstacle, an unmet need never stops a send, and raises no alert.
 */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { digests, hiddenText } from '../../api/hidden.ts';
import { chosenEntry, findServiceEntry } from '../assumed-services.ts';
import type { HandlerEnvironment } from '../environment.ts';
import type { Need } from '../handler-kind.ts';
import { textOf } from '../json-parts.ts';
import { handlerKind } from '../registry.ts';
import { optionOf } from '../check/routes.ts';

type Handler = Pick<HandlerSpec, 'kind' | 'options'>;
type Config = HandlerEnvironment['config'];

/**
 * What is wrong with each setting of a service that a handler may need, such as `{ to: 'is empty' }`. It holds no
 * values, so a member can give it to a login that may not read the configuration.
 */
export type ServiceGaps = Readonly<Record<string, string>>;

const notWebAddress = 'does not start with http:// or https://';
const variable = /^\$(?:[A-Z_][A-Z\d_]*|\{\w+\})$/;

/** Says what a handler lacks, to continue "It can't send, because". Null if nothing is known to be missing. */
export function findUnmetNeed(handler: Handler, gaps: ServiceGaps): string | null {
  for (const need of handlerKind(handler.kind)?.needs ?? []) {
    const reason = judgeNeed(need, handler, gaps);
    if (reason !== null) return reason;
  }
  return null;
}

/** The first option that the handler must have, and that no service can give it. Undefined if it lacks none. */
export function findMissingOption(handler: Handler): { readonly name: string; readonly what: string } | undefined {
  for (const { what, options = [], setting, unless } of handlerKind(handler.kind)?.needs ?? []) {
    const [name] = options;
    const givers = unless === undefined ? options : [...options, unless];
    const isGiven = givers.some((giver) => isSet(optionOf(handler, giver)));
    if (name !== undefined && setting === undefined && !isGiven) return { name, what };
  }
  return undefined;
}

/** Like `findUnmetNeed`, for a caller that has the configuration. */
export function findUnmetNeedIn(config: Config, handler: Handler): string | null {
  return findUnmetNeed(handler, findServiceGaps(handler.kind, chosenEntry(handler), config));
}

/** Finds the gaps in one entry of a service. `config` may come from `GET /config`, which shows a secret as true or false. */
export function findServiceGaps(kind: string, chosen: string, config: Config): ServiceGaps {
  const entry = findServiceEntry(kind, chosen, config);
  if (entry === undefined) return {};

  const { needs = [], service } = handlerKind(kind) ?? {};
  const hasCustomUrl = entry['url'] !== service?.section.fields['url']?.default;

  const gaps: Record<string, string> = {};
  for (const { setting, form } of needs) {
    if (setting === undefined || (form === 'key' && hasCustomUrl)) continue;

    const gap = judgeSetting(entry[setting], form);
    if (gap !== null) gaps[setting] = gap;
  }
  return gaps;
}

function judgeSetting(value: unknown, form: Need['form']): string | null {
  if (value === undefined) return null;
  if (!isSet(value)) return 'is empty';
  if (typeof value !== 'string') return null;

  if (variable.test(value)) return 'is a variable that nothing has replaced';
  return form === 'url' && !mayBeWebAddress(value) ? notWebAddress : null;
}

function judgeNeed(need: Need, handler: Handler, gaps: ServiceGaps): string | null {
  const { what, options = [], setting, form, unless } = need;
  if (unless !== undefined && isSet(optionOf(handler, unless))) return null;

  const ownValue = options.map((name) => optionOf(handler, name)).find(isSet);
  if (ownValue !== undefined) {
    const isMalformed = form === 'url' && !mayBeWebAddress(textOf(ownValue));
    return isMalformed ? `its ${what} ${notWebAddress}` : null;
  }
  if (setting === undefined) return `it has no ${what}`;

  const gap = gaps[setting];
  const service = handlerKind(handler.kind)?.service;
  if (gap === undefined || service === undefined) return null;

  const section = service.section.repeats ? `[[${service.name}]]` : `[${service.name}]`;
  const aboutService = `"${setting}" in ${section} ${gap}`;
  return options.length === 0 ? aboutService : `it has no ${what}, and ${aboutService}`;
}

function isSet(value: unknown): boolean {
  return [value].flat().some(Boolean);
}

/** A text that is hidden, or filled in from the alert, may be any address. */
function mayBeWebAddress(text: string): boolean {
  const isUnknown = text.includes('{{') || text.includes(hiddenText) || text.search(digests) >= 0;
  return isUnknown || /^\s*https?:/i.test(text);
}
