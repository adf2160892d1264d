/** Code shared by the handlers that send alerts to a configured service. */
import { isShown, type Fields } from '../base/config/config-fields.ts';
import type { Section, SectionValue } from '../base/config/config-section.ts';
import { parseGoDuration } from '../base/time/duration.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { parseRfc3339 } from '../base/time/rfc3339.ts';
import type { Role } from '../health/routes/route.ts';
import type { JsonValue } from '../base/cores/store.ts';
import { emptyEvent, type AlertEvent } from '../alerts/model/event.ts';
import type { AttemptFailure } from '../alerts/model/handler-port.ts';
import type { HandlerEnvironment } from './environment.ts';
import { failureOf } from './failure.ts';
import { handlerForm, type FormText } from './form.ts';
import { textOf } from './json-parts.ts';
import {
  sending,
  type AlertService,
  type Audience,
  type Need,
  type ServiceKind,
  type TestOptions,
  type Verdict,
} from './handler-kind.ts';
import type { LinkedEvent } from './linked-event.ts';
import { readOptions, secretOptions, type Options, type ReadOptions } from './options.ts';
import type { Answer, OutgoingRequest } from './ports.ts';
import type { ScriptHandler, ScriptOptions } from './script.ts';
import { judgeWebAnswer, type AnswerRules } from './web-answer.ts';

export const notEnabled = 'service is not enabled';

type Service<S extends Section<Fields>> = SectionValue<S>;

interface ServiceDefinition<Name extends string, S extends Section<Fields>, O extends Options> extends AnswerRules {
  readonly kind: Name;
  readonly role: Role;
  readonly section: S;
  /** The options in the configuration section that specify the service's address. */
  readonly address: readonly (keyof S['fields'] & string)[];
  /** Example values for required options that have no useful default. */
  readonly example?: { readonly [Name in keyof S['fields']]?: JsonValue };
  readonly options: O;
  readonly audience?: Audience<keyof NoInfer<O> & string>;
  readonly needs: readonly Need<keyof NoInfer<O> & string, keyof NoInfer<S>['fields'] & string>[];
  readonly form: FormText<NoInfer<O>>;
  /** True if the handler accepts arbitrary options and ignores them. */
  readonly ignoresOptions?: boolean;
  readonly script: ScriptHandler;
  /** Performs further checks on the options, and returns a function that creates the request for an event. */
  readonly prepare: (
    options: ReadOptions<O>,
    environment: HandlerEnvironment,
    service: Service<S>,
  ) => Result<RequestOf<S>, string>;
  /** True if the service does not accept INFO events. */
  readonly ignoresInfo?: boolean;
  /**
   * Returns the options that a service test accepts, with their defaults. Each becomes either a handler option or a
   * field of the test event. That event is then sent like any other.
   */
  readonly testOptions: (service: Service<S>) => TestOptions;
  /** Maps a test option to the handler option or event field that it sets. Needed only if their names differ. */
  readonly testNames?: { readonly [option: string]: (keyof O & string) | keyof AlertEvent };
  /** Builds any fields of the test event that can't be copied directly from the test options. */
  readonly testEvent?: (options: TestOptions) => Partial<AlertEvent>;
  /** The error to report while the service is disabled, if Kapacitor 1.5.4 has a specific message for that case. */
  readonly notEnabled?: string;
  /** The most requests that one handler sends at once while it has a backlog. Default: 4. */
  readonly concurrency?: number;
  /** Checks the response of a service that has a protocol of its own. */
  readonly judge?: Verdict['judge'];
  /**
   * If the configuration section can be repeated, like `[[slack]]`, the `global` option takes effect in only one of its
   * entries. This function picks that entry. Default: the first.
   */
  readonly global?: (service: Service<S>) => Element | undefined;
}

/**
 * Builds a request to the service. If the service's configuration section can't be repeated, like `[smtp]`, this is
 * called only while the service is enabled.
 */
type RequestOf<S extends Section<Fields>> = (
  event: LinkedEvent,
  service: Service<S>,
  environment: HandlerEnvironment,
) => Result<OutgoingRequest, string>;

type Element = Readonly<Record<string, unknown>>;

