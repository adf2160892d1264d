/**
 * Turns a request's change of tasks and templates into saves for the cluster's table (rule D46). It changes nothing
 * itself: `SharedTasks` writes the saves, and every member then applies them with `plan-taking.ts`.
 *
 * Each save names the version that it replaces, and the saves before that. So other members can tell whether it would
 * overwrite an edit that its author didn't know of.
 */
import type { TasksChange } from '../../cluster/cluster-io.ts';
import type { CatalogChange } from '../../tasks/catalog.ts';
import {
  addAncestor,
  itemDigest,
  isLocal,
  itemKey,
  sharedRow,
  findSourceEntry,
  type Holdings,
  type CatalogItem,
  type ItemKind,
} from './versions.ts';

interface SaveRequest {
  /** A new token, which makes every member restart the tasks that this change starts. */
  readonly run: string;
  /** The request sets the status `enabled`, whether or not the task has it already. */
  readonly asksToEnable: boolean;
}

/** Returns the saves for a change, or null if it is about something that stays local. It yields after each task. */
export function* planSaves(
  holdings: Holdings,
  change: CatalogChange,
  { run, asksToEnable }: SaveRequest,
): Generator<void, TasksChange | null> {
  const { catalog } = holdings;
  const subjectKind: ItemKind = change.templates.size > 0 ? 'templates' : 'tasks';
  if (staysLocal(holdings, change, subjectKind)) return null;

  const saves: TasksChange['saves'][number][] = [];
  const addSave = (kind: ItemKind, id: string, item: CatalogItem | null, isStarted: boolean): void => {
    const source = findSourceEntry(holdings, kind, id);
    const isRenamed = item === null && id !== change.subject;
    const save = {
      row: item === null ? '' : JSON.stringify(sharedRow(item)),
      run: isStarted ? run : (source?.run ?? ''),
      replaces: itemDigest(catalog[kind].get(id)),
      after: source === undefined ? [] : addAncestor(source.after, source.stamp),
      renamedTo: isRenamed ? change.subject : '',
    };

    saves.push({ key: itemKey(kind, id), save });
  };

  for (const [id, item] of change.templates) addSave('templates', id, item, !change.failure);

  // A task brings its template along, because members that lack the template could not change the task.
  const task = subjectKind === 'tasks' ? change.tasks.get(change.subject) : undefined;
  const template = catalog.templates.get(task?.templateId ?? '');
  if (template !== undefined && findSourceEntry(holdings, 'templates', template.id) === undefined) {
    addSave('templates', template.id, template, false);
  }

  const starts = change.runs.filter(({ kind }) => kind === 'start');
  const startedIds = new Set(starts.map((order) => order.task));
  for (const [id, item] of change.tasks) {
    if (item === null || !isLocal(holdings, item)) addSave('tasks', id, item, startedIds.has(id));
    yield;
  }

  const before = catalog.tasks.get(change.subject);
  const enablesTask = task?.status === 'enabled' && (asksToEnable || before?.status === 'disabled');
  const isEnabling = enablesTask && itemDigest(task) === itemDigest(before);
  return { kind: 'tasks', saves, isEnabling };
}

/** Whether the change is about something that is never shared. See `isLocal`. */
function staysLocal(holdings: Holdings, change: CatalogChange, kind: ItemKind): boolean {
  for (const [id, next] of change[kind]) {
    if (holdings.isLoaded(kind, id)) return true;

    const isDeletion = next === null && id === change.subject;
    const item = isDeletion ? holdings.catalog[kind].get(id) : next;
    if (item && isLocal(holdings, item)) return true;
  }
  return false;
}
