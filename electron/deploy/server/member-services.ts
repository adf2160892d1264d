/** Asks a member whether its configuration lets handlers send. Only GET requests are sent. */
import { isUnavailable, type ApiClient, type ApiResult } from '../../../member/api/client.ts';
import { choosingOptions } from '../../../member/api/handler-check.ts';
import { hiddenText } from '../../../member/api/hidden.ts';
import { getConfig, getConfigSection } from '../../../member/api/routes/config.ts';
import { checkHandler } from '../../../member/api/routes/topics.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { findServiceGaps, findUnmetNeed, type ServiceGaps } from '../../../member/handlers/routes/needs.ts';
import { listedServices } from '../../../member/handlers/routes/listed-services.ts';
import type { Services } from '../../../member/handlers/routes/routes.ts';
import { hasHiddenPart } from '../routes/outlines.ts';
import type { HandlerDefinition } from './definitions.ts';
import { optionsBySection } from './overrides.ts';
import { couldNotCheck } from './read-failure.ts';

/** What a handler needs from the configuration. `entry` names a workspace or the like, and is empty for the default. */
interface ServiceUse {
  readonly kind: string;
  readonly entry: string;
}

type HandlerOptions = Pick<HandlerDefinition, 'kind' | 'options'>;

/** A member's answer to whether a handler can send. */
export interface SendingAbility {
  /** True for a server that can't check a handler itself. */
  readonly isOriginal: boolean;
  /** Continues the sentence "It can't send, because". Null if no problem is known. */
  readonly problem: string | null;
  /** The known gaps in the service's settings. Null if handlers need nothing there, as in a lab. */
  readonly gaps?: ServiceGaps | null;
  /** True if the member doesn't tell this caller. */
  readonly isHidden?: boolean;
}

/** The service that a handler uses. Undefined if its entry is a variable's value, which must not go into an address. */
export function serviceUse(
  handler: Pick<HandlerDefinition, 'kind' | 'options' | 'secretOptions'>,
): ServiceUse | undefined {
  const { kind, options, secretOptions = [] } = handler;
  const optionName = ownOf(choosingOptions, kind);
  const [, value] = Object.entries(options ?? {}).find(([name]) => name.toLowerCase() === optionName) ?? [];
  const entry = typeof value === 'string' ? value : '';

  const isSecret = isUnknown(entry) || secretOptions.includes(optionName ?? '');
  return isSecret ? undefined : { kind, entry };
}

/** What a handler and its service lack on a member. Null if nothing is known to be missing, or if it has a worse problem. */
export function unmetNeedOn({ problem, gaps = {} }: SendingAbility, { kind, options }: HandlerOptions): string | null {
  if (problem !== null || gaps === null) return null;

  const entries = Object.entries(options ?? {}).map(([name, value]) => [name, isUnknown(value) ? hiddenText : value]);
  return findUnmetNeed({ kind, options: Object.fromEntries(entries) }, gaps);
}

/** Whether an option has a variable that is not set here, or a part that the login may not see. */
function isUnknown(value: unknown): boolean {
  return typeof value === 'string' && (value.includes('${') || hasHiddenPart(value));
}

const useKey = ({ kind, entry }: ServiceUse): string => `${kind} ${entry}`;

/** The alert services of one member. It asks each question once. */
export class MemberServices {
  readonly #api: ApiClient;
  readonly #abilities = new Map<string, SendingAbility>();
  #globals: readonly string[] | null | undefined;

  constructor(api: ApiClient) {
    this.#api = api;
  }

