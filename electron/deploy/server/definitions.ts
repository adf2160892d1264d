/** Reads the templates, tasks and topic handlers from a running Kapacitor. Sends only GET requests. */
import { z } from 'zod';
import { topicPath } from '../../../member/api/paths.ts';
import { digests, hiddenText } from '../../../member/api/hidden.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { KapacitorApi, Query } from './kapacitor-api.ts';

const vars = z
  .record(z.string(), z.looseObject({ type: z.string() }))
  .nullish()
  .transform((given) => given ?? {});

export const templateSchema = z.object({ id: z.string(), type: z.string(), script: z.string() });
export const taskSchema = z.object({
  id: z.string(),
  /** The template's ID, or empty if the task has its own script. If set, `script` contains the template's script. */
  'template-id': z.string().default(''),
  type: z.string(),
  dbrps: z.array(z.object({ db: z.string(), rp: z.string() })),
  script: z.string(),
  status: z.enum(['enabled', 'disabled']),
  vars,
  /** Patterns for the members on which the task is meant to run. Left out if that is all of them. */
  members: z.array(z.string()).optional(),
});
export const handlerSchema = z.object({
  id: z.string(),
  kind: z.string(),
  match: z.string().default(''),
  options: z
    .record(z.string(), z.unknown())
    .nullish()
    .transform((given) => given ?? null),
});

export type TemplateDefinition = z.infer<typeof templateSchema>;
export type TaskDefinition = z.infer<typeof taskSchema>;
export type HandlerDefinition = z.infer<typeof handlerSchema> & {
  readonly topic: string;
  /** Options that are secrets whatever their names are. This is not sent to members. */
  readonly secretOptions?: readonly string[];
};

/** Identifies one definition, in both human-readable and `--json` output. */
export interface ItemName {
  readonly kind: 'template' | 'task' | 'handler';
  readonly id: string;
  /** The handler's topic. Null for tasks and templates. */
  readonly topic: string | null;
}

export interface Definitions {
  readonly templates: readonly TemplateDefinition[];
  readonly tasks: readonly TaskDefinition[];
  readonly handlers: readonly HandlerDefinition[];
  /** Definitions that the source lists but does not return, and why. */
  readonly unreadable: readonly (ItemName & { readonly reason: string })[];
  /** True if the source is an original or an older release, whose tasks have no `members`. */
  readonly ignoresMembers?: true;
}

const pageSize = 100;
const listFields = {
  templates: ['type', 'script'],
  tasks: ['type', 'script', 'template-id', 'dbrps', 'status', 'vars'],
};
/** How many definitions are fetched at once, if each needs a request of its own. */
const concurrency = 4;

/**
 * Returns a one-line error if the source is unreachable, stops responding or rejects a list request. There is no
 * partial result. Only each request has a time limit, because a large cluster takes minutes.
 */
export async function readDefinitions(
  source: KapacitorApi,
  signal: AbortSignal = new AbortController().signal,
  onProgress: (text: string) => void = () => undefined,
): Promise<Result<Definitions, string>> {
  const reader = new Reader(source, signal, onProgress);
  try {
    const templates = await reader.all('templates', 'template', templateSchema);
    const tasks = await reader.all('tasks', 'task', taskSchema);
    const handlers = await reader.handlers();
    return ok({
      templates,
      tasks,
      handlers,
      unreadable: reader.unreadable,
      ...(reader.ignoresMembers ? { ignoresMembers: true } : {}),
    });
  } catch (error) {
    if (error instanceof SourceFailure) return err(error.message);
    throw error;
  }
}

/** Thrown if the server being imported from can't be used at all. The message says why. */
class SourceFailure extends Error {}

class Reader {
  readonly unreadable: (ItemName & { reason: string })[] = [];
  ignoresMembers = false;
  private readonly source: KapacitorApi;
  private readonly signal: AbortSignal;
  private readonly onProgress: (text: string) => void;

  constructor(source: KapacitorApi, signal: AbortSignal, onProgress: (text: string) => void) {
    this.source = source;
    this.signal = signal;
    this.onProgress = onProgress;
  }

