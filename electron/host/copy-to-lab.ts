/**
 * Copies definitions and alert services, without their secrets, from a remote cluster into a lab. The lab sends all its
 * alerts to its own inbox.
 */
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { Outline } from '../../member/health/routes/outline.ts';
import { isFromChronograf, ruleNameOf } from '../../member/base/rules/rule-name.ts';
import type { ClusterContents, CopyName, CopyResult } from '../contract/connections.ts';
import { withSharing } from '../contract/script-sharing.ts';
import type { LabPlan } from '../contract/state.ts';
import type { TaskDefinition } from '../deploy/server/definitions.ts';
import { samplePlace } from '../contract/lab-series.ts';
import type { LongWork } from '../deploy/server/reached-member.ts';
import { readPlan } from '../lab/storage/lab-files.ts';
import { copyDefinitions, type CopyTarget } from '../deploy/write/copy.ts';
import { retryingClient } from '../watch/api-transport.ts';
import { withoutSecrets } from '../deploy/secrets.ts';
import type { LabFolder } from '../lab/storage/lab-folder.ts';
import { copyService, leftBehind, usedIn, type AlertService } from '../connections/alert-services.ts';
import type { ClusterSetup } from '../connections/read-connection.ts';
import { recordCopy } from '../deploy/lab/copy-record.ts';
import { loadCompiler, inTurns } from '../watch/outlines.ts';
import { connectControl } from './control/control-client.ts';

const servicesOf = ({ services }: ClusterSetup): readonly AlertService[] => usedIn(services);
const configName = (id: string): CopyName => ({ kind: 'config', id, topic: null });

export function contentsOf(setup: ClusterSetup): ClusterContents {
  const { templates, tasks, handlers, unreadable, services } = setup;
  return {
    items: [
      ...tasks.map(({ id, type, dbrps, script }) => ({
        kind: 'task' as const,
        id,
        topic: null,
        ...(isFromChronograf(id) && { name: ruleNameOf(id, script) }),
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
        ? servicesOf(setup).map(({ id, options }) => ({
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
    leftBehind: services.ok ? [...leftBehind(services)] : [],
  };
}

/** Returns the chosen definitions. If a task uses a template, that template is included. */
export function chosenOf(setup: ClusterSetup, items: readonly CopyName[]): ClusterSetup {
  const chosen = new Set(items.map(({ kind, id, topic }) => JSON.stringify([kind, id, topic])));
  const isChosen = (kind: CopyName['kind'], id: string, topic: string | null = null): boolean =>
    chosen.has(JSON.stringify([kind, id, topic]));
  const tasks = setup.tasks.filter(({ id }) => isChosen('task', id));
  const needed = new Set(tasks.map((task) => task['template-id']));
  return {
    tasks,
    templates: setup.templates.filter(({ id }) => needed.has(id) || isChosen('template', id)),
    handlers: setup.handlers.filter(({ id, topic }) => isChosen('handler', id, topic)),
    unreadable: [],
    influx: setup.influx,
    services: ok({ alertServices: servicesOf(setup).filter(({ id }) => isChosen('config', id)), others: [] }),
  };
}

/** Restarts the members that lack `[alert] share-script-handlers` with it, one at a time. */
export async function shareScriptHandlers(
  lab: LabFolder,
  from: string,
  { onProgress }: LongWork,
): Promise<Result<void, string>> {
  const control = await connectControl(lab.dir);
  if (control === null) return err(`${lab.name} is not running`);
  try {
    const prepared = await control.bridge.request('lab.prepareImport', { from });
    if (!prepared.ok) return err(prepared.error.message);
    for (const { name } of prepared.value.members) {
      const read = await control.bridge.request('config.read', { name });
      if (!read.ok) return err(read.error.message);
      const text = withSharing(read.value, true);
      if (text === null) continue;
      onProgress(`Restarting ${name}`);
      const applied = await control.bridge.request('config.apply', { name, text });
      if (!applied.ok) return err(applied.error.message);
    }
    return ok(undefined);
  } finally {
    control.close();
  }
}

/** The lab must be running, in this process or in another one. */
export async function copyIntoLab(
  /** A new lab contains only samples, which are safe to overwrite. */
  lab: LabFolder & { readonly isNew: boolean },
  from: string,
  setup: ClusterSetup,
  { signal, onProgress }: LongWork,
): Promise<Result<CopyResult['items'], string>> {
  const control = await connectControl(lab.dir);
  if (control === null) return err(`${lab.name} is not running`);
  const prepared = await control.bridge.request('lab.prepareImport', { from, influx: setup.influx });
  control.close();
  if (!prepared.ok) return err(prepared.error.message);
  const targets: CopyTarget[] = [];
  for (const { name, api } of prepared.value.members) {
    const reached = retryingClient(api);
    if (!reached.ok) return reached;
    targets.push({ name, api: reached.value });
  }
  const [first, ...others] = targets;
  if (first === undefined) return err('this lab has no members');
  const items: CopyResult['items'] = [];
  // Copy the alert services first. When a task starts, it looks up its endpoints and the services with `global = true`.
  for (const service of servicesOf(setup))
    items.push({ ...configName(service.id), ...(await copyService(service, targets)) });
  const total = items.length + setup.templates.length + setup.handlers.length + setup.tasks.length;
  const copied = await copyDefinitions(withoutSecrets(setup).definitions, {
    targets: [first, ...others],
    replaces: lab.isNew,
    isLab: true,
    signal,
    onItem: (item) => onProgress(`Copied ${items.push(item)} of ${total}`),
  });
  if (!copied.ok) return copied;
  const recorded = await recordCopy(lab.dir, from, setup, first.api);
  if (!recorded.ok) return recorded;
  const plan = await readPlan(lab.dir);
  if (!plan.ok) return plan;
  const caveats = new Map<string, string | undefined>();
  const { outlineOfTask } = await loadCompiler();
  await inTurns(setup.tasks, (task) =>
    caveats.set(task.id, caveatOf(task, outlineOfTask(task), plan.value?.data.kind ?? 'none')),
  );
  return ok(
    items.map((item) => {
      const caveat = item.kind === 'task' && item.outcome !== 'failed' ? caveats.get(item.id) : undefined;
      return caveat === undefined ? item : { ...item, caveat };
    }),
  );
}

/** Why a task can't do its work in a lab with this source of data. Undefined if it may. */
function caveatOf({ dbrps }: TaskDefinition, outline: Outline, data: LabPlan['data']): string | undefined {
  if (outline.known !== 'nothing' && outline.nodes.some(({ kind }) => kind === 'sideload'))
    return 'its sideload files were not copied';
  if (data === 'url') return undefined;
  const isFed = data !== 'none' && dbrps.some(({ db, rp }) => db === samplePlace.db && rp === samplePlace.rp);
  const remedy = data === 'spawn' ? '' : " until you let it follow production's data, under Data";
  return isFed ? undefined : `the lab has no data for ${dbrps.map(({ db, rp }) => `${db}.${rp}`).join(', ')}${remedy}`;
}
