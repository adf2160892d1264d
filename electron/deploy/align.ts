/** Compares the members' definitions, and copies tasks and templates from one member to another. */
import type { ApiClient } from '../../member/api/client.ts';
import { listTasks } from '../../member/api/routes/tasks.ts';
import { belongsAt } from '../../member/base/placement.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { alertsIn } from '../../member/health/routes/outline.ts';
import { cellsOf, itemName } from '../contract/alignment.ts';
import type { AlignedItem, ComparedItem, Comparison, ConfigValue } from '../contract/configuration.ts';
import { loadCompiler } from '../watch/outlines.ts';
import { isSameDefinition, keyOfName, flattenDefinitions, nameOfDefinition, taskFacts } from './definition.ts';
import type { Definitions } from './server/definitions.ts';
import { withTaskSharing } from './server/task-sharing.ts';
import { isUnshared, resaveStep } from './shared-writes.ts';
import { copyDefinitions } from './write/copy.ts';
import { Writer } from './write/writer.ts';

type Task = Definitions['tasks'][number];

export interface MemberContent {
  readonly name: string;
  readonly definitions: Definitions;
  /** The options by path. Null if the member does not expose them. */
  readonly values: Readonly<Record<string, ConfigValue>> | null;
  /** Whether the option is expected to differ between members, as a member's address does. */
  readonly isOwn: (path: string) => boolean;
  readonly saved?: SavedTasks;
}

interface SavedTasks {
  /** The `host:port` by which a task's `members` names this member. */
  readonly api: string;
  /** When each task was last saved there. Empty if the member doesn't say. */
  readonly times: ReadonlyMap<string, number>;
}

/** Asks a member when each task was last saved. Without these times, a comparison calls no version the newest. */
export async function fetchSaveTimes(api: ApiClient): Promise<SavedTasks> {
  const list = await api.send(listTasks({ fields: ['modified'] }));
  const tasks = list.ok ? list.value.tasks : [];

  return { api: new URL(api.shown).host, times: new Map(tasks.map(({ id, modified }) => [id, Date.parse(modified)])) };
}

export interface ReadContent {
  readonly name: string;
  /** The member's content, or an error that says why the member can't be compared. */
  readonly content: Result<MemberContent, string>;
}

/** `sharesHandlers` means that the members form a cluster, in which all of them have the same handlers. */
export async function compareContents(read: readonly ReadContent[], sharesHandlers = true): Promise<Comparison> {
  const { outlineOfTask } = await loadCompiler();
  const hasAlerts = (task: Task): boolean => alertsIn(outlineOfTask(task)).length > 0;
  const contents = read.flatMap(({ content }) => (content.ok ? [content.value] : []));
  const unread = read.flatMap(({ name, content }) => (content.ok ? [] : [{ member: name, reason: content.error }]));
  const texts = contents.map((content) => ({ content, own: textsOf(content) }));
  const names = new Set(texts.flatMap(({ own }) => [...own.keys()]));
  const items = [...names].map((name): ComparedItem => {
    const slash = name.indexOf('/');
    const id = name.slice(slash + 1);
    const isOption = name.startsWith('option/');
    const readable = texts.filter(({ content }) => !isOption || content.values !== null);
    const item = {
      kind: name.slice(0, slash) as ComparedItem['kind'],
      id,
      isShared: sharesHandlers && name.startsWith('handler/'),
      isOwn: isOption && contents.some(({ isOwn }) => isOwn(id)),
      texts: Object.fromEntries(readable.map(({ content, own }) => [content.name, own.get(name) ?? null])),
    };
    const newest = sharesHandlers && item.kind === 'task' ? newestOf(item, contents, hasAlerts) : undefined;
    return newest === undefined ? item : { ...item, newest };
  });
  // There are hundreds of options and nearly all of them match, so matching options are counted but not listed.
  const isShown = (item: ComparedItem): boolean =>
    item.kind !== 'option' || item.isOwn || Object.values(cellsOf(item)).some((cell) => cell !== 'same');
  return {
    items: items.filter(isShown),
    equalOptions: items.filter((item) => !isShown(item)).length,
    unread,
    withoutOptions: contents.flatMap(({ name, values }) => (values === null ? name : [])),
  };
}

