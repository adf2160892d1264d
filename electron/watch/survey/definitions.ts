/** Keeps what a server's scripts, handlers and services say. They rarely change, so each round reads only a few of them again. */
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { ApiResult } from '../../../member/api/client.ts';
import { digests, hiddenText } from '../../../member/api/hidden.ts';
import { mayHaveHandlers } from '../../../member/api/odd-entries.ts';
import { getConfig } from '../../../member/api/routes/config.ts';
import type { ResponseTo } from '../../../member/api/routes/route.ts';
import { listHandlers } from '../../../member/api/routes/topics.ts';
import type { Place } from '../../../member/base/rules/dbrp-statement.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { KnownOutline } from '../../../member/health/routes/outline.ts';
import type { Route } from '../../../member/health/routes/route.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { retiredHandlerNotes, retiredSectionNotes } from '../../../member/health/warnings/retired-services.ts';
import type { Warning } from '../../../member/health/warnings/warning.ts';
import type { Services, Wiring } from '../../../member/handlers/routes/routes.ts';
import { isTransientError } from '../api-transport.ts';
import { loadCompiler, inTurns, loadRouting } from '../outlines.ts';
import { listScripts, scriptsPerPage, type CountedTask, type SurveyReader } from './requests.ts';

/** What a survey knows about one task's script. */
export interface SurveyedScript {
  readonly name: string;
  readonly isStream: boolean;
  /** The databases that the task reads. */
  readonly places: readonly Place[];
  /** Null if the login may not read the script, or if our compiler doesn't know one of its nodes. */
  readonly outline: KnownOutline | null;
  /** Why a text of its alerts can't be rendered, which would stop the task on an original. */
  readonly fatalText: string | undefined;
  /** The same for scripts that differ only in comments and layout. Empty for a hidden one. */
  readonly digest: string;
  /** Changes with each character of the script and its vars. */
  readonly version: string;
  /** When the task was last changed and enabled. Once that differs, the script is read again. */
  readonly mark: string;
}

type ListedTask = ResponseTo<typeof listScripts>['tasks'][number];
type Handlers = NonNullable<ReturnType<Wiring['handlersOf']>>;

/** How many topics one round reads for the first time, and how many again. A command has no later rounds. */
const topicsPerRound = { once: 50, fresh: 6, again: 2 };
/** A changed template changes its tasks' scripts, but not their times. So each page is read again after this many rounds. */
const roundsPerPage = 12;

const markOf = (task: CountedTask): string => `${task.modified} ${task['last-enabled']}`;
const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 16);

/** The scripts of one server's tasks, and the routes of their alerts. */
export class DefinitionCache {
  readonly #tasks = new Map<string, SurveyedScript>();
  /** The handlers by topic, the one read longest ago first. Their options may hold secrets, so they stay in memory. */
  readonly #handlers = new Map<string, Handlers>();
  /** `topics` are those on which the routes depend. */
  readonly #routed = new Map<string, { readonly routes: readonly Route[]; readonly topics: ReadonlySet<string> }>();
  /** The topics whose handlers have changed since the last routing, and the tasks whose scripts or services have. */
  readonly #changed = { topics: new Set<string>(), tasks: new Set<string>() };
  #config: { readonly sections: unknown; readonly services: Services; readonly retired: readonly Warning[] } | null =
    null;
  #rounds = 0;
  #servicesDoubt: string | null = null;
  #handlersDoubt: string | null = null;

  get(id: string): SurveyedScript | undefined {
    return this.#tasks.get(id);
  }

