import type { Fields } from '../base/config/config-fields.ts';
import type { Section } from '../base/config/config-section.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import type { Role } from '../health/routes/route.ts';
import type { JsonValue } from '../base/cores/store.ts';
import { eventJson } from './event-json.ts';
import type { HandlerEffect, HandlerSpec } from '../alerts/model/event.ts';
import type { AttemptFailure } from '../alerts/model/handler-port.ts';
import type { HandlerEnvironment } from './environment.ts';
import { attemptTimeoutMs, type Answer, type OutgoingRequest } from './ports.ts';
import type { HandlerForm } from './form.ts';
import type { JsonObject } from './json-parts.ts';
import type { LinkedEvent } from './linked-event.ts';
import type { ScriptHandler } from './script.ts';

/**
 * Fully describes one kind of handler. To add a kind, implement this interface in a new folder and add a line to
 * `kinds.ts`. The handler's options, form, configuration section, script method and service test are all derived from
 * the definition.
 */
export interface HandlerKind {
  readonly kind: string;
  /** Null if it only passes alerts on to other topics. */
  readonly role: Role | null;
  /**
   * Validates the options when a handler is defined, using the same rules and messages as Kapacitor 1.5.4. Returns a
   * runnable handler.
   */
  readonly prepare: (spec: HandlerSpec, environment: HandlerEnvironment) => Result<RunnableHandler, string>;
  /** Null if the handler is only available on topics, not in scripts. */
  readonly script: ScriptHandler | null;
  readonly form: HandlerForm;
  readonly audience?: Audience;
  readonly needs?: readonly Need[];
  readonly service?: AlertService;
}

/**
 * A handler kind that sends to a configured service. `name` identifies both its configuration section and its service
 * test.
 */
export interface ServiceKind<Name extends string, S extends Section<Fields>> extends HandlerKind {
  readonly service: AlertService & { readonly name: Name; readonly section: S };
}

/** The options of a handler that say who reads its messages. They decide which handlers share a pace (rule D18). */
export interface Audience<OptionName extends string = string> {
  /** Chooses a channel that has a rate limit of its own. */
  readonly channel?: OptionName;
  /** Choose recipients who share the service's limit or connection. */
  readonly recipients?: readonly OptionName[];
}

/** A value without which a handler has nowhere to send. `routes/needs.ts` judges whether it is there. */
export interface Need<OptionName extends string = string, SettingName extends string = string> {
  /** What people call it, such as `recipient`. */
  readonly what: string;
  /** The handler's options that can give it. They take precedence over the setting. */
  readonly options?: readonly OptionName[];
  /** The option in the service's configuration that gives it otherwise. */
  readonly setting?: SettingName;
  /** A `url` must be a web address. A `key` is needed only at the service's default URL, because a relay may add it. */
  readonly form?: 'url' | 'key';
  /** A handler that has this option doesn't need the value. */
  readonly unless?: OptionName;
}

export interface AlertService {
  readonly name: string;
  readonly section: Section<Fields>;
  /** The options in the configuration section that specify the service's address. */
  readonly address: readonly string[];
  /** Example values for required options that have no useful default. */
  readonly example: Readonly<Record<string, JsonValue | undefined>>;
  /** The service test's options and their defaults, in the order the API prints them. */
  readonly testOptions: (config: HandlerEnvironment['config']) => TestOptions;
  /** The options of a handler that would send where this test does. */
  readonly testedOptions: (options: TestOptions) => JsonObject;
  /** Creates the test message. `options` is guaranteed to hold a correctly typed value for every option. */
  readonly test: (options: TestOptions, environment: HandlerEnvironment, nowNs: bigint) => Result<Delivery, string>;
  /**
   * If the configuration adds this handler to every alert node (`global = true`), returns the handler's settings.
   * Otherwise returns null.
   */
  readonly global: (config: HandlerEnvironment['config']) => { readonly isStateChangesOnly: boolean } | null;
}

export const topicPattern = /^[-:._\p{L}0-9]+$/u;

export type TestOptions = JsonObject;

/** How to interpret a response, or the lack of one. */
export interface Verdict {
  /** Returns the failure that the response indicates, or null if the receiver has accepted the message. */
  readonly judge: (answer: Answer) => AttemptFailure | null;
  /** Builds the error message for a request that got no response. The message includes `reason`. */
  readonly failed: (reason: string) => string;
  /** Values that must be masked in error messages. */
  readonly secrets: readonly string[];
}

export interface Delivery extends Verdict {
  readonly request: OutgoingRequest;
  /** Renders the request again with little data, for a receiver that finds it too large. */
  readonly smaller?: () => Result<OutgoingRequest | null, string>;
}

export interface RunnableHandler extends Verdict {
  readonly effect: HandlerEffect;
  /**
   * Creates the request for an event, without side effects. Returns null if the receiver does not accept this kind of
   * event. Called only if the effect is `send`.
   */
  readonly render: (event: LinkedEvent, environment: HandlerEnvironment) => Result<OutgoingRequest | null, string>;
}

/** `concurrency` is the most requests that a handler of this kind sends at once, unless the configuration sets another. */
export function sending(concurrency: number, timeoutMs = attemptTimeoutMs): HandlerEffect {
  return { kind: 'send', concurrency, timeoutMs };
}

/** The event as one line of JSON, as `post`, `log`, `tcp` and `exec` send it. */
export function eventLine(event: LinkedEvent): Result<string, string> {
  const json = eventJson(event);
  return json.ok ? ok(`${json.value}\n`) : err(`failed to marshal alert data json: ${json.error}`);
}

/**
 * Creates a handler that sends nothing to the outside world, such as `publish` or `aggregate`. The alerts core runs it.
 */
export function internal(effect: HandlerEffect): RunnableHandler {
  return {
    effect,
    render: () => err('this kind of handler sends nothing'),
    judge: () => null,
    failed: (reason) => reason,
    secrets: [],
  };
}
