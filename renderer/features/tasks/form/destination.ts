/**
 * A rule's destination is a handler on its topic that matches only this rule, so choosing one changes no other rule.
 * This module has no side effects.
 */
import { handlerIdOf, handlerPrefix, isFormerHandler, matchFor } from '../../../../electron/contract/rule-handler.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { maskedText } from '../../../../member/base/secrets/find-secrets.ts';
import { isSecret } from '../../../../member/base/secrets/secret.ts';
import { asTexts, recordOf } from '../../../../member/handlers/json-parts.ts';
import { isStorableOption, type Destination } from '../../../shared/rules/new-task.ts';

export interface DestinationField {
  /** A `service` field is part of the members' configuration, which all handlers of that kind share. */
  readonly of: 'service' | 'handler';
  readonly key: string;
  readonly label: string;
  readonly placeholder: string;
  readonly isWide?: boolean;
  readonly isList?: boolean;
  /** Each rule may have its own, so a new one never replaces a saved one. */
  readonly isWebhook?: boolean;
}

const serviceField = (key: string, label: string, { placeholder = '', isWide = false } = {}): DestinationField => ({
  of: 'service',
  key,
  label,
  placeholder,
  isWide,
});
const webhook = (key: string, start: string): DestinationField => ({
  ...serviceField(key, 'Webhook address', { placeholder: `${start}…`, isWide: true }),
  isWebhook: true,
});

/** The kinds that the page offers, with the least that each needs. Topics and handlers has all kinds and options. */
export const destinationFields: Readonly<Record<string, readonly DestinationField[]>> = {
  slack: [
    webhook('url', 'https://hooks.slack.com/services/'),
    { of: 'handler', key: 'channel', label: 'Channel', placeholder: 'the webhook’s own' },
  ],
  teams: [webhook('channel-url', 'https://')],
  discord: [webhook('url', 'https://discord.com/api/webhooks/')],
  pagerduty2: [serviceField('routing-key', 'Routing key', { isWide: true })],
  opsgenie2: [serviceField('api-key', 'API key', { isWide: true })],
  telegram: [
    serviceField('token', 'Bot token', { isWide: true }),
    { of: 'handler', key: 'chat-id', label: 'Chat ID', placeholder: '' },
  ],
  smtp: [
    { of: 'handler', key: 'to', label: 'To', placeholder: 'ops@example.com', isList: true },
    serviceField('from', 'From', { placeholder: 'kapacitor@example.com' }),
    serviceField('host', 'Mail server'),
    serviceField('port', 'Port'),
    serviceField('username', 'User'),
    serviceField('password', 'Password'),
  ],
  post: [{ of: 'handler', key: 'url', label: 'Address', placeholder: 'https://…', isWide: true }],
};

export function topicProblem(topic: string): string | null {
  return /^[-:._\p{L}0-9]*$/u.test(topic) ? null : 'Use only letters, digits, hyphens, dots, colons and underscores.';
}

/** Null for an empty field too, because nothing is wrong with it yet. */
export function addressProblem(address: string): string | null {
  const isWebAddress = /^https?:\/\//i.test(address) && URL.canParse(address);
  return address === '' || isWebAddress ? null : 'Enter an address that begins with http:// or https://.';
}

const inboxUrl = (port: number, topic: string): string => `http://127.0.0.1:${port}/t/${encodeURIComponent(topic)}`;

/** False if the user has widened the handler's match, so that other rules may reach it. */
export function isOnlyFor({ match }: HandlerSpec, task: string): boolean {
  const ruleMatch = matchFor(task);
  return match === ruleMatch || (match.startsWith(`${ruleMatch} AND `) && !/\bOR\b/.test(match));
}

/** The handlers that may get this task's alerts too. The destinations of other rules don't. */
export function otherHandlers(handlers: readonly HandlerSpec[], task: string): readonly HandlerSpec[] {
  return handlers.filter((handler) => {
    // A rule's destination is named `rule-TASK`. An earlier one that it has kept ends in `.old` or `.old-2`.
    const owner = handler.id.slice(handlerPrefix.length);
    const isDestination = handler.match === matchFor(owner);
    const isEarlierDestination = isFormerHandler(handler, owner.replace(/\.old(-\d+)?$/, ''));
    const isOwn = handler.id === handlerIdOf(task) && isOnlyFor(handler, task);

    return !isDestination && !isEarlierDestination && !isOwn;
  });
}