  /** The notes about services and topic handlers that their vendors have retired, as far as the server shows their URLs. */
  retiredNotes(): readonly Warning[] {
    return [...(this.#config?.retired ?? []), ...retiredHandlerNotes([...this.#handlers.values()].flat())];
  }

  routesOf(id: string): readonly Route[] {
    return this.#routed.get(id)?.routes ?? [];
  }

  /**
   * Whether the configuration has been read. Without it, a task may have a global handler, and a handler's service may
   * be off.
   */
  get knowsServices(): boolean {
    return this.#config !== null;
  }

  /**
   * Why some routes may be missing after the last round, or null. Handlers that the login may not read are no such
   * reason.
   */
  get doubt(): string | null {
    return this.#handlersDoubt ?? this.#servicesDoubt;
  }

  /** Reads what has changed or is due. `isOnce` is for a command, which has no later rounds. */
  async read(tasks: readonly CountedTask[], ask: SurveyReader, isOnce: boolean): Promise<ApiResult<void>> {
    const marks = new Map(tasks.map((task) => [task.id, markOf(task)]));
    for (const id of this.#tasks.keys()) {
      if (marks.has(id)) continue;
      this.#tasks.delete(id);
      this.#routed.delete(id);
    }

    if (this.#rounds % roundsPerPage === 0 || this.#servicesDoubt !== null) await this.#readServices(ask);
    this.#rounds++;

    // This is a whole number only once in `roundsPerPage` rounds. In the others, no page is due.
    const duePage = (this.#rounds / roundsPerPage) % Math.ceil(tasks.length / scriptsPerPage);
    for (let offset = 0; offset < tasks.length; offset += scriptsPerPage) {
      const isKnown = tasks
        .slice(offset, offset + scriptsPerPage)
        .every(({ id }) => this.get(id)?.mark === marks.get(id));
      if (isKnown && offset !== duePage * scriptsPerPage) continue;

      const page = await ask(listScripts(offset));
      if (!page.ok) return page;

      const reader = await loadCompiler();
      await inTurns(page.value.body.tasks, (task) => this.#cacheScript(task, marks.get(task.id) ?? '', reader));
    }

    await this.#readHandlers(ask, isOnce);
    return ok(undefined);
  }

  #cacheScript(
    task: ListedTask,
    mark: string,
    { examineTask, codeOf }: Awaited<ReturnType<typeof loadCompiler>>,
  ): void {
    const { id, type, dbrps, script, vars } = task;
    const values = Object.entries(vars ?? {})
      .map(([name, { value }]) => JSON.stringify([name, value]))
      .sort();
    const listed = { isStream: type === 'stream', places: dbrps, version: hashOf([script, values]), mark };

    const cached = this.get(id);
    if (cached?.version === listed.version) {
      this.#tasks.set(id, { ...cached, ...listed });
      return;
    }

    // A hidden line is sent as a comment, so the rest may compile, and mean something else.
    const isHidden = script === '' || script.includes(hiddenText) || script.search(digests) >= 0;
    const examined = isHidden ? undefined : examineTask(task);
    const { outline = null, fatalText } = examined ?? {};
    const digest = isHidden ? '' : hashOf([codeOf(script), values]);
    this.#tasks.set(id, { ...listed, name: ruleNameOf(id, script), outline, fatalText, digest });
    this.#changed.tasks.add(id);
  }

  /**
   * Reads the configuration of the alert services. A server refuses this to a limited login, and if
   * `[config-override]` is off.
   */
  async #readServices(ask: SurveyReader): Promise<void> {
    const read = await ask(getConfig);
    // A failed read must not end the warnings about services that are off.
    if (!read.ok && isTransientError(read.error)) {
      this.#servicesDoubt = `its alert services are unknown: ${read.error.message}`;
      return;
    }
    this.#servicesDoubt = null;

    const sections = read.ok ? read.value.body.sections : undefined;
    if (isDeepStrictEqual(sections, this.#config?.sections)) return;

    const { listedServices } = await import('../../../member/handlers/routes/listed-services.ts');
    const options = Object.entries(sections ?? {}).map(
      ([name, { elements }]) => [name, elements.map((element) => element.options)] as const,
    );
    const retired = retiredSectionNotes(options);
    this.#config = sections === undefined ? null : { sections, services: listedServices(new Map(options)), retired };
    for (const id of this.#tasks.keys()) this.#changed.tasks.add(id);
  }

  /**
   * Reads the handlers of the topics on the routes, which may lead to more topics. One that can't be read ends its
   * routes as `unread`.
   */
  async #readHandlers(ask: SurveyReader, isOnce: boolean): Promise<void> {
    const limit = isOnce ? topicsPerRound.once : topicsPerRound.fresh + topicsPerRound.again;
    const asked = new Set<string>();
    this.#handlersDoubt = null;
    let again = [...this.#handlers.keys()].slice(0, topicsPerRound.again);

    for (;;) {
      await this.#updateRoutes();
      const used = new Set([...this.#routed.values()].flatMap(({ topics }) => [...topics]));
      for (const topic of this.#handlers.keys()) {
        if (!used.has(topic)) this.#handlers.delete(topic);
      }

      const fresh = [...used].filter((topic) => !this.#handlers.has(topic) && topic !== hiddenText);
      const due = [...again, ...fresh].filter((topic) => used.has(topic) && !asked.has(topic));
      if (due.length === 0 || asked.size === limit) return;

      for (const topic of due.slice(0, limit - asked.size)) {
        asked.add(topic);
        await this.#readTopic(topic, ask);
      }
      again = [];
    }
  }

  async #readTopic(topic: string, ask: SurveyReader): Promise<void> {
    const listed = mayHaveHandlers(topic) ? await ask(listHandlers(topic)) : ok({ body: { handlers: [] } });
    if (!listed.ok && isTransientError(listed.error)) {
      this.#handlersDoubt ??= `the handlers of ${topic} are unknown: ${listed.error.message}`;
    }

    const handlers = listed.ok ? listed.value.body.handlers.map((handler) => ({ ...handler, topic })) : undefined;
    if (!isDeepStrictEqual(handlers, this.#handlers.get(topic))) this.#changed.topics.add(topic);
    this.#handlers.delete(topic);
    if (handlers !== undefined) this.#handlers.set(topic, handlers);
  }

  async #updateRoutes(): Promise<void> {
    const changed = this.#changed;
    if (changed.tasks.size + changed.topics.size === 0) return;

    const { routesOf } = await loadRouting();
    const { listedServices } = await import('../../../member/handlers/routes/listed-services.ts');
    // Without the configuration, a handler's own options can still be judged.
    const services = this.#config?.services ?? listedServices(new Map());

    await inTurns(this.#tasks, ([id, { outline }]) => {
      const before = this.#routed.get(id)?.topics ?? [];
      if (!changed.tasks.has(id) && ![...before].some((topic) => changed.topics.has(topic))) return;

      const topics = new Set<string>();
      const handlersOf = (topic: string): Handlers | null => {
        // Hardly anybody adds handlers to a script's own topic, and asking would take a request for each alert node.
        if (taskOfTopic(topic) === id) return [];
        topics.add(topic);
        return this.#handlers.get(topic) ?? null;
      };

      const routes = outline === null ? [] : routesOf(outline, { handlersOf, services });
      this.#routed.set(id, { routes, topics });
    });

    changed.tasks.clear();
    changed.topics.clear();
  }
}
