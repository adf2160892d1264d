/** Reads a project's topic handlers, and refuses what a member would refuse. */
import { isDeepStrictEqual } from 'node:util';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { ProjectRequest } from '../../../../member/api/project.ts';
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { isObject } from '../../../../member/base/values/shape.ts';
import {
  isWireList,
  isWireObject,
  plainJson,
  type WireObject,
  type WireValue,
} from '../../../../member/base/values/wire-value.ts';
import { fedTopics } from '../../../../member/handlers/check/routes.ts';
import { prepareForCore } from '../../../../member/handlers/handlers.ts';
import { hideSecrets } from '../../../../member/base/secrets/hide-secrets.ts';
import { optionParts } from '../../../contract/option-path.ts';
import { compileMatch } from '../../../../member/handlers/match.ts';
import type { CheckOptions } from '../../../../member/pipeline/check/finding.ts';
import { handlerDifferences } from '../../../../member/pipeline/check/handler-differences.ts';
import { handlerDefinition, handlerKeys } from '../../../../member/tasks/load/definition.ts';
import { readSpec } from '../../../../member/services/handlers/topic-handlers.ts';
import { systemClock } from '../../../../member/io/clock/system-clock.ts';
import type { Environment } from './project-settings.ts';
import { broken, documentOf, fileOf, findingIn, skippedParts, type CheckedFile, type Source } from './source-file.ts';
import { valueTraps } from './value-traps.ts';

/** As for a member that sends everything to an inbox, nothing is refused because of the configuration. */
const prepare = prepareForCore(
  () => ({
    config: {},
    endpoints: [],
    apiUrl: '',
    memberId: null,
    zone: systemClock.zone,
    inbox: { url: '', isHere: null },
  }),
  (text) => compileMatch(text, systemClock),
);

/** Why a member would refuse the handler, in one line. Undefined if it would not. */
export function handlerRefusal(spec: HandlerSpec): string | undefined {
  const prepared = prepare(spec);
  if (prepared.ok) return (prepared.value.effect.kind === 'group' && prepared.value.effect.flaw) || undefined;
  return prepared.error
    .replace(/^failed to decode options into \S+ \d+ error\(s\) decoding:\s*/, 'options: ')
    .replace(/\* (?:'' has )?/g, '')
    .replace(/\n+/g, '; ');
}

const variable = /\$\$\{|\$\{([A-Za-z_]\w*)\}/g;

/** Replaces each `${NAME}` in the texts of a value, and each `$${` with `${`. */
function filled(value: WireValue, valueOf: (name: string) => string): WireValue {
  if (typeof value === 'string')
    return value.replace(variable, (_, name?: string) => (name === undefined ? '${' : valueOf(name)));
  if (isWireList(value)) return value.map((one) => filled(one, valueOf));
  if (!isWireObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, filled(one, valueOf)]));
}

export function variablesIn(value: WireValue): readonly string[] {
  const names: string[] = [];
  filled(value, (name) => (names.push(name), ''));
  return names;
}

/** If a variable's value is unknown, the handler only has to be valid with one of these. */
const examples = ['/a', '1s', '1', 'http://localhost', 'crc32'];

/** Gives an example value to each variable whose `${NAME}` a member would refuse, as in a duration. */
export function withExampleValues(spec: HandlerSpec): HandlerSpec {
  if (handlerRefusal(spec) === undefined) return spec;
  const fill = (example: string, kept: readonly string[]): HandlerSpec => {
    const entries = Object.entries(spec.options ?? {}).map(([key, value]) => [
      key,
      kept.includes(key) ? value : filled(value as WireValue, () => example),
    ]);
    return { ...spec, options: Object.fromEntries(entries) as HandlerSpec['options'] };
  };
  const example = examples.find((one) => handlerRefusal(fill(one, [])) === undefined) ?? '';
  const keys = Object.keys(spec.options ?? {});
  return fill(
    example,
    keys.filter((key) => handlerRefusal(fill(example, [key])) === undefined),
  );
}

