/** Reads the templates, tasks and topic handlers from a running Kapacitor. Sends only GET requests. */
import type { z } from 'zod';
import type { ApiClient, ApiError, ApiResult } from '../../../member/api/client.ts';
import { digests, hiddenText } from '../../../member/api/hidden.ts';
import { isMisrouted, slashCause, uncompiledCause, unknownId } from '../../../member/api/odd-entries.ts';
import {
  getTaskDefinition,
  getTemplateDefinition,
  handlerSchema,
  listDefinitions,
  listHandlerDefinitions,
  taskSchema,
  templateSchema,
} from '../../../member/api/routes/definitions.ts';
import { fetchNamelessTemplates } from '../../../member/api/routes/nameless-templates.ts';
import type { ReadRequest } from '../../../member/api/routes/route.ts';
import type { TaskBody } from '../../../member/api/routes/tasks.ts';
import { listTopics } from '../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { failureCause } from './read-failure.ts';

export type TemplateDefinition = z.infer<typeof templateSchema>;
export type TaskDefinition = z.infer<typeof taskSchema>;
export type HandlerDefinition = z.infer<typeof handlerSchema> & {
  readonly topic: string;
  /** The paths of the options and headers that are secrets whatever their names are. This is not sent to members. */
  readonly secretOptions?: readonly string[];
};

/** Identifies one definition, in both human-readable and `--json` output. */
export interface ItemName {
  readonly kind: 'template' | 'task' | 'handler';
  readonly id: string;
  /** The handler's topic. Null for tasks and templates. */
  readonly topic: string | null;
}

/** All definitions of one server, lab or project. */
export interface Definitions {
  readonly templates: readonly TemplateDefinition[];
  readonly tasks: readonly TaskDefinition[];
  readonly handlers: readonly HandlerDefinition[];
  /** Definitions that the source lists but does not return, and why. */
  readonly unreadable: readonly (ItemName & { readonly reason: string })[];
  /** True if the source is an original or an older release, whose tasks have no `members`. */
  readonly ignoresMembers?: true;
}

/** How to read all tasks, or all templates. */
interface Collection<T> {
  readonly kind: 'task' | 'template';
  readonly schema: z.ZodType<T>;
  readonly getById: (id: string) => ReadRequest<T>;
}

type Fields = readonly (keyof TaskBody)[];

const templateCollection = { kind: 'template', schema: templateSchema, getById: getTemplateDefinition } as const;
const taskCollection = { kind: 'task', schema: taskSchema, getById: getTaskDefinition } as const;

const templateFields: Fields = ['type', 'script'];
const olderTaskFields: Fields = ['type', 'script', 'template-id', 'dbrps', 'status', 'vars'];
const taskFields: Fields = [...olderTaskFields, 'members'];

const pageSize = 100;
/** How many definitions are fetched at once, if each needs a request of its own. */
const concurrency = 4;

/**
 * Reads all of a server's definitions. If it is unreachable, stops responding or rejects a list, the result is a
 * one-line error. Only each request has a time limit, because a large cluster takes minutes.
 */
export async function readDefinitions(
  source: ApiClient,
  signal: AbortSignal = new AbortController().signal,
  onProgress: (text: string) => void = () => undefined,
): Promise<Result<Definitions, string>> {
  try {
    return ok(await new DefinitionReader(source, signal, onProgress).readAll());
  } catch (error) {
    if (error instanceof SourceFailure) return err(error.message);
    throw error;
  }
}

/** Thrown if the server can't be used at all. The message says why. */
class SourceFailure extends Error {}

class DefinitionReader {
  private readonly unreadable: (ItemName & { reason: string })[] = [];
  private readonly source: ApiClient;
  private readonly signal: AbortSignal;
  private readonly onProgress: (text: string) => void;

  constructor(source: ApiClient, signal: AbortSignal, onProgress: (text: string) => void) {
    this.source = source;
    this.signal = signal;
    this.onProgress = onProgress;
  }

  async readAll(): Promise<Definitions> {
    const usableTemplateFields = await this.chooseFields('template', [templateFields]);
    const templates = await this.readCollection(templateCollection, usableTemplateFields);

    const usableTaskFields = await this.chooseFields('task', [taskFields, olderTaskFields]);
    const tasks = await this.readCollection(taskCollection, usableTaskFields);

    const handlers = await this.readHandlers();

    const definitions = { templates, tasks, handlers, unreadable: this.unreadable };
    return usableTaskFields.includes('members') ? definitions : { ...definitions, ignoresMembers: true };
  }

  /** Finds the first of these choices that the server's lists have. */
  private async chooseFields(kind: 'task' | 'template', choices: readonly Fields[]): Promise<Fields> {
    for (const fields of choices) {
      const request = listDefinitions(kind, { fields, limit: 1 });
      const page = await this.send(request);
      if (page.ok) return fields;

      // Status 500 is what a server answers if it can't show the first definition.
      const lacksFields = page.error.status === 400 || page.error.status === 500;
      if (!lacksFields) throw this.failure(request, page.error);
    }

    // The lists of 1.5.4 don't say which template a task uses, so each of its tasks is fetched separately.
    return ['link'];
  }

