/**
 * A member's tasks and templates. Scripts are large and rarely change, so only a short list is polled. Scripts are read
 * in pages, and only the pages in which something has changed.
 */
import { useMemo } from 'react';
import type { Reading } from '../../../electron/contract/firing.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { fetchNamelessTemplates } from '../../../member/api/routes/nameless-templates.ts';
import type { ReadRequest } from '../../../member/api/routes/route.ts';
import { listTasks, listTemplates } from '../../../member/api/routes/tasks.ts';
import { present } from '../../../member/base/errors/assert.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { learnFacts } from '../tasks/task-facts.ts';
import type { Source } from './source.ts';
import { stateFields, taskFields, templateFields, type ListedTask, type ListedTemplate } from './tasks.ts';
import { useUnread, useValues } from './use-source.ts';
import { useAnswering } from './use-live.ts';

export interface Catalog {
  readonly tasks: readonly ListedTask[];
  readonly templates: readonly ListedTemplate[];
  /** The IDs of the templates that an original can't compile, and so doesn't show. */
  readonly brokenTemplates: readonly string[];
  /** For each list, the entry of the short list with which each item was last read. */
  readonly marks: Readonly<Record<'tasks' | 'templates', ReadonlyMap<string, string>>>;
}

type ListRequest<T> = ReadRequest<Partial<Record<'tasks' | 'templates', T[]>> & { readonly namelessCount?: number }>;

interface List<T> {
  readonly name: 'tasks' | 'templates';
  readonly short: ListRequest<{ readonly id: string }>;
  /** The requests for one page, with ever fewer fields. If a member refuses one, the next is tried. */
  readonly choices: (range: { offset: number; limit: number }) => readonly ListRequest<T>[];
}

const taskList: List<ListedTask> = {
  name: 'tasks',
  short: listTasks({ fields: stateFields }),
  choices: (range) => [
    listTasks({ ...range, fields: [...taskFields, 'template-id', 'members'] }),
    listTasks({ ...range, fields: [...taskFields, 'template-id'] }),
    listTasks({ ...range, fields: taskFields }),
  ],
};
const templateList: List<ListedTemplate> = {
  name: 'templates',
  short: listTemplates({ fields: ['modified'] }),
  choices: (range) => [listTemplates({ ...range, fields: templateFields })],
};
const pageSize = 100;

interface Read<T> {
  readonly items: readonly T[];
  readonly marks: ReadonlyMap<string, string>;
  readonly namelessCount?: number;
}

async function readList<T extends { readonly id: string }>(
  { get, onProgress }: Reading,
  { name, short, choices }: List<T>,
  before: Read<T>,
): Promise<Result<Read<T>, HostError>> {
  const list = await get(short);
  if (!list.ok) return list;
  const entries = (list.value[name] ?? []).map((entry) => [entry.id, JSON.stringify(entry)] as const);
  const { namelessCount = 0 } = list.value;
  const items = new Map(before.items.map((item) => [item.id, item]));
  const changed = new Set(entries.filter(([id, mark]) => before.marks.get(id) !== mark).map(([id]) => id));
  if (changed.size === 0 && entries.length === items.size) return ok({ ...before, namelessCount });
  let choice = 0;
  for (let offset = 0; offset < entries.length + namelessCount; offset += pageSize) {
    // The member counts the entries without an ID too, and they may be anywhere.
    const onPage = entries.slice(Math.max(0, offset - namelessCount), offset + pageSize);
    if (!onPage.some(([id]) => changed.has(id))) continue;
    if (offset > 0) onProgress(`Read ${offset} of ${entries.length} ${name}`);
    const requests = choices({ offset, limit: pageSize });
    const readPage = () => get(present(requests[choice], 'a request for the page'));
    let read = await readPage();
    while (!read.ok && read.error.code === 'refused' && choice < requests.length - 1) {
      choice++;
      read = await readPage();
    }
    if (!read.ok) return read;
    for (const item of read.value[name] ?? []) if (changed.delete(item.id)) items.set(item.id, item);
  }
  // An item that has moved to another page meanwhile gets no mark, so the next reading looks for it again.
  const marks = new Map(entries.filter(([id]) => !changed.has(id)));
  return ok({ items: entries.flatMap(([id]) => items.get(id) ?? []), marks, namelessCount });
}

export async function readCatalog(reading: Reading, before: Catalog | null): Promise<Result<Catalog, HostError>> {
  const old = before ?? { tasks: [], templates: [], marks: { tasks: new Map(), templates: new Map() } };
  const templates = await readList(reading, templateList, { items: old.templates, marks: old.marks.templates });
  if (!templates.ok) return templates;
  // A changed template changes the scripts of its tasks, but not their times.
  const replaced = new Set(
    old.templates.filter((one) => !templates.value.items.includes(one)).map(({ script }) => script),
  );
  const marks = new Map(old.marks.tasks);
  if (replaced.size > 0) for (const { id, script } of old.tasks) if (replaced.has(script)) marks.delete(id);
  const tasks = await readList(reading, taskList, { items: old.tasks, marks });
  if (!tasks.ok) return tasks;

  const { namelessCount = 0 } = templates.value;
  const hasSameTemplates =
    before?.templates === templates.value.items && before.brokenTemplates.length === namelessCount;
  if (hasSameTemplates && before.tasks === tasks.value.items) return ok(before);

  const brokenTemplates = hasSameTemplates
    ? before.brokenTemplates
    : await fetchNamelessTemplates(namelessCount, reading.get);
  await learnFacts(tasks.value.items);
  return ok({
    tasks: tasks.value.items,
    templates: templates.value.items,
    brokenTemplates,
    marks: { tasks: tasks.value.marks, templates: templates.value.marks },
  });
}

/** Changes made in a terminal must appear within two seconds, unless there are very many tasks. */
export const catalogs: Source<Catalog> = {
  name: 'catalog',
  read: readCatalog,
  everyMs: (value) => Math.max(1_100, 3 * (value?.tasks.length ?? 0)),
};

export function useCatalogs(members: readonly string[]): ReadonlyMap<string, Catalog> {
  return useValues(catalogs, members);
}

/** The running members whose tasks are still being read. A change to "all that have the task" would skip them. */
export function useUnreadCatalogs(): readonly string[] {
  return useUnread(catalogs, useAnswering());
}

/** Null until the member has been read, or if `member` is null. */
export function useCatalog(member: string | null): Catalog | null {
  const members = useMemo(() => (member === null ? [] : [member]), [member]);
  const found = useCatalogs(members);
  return member === null ? null : (found.get(member) ?? null);
}