export function alertService<const Name extends string, S extends Section<Fields>, O extends Options>(
  definition: ServiceDefinition<Name, S, O>,
): ServiceKind<Name, S> {
  const { kind, section, options: schema, script, role, needs, audience = {} } = definition;
  // The cast is safe because this part of the configuration was parsed using the fields in `section`.
  const serviceOf = (config: HandlerEnvironment['config']): Service<S> => config[kind] as Service<S>;
  const prepareRequest = (given: ScriptOptions | null, current: HandlerEnvironment) => {
    const options = readOptions(`*${kind}.HandlerConfig`, schema, definition.ignoresOptions === true ? null : given);
    if (!options.ok) return options;
    const requestOf = definition.prepare(options.value, current, serviceOf(current.config));
    if (!requestOf.ok) return requestOf;
    const render = (event: LinkedEvent, environment: HandlerEnvironment): Result<OutgoingRequest, string> => {
      const service = serviceOf(environment.config);
      return isOff(service) ? err(definition.notEnabled ?? notEnabled) : requestOf.value(event, service, environment);
    };
    return ok({ options: options.value, render });
  };
  const verdict = (config: HandlerEnvironment['config'], own: readonly string[]): Verdict => ({
    judge: definition.judge ?? ((answer) => judge(answer, definition, elementsOf(serviceOf(config)))),
    failed: (reason) => `cannot reach ${kind}: ${reason}${check(kind, definition.address)}`,
    secrets: [...own, ...elementsOf(serviceOf(config)).flatMap((element) => secretsOf(section.fields, element))],
  });
  const service: AlertService & { readonly name: Name; readonly section: S } = {
    name: kind,
    section,
    address: definition.address,
    example: definition.example ?? {},
    testOptions: (config) => definition.testOptions(serviceOf(config)),
    testedOptions: (given) => testAlert(given, schema, definition.testNames ?? {}, 0n).options,
    test: (given, environment, nowNs) => {
      const { options, event: tested } = testAlert(given, schema, definition.testNames ?? {}, nowNs);
      const event = { ...tested, ...definition.testEvent?.(given) };
      const prepared = prepareRequest(options, environment);
      const made = prepared.ok ? prepared.value.render(event, environment) : prepared;
      return made.ok ? ok({ request: made.value, ...verdict(environment.config, []) }) : made;
    },
    global: (config) => {
      const configured = serviceOf(config);
      const element = definition.global === undefined ? elementsOf(configured)[0] : definition.global(configured);
      if (element?.['enabled'] !== true || element['global'] !== true) return null;
      // As in Kapacitor 1.5.4, a global handler from a repeatable section, such as `[[slack]]`, sends only state
      // changes, regardless of `state-changes-only`.
      return { isStateChangesOnly: section.repeats || element['state-changes-only'] === true };
    },
  };
  const prepare: ServiceKind<Name, S>['prepare'] = (spec, current) => {
    const prepared = prepareRequest(spec.options, current);
    if (!prepared.ok) return prepared;
    const { options, render } = prepared.value;
    return ok({
      effect: sending(definition.concurrency ?? 4),
      render: (event, environment) =>
        definition.ignoresInfo === true && event.level === 'INFO' ? ok(null) : render(event, environment),
      ...verdict(current.config, secretOptions(schema, options)),
    });
  };
  return { kind, role, audience, needs, script, form: handlerForm(schema, definition.form), prepare, service };
}

/** Builds the handler options and the test event that a service test uses. */
function testAlert(
  given: TestOptions,
  schema: Options,
  names: Readonly<Record<string, string>>,
  nowNs: bigint,
): { readonly options: ScriptOptions; readonly event: AlertEvent } {
  const options: Record<string, JsonValue> = {};
  const event: Record<string, unknown> = { ...emptyEvent, level: 'CRITICAL', timeNs: nowNs };
  for (const [own, value] of Object.entries(given)) {
    const name = names[own] ?? own;
    if (schema[name]?.shape === 'duration') options[name] = Number(parseGoDuration(textOf(value)) ?? 0n);
    else if (name in schema) options[name] = value;
    else if (name === 'timeNs') event[name] = parseRfc3339(textOf(value)) ?? nowNs;
    // Some services use the level name `RECOVERY` for a recovered event.
    else if (name === 'level' && value === 'RECOVERY') event[name] = 'OK';
    else if (name in event) event[name] = value;
  }
  // The cast is needed because the level is whatever string the user entered, which may not be a valid level.
  return { options, event: event as unknown as AlertEvent };
}

function isOff(service: unknown): boolean {
  return !Array.isArray(service) && elementsOf(service)[0]?.['enabled'] !== true;
}

function elementsOf(service: unknown): readonly Element[] {
  return [service].flat().filter((item): item is Element => typeof item === 'object' && item !== null);
}

function secretsOf(fields: Fields, element: Element): readonly string[] {
  return Object.entries(fields).flatMap(([name, { secret }]) => {
    const value = element[name];
    return secret && typeof value === 'string' ? [value, ...keysOfUrl(value)] : [];
  });
}

/**
 * The secret parts of a URL: the path, the last path segment and the query values. Each is masked separately, because a
 * response might quote just one of them.
 */
function keysOfUrl(value: string): readonly string[] {
  const [, path = '', query = ''] = /^\w+:\/\/[^/?]*\/([^?]*)\??(.*)/.exec(value) ?? [];
  return [path, path.slice(path.lastIndexOf('/') + 1), ...query.split('&').map((pair) => pair.replace(/^[^=]*=/, ''))];
}

function judge(answer: Answer, definition: Judged, elements: readonly Element[]): AttemptFailure | null {
  if (answer === null) return null;
  const { kind, section, address } = definition;
  const secrets = Object.entries(section.fields).flatMap(([name, field]) =>
    field.secret && elements.some((element) => isShown(field, element[name])) ? name : [],
  );
  const login = check(kind, secrets.length > 0 ? secrets : address);
  if ('status' in answer) {
    const both = check(kind, [...new Set([...address, ...secrets])]);
    return judgeWebAnswer(kind, answer, definition, { address: check(kind, address), login, both });
  }
  if (!('refusal' in answer) || answer.refusal === null) return null;
  return failureOf(answer, `${kind} refused the alert: ${answer.refusal}${answer.recipients ? '' : login}`);
}

type Judged = AnswerRules & Pick<ServiceDefinition<string, Section<Fields>, Options>, 'kind' | 'section' | 'address'>;

/** Builds the hint at the end of an error message that tells the user which options to check. */
function check(section: string, options: readonly string[]): string {
  return options.length === 0 ? '' : `; check ${options.join(' and ')} in [${section}] of the configuration`;
}
