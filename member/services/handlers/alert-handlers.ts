/** Runs this member's alert handlers, and checks their definitions against the current configuration. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { AlertEvent, HandlerSpec, PrepareHandler } from '../../alerts/model/event.ts';
import type { AttemptFailure, HandlerPort } from '../../alerts/model/handler-port.ts';
import { findServiceGaps, findUnmetNeedIn, type ServiceGaps } from '../../handlers/routes/needs.ts';
import { settingsDigest } from '../../handlers/routes/settings-digest.ts';
import type { Destination } from '../../health/routes/route.ts';
import { pageUrlOf, type MemberConfig } from '../../config/config.ts';
import type { HandlerEnvironment } from '../../handlers/environment.ts';
import type { AlertService, TestOptions } from '../../handlers/handler-kind.ts';
import { HandlerRunner, prepareForCore, testDelivery } from '../../handlers/handlers.ts';
import { configurationObstacle, optionObstacle } from '../../handlers/check/cannot-send.ts';
import { matchFailure } from '../../handlers/check/handler-traps.ts';
import { MatchOutcome } from '../../handlers/check/match-outcome.ts';
import { compileMatch } from '../../handlers/match.ts';
import type { Logger } from '../../io/log/log.ts';
import { createHandlerPorts } from '../../io/senders/handler-ports.ts';
import type { HttpSender } from '../../io/senders/http-sender.ts';
import { inboxOf, readEndpoint, texts } from '../../io/senders/outgoing-ports.ts';
import { systemClock } from '../../io/clock/system-clock.ts';
import { placeFinder } from './places.ts';

export interface AlertHandlersOptions {
  readonly sender: HttpSender;
  readonly config: () => MemberConfig;
  /** Returns the member's ID, or an empty string until the member has been created. */
  readonly memberId: () => string;
  /** From `kapacitord -disable-handlers`. */
  readonly disabledKinds: readonly string[];
  /** The URL that other members use to reach the API. */
  readonly apiUrl: string;
  readonly logger: Logger;
}

export interface AlertHandlers {
  readonly prepare: PrepareHandler;
  readonly port: HandlerPort;
  /** Sends a service's test message. Returns null on success, otherwise the error message. */
  readonly test: (service: AlertService, options: TestOptions) => Promise<string | null>;
  /** Makes one attempt with a test event. Returns null on success, otherwise the error message. */
  readonly testHandler: (spec: HandlerSpec, event: AlertEvent) => Promise<string | null>;
  /** Why the handler would lose every alert on this member, or null. It continues "It can't send, because". */
  readonly obstacle: (spec: HandlerSpec) => string | null;
  /** Like `obstacle`, for a handler of which only the kind and the chosen entry are known. */
  readonly kindObstacle: (spec: HandlerSpec) => string | null;
  /** What the handler and its service lack to have somewhere to send, or null. A lab's inbox needs nothing. */
  readonly unmetNeed: (spec: HandlerSpec) => string | null;
  /** The service's part of `unmetNeed`. Null in a lab with an inbox. */
  readonly serviceGaps: (kind: string, entry: string) => ServiceGaps | null;
  /**
   * The `settingsDigest` of the handlers that send as this service test does. Null if the test says nothing about any:
   * its options give no message, or a lab's inbox may take it.
   */
  readonly testedSettings: (kind: string, service: AlertService, options: TestOptions) => string | null;
  /** Where the handler sends. A lab's inbox is the address of `redirect-to`, or else `inbox`. */
  readonly placeOf: (spec: HandlerSpec, inbox: string) => Destination['place'];
  /** Call this after the configuration has changed. */
  readonly reload: () => void;
  /** Waits up to `limitMs` for delivery attempts in progress, then closes all connections. */
  readonly close: (limitMs: number) => Promise<void>;
}

const testLimitMs = 10_000;
/** The reason is left to the log, because it may quote an option. */
const unprepared = 'this member does not accept its definition; see its log';

