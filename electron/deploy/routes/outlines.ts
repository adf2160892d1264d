/** The outlines of the scripts that one plan looks at. Members mostly have the same ones, so each is compiled once. */
import { digests } from '../../../member/api/hidden.ts';
import type { Outline } from '../../../member/health/routes/outline.ts';
import type { WireValue } from '../../../member/base/wire-value.ts';
import { wiringOf, type Services, type Wiring } from '../../../member/handlers/routes/routes.ts';
import { compileOutline, turnTaker } from '../../watch/outlines.ts';
import { notShown } from '../folder/digests.ts';
import type { HandlerDefinition, TaskDefinition, TemplateDefinition } from '../server/definitions.ts';

/** A login that may only plan gets a hidden line as a comment, so its script may compile, and mean something else. */
export const hasHiddenPart = (text: string): boolean => text.includes(notShown) || text.search(digests) >= 0;

export class Outlines {
  readonly #known = new Map<string, Outline>();
  readonly #giveWay = turnTaker();

  async of(definition: TaskDefinition | TemplateDefinition): Promise<Outline> {
    const { id, script } = definition;
    const vars = 'vars' in definition ? (definition.vars as WireValue) : undefined;
    const key = `${id}\n${JSON.stringify(vars)}\n${script}`;
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    if (hasHiddenPart(key)) return { known: 'nothing', why: 'hidden' };
    await this.#giveWay();
    const outline = await compileOutline({ id, script, vars, isTemplate: vars === undefined });
    this.#known.set(key, outline);
    return outline;
  }

  async ofAll(tasks: readonly TaskDefinition[]): Promise<readonly Outlined[]> {
    const all: Outlined[] = [];
    for (const task of tasks) all.push({ id: task.id, outline: await this.of(task) });
    return all;
  }
}

export interface Outlined {
  readonly id: string;
  readonly outline: Outline;
}

/** `unread` are the topics that have handlers besides these. */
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
