/** Tells which handlers a service test says something about. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { textHash } from '../../base/values/murmur3.ts';
import { chosenEntry, findServiceEntry } from '../assumed-services.ts';
import { optionOf } from '../check/routes.ts';
import type { HandlerEnvironment } from '../environment.ts';

/** The options that can decide whether a receiver accepts a message: addresses, credentials, recipients and formats. */
const decidingOptions = [
  ['url', 'channel-url', 'topic', 'trap-oid'],
  ['token', 'token-prefix', 'routing-key', 'service-key', 'user-key', 'app-key', 'headers'],
  ['channel', 'chat-id', 'room', 'device', 'to', 'to-field', 'teams-list', 'recipients-list'],
  ['parse-mode', 'environment', 'body', 'skip-ssl-verification'],
].flat();

/**
 * The same for handlers with the same destination and settings, whether they name a value or leave it to the service.
 * It changes with the service's configuration. It is made from secrets, so it is never shown.
 */
export function settingsDigest(
  handler: Pick<HandlerSpec, 'kind' | 'options'>,
  config: HandlerEnvironment['config'],
): string {
  const entry = findServiceEntry(handler.kind, chosenEntry(handler), config) ?? {};
  const values = decidingOptions.map((name) => {
    const configured = entry[name.replace(/-list$/, '')];
    return [optionOf(handler, name), configured].find(isFilled);
  });

  return textHash(JSON.stringify([handler.kind, entry, values], withoutBigInts));
}

function isFilled(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value);
}

function withoutBigInts(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}