export function destinationOf({ kind, options, topic }: HandlerSpec, inboxPort: number): Destination {
  const isInbox = kind === 'post' && options?.['url'] === inboxUrl(inboxPort, topic);
  return isInbox ? { kind: 'inbox', options: {} } : { kind, options: options ?? {} };
}

/** Gives a draft that has come from disk the saved address and headers, which it was stored without. */
export function completed(entered: Destination, saved: HandlerSpec | undefined): Destination {
  if (entered.isPartial !== true) return entered;

  const savedOptions = saved?.kind === entered.kind ? Object.entries(saved.options ?? {}) : [];
  const unstored = savedOptions.filter(([name, value]) => !isStorableOption(name, value));
  return { kind: entered.kind, options: { ...Object.fromEntries(unstored), ...entered.options } };
}

const originOf = (url: unknown): string | null =>
  typeof url === 'string' && URL.canParse(url) ? new URL(url).origin : null;

/** Whether the user has typed an address for a handler that posts to a named endpoint. */
function replacesEndpoint({ options }: Destination, saved: HandlerSpec | undefined): boolean {
  return Boolean(options['endpoint']) && options['url'] !== undefined && options['url'] !== saved?.options?.['url'];
}

/** A member prefers an endpoint to an address, so a typed address counts only without it. */
export function withoutReplacedEndpoint(destination: Destination, saved: HandlerSpec | undefined): Destination {
  const { endpoint: _endpoint, ...options } = destination.options;
  return replacesEndpoint(destination, saved) ? { ...destination, options } : destination;
}

type WithOptions = Pick<HandlerSpec, 'options'> | undefined;

export function headersOf(handler: WithOptions): Readonly<Record<string, string>> {
  return asTexts(recordOf(handler?.options?.['headers']));
}

/** A header with a harmless name may still hold an address with a key. */
export function isSecretHeader(name: string, value: string): boolean {
  return isSecret(name, value, 'request') || maskedText(value, '…') !== value;
}

export function savedHeaderSecrets(saved: WithOptions): readonly string[] {
  return Object.entries(headersOf(saved)).flatMap(([name, value]) => (isSecretHeader(name, value) ? [value] : []));
}

/** The names of the headers that hold the saved handler's credentials, if the user has typed another host. */
export function foreignCredentials(destination: Destination, saved: HandlerSpec | undefined): readonly string[] {
  const { url } = destination.options;
  const isOtherHost = replacesEndpoint(destination, saved) || originOf(url) !== originOf(saved?.options?.['url']);
  if (!isOtherHost) return [];

  const secrets = savedHeaderSecrets(saved);
  return Object.entries(headersOf(destination)).flatMap(([name, value]) => (secrets.includes(value) ? [name] : []));
}

/** Credentials stay with their host, unless the user keeps them for this one. */
export function withoutForeignCredentials(destination: Destination, saved: HandlerSpec | undefined): Destination {
  const { headers, ...options } = destination.options;
  const names = keepsCredentials(destination) ? [] : foreignCredentials(destination, saved);
  if (names.length === 0) return destination;

  const kept = Object.entries(headers ?? {}).filter(([name]) => !names.includes(name));
  return { ...destination, options: kept.length === 0 ? options : { ...options, headers: Object.fromEntries(kept) } };
}

/** Whether the user has agreed to send the saved credentials to the host that is typed now. */
export function keepsCredentials({ options, credentialsFor }: Destination): boolean {
  return credentialsFor !== undefined && credentialsFor === originOf(options['url']);
}

export function withCredentialsKept(destination: Destination, isKept: boolean): Destination {
  const origin = isKept ? originOf(destination.options['url']) : null;
  return { ...destination, credentialsFor: origin ?? undefined };
}

interface Place {
  readonly task: string;
  readonly topic: string;
  readonly inboxPort: number;
}

/** Null if the rule needs no handler. A match that the user has given the `saved` handler stays. */
export function handlerFor(
  { kind, options }: Destination,
  { task, topic, inboxPort }: Place,
  saved: HandlerSpec | undefined,
): HandlerSpec | null {
  const needsHandler = kind !== '';
  if (!needsHandler) return null;

  const named = { id: handlerIdOf(task), topic, match: saved?.match ?? matchFor(task) };
  return kind === 'inbox'
    ? { ...named, kind: 'post', options: { url: inboxUrl(inboxPort, topic) } }
    : { ...named, kind, options };
}

/** Whether this URL or host name is plainly on this computer. */
export function isLocal(address: string): boolean {
  const host = URL.canParse(address) ? new URL(address).hostname : address;
  return /^(.+\.)?localhost$|^127(\.\d+){3}$|^\[?::1\]?$/i.test(host);
}
