/** Asks the members whether their configuration lets a handler send. Only GET requests are sent. */
import { z } from 'zod';
import { choosingOptions, handlerChecksPath } from '../../../member/api/handler-check.ts';
import { neededVersion, type Need } from '../../../member/api/handler-versions.ts';
import { releaseOf } from '../../../member/base/cluster-version.ts';
import { ownOf } from '../../../member/base/own-members.ts';
import { listedServices } from '../../../member/handlers/routes/listed-services.ts';
import type { Services } from '../../../member/handlers/routes/routes.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import { errorCheck, warningCheck, type Change } from '../change.ts';
import { isHandler } from '../definition.ts';
import { hasHiddenPart } from '../routes/outlines.ts';
import type { HandlerDefinition } from '../server/definitions.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';

export interface Asked {
  readonly name: string;
  readonly api: KapacitorApi;
}

interface Answer {
  /** True for an original, or a member of 0.3.0 or earlier. */
  readonly isOld: boolean;
  readonly problem: string | null;
}

/** A cluster shares its handlers, so all members are asked, whichever of them gets the change. */
export async function checkSending(
  changes: readonly Change[],
  members: readonly Asked[],
): Promise<ReadonlyMap<Change, readonly RolloutCheck[]>> {
  const answers = new Map<string, readonly Answer[]>();
  const checks = new Map<Change, readonly RolloutCheck[]>();
  for (const change of changes) {
    const wanted = change.steps[0]?.wanted ?? null;
    if (wanted === null || !isHandler(wanted)) continue;
    const { kind, options } = wanted;
    const entry = entryOf(wanted);
    if (entry === undefined) continue;
    const key = `${kind} ${entry}`;
    const own = answers.get(key) ?? (await Promise.all(members.map(({ api }) => ask(api, kind, entry))));
    answers.set(key, own);
    const namesOf = (isMeant: (answer: Answer) => boolean): string =>
      members
        .filter((_, at) => own[at] !== undefined && isMeant(own[at]))
        .map(({ name }) => name)
        .join(', ');
    const [need, old] = [neededVersion({ kind, options }), namesOf(({ isOld }) => isOld)];
    const problems = new Set(own.flatMap(({ problem }) => problem ?? []));
    checks.set(change, [
      ...(need === null || need.version <= oldVersion || old === '' ? [] : [errorCheck(tooOld(need, old))]),
      ...[...problems].map((text) =>
        warningCheck(`It can't send on ${namesOf(({ problem }) => problem === text)}, because ${text}.`),
      ),
    ]);
  }
  return checks;
}

/** Undefined for the value of a variable, which is never shown, and never put into an address. */
function entryOf({
  kind,
  options,
  secretOptions,
}: Pick<HandlerDefinition, 'kind' | 'options' | 'secretOptions'>): string | undefined {
  const choosing = ownOf(choosingOptions, kind);
  const given = Object.entries(options ?? {}).find(([key]) => key.toLowerCase() === choosing)?.[1];
  const entry = typeof given === 'string' ? given : '';
  const isSecret = entry.includes('${') || hasHiddenPart(entry) || secretOptions?.includes(choosing ?? '') === true;
  return isSecret ? undefined : entry;
}

/** What one member's configuration does to routes. It asks each question once. */
export class Configuration {
  readonly #api: KapacitorApi;
  readonly #problems = new Map<string, string | null>();
  #globals: Promise<readonly string[] | null> | undefined;

  constructor(api: KapacitorApi) {
    this.#api = api;
  }

  /** The kinds of handlers that every alert node gets. Null if the member doesn't tell this login. */
  globals(): Promise<readonly string[] | null> {
    return (this.#globals ??= globalsAt(this.#api));
  }

  /** `work` runs again if it has met handlers that the member had to be asked about. */
  async withServices<T>(work: (services: Services) => T): Promise<T> {
    const unasked = new Map<string, readonly [kind: string, entry: string]>();
    const services: Services = {
      globals: (await this.globals()) ?? [],
      obstacle: (spec) => {
        const entry = entryOf(spec);
        if (entry === undefined) return null;
        const key = `${spec.kind} ${entry}`;
        if (!this.#problems.has(key)) unasked.set(key, [spec.kind, entry]);
        return this.#problems.get(key) ?? null;
      },
    };
    const first = work(services);
    for (const [key, [kind, entry]] of unasked) this.#problems.set(key, (await ask(this.#api, kind, entry)).problem);
    return [...unasked.keys()].some((key) => this.#problems.get(key) !== null) ? work(services) : first;
  }
}

/** An original, and a member before 0.8.0, show them only in their configuration. */
async function globalsAt(api: KapacitorApi): Promise<readonly string[] | null> {
  const own = await api.read(handlerChecksPath, z.object({ globals: z.array(z.string()) }), { kind: 'log' });
  if (own !== null) return own.globals;
  const config = await api.read(
    '/config',
    z.object({ sections: z.record(z.string(), section.catch({ elements: [] })) }),
  );
  if (config === null) return null;
  const sections = Object.entries(config.sections).map(
    ([name, one]) => [name, one.elements.map(({ options }) => options)] as const,
  );
  return listedServices(new Map(sections)).globals;
}

/** The highest cluster version of a member that answers as `isOld`. */
const oldVersion = 4;

function tooOld({ what, version }: Need, members: string): string {
  const subject = what.replace(/^the /, 'The ');
  return `${subject} needs members of ${releaseOf(version)} or later, unlike ${members}. Upgrade, or leave it out.`;
}

/** `problem` continues the sentence "It can't send, because". */
const handlerCheck = z.object({ problem: z.string().nullable() });
const section = z.object({ elements: z.array(z.object({ options: z.record(z.string(), z.unknown()) })) });

async function ask(api: KapacitorApi, kind: string, entry: string): Promise<Answer> {
  const answer = await api.call('GET', handlerChecksPath, { query: { kind, entry } });
  if (!answer.ok) return { isOld: false, problem: null };
  const { status, body } = answer.value;
  if (status !== 404)
    return { isOld: false, problem: handlerCheck.safeParse(body.ok && body.value).data?.problem ?? null };
  if (/^(exec|log|tcp|publish|group|aggregate)$/.test(kind) || (kind === 'post' && entry === ''))
    return { isOld: true, problem: null };
  const name = kind === 'post' ? 'httppost' : kind;
  const all = (await api.read(`/config/${encodeURIComponent(name)}`, section))?.elements.map(({ options }) => options);
  const named = all?.filter((options) => entry === '' || Object.values(options).includes(entry));
  if (named?.length === 0 && entry !== '')
    return { isOld: true, problem: `the configuration has no ${name} called "${entry}"` };
  const isOff = named?.every((options) => options['enabled'] === false) === true;
  return { isOld: true, problem: isOff ? `${name} is not enabled in the configuration` : null };
}
