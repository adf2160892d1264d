/**
 * Copies the configuration of alert services, because the copied scripts may refer to HTTP endpoints and Slack
 * workspaces by name. The API shows it with its overrides, which is where Chronograf keeps it. Other sections are only
 * named, because the InfluxDB, scraper and autoscaling settings would connect the target to production.
 */
import { isDeepStrictEqual } from 'node:util';
import { saveReaches, sharingCluster, type EffectiveConfig } from '../../member/api/effective-config.ts';
import {
  getConfig,
  getEffectiveConfig,
  updateConfigElement,
  updateConfigSection,
} from '../../member/api/routes/config.ts';
import { isSecret } from '../../member/base/secrets/secret.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { isWireList, isWireObject, type WireValue } from '../../member/base/values/wire-value.ts';
import {
  handlerSections,
  hideIn,
  isAlertService,
  isSectionName,
  optionAt,
  sections,
  type ShownSections,
} from '../../member/config/config.ts';
import { isUnavailable, type ApiClient } from '../../member/api/client.ts';
import { placeholder, redacted } from '../../member/base/secrets/find-secrets.ts';
import { failedCopy, combineCopies, type Copied, type CopyTarget } from '../deploy/write/copy.ts';
import { namesFile, optionsBySection } from '../deploy/server/overrides.ts';
import { cleanText, placeholderFor } from '../deploy/secrets.ts';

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
  /** The options that are set but can't be copied, each with the reason. */
  readonly dropped: readonly string[];
}

/** What a server's configuration has for sending alerts. */
export interface Services {
  readonly alertServices: readonly AlertService[];
  /** The other sections that are in use, each with the reason why it is not copied. */
  readonly others: readonly string[];
}

/**
 * Reads a server's alert services, with placeholders for their secrets. With `keepsSecrets`, only the secrets that
 * the API hides become placeholders.
 */
export async function readServices(api: ApiClient, keepsSecrets = false): Promise<Result<Services, string>> {
  const config = await api.send(getConfig);
  if (!config.ok && config.error.code === 'malformed') return err(`${api.shown} does not show its configuration`);
  if (!config.ok) return err(config.error.message);

  const shown = optionsBySection(config.value);
  return ok({ alertServices: parseServices(shown, keepsSecrets), others: describeOtherSections(shown) });
}

/** The services that are enabled. Empty if they could not be read. */
export function usedIn(services: Result<Services, string>): readonly AlertService[] {
  return services.ok ? services.value.alertServices.filter(({ isUsed }) => isUsed) : [];
}

/** Names the configuration that a copy of these services lacks. */
export function leftBehind(services: Result<Services, string>): readonly string[] {
  if (!services.ok) return [`all of it: ${services.error}`];
  return [
    ...services.value.others,
    ...usedIn(services).flatMap(({ id, dropped }) => dropped.map((text) => `[${id}] ${text}`)),
    "[deadman], [udf], [udp] and the rest of kapacitor.conf: the API doesn't show them",
  ];
}

function describeOtherSections(shown: ShownSections): readonly string[] {
  const lines: string[] = [];

  for (const [section, elements = []] of Object.entries(shown)) {
    if (isAlertService(section)) continue;

    const isSupported = isSectionName(section) && sections[section].hasEffect;
    const reason = isSupported
      ? 'it would connect the copy to the same servers'
      : "our members don't have this service";

    for (const options of elements.filter(({ enabled }) => enabled !== false)) {
      const name = options['name'] ?? options['id'];
      const id = typeof name === 'string' && name !== '' ? `${section}/${name}` : section;
      lines.push(`[${id}]: ${reason}`);
    }
  }

  return lines;
}

function parseServices(shown: ShownSections, keepsSecrets: boolean): readonly AlertService[] {
  return Object.entries(handlerSections).flatMap(([section, { elementKey: key }]) => {
    const elements = shown[section] ?? [];
    const services = elements.map((shownOptions): AlertService => {
      const named = shownOptions[key ?? ''];
      const name = typeof named === 'string' ? named : '';
      const entries = Object.entries(shownOptions).filter(([option]) => option !== key);
      const { options, secrets, dropped } = cleanOptions(section, entries, keepsSecrets);

      // If a config section has only one element (such as one Slack workspace), that element is implicitly the default.
      // In the lab, the section already has a built-in element, so the copy must be marked as the default explicitly.
      if (elements.length === 1 && 'default' in options) options['default'] = true;

      // HTTP POST endpoints can't be disabled, so the example endpoint that every Kapacitor has must be excluded by
      // name.
      const isExample = name === 'example' && shownOptions['url'] === 'http://example.com';
      const isUsed = shownOptions['enabled'] !== false && !isExample;
      return {
        id: name === '' ? section : `${section}/${name}`,
        section,
        element: { key, name },
        isUsed,
        options,
        secrets,
        dropped,
      };
    });

    // Copy the default element first, because a member rejects a second MQTT broker unless one of them is the default.
    return services.toSorted((a, b) => Number(b.options['default'] === true) - Number(a.options['default'] === true));
  });
}