/** Undefined unless one member alone has the version that was saved last, and that version is meant for others too. */
function newestOf(
  { id, texts }: ComparedItem,
  contents: readonly MemberContent[],
  hasAlerts: (task: Task) => boolean,
): ComparedItem['newest'] {
  const holders = contents.filter(({ name }) => texts[name] !== null);
  const timeOf = ({ saved }: MemberContent): number => saved?.times.get(id) ?? Number.NaN;
  const last = holders.find((one) =>
    holders.every((other) => other === one || (timeOf(one) > timeOf(other) && texts[one.name] !== texts[other.name])),
  );
  const task = last?.definitions.tasks.find((one) => one.id === id);
  if (last === undefined || task === undefined) return undefined;
  // A draft, or a task that only writes points, may be on one member on purpose.
  if (holders.length === 1 && !(task.status === 'enabled' && hasAlerts(task))) return undefined;
  const behind = contents.filter((one) => one !== last && belongsAt(task.members ?? [], one.saved?.api ?? one.name));
  return behind.length === 0 ? undefined : { member: last.name, behind: behind.map(({ name }) => name) };
}

/**
 * The text of each item, by item name, such as `task/cpu_high`. Trailing spaces are insignificant, so they are removed.
 */
function textsOf({ definitions, values }: MemberContent): ReadonlyMap<string, string> {
  const { tasks, templates, handlers } = definitions;
  const lines = (...parts: readonly string[]): string =>
    parts
      .join('\n')
      .replace(/[ \t]+$/gm, '')
      .trimEnd();
  return new Map([
    ...tasks.map((task) => [`task/${task.id}`, lines(...taskFacts(task), task.script)] as const),
    ...templates.map(({ id, type, script }) => [`template/${id}`, lines(`type: ${type}`, '', script)] as const),
    ...handlers.map(
      ({ topic, id, kind, match, options }) =>
        [
          `handler/${topic}/${id}`,
          lines(`kind: ${kind}`, `match: ${match}`, JSON.stringify(options, null, 2)),
        ] as const,
    ),
    ...Object.entries(values ?? {}).map(([path, { text }]) => [`option/${path}`, text] as const),
  ]);
}

interface Copy {
  readonly items: readonly ComparedItem[];
  readonly own: MemberContent;
  readonly model: MemberContent;
  /** The API client for the member being changed. */
  readonly api: ApiClient;
  /** The names of the items that the user has chosen. Empty means all. */
  readonly only: readonly string[];
}

/**
 * Copies the items from the reference member (`model`) to the member being changed (`own`). If the copy is aborted, the
 * error says why.
 */
export async function copyItems(copy: Copy): Promise<Result<AlignedItem[], string>> {
  const { items, own, model, api } = copy;
  const isWanted = (kind: ComparedItem['kind'], id: string): boolean =>
    items.some((item) => item.kind === kind && item.id === id);
  const { definitions } = model;
  const tasks = definitions.tasks.filter(({ id }) => isWanted('task', id));
  const isLacking = (id: string): boolean =>
    tasks.some((task) => task['template-id'] === id) && own.definitions.templates.every((one) => one.id !== id);
  const aligned: AlignedItem[] = [];
  const copied = await copyDefinitions(
    {
      templates: definitions.templates.filter(({ id }) => isWanted('template', id) || isLacking(id)),
      tasks,
      handlers: definitions.handlers.filter(({ topic, id }) => isWanted('handler', `${topic}/${id}`)),
      unreadable: [],
    },
    {
      targets: [{ name: own.name, api }],
      replaces: true,
      isLab: true,
      signal: new AbortController().signal,
      onItem: ({ kind, id, topic, reason }) =>
        aligned.push({ kind, id: topic === null ? id : `${topic}/${id}`, error: reason }),
    },
  );
  if (!copied.ok) return copied;
  const shared = await shareEqual(copy);
  return shared.ok ? ok([...aligned, ...shared.value]) : shared;
}

/** With `[cluster] share-tasks`, what both members already have becomes shared only when it is saved again. */
async function shareEqual({ own, model, api, only }: Copy): Promise<Result<AlignedItem[], string>> {
  const read = await withTaskSharing([{ name: own.name, api }]);
  if (!read.ok) return read;
  const held = new Map(flattenDefinitions(model.definitions).map((one) => [keyOfName(nameOfDefinition(one)), one]));
  const aligned: AlignedItem[] = [];
  for (const one of flattenDefinitions(own.definitions)) {
    const name = nameOfDefinition(one);
    if (
      !read.value.some((member) => isUnshared(one, member)) ||
      !isSameDefinition(one, held.get(keyOfName(name)) ?? null)
    )
      continue;
    if (only.length > 0 && !only.includes(itemName(name))) continue;
    const written = await new Writer(() => api).write([resaveStep(own.name, one)]);
    if (!written.ok && written.error.refused === undefined) return err(written.error.text);
    aligned.push({ kind: name.kind, id: name.id, error: written.ok ? null : written.error.text });
  }
  return ok(aligned);
}