  private async readCollection<T extends { id: string }>(collection: Collection<T>, fields: Fields): Promise<T[]> {
    const byId = new Map<string, T>();
    let namelessCount = 0;

    for (let offset = 0; ; offset += pageSize) {
      const page = await this.readList(listDefinitions(collection.kind, { fields, offset, limit: pageSize }));
      const items = page.flatMap(({ id, ...rest }) => (id === undefined ? [] : { id, ...rest }));
      namelessCount += page.length - items.length;

      for (let start = 0; start < items.length; start += concurrency) {
        const batch = items.slice(start, start + concurrency);
        const definitions = await Promise.all(batch.map((item) => this.completeItem(collection, item)));
        for (const definition of definitions) {
          if (definition !== null) byId.set(definition.id, definition);
        }
      }

      this.onProgress(`Read ${byId.size} ${collection.kind}s`);
      if (page.length < pageSize) break;
    }

    await this.noteNameless(collection.kind, namelessCount);
    return [...byId.values()];
  }

  private async noteNameless(kind: 'task' | 'template', count: number): Promise<void> {
    if (kind === 'template') {
      const ids = await fetchNamelessTemplates(count, (request) => this.send(request));
      for (const id of ids) this.unreadable.push({ kind, id, topic: null, reason: uncompiledCause });
    } else if (count > 0) {
      this.unreadable.push({ kind, id: unknownId, topic: null, reason: 'the server lists it without an ID' });
    }
  }

  /** Turns a list's item into a definition, and fetches it if the list lacks fields. Null if it is gone or unreadable. */
  private async completeItem<T>({ kind, schema, getById }: Collection<T>, item: { id: string }): Promise<T | null> {
    const listed = schema.safeParse(item);
    if (listed.success) return listed.data;

    const request = getById(item.id);
    const fetched = await this.send(request);
    if (fetched.ok) return fetched.value;

    const { code, status, details, message } = fetched.error;
    if (code === 'not-found') return null;

    const isProxyFailure = status !== null && (status > 500 || status === 408 || status === 429);
    if (code === 'unreachable' || isProxyFailure) throw this.failure(request, fetched.error);

    this.unreadable.push({ kind, id: item.id, topic: null, reason: details ?? message });
    return null;
  }

  private async readHandlers(): Promise<HandlerDefinition[]> {
    const { topics } = await this.readList(listTopics);
    const handlers: HandlerDefinition[] = [];

    for (const [index, { id: topic }] of topics.entries()) {
      this.onProgress(`Read the handlers of ${index} of ${topics.length} topics`);

      for (const item of await this.listHandlers(topic)) {
        const parsed = handlerSchema.safeParse(item);
        if (parsed.success) handlers.push({ ...parsed.data, topic });
        else this.unreadable.push({ kind: 'handler', id: unknownId, topic, reason: describeSchemaIssue(parsed.error) });
      }
    }

    return handlers;
  }

  private async listHandlers(topic: string): Promise<readonly unknown[]> {
    const request = listHandlerDefinitions(topic);
    const list = await this.send(request);
    if (list.ok) return list.value;
    if (!isMisrouted(topic, list.error)) throw this.failure(request, list.error);

    this.unreadable.push({ kind: 'handler', id: unknownId, topic, reason: slashCause });
    return [];
  }

  private async readList<T>(request: ReadRequest<T>): Promise<T> {
    const list = await this.send(request);
    if (!list.ok) throw this.failure(request, list.error);
    return list.value;
  }

  private send<T>(request: ReadRequest<T>): Promise<ApiResult<T>> {
    if (this.signal.aborted) throw new SourceFailure('interrupted; nothing has been copied');
    return this.source.send(request);
  }

  private failure(request: ReadRequest, error: ApiError): SourceFailure {
    if (error.code === 'unreachable') return new SourceFailure(error.message);

    const { shown } = this.source;
    const [path] = request.path.split('?');
    if (error.code === 'malformed')
      return new SourceFailure(`${shown} does not respond like a Kapacitor server: ${path}: ${error.details}`);

    return new SourceFailure(`${shown} refused to list ${path}: ${failureCause(error)} (${error.status})`);
  }
}

/** Names the first field that a schema has rejected, and says why. `whole` is what to call the value itself. */
export function describeSchemaIssue({ issues: [issue] }: z.ZodError, whole = 'the response'): string {
  return `${issue?.path.join('.') || whole}: ${issue?.message ?? 'is unexpected'}`;
}

/** The refusal for a limited login, which gets placeholders or digests instead of the real definitions. Otherwise null. */
export function hiddenRefusal({ templates, tasks, handlers }: Definitions, takesDigests = false): string | null {
  const text = JSON.stringify([templates, tasks, handlers]);
  if (text.includes(hiddenText)) return onlyReads;

  const hasDigests = text.search(digests) >= 0;
  return hasDigests && !takesDigests ? onlyPlans : null;
}

export const onlyReads =
  "this login can't see scripts and options; ask an admin for the permission KapacitorAPI, or for KapacitorPlan if you only plan";
export const onlyPlans = 'this login may only run kapacitor-lab plan; ask an admin for the permission KapacitorAPI';