export function createAlertHandlers(options: AlertHandlersOptions): AlertHandlers {
  const environment = (): HandlerEnvironment => environmentOf(options);
  const hasInbox = (): boolean => inboxOf(options.config()) !== null;
  const ports = createHandlerPorts(options.sender);
  const runner = new HandlerRunner(ports, environment());
  const logger = options.logger.with(['service', 'alert']);
  const prepare = prepareForCore(environment, (text) => compileMatch(text, systemClock));
  let obstacles = new WeakMap<HandlerSpec, string | null>();
  const open = new Set<Promise<void>>();
  /**
   * HTTP posts contain the member's ID, which is not known here until the member has been created. After a restart,
   * delivery of stored events can begin during that creation. Creation is synchronous, so deferring the first attempts
   * by one microtask is enough for the ID to be known.
   */
  let starting: Promise<void> | null = null;
  let hasStarted = false;
  const start = async (): Promise<void> => {
    await Promise.resolve();
    hasStarted = true;
    runner.setEnvironment(environment());
  };
  return {
    prepare,
    port: {
      attempt(spec, event, done) {
        const startedAt = systemClock.nowMs();
        const run = (): Promise<AttemptFailure | null> => runner.run(spec, event, null);
        const attempt = (hasStarted ? run() : (starting ??= start()).then(run)).then((failure) => {
          open.delete(attempt);
          const settle = (): void => done({ failure, durationMs: systemClock.nowMs() - startedAt });
          if (failure === null) return settle();
          logger.error(
            'handler failed',
            ['topic', spec.topic],
            ['handler', spec.id],
            ['kind', spec.kind],
            ['event', event.id],
            ['err', failure.message],
          );
          // An attempt may fail before it sends anything. If such failures were reported synchronously, the event loop
          // would be blocked until every queued event had failed.
          setImmediate(settle);
        });
        open.add(attempt);
      },
    },
    test(service, given) {
      runner.setEnvironment(environment());
      return runner.test(service, given, systemClock.wallNs(), testLimitMs);
    },
    async testHandler(spec, event) {
      runner.setEnvironment(environment());
      return (await runner.run(spec, event, testLimitMs))?.message ?? null;
    },
    kindObstacle: (spec) => obstacleOf(spec, environment()),
    obstacle(spec) {
      if (!obstacles.has(spec))
        obstacles.set(spec, obstacleOf(spec, environment()) ?? (prepare(spec).ok ? null : unprepared));
      return obstacles.get(spec) ?? null;
    },
    unmetNeed: (spec) => (hasInbox() ? null : findUnmetNeedIn(options.config(), spec)),
    serviceGaps: (kind, entry) => (hasInbox() ? null : findServiceGaps(kind, entry, options.config())),
    testedSettings: (kind, service, given) => findTestedSettings(kind, service, given, environment()),
    placeOf: placeFinder(runner, options.config),
    reload() {
      obstacles = new WeakMap();
      runner.setEnvironment(environment());
    },
    async close(limitMs) {
      await Promise.race([Promise.all(open), sleep(limitMs, undefined, { ref: false })]);
      ports.close();
    },
  };
}

function findTestedSettings(
  kind: string,
  service: AlertService,
  given: TestOptions,
  environment: HandlerEnvironment,
): string | null {
  if (environment.inbox !== null || !testDelivery(service, given, environment, 0n).ok) return null;
  return settingsDigest({ kind, options: service.testedOptions(given) }, environment.config);
}

/** A lab's inbox takes what a service that is not set up would have got. */
function obstacleOf(spec: HandlerSpec, environment: HandlerEnvironment): string | null {
  if (environment.inbox !== null) return null;
  const obstacle = configurationObstacle(spec, environment) ?? optionObstacle(spec, environment);
  const failure = matchFailure(new MatchOutcome(spec.match));
  return obstacle?.reason ?? (failure === undefined ? null : `its match fails for every alert. ${failure}`);
}

function environmentOf(options: AlertHandlersOptions): HandlerEnvironment {
  const config = options.config();
  const memberId = options.memberId();
  return {
    config,
    apiUrl: options.apiUrl,
    pageUrl: pageUrlOf(config),
    disabledKinds: options.disabledKinds,
    endpoints: config.httppost.map((element) => {
      const { username, password } = element['basic-auth'];
      return {
        endpoint: element.endpoint,
        url: element.url,
        headers: texts(element.headers),
        username: typeof username === 'string' ? username : '',
        password: typeof password === 'string' ? password : '',
        alertTemplate: readEndpoint(element).alertTemplate,
      };
    }),
    memberId: memberId === '' ? null : memberId,
    zone: systemClock.zone,
    inbox: inboxOf(config),
  };
}
