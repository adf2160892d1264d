/**
 * Copies definitions and alert services, without their secrets, from a remote cluster into a lab. The lab sends all its
 * alerts to its own inbox.
 */
import { err, ok, type Result } from '../../member/base/result.ts';
import type { ClusterContents, CopyName, CopyResult } from '../contract/connections.ts';
import { connectControl } from '../host/control/control-client.ts';
import { copyDefinitions, type Target } from '../definitions/copy.ts';
import { KapacitorApi } from '../definitions/kapacitor-api.ts';
import { withoutSecrets } from '../definitions/secrets.ts';
import type { LabFolder } from '../lab/folder/lab-folder.ts';
import { copyService, type AlertService } from './alert-services.ts';
import type { ClusterSetup } from './read-connection.ts';
import { recordCopy } from './rollout/copy-record.ts';

const servicesOf = ({ services }: ClusterSetup): readonly AlertService[] => (services.ok ? services.value : []);
const configName = (id: string): CopyName => ({ kind: 'config', id, topic: null });

export function contentsOf(setup: ClusterSetup): ClusterContents {
  const { templates, tasks, handlers, unreadable, services } = setup;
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
      ...(services.ok
        ? services.value.map(({ id, options }) => ({
            ...configName(id),
            detail: options['global'] === true ? 'alert service, global' : 'alert service',
            problem: null,
          }))
        : [{ ...configName('Alert services'), detail: '', problem: services.error }]),
      ...unreadable.map(({ reason, ...name }) => ({ ...name, detail: '', problem: reason })),
    ],
    secrets: [
      ...withoutSecrets(setup).removed,
      ...servicesOf(setup).flatMap(({ id, secrets }) => secrets.map((name) => `config ${id}: ${name}`)),
    ],
  };
}

/** Returns the chosen definitions. If a task uses a template, that template is included. */
export function chosenOf(setup: ClusterSetup, items: readonly CopyName[]): ClusterSetup {
  const isChosen = (kind: CopyName['kind'], id: string, topic: string | null = null): boolean =>
    items.some((item) => item.kind === kind && item.id === id && item.topic === topic);
  const tasks = setup.tasks.filter(({ id }) => isChosen('task', id));
  const needed = new Set(tasks.map((task) => task['template-id']));
  return {
    tasks,
    templates: setup.templates.filter(({ id }) => needed.has(id) || isChosen('template', id)),
    handlers: setup.handlers.filter(({ id, topic }) => isChosen('handler', id, topic)),
    unreadable: [],
    services: ok(servicesOf(setup).filter(({ id }) => isChosen('config', id))),
  };
}

/** The lab must be running, in this process or in another one. */
export async function copyIntoLab(
  lab: LabFolder,
  from: string,
  setup: ClusterSetup,
  /** Whether the lab is new. A new lab contains only samples, which are safe to overwrite. */
  isNew: boolean,
): Promise<Result<CopyResult['items'], string>> {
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
  const items: CopyResult['items'] = [];
  // Copy the alert services first. When a task starts, it looks up its endpoints and the services with `global = true`.
  for (const service of servicesOf(setup))
    items.push({ ...configName(service.id), ...(await copyService(service, targets)) });
  const copied = await copyDefinitions(withoutSecrets(setup).definitions, {
    targets: [first, ...others],
    replaces: isNew,
    isLab: true,
    signal: AbortSignal.timeout(120_000),
    onItem: (item) => items.push(item),
  });
  if (!copied.ok) return copied;
  const recorded = await recordCopy(lab.dir, from, setup, first.api);
  return recorded.ok ? ok(items) : recorded;
}