  async all<T>(list: 'templates' | 'tasks', kind: ItemName['kind'], schema: z.ZodType<T>): Promise<T[]> {
    const found = new Map<string, T>();
    const page = z.object({ [list]: z.array(z.looseObject({ id: z.string() })) });
    const fields = await this.knownFields(list);
    for (let offset = 0; ; offset += pageSize) {
      const query = { fields, 'script-format': 'raw', offset: String(offset), limit: String(pageSize) };
      const items = (await this.list(`/${list}`, query, page))[list] ?? [];
      for (let at = 0; at < items.length; at += concurrency) {
        const read = items.slice(at, at + concurrency).map(async (item) => {
          const one = schema.safeParse(item).data ?? (await this.one(list, kind, item.id, schema));
          return [item.id, one] as const;
        });
        for (const [id, one] of await Promise.all(read)) if (one !== null) found.set(id, one);
      }
      this.onProgress(`Read ${found.size} ${list}`);
      if (items.length < pageSize) return [...found.values()];
    }
  }

  private async knownFields(list: keyof typeof listFields): Promise<string[]> {
    const knows = async (fields: string[]): Promise<boolean> =>
      (await this.get(`/${list}`, { fields, limit: '1' })).body.ok;
    if (list === 'tasks') {
      const latest = [...listFields.tasks, 'members'];
      if (await knows(latest)) return latest;
      this.ignoresMembers = true;
    }
    // The lists of 1.5.4 don't say which template a task uses, so each of its tasks is fetched separately.
    return (await knows(listFields[list])) ? listFields[list] : ['link'];
  }

  private async one<T>(list: string, kind: ItemName['kind'], id: string, schema: z.ZodType<T>): Promise<T | null> {
    const { status, body } = await this.get(`/${list}/${encodeURIComponent(id)}`, { 'script-format': 'raw' });
    // The definition was deleted after it had been listed.
    if (status === 404) return null;
    const parsed = schema.safeParse(body.ok ? body.value : null);
    if (parsed.success) return parsed.data;
    this.unreadable.push({ kind, id, topic: null, reason: body.ok ? describeSchemaIssue(parsed.error) : body.error });
    return null;
  }

  async handlers(): Promise<HandlerDefinition[]> {
    const topics = z.object({ topics: z.array(z.object({ id: z.string() })) });
    const found: HandlerDefinition[] = [];
    const all = (await this.list('/alerts/topics', {}, topics)).topics;
    for (const [index, { id: topic }] of all.entries()) {
      this.onProgress(`Read the handlers of ${index} of ${all.length} topics`);
      const path = `${topicPath(topic)}/handlers`;
      const { handlers } = await this.list(path, {}, z.object({ handlers: z.array(z.unknown()) }));
      for (const handler of handlers) {
        const parsed = handlerSchema.safeParse(handler);
        if (parsed.success) found.push({ ...parsed.data, topic });
        else this.unreadable.push({ kind: 'handler', id: '?', topic, reason: describeSchemaIssue(parsed.error) });
      }
    }
    return found;
  }

  private async list<T>(path: string, query: Query, schema: z.ZodType<T>): Promise<T> {
    const { status, body } = await this.get(path, query);
    if (!body.ok) throw new SourceFailure(`${this.source.shown} refused to list ${path}: ${body.error} (${status})`);
    const parsed = schema.safeParse(body.value);
    if (parsed.success) return parsed.data;
    throw new SourceFailure(
      `${this.source.shown} does not respond like a Kapacitor server: ${path}: ${describeSchemaIssue(parsed.error)}`,
    );
  }

  private async get(path: string, query: Query) {
    if (this.signal.aborted) throw new SourceFailure('interrupted; nothing has been copied');
    const answer = await this.source.call('GET', path, { query });
    if (answer.ok) return answer.value;
    throw new SourceFailure(answer.error);
  }
}

export function describeSchemaIssue({ issues: [issue] }: z.ZodError, whole = 'the response'): string {
  return `${issue?.path.join('.') || whole}: ${issue?.message ?? 'is unexpected'}`;
}

/** Reads what a server has answered for one definition. Undefined if the answer has another form. */
export function definitionIn(answer: unknown, { kind, topic }: ItemName) {
  if (topic === null) return (kind === 'task' ? taskSchema : templateSchema).safeParse(answer).data;
  return handlerSchema.transform((handler): HandlerDefinition => ({ ...handler, topic })).safeParse(answer).data;
}

/** Why these are not the real definitions, if the login gets something else in their place. Otherwise null. */
export function hiddenRefusal({ templates, tasks, handlers }: Definitions, takesDigests = false): string | null {
  const text = JSON.stringify([templates, tasks, handlers]);
  if (text.includes(hiddenText)) return onlyReads;
  return takesDigests || text.search(digests) < 0 ? null : onlyPlans;
}

export const onlyReads =
  "this login can't see scripts and options; ask an admin for the permission KapacitorAPI, or for KapacitorPlan if you only plan";
export const onlyPlans = 'this login may only run kapacitor-lab plan; ask an admin for the permission KapacitorAPI';