export function readHandler(
  source: Source,
  environment: Environment,
  { original, variables: offered, leavesUnset }: Pick<CheckOptions, 'original'> & ProjectRequest,
): CheckedFile {
  const document = documentOf(source);
  const handler = document.ok ? handlerDefinition(document.value) : document;
  if (!handler.ok) return broken(source, handler.error);
  const { topic, id, body: own } = handler.value;
  if (topic === '' || id === '' || own['kind'] === '')
    return broken(source, 'a handler needs a topic, an id and a kind');
  const [given = null, more] = [own['options'], ownOf(environment.handlers, `${topic}/${id}`)?.options];
  const isOverlaid = more !== undefined && (given === null || isWireObject(given));
  const written = isOverlaid ? merged(given, more) : given;
  const names = variablesIn(written);
  // `echo` and the files of secret stores end a value with a line break, which no URL, header or key may have.
  const valueOf = (name: string): string => (ownOf(offered ?? {}, name) ?? '').replace(/(?<![\r\n])[\r\n]+$/, '');
  const secrets = names.map(valueOf);
  const isUnfilled = leavesUnset === true && secrets.includes('');
  const variables = isUnfilled ? undefined : offered;
  if (variables !== undefined && secrets.includes(''))
    return broken(source, `the environment variable "${names[secrets.indexOf('')]}" is not set, or is empty`);
  const options = variables === undefined ? written : filled(written, valueOf);
  const tried =
    variables === undefined && names.length > 0 ? examples.map((one) => filled(written, () => one)) : [options];
  const refusals = tried.map((one) => refusalOf(topic, { ...own, options: one }));
  const refusal = refusals.includes(undefined) ? undefined : refusals[0];
  if (refusal !== undefined) {
    const message = variables === undefined ? refusal : hideSecrets(refusal, secrets, '***');
    return fileOf(source, null, [findingIn(source, message), ...skippedParts(source, handlerKeys)]);
  }
  const body = plainJson({ ...own, options, topic }) as Readonly<Record<'kind' | 'match', string>>;
  const findings = [
    ...(original === undefined ? [] : handlerDifferences(body, original)),
    ...skippedParts(source, handlerKeys),
    ...valueTraps(source),
  ];
  const entries = isWireObject(written) ? [...optionParts(written)] : [];
  return {
    ...fileOf(source, { name: { kind: 'handler', id, topic }, body }, findings),
    variableOptions: entries.filter(([, value]) => variablesIn(value as WireValue).length > 0).map(([key]) => key),
    variableNames: [...names],
    mergedOptions: isOverlaid ? mergedMaps(given, more) : [],
    ...(isUnfilled ? { isUnfilled } : {}),
  };
}

/** Lays `more` over `given`, map by map. Null removes a key. */
function merged(given: WireValue | undefined, more: WireValue): WireValue {
  if (!isWireObject(more)) return more;
  const base = isWireObject(given) ? given : {};
  const laid = Object.entries(more).map(([key, value]) => [key, merged(ownOf(base, key), value)] as const);
  const all = Object.entries({ ...base, ...Object.fromEntries(laid) });
  return Object.fromEntries(all.filter(([key]) => ownOf(more, key) !== null));
}

/** The options that have keys from both the handler's map and the environment's. */
function mergedMaps(given: WireObject | null, more: WireObject): string[] {
  return Object.entries(more).flatMap(([name, other]) =>
    isDeepStrictEqual(merged(ownOf(given ?? {}, name), other), merged(null, other)) ? [] : [name],
  );
}

function refusalOf(topic: string, body: WireObject): string | undefined {
  const spec = readSpec(topic, body);
  return spec.ok ? handlerRefusal(spec.value) : spec.error;
}

/** Warns if a `publish`, `group` or `aggregate` handler feeds a topic that has no handler. */
export function withUnhandledTargets(file: CheckedFile, handledTopics: readonly string[] | undefined): CheckedFile {
  const { kind, options } = file.definition?.body ?? {};
  if (handledTopics === undefined || !isObject(options)) return file;
  const unhandled = fedTopics({ kind, options } as HandlerSpec).filter((topic) => !handledTopics.includes(topic));
  const findings = unhandled.map((topic) => {
    const from = Math.max(0, file.text.lastIndexOf(topic));
    const message = `Nobody is notified, because the topic ${topic} has no handlers. Add one, or use another topic.`;
    return {
      severity: 'warning',
      rule: 'unhandled-topic',
      from,
      to: from + 1,
      message,
      unhandledTopic: topic,
    } as const;
  });
  return { ...file, findings: [...file.findings, ...findings] };
}
