/**
 * Copies the configuration of alert services into a lab, because the copied scripts may refer to HTTP endpoints and
 * Slack workspaces by name. No other sections are copied, because the InfluxDB, scraper and autoscaling settings would
 * connect the lab to production.
 */
import { isDeepStrictEqual } from 'node:util';
import { secretNames } from '../../member/base/hide-passwords.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { isWireList, isWireObject, type WireValue } from '../../member/base/wire-value.ts';
import { handlerSections, hideIn, optionAt, type ShownSections } from '../../member/config/config.ts';
import { failed, together, type Copied, type Target } from '../definitions/copy.ts';
import type { KapacitorApi } from '../definitions/kapacitor-api.ts';
import { namesFile, readSections } from '../definitions/overrides.ts';
import { cleanText, placeholder, placeholderFor } from '../definitions/secrets.ts';

/** A section such as `[smtp]`, or one element of a section such as `[[slack]]`. */
export interface AlertService {
  /** For example `smtp` or `slack/ops`. */
  readonly id: string;
  readonly section: string;
  /**
   * Identifies one element of a repeating section, such as `{ key: 'workspace', name: 'ops' }` for `[[slack]]`. `key`
   * is null if the section does not repeat.
   */
  readonly element: { readonly key: string | null; readonly name: string };
  readonly isUsed: boolean;
  /** The service's options, without secrets, file paths or the element's name. */
  readonly options: Readonly<Record<string, WireValue>>;
  /** The names of the options that contained a secret. */
  readonly secrets: readonly string[];
}

const secretOption = new RegExp(`(?:${secretNames})$`, 'i');

export async function readServices(api: KapacitorApi): Promise<Result<readonly AlertService[], string>> {
  const answer = await api.call('GET', '/config');
  const body = answer.ok ? answer.value.body : answer;
  if (!body.ok) return body;
  const shown = readSections(body.value);
  return shown === null ? err(`${api.shown} does not show its configuration`) : ok(servicesIn(shown));
}

function servicesIn(shown: ShownSections): readonly AlertService[] {
  return Object.entries(handlerSections).flatMap(([section, { elementKey: key }]) => {
    const elements = shown[section] ?? [];
    const services = elements.map((given): AlertService => {
      const named = given[key ?? ''];
      const name = typeof named === 'string' ? named : '';
      const { options, secrets } = cleanOptions(
        section,
        Object.entries(given).filter(([option]) => option !== key),
      );
      // If a config section has only one element (such as one Slack workspace), that element is implicitly the default.
      // In the lab, the section already has a built-in element, so the copy must be marked as the default explicitly.
      if (elements.length === 1 && 'default' in options) options['default'] = true;
      // HTTP POST endpoints can't be disabled, so the example endpoint that every Kapacitor has must be excluded by
      // name.
      const isUsed = given['enabled'] !== false && !(name === 'example' && given['url'] === 'http://example.com');
      return {
        id: name === '' ? section : `${section}/${name}`,
        section,
        element: { key, name },
        isUsed,
        options,
        secrets,
      };
    });
    // Copy the default element first, because a member rejects a second MQTT broker unless one of them is the default.
    return services.toSorted((a, b) => Number(b.options['default'] === true) - Number(a.options['default'] === true));
  });
}

function cleanOptions(section: string, given: readonly (readonly [string, WireValue])[]) {
  const options: Record<string, WireValue> = {};
  const secrets: string[] = [];
  for (const [name, value] of given) {
    const field = optionAt(`${section}.${name}`)?.field;
    if (field === undefined || value === null || namesFile(name)) continue;
    if (!field.secret && !secretOption.test(name)) {
      options[name] = cleanValue(hideIn(value));
      if (!isDeepStrictEqual(options[name], value)) secrets.push(name);
    } else if (value !== false && value !== '') {
      // The API reports only whether a secret is set. An enabled service still needs a valid value, so use a
      // placeholder.
      secrets.push(name);
      if (field.kind === 'string') options[name] = placeholderFor(section, name);
    }
  }
  return { options, secrets };
}

function cleanValue(value: WireValue): WireValue {
  if (isWireList(value)) return value.map(cleanValue);
  if (isWireObject(value))
    return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, cleanValue(one)]));
  if (typeof value !== 'string') return value;
  return cleanText(value).replaceAll('[REDACTED]', placeholder);
}

/** Configures the service on each member. If a member already uses the service, its settings are not overwritten. */
export async function copyService(service: AlertService, targets: readonly Target[]): Promise<Copied> {
  return together(
    await Promise.all(targets.map(async ({ name, api }) => ({ ...(await copyTo(api, service)), target: name }))),
  );
}

async function copyTo(api: KapacitorApi, { id, section, element, options }: AlertService): Promise<Copied> {
  const present = await readServices(api);
  if (!present.ok) return failed(present.error);
  const old = present.value.find((service) => service.id === id);
  if (old?.isUsed === true) {
    const isSame = isDeepStrictEqual(old.options, { ...old.options, ...options });
    return isSame
      ? { outcome: 'unchanged', reason: null }
      : failed('the lab has other settings for it; copy into a new lab');
  }
  const answer = await (old === undefined && element.key !== null
    ? api.call('POST', `/config/${section}`, { json: { add: { ...options, [element.key]: element.name } } })
    : api.call('POST', `/config/${section}/${encodeURIComponent(element.name)}`, { json: { set: options } }));
  const body = answer.ok ? answer.value.body : answer;
  return body.ok ? { outcome: 'copied', reason: null } : failed(body.error);
}
