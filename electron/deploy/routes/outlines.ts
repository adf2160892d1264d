/** The outlines of the scripts that one plan looks at. Members mostly have the same ones, so each is compiled once. */
import { digests } from '../../../member/api/hidden.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { wiringOf, type Services, type Wiring } from '../../../member/handlers/routes/routes.ts';
import type { Outline, OutlinedTask } from '../../../member/health/routes/outline.ts';
import { compileOutline, loadCompiler, turnTaker } from '../../watch/outlines.ts';
import { notShown } from '../folder/digests.ts';
import type { HandlerDefinition, TaskDefinition, TemplateDefinition } from '../server/definitions.ts';

/** Whether part of a text was hidden from a login that may only plan. Such a script may compile, and mean something else. */
export const hasHiddenPart = (text: string): boolean => text.includes(notShown) || text.search(digests) >= 0;

type TaskVersion = Pick<TaskDefinition, 'id' | 'script'> & {
  readonly vars: unknown;
  readonly dbrps: Readonly<TaskDefinition['dbrps']>;
};

export class Outlines {
  readonly #cache = new Map<string, Outline>();
  readonly #giveWay = turnTaker();

  /** Compiles a script into its outline, which says what it reads and where its alerts go. */
  async compile(definition: TaskVersion | TemplateDefinition): Promise<Outline> {
    const { id, script } = definition;
    const vars = 'vars' in definition ? (definition.vars as WireValue) : undefined;
    const key = `${id}\n${JSON.stringify(vars)}\n${script}`;

    const cached = this.#cache.get(key);
    if (cached !== undefined) return cached;
    if (hasHiddenPart(key)) return { known: 'nothing', why: 'hidden' };

    await this.#giveWay();
    const outline = await compileOutline({ id, script, vars, isTemplate: vars === undefined });
    this.#cache.set(key, outline);
    return outline;
  }

  async compileAll(tasks: readonly TaskVersion[]): Promise<readonly OutlinedTask[]> {
    const results: OutlinedTask[] = [];
    for (const task of tasks) results.push((await loadCompiler()).outlinedTask(task, await this.compile(task)));
    return results;
  }
}

/** Indexes handlers by topic, so that routes can be followed. `unread` are the topics that have handlers besides these. */
export function wiringFor(
  handlers: readonly HandlerDefinition[],
  services: Services | null = null,
  unread: readonly (string | null)[] = [],
): Wiring {
  // A member or the project's reader has checked the options.
  const wiring = wiringOf(handlers as Parameters<typeof wiringOf>[0], services);
  return {
    services,
    handlersOf: (topic) => (unread.includes(topic) || hasHiddenPart(topic) ? null : wiring.handlersOf(topic)),
  };
}
