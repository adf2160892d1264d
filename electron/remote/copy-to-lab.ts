/**
 * Copies definitions, without their secrets, from a cluster that runs elsewhere into a lab. The lab sends all its
 * alerts to its own inbox.
 */
import { err, ok, type Result } from '../../member/base/result.ts';
import type { ClusterContents, DefinitionName } from '../contract/connections.ts';
import { connectControl } from '../host/control-client.ts';
import { copyDefinitions, type CopiedItem, type Target } from '../lab/import/copy.ts';
import type { Definitions } from '../lab/import/definitions.ts';
import { KapacitorApi } from '../lab/import/kapacitor-api.ts';
import { withoutSecrets } from '../lab/import/secrets.ts';
import type { LabFolder } from '../lab/folder/lab-folder.ts';
import { recordCopy } from './rollout/copy-record.ts';

export function contentsOf(definitions: Definitions): ClusterContents {
  const { templates, tasks, handlers, unreadable } = definitions;
  return {
    items: [
      ...tasks.map(({ id, type, dbrps }) => ({
        kind: 'task' as const,
        id,
        topic: null,
        detail: [type, ...new Set(dbrps.map(({ db }) => db))].join(', '),
        problem: null,
      })),
      ...templates.map(({ id, type }) => ({
        kind: 'template' as const,
        id,
        topic: null,
        detail: type,
        problem: null,
      })),
      ...handlers.map(({ id, kind, topic }) => ({ kind: 'handler' as const, id, topic, detail: kind, problem: null })),
      ...unreadable.map(({ reason, ...name }) => ({ ...name, detail: '', problem: reason })),
    ],
    secrets: [...withoutSecrets(definitions).removed],
  };
}

/** Returns the chosen definitions. If a task uses a template, that template is included. */
export function chosenOf(definitions: Definitions, items: readonly DefinitionName[]): Definitions {
  const isChosen = (kind: DefinitionName['kind'], id: string, topic: string | null = null): boolean =>
    items.some((item) => item.kind === kind && item.id === id && item.topic === topic);
  const tasks = definitions.tasks.filter(({ id }) => isChosen('task', id));
  const needed = new Set(tasks.map((task) => task['template-id']));
  return {
    tasks,
    templates: definitions.templates.filter(({ id }) => needed.has(id) || isChosen('template', id)),
    handlers: definitions.handlers.filter(({ id, topic }) => isChosen('handler', id, topic)),
    unreadable: [],
  };
}

/** The lab must be running, in this process or in another one. */
export async function copyIntoLab(
  lab: LabFolder,
  from: string,
  definitions: Definitions,
  /** A new lab contains only samples, which may be overwritten. */
  isNew: boolean,
): Promise<Result<readonly CopiedItem[], string>> {
  const control = await connectControl(lab.dir);
  if (control === null) return err(`${lab.name} is not running`);
  const prepared = await control.bridge.request('lab.prepareImport', { from });
  control.close();
  if (!prepared.ok) return err(prepared.error.message);
  const targets: Target[] = [];
  for (const { name, api } of prepared.value.members) {
    const reached = KapacitorApi.at(api);
    if (!reached.ok) return reached;
    targets.push({ name, api: reached.value });
  }
  const [first, ...others] = targets;
  if (first === undefined) return err('this lab has no members');
  const items: CopiedItem[] = [];
  const copied = await copyDefinitions(withoutSecrets(definitions).definitions, {
    targets: [first, ...others],
    replaces: isNew,
    isLab: true,
    signal: AbortSignal.timeout(120_000),
    onItem: (item) => items.push(item),
  });
  if (!copied.ok) return copied;
  const recorded = await recordCopy(lab.dir, from, definitions, first.api);
  return recorded.ok ? ok(items) : recorded;
}