/** Sorts a service's options into those that are copied, those that held a secret, and those that are dropped. */
function cleanOptions(section: string, shownOptions: readonly (readonly [string, WireValue])[], keepsSecrets: boolean) {
  const options: Record<string, WireValue> = {};
  const secrets: string[] = [];
  const dropped: string[] = [];

  for (const [name, value] of shownOptions) {
    const field = optionAt(`${section}.${name}`)?.field;
    if (value === null) continue;

    const isSet = value !== false && value !== '';
    if (field === undefined || namesFile(name)) {
      const reason = field === undefined ? "our members don't have this option" : 'it names a file on the old server';
      if (isSet) dropped.push(`${name}: ${reason}`);
    } else if (keepsSecrets && typeof value !== 'boolean' && !JSON.stringify(value).includes(redacted)) {
      options[name] = value;
    } else if (!field.secret && !(typeof value === 'string' && isSecret(name, value, 'definition'))) {
      options[name] = cleanValue(hideIn(name, value));
      if (!isDeepStrictEqual(options[name], value)) secrets.push(name);
    } else if (isSet) {
      // The API reports only whether a secret is set. An enabled service still needs a valid value, so use a
      // placeholder.
      secrets.push(name);
      if (field.kind === 'string') options[name] = placeholderFor(section, name);
    }
  }

  return { options, secrets, dropped };
}

function cleanValue(value: WireValue): WireValue {
  if (isWireList(value)) return value.map(cleanValue);
  if (isWireObject(value))
    return Object.fromEntries(Object.entries(value).map(([name, nested]) => [name, cleanValue(nested)]));
  if (typeof value !== 'string') return value;
  return cleanText(value).replaceAll(redacted, placeholder);
}

/** What a target has before a service is copied. */
interface ServiceTarget extends CopyTarget {
  /** Undefined if the server doesn't say what it shares. It then gets a request of its own. */
  readonly effective: EffectiveConfig | undefined;
  /** True if a read has failed, so that the target may share the service without saying so. */
  readonly isSharingUnknown: boolean;
  readonly hasElement: boolean;
  /** The outcome, if nothing may be written to the target. */
  readonly settled: Copied | undefined;
}

/**
 * Configures the service on each member, and only once for those that share it. If a member already uses the service,
 * its settings are not overwritten.
 */
export async function copyService(service: AlertService, targets: readonly CopyTarget[]): Promise<Copied> {
  const inspected = await Promise.all(targets.map((target) => inspectTarget(target, service)));
  const copies = new Map<ServiceTarget, Copied>();

  for (const target of inspected) {
    const reachesTarget = (other: ServiceTarget): boolean =>
      saveReaches(other.effective, target.effective, service.section, Object.keys(service.options));
    const [, sharedCopy] = [...copies].find(([other]) => reachesTarget(other)) ?? [];

    const known = target.settled ?? refuseSharedSave(target, inspected, service.section) ?? sharedCopy;
    copies.set(target, known ?? (await writeService(target, service)));
  }

  return combineCopies(Array.from(copies, ([{ name }, copied]) => ({ ...copied, target: name })));
}

/** Refuses a save that could replace another member's secrets with placeholders. */
function refuseSharedSave(target: ServiceTarget, all: readonly ServiceTarget[], section: string): Copied | undefined {
  const cluster = sharingCluster(target.effective, section);
  if (cluster === undefined) return undefined;

  const unread = all.find(({ isSharingUnknown }) => isSharingUnknown);
  if (unread !== undefined) return failedCopy(`it may share the service with ${unread.name}, which could not be read`);

  const keeper = all.find(
    (other) => other.settled !== undefined && sharingCluster(other.effective, section) === cluster,
  );
  return keeper && failedCopy(`it shares the service with ${keeper.name}, which keeps its own settings`);
}

async function inspectTarget(target: CopyTarget, { id, section, options }: AlertService): Promise<ServiceTarget> {
  const [present, answer] = await Promise.all([readServices(target.api), target.api.send(getEffectiveConfig)]);
  const effective = answer.ok ? answer.value : undefined;
  const unread = { ...target, effective, isSharingUnknown: !answer.ok, hasElement: false };
  if (!present.ok) return { ...unread, settled: failedCopy(present.error) };
  if (!answer.ok && !isUnavailable(answer.error)) {
    return { ...unread, settled: failedCopy(`it is unknown whether it shares the service: ${answer.error.message}`) };
  }

  const old = present.value.alertServices.find((service) => service.id === id);
  const inspected = { ...target, effective, isSharingUnknown: false, hasElement: old !== undefined };
  if (old?.isUsed !== true) return { ...inspected, settled: undefined };

  const shown = cleanOptions(section, Object.entries(options), false).options;
  const isSame = isDeepStrictEqual(old.options, { ...old.options, ...shown });
  const settled: Copied = isSame
    ? { outcome: 'unchanged', reason: null }
    : failedCopy('the target has other settings for it, and keeps them');
  return { ...inspected, settled };
}

async function writeService(
  { api, hasElement }: ServiceTarget,
  { section, element, options }: AlertService,
): Promise<Copied> {
  const request =
    !hasElement && element.key !== null
      ? updateConfigSection(section, { add: { ...options, [element.key]: element.name } })
      : updateConfigElement(section, element.name, { set: options });
  const answer = await api.send(request);
  return answer.ok ? { outcome: 'copied', reason: null } : failedCopy(answer.error.message);
}
