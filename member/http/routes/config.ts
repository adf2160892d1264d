/** `/config`: changes sections of the configuration at run time (http-api.md#configuration-overrides). */
import type { EffectiveConfig, SharedSections } from '../../api/effective-config.ts';
import { basePath, effectiveConfigPath } from '../../api/paths.ts';
import type { configBody, configElement, configSection } from '../../api/routes/config.ts';
import type { SentFields } from '../../api/routes/route.ts';
import type { Result } from '../../base/errors/result.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
import { overridableSections, type ConfigPath, type UpdateError } from '../../config/overrides/config-overrides.ts';
import { fixedOptions } from '../../config/overrides/fixed-options.ts';
import type { ConfigElement, LiveConfig } from '../../services/config/live-config.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import { compact, failure, replyOf, type Exchange, type Handler, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';
import { type Linked, selfLink } from './task-view.ts';

const configPath = `${basePath}/config`;

/** Saves changes on this member, or on all if their section is shared. */
interface ConfigSaver {
  update(path: ConfigPath, body: WireValue): Promise<Result<void, UpdateError>>;
  sharedSections(): SharedSections;
}

export function configRoutes(config: LiveConfig, saver: ConfigSaver): readonly Route[] {
  const ifEnabled =
    (handle: Handler): Handler =>
    (exchange) =>
      config.isEnabled ? handle(exchange) : failure(403, 'config override service is not enabled');
  return [
    { method: 'GET', pattern: configPath, handle: ifEnabled(() => allSections(config)) },
    {
      method: 'GET',
      pattern: basePath + effectiveConfigPath,
      handle: ifEnabled(() => compact(effective(config, saver))),
    },
    { method: 'GET', pattern: `${configPath}/`, handle: ifEnabled((exchange) => get(exchange, config)) },
    { method: 'POST', pattern: `${configPath}/`, handle: ifEnabled((exchange) => post(exchange, saver)) },
  ];
}

function allSections(config: LiveConfig): PlainReply {
  const shown: Record<string, GoJson> = {};
  for (const name of overridableSections().toSorted()) {
    const elements = config.section(name) ?? [];
    if (elements.length > 0) shown[name] = sectionJson(name, elements);
  }
  return compact({ link: selfLink(configPath), sections: shown } satisfies Linked<SentFields<typeof configBody>>);
}

function effective(config: LiveConfig, saver: ConfigSaver): EffectiveConfig {
  const current = config.current();
  return {
    options: fixedOptions(current),
    'intended-differences': current.cluster['intended-differences'],
    overrides: config.overridden(),
    'shared-services': saver.sharedSections(),
  };
}

function get(exchange: Exchange, config: LiveConfig): PlainReply {
  const { section, element } = pathOf(exchange);
  if (section === '') return failure(400, "section not specified, do you have an extra trailing '/'?");
  const elements = config.section(section);
  if (element === undefined) {
    // As in 1.5.4, a `[[list]]` section with no elements is reported as unknown.
    return elements === undefined || elements.length === 0
      ? failure(404, `unknown section: ${section}`)
      : compact(sectionJson(section, elements));
  }
  const found = elements?.find((candidate) => candidate.element === element);
  return found === undefined
    ? failure(404, `unknown section/element: ${section}/${element}`)
    : compact(elementJson(section, found));
}

async function post(exchange: Exchange, saver: ConfigSaver): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `failed to decode JSON: ${body.error}`);
  return replyOf(await saver.update(pathOf(exchange), body.value));
}

function pathOf(exchange: Exchange): ConfigPath {
  const rest = exchange.path.slice(configPath.length + 1);
  const slash = rest.indexOf('/');
  return slash < 0
    ? { section: rest, element: undefined }
    : { section: rest.slice(0, slash), element: rest.slice(slash + 1) };
}

function sectionJson(name: string, elements: readonly ConfigElement[]): GoJson {
  return {
    link: selfLink(`${configPath}/${name}`),
    elements: elements.map((element) => elementJson(name, element)),
  } satisfies Linked<SentFields<typeof configSection>>;
}

function elementJson(section: string, element: ConfigElement): GoJson {
  return {
    link: selfLink(`${configPath}/${section}/${element.element}`),
    options: element.options,
    redacted: element.redacted.length === 0 ? null : element.redacted,
  } satisfies Linked<SentFields<typeof configElement>> & { redacted: GoJson };
}