  /** Asks whether a handler that uses this service can send. */
  async check(use: ServiceUse): Promise<Result<SendingAbility, string>> {
    const cached = this.#abilities.get(useKey(use));
    if (cached !== undefined) return ok(cached);

    const ability = await fetchAbility(this.#api, use);
    if (!ability.ok) return err(couldNotCheck(`whether ${use.kind} handlers can send`, this.#api, ability.error));

    this.#abilities.set(useKey(use), ability.value);
    return ability;
  }

  /**
   * Runs pure work that needs the services. It runs a second time if it has met a handler that turns out unable to send.
   * `knowsGlobals` is false if the member doesn't tell this caller which handlers every alert node gets.
   */
  async evaluate<T>(work: (services: Services, knowsGlobals: boolean) => T): Promise<Result<T, string>> {
    if (this.#globals === undefined) {
      const globals = await fetchGlobalKinds(this.#api);
      if (!globals.ok) return err(couldNotCheck('which services are global', this.#api, globals.error));
      this.#globals = globals.value;
    }

    const unasked = new Map<HandlerOptions, ServiceUse>();
    const lookUp = (handler: HandlerOptions): SendingAbility | undefined => {
      const use = serviceUse(handler);
      if (use === undefined) return undefined;

      const ability = this.#abilities.get(useKey(use));
      if (ability === undefined) unasked.set(handler, use);
      return ability;
    };
    const services: Services = {
      globals: this.#globals ?? [],
      obstacle: (handler) => lookUp(handler)?.problem ?? null,
      unmetNeed(handler) {
        const ability = lookUp(handler);
        return ability === undefined ? null : unmetNeedOn(ability, handler);
      },
    };

    const run = (): T => work(services, this.#globals !== null);
    const firstResult = run();

    let hasNewProblem = false;
    for (const [handler, use] of unasked) {
      const ability = await this.check(use);
      if (!ability.ok) return ability;
      hasNewProblem ||= ability.value.problem !== null || unmetNeedOn(ability.value, handler) !== null;
    }

    return ok(hasNewProblem ? run() : firstResult);
  }
}

/** The kinds of handlers that every alert node gets. Null if the member doesn't tell this caller. */
export async function fetchGlobalKinds(api: ApiClient): Promise<ApiResult<readonly string[] | null>> {
  const check = await api.send(checkHandler('log'));
  if (check.ok && check.value.globals !== undefined) return ok(check.value.globals);
  if (!check.ok && !isUnavailable(check.error)) return check;

  // An original shows them only in its configuration.
  const config = await api.send(getConfig);
  if (!config.ok) return isUnavailable(config.error) ? ok(null) : config;

  const sections = new Map(Object.entries(optionsBySection(config.value)));
  return ok(listedServices(sections).globals);
}

async function fetchAbility(api: ApiClient, use: ServiceUse): Promise<ApiResult<SendingAbility>> {
  const check = await api.send(checkHandler(use.kind, use.entry));
  if (check.ok) return ok({ isOriginal: false, problem: check.value.problem, gaps: check.value.gaps ?? null });

  const { code, status } = check.error;
  if (code === 'not-found') return fetchAbilityFromConfig(api, use);

  // With status 400, a member says that it doesn't know this kind.
  const isHidden = code === 'forbidden' || status === 400;
  return isHidden ? ok({ isOriginal: false, problem: null, isHidden }) : check;
}

/** Works the answer out from the configuration, for a server that can't check a handler itself. */
async function fetchAbilityFromConfig(api: ApiClient, { kind, entry }: ServiceUse): Promise<ApiResult<SendingAbility>> {
  const needsNoService = /^(exec|log|tcp|publish|group|aggregate)$/.test(kind) || (kind === 'post' && entry === '');
  if (needsNoService) return ok({ isOriginal: true, problem: null });

  const name = kind === 'post' ? 'httppost' : kind;
  const section = await api.send(getConfigSection(name));
  if (!section.ok)
    return isUnavailable(section.error) ? ok({ isOriginal: true, problem: null, isHidden: true }) : section;

  const elements = section.value.elements.filter(
    ({ options }) => entry === '' || Object.values(options).includes(entry),
  );
  if (elements.length === 0 && entry !== '')
    return ok({ isOriginal: true, problem: `the configuration has no ${name} called "${entry}"` });

  const isOff = elements.every(({ options }) => options['enabled'] === false);
  if (isOff) return ok({ isOriginal: true, problem: `${name} is not enabled in the configuration` });

  const config = { [name]: section.value.elements.map(({ options }) => options) };
  return ok({ isOriginal: true, problem: null, gaps: findServiceGaps(kind, entry, config) });
}
