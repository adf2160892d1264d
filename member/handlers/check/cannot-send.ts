/** Finds out, without sending anything, why a handler would lose every alert. No reason quotes a value that may be secret. */
import { emptyEvent, type AlertEvent, type HandlerSpec } from '../../alerts/model/event.ts';
import { levels } from '../../alerts/model/publication.ts';
import { errorParts, isErrorOf } from '../../base/errors/error-words.ts';
import { parseJson } from '../../base/files/text-checks.ts';
import { chosenEntry, findServiceEntry } from '../assumed-services.ts';
import type { HandlerEnvironment } from '../environment.ts';
import { isInScript, Preparation } from '../handlers.ts';
import { listOf, textOf } from '../json-parts.ts';
import { parseOptionDuration } from '../options.ts';
import { handlerKind } from '../registry.ts';
import { optionOf } from './routes.ts';

/** `reason` continues the sentence "It can't send, because". `key` is the option to change. */
export interface Obstacle {
  readonly key: string;
  readonly reason: string;
  /** True if a `post` handler doesn't say where to send. */
  readonly lacksAddress?: boolean | undefined;
}

/** What the member's configuration lacks for this kind of handler, and the entry that it names. */
export function configurationObstacle(spec: HandlerSpec, environment: HandlerEnvironment): Obstacle | undefined {
  const { kind } = spec;
  const about = (reason: string): Obstacle => ({ key: 'kind', reason });
  if (environment.disabledKinds?.includes(kind) === true && !isInScript(spec))
    return about(`-disable-handlers switches ${kind} off`);
  const [service, chosen] = [handlerKind(kind)?.service, chosenEntry(spec)];
  if (service === undefined) return undefined;
  if (kind === 'post')
    return chosen === '' || environment.endpoints.some(({ endpoint }) => endpoint === chosen)
      ? undefined
      : about(`the configuration has no [[httppost]] with the endpoint ${JSON.stringify(chosen)}`);
  const { name, section } = service;
  const title = section.repeats ? `[[${name}]]` : `[${name}]`;
  const entry = findServiceEntry(kind, chosen, environment.config);
  if (entry === undefined)
    return about(
      `the configuration has no ${chosen === '' ? `default ${title}` : `${title} called ${JSON.stringify(chosen)}`}`,
    );
  return entry['enabled'] === false ? about(`${title} is not enabled in the configuration`) : undefined;
}

/** What is wrong with the handler's own options. `${NAME}` counts as any value if `hasVariables` is set. */
export function optionObstacle(
  spec: HandlerSpec,
  environment: HandlerEnvironment,
  hasVariables = false,
): Obstacle | undefined {
  const isUnknown = (value: string): boolean => value.startsWith('{{') || (hasVariables && value.includes('${'));
  const text = (name: string): string => textOf(optionOf(spec, name));
  if (
    spec.kind === 'post' &&
    text('endpoint') === '' &&
    !isUnknown(text('url')) &&
    !/^https?:\/\/[^\s/?#:]\S*?(?:[/?#{]|$)/i.test(text('url'))
  )
    return text('url') === ''
      ? { key: 'kind', reason: 'it has neither a url nor an endpoint', lacksAddress: true }
      : { key: 'url', reason: 'its url is not an address such as https://example.com/hook' };
  if (spec.kind === 'tcp' && !isUnknown(text('address')) && !/^[^/\s]*:\w+$/.test(text('address')))
    return { key: 'address', reason: 'its address is not a host and a port, such as example.com:7777' };
  if (
    spec.kind === 'smtp' &&
    listOf(optionOf(spec, 'to'))
      .map(textOf)
      .some((to) => !isUnknown(to) && !to.includes('@'))
  )
    return { key: 'to', reason: 'an address under "to" has no @' };
  if (spec.kind === 'publish' && listOf(optionOf(spec, 'topics')).length === 0)
    return { key: 'kind', reason: 'it names no topics' };
  const timeout = spec.kind === 'post' ? optionOf(spec, 'timeout') : undefined;
  const timeoutNs = typeof timeout === 'string' ? Number(parseOptionDuration(timeout) ?? 0) : Number(timeout ?? 0);
  if (timeoutNs > 0 && timeoutNs < 1_000_000)
    return { key: 'timeout', reason: `its timeout is ${timeoutNs} nanoseconds. Give it a unit, as in 10s` };
  return templateObstacle(spec, environment);
}

/** Its texts have the characters that break JSON if a template doesn't quote them. */
const example: AlertEvent = {
  ...emptyEvent,
  id: 'cpu:host=a',
  name: 'cpu',
  message: 'a "b"\nc',
  details: 'a "b"\nc',
  series: [{ name: 'cpu', tags: {}, columns: ['time', 'value'], values: [[0n, 1.5]] }],
  recoverable: true,
};

/** Only the errors that no other event could avoid count. */
function templateObstacle(spec: HandlerSpec, environment: HandlerEnvironment): Obstacle | undefined {
  const preparation = new Preparation(environment);
  const body = textOf(optionOf(spec, 'body'));
  const keyWith = (part: string): string =>
    Object.entries(spec.options ?? {}).find(([, value]) => JSON.stringify(value).includes(part))?.[0] ?? 'kind';
  for (const level of levels) {
    const delivery = preparation.deliveryOf(spec, { ...example, topic: spec.topic, level });
    const error = delivery.ok ? '' : delivery.error;
    const [name] = errorParts('unknown-template-field', error);
    if (name !== undefined) {
      const advice = name === 'Tags' ? '. Use (index .Data.Series 0).Tags, or the option body of a post handler' : '';
      return { key: keyWith(`.${name}`), reason: `a template uses .${name}, which does not exist there${advice}` };
    }
    if (isErrorOf('template-compares-level', error)) {
      // These reasons are part of an alert's ID, so their wording must stay.
      const isText = isErrorOf('template-compares-level-with-number', error);
      const advice = isText
        ? 'Here it is a text, as in eq .Level "OK"'
        : 'Here it is a number. Write eq .Level.String "OK"';
      return { key: keyWith('Level'), reason: `a template compares the level with another type. ${advice}` };
    }
    const request = delivery.ok ? delivery.value?.request : undefined;
    const isJson = /^\s*\{\s*"/.test(body) && !/\.(Fields|Series)\b/.test(body);
    if (isJson && request?.port === 'http' && !parseJson(request.body).ok)
      return {
        key: 'body',
        reason: `its body is not valid JSON for every ${level} alert. Write texts as {{ json .Message }}, without quotes`,
      };
  }
  return undefined;
}
