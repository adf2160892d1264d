/** Turns a change of the catalog into saves for the cluster's table (rule D46). */
import type { TasksChange } from '../../../cluster/cluster-io.ts';
import { compareStamps, type Stamp } from '../../../cluster/hybrid-clock.ts';
import type { CatalogChange } from '../../../tasks/catalog.ts';
import { digestOf, isLocal, keyOf, rowOf, sourceOf, type Holdings, type Item, type Kind } from './versions.ts';

/** Replaced machines would otherwise add up. Beyond this, a member may set a version aside needlessly. */
const mostAncestors = 32;

interface Request {
  /** A new token. */
  readonly run: string;
  readonly asksToEnable: boolean;
}

/** Null if the change is about something that stays local. It yields after each task. */
export function* planSaves(
  own: Holdings,
  change: CatalogChange,
  { run, asksToEnable }: Request,
): Generator<void, TasksChange | null> {
  const kind: Kind = change.templates.size > 0 ? 'templates' : 'tasks';
  const staysLocal = ([id, item]: readonly [string, Item | null]): boolean => {
    const judged = item ?? (id === change.subject ? own.catalog[kind].get(id) : undefined);
    return own.isLoaded(kind, id) || (judged !== undefined && isLocal(own, judged));
  };
  if ([...change[kind]].some(staysLocal)) return null;

  const started = new Set(change.runs.flatMap((order) => (order.kind === 'start' ? order.task : [])));
  const saveOf = (of: Kind, id: string, item: Item | null, isStarted: boolean): TasksChange['saves'][number] => {
    const source = sourceOf(own, of, id);
    const save = {
      row: item === null ? '' : JSON.stringify(rowOf(item)),
      run: isStarted ? run : (source?.run ?? ''),
      replaces: digestOf(own.catalog[of].get(id)),
      after: source === undefined ? [] : withLatest(source.after, source.stamp),
      renamedTo: id === change.subject || item !== null ? '' : change.subject,
    };
    return { key: keyOf(of, id), save };
  };
  const saves = Array.from(change.templates, ([id, item]) => saveOf('templates', id, item, !change.failure));
  const task = kind === 'tasks' ? change.tasks.get(change.subject) : undefined;
  // Members that lack the template could not change its task.
  const template = own.catalog.templates.get(task?.templateId ?? '');
  if (template !== undefined && sourceOf(own, 'templates', template.id) === undefined)
    saves.push(saveOf('templates', template.id, template, false));
  for (const [id, item] of change.tasks) {
    if (item === null || !isLocal(own, item)) saves.push(saveOf('tasks', id, item, started.has(id)));
    yield;
  }
  const held = own.catalog.tasks.get(change.subject);
  const isEnabling =
    (asksToEnable || held?.status === 'disabled') && task?.status === 'enabled' && digestOf(task) === digestOf(held);
  return { kind: 'tasks', saves, isEnabling };
}

function withLatest(after: readonly Stamp[], stamp: Stamp): readonly Stamp[] {
  const all = [stamp, ...after.filter(({ by }) => by !== stamp.by)];
  return all.sort((a, b) => compareStamps(b, a)).slice(0, mostAncestors);
}
