/** The part of `kapacitor-lab import` that copies the configuration of alert services. */
import { listTasks } from '../../member/api/routes/tasks.ts';
import type { Result } from '../../member/base/result.ts';
import type { CopyResult } from '../contract/connections.ts';
import { failedCopy, type CopyTarget } from '../deploy/write/copy.ts';
import { copyService, leftBehind, usedIn, type Services } from '../connections/alert-services.ts';

export interface ImportedServices {
  readonly items: CopyResult['items'];
  /** The options that now hold a placeholder, such as `config slack/ops: url`. */
  readonly secrets: readonly string[];
  readonly leftBehind: readonly string[];
}

/**
 * A service that can't be copied is named, but is no failure: the target may have its own configuration on purpose, and
 * the source may not show any.
 */
export async function importServices(
  services: Result<Services, string>,
  targets: readonly [CopyTarget, ...CopyTarget[]],
  isLab: boolean,
): Promise<ImportedServices> {
  const [items, secrets, refused]: [CopyResult['items'], string[], string[]] = [[], [], []];
  for (const service of usedIn(services)) {
    const { id, options } = service;
    const copied =
      !isLab && options['global'] === true && (await Promise.all(targets.map(mayRunTasks))).includes(true)
        ? failedCopy('it is global, so the tasks that already run on the target would send their alerts there')
        : await copyService(service, targets);
    if (copied.outcome === 'failed') refused.push(`[${id}]: ${copied.reason ?? ''}`);
    else items.push({ kind: 'config', id, topic: null, ...copied });
    if (copied.outcome === 'copied') secrets.push(...service.secrets.map((name) => `config ${id}: ${name}`));
  }
  return { items, secrets, leftBehind: [...refused, ...leftBehind(services)] };
}

/** False only if the target is known to have no enabled task. */
async function mayRunTasks({ api }: CopyTarget): Promise<boolean> {
  const list = await api.send(listTasks({ fields: ['status'] }));
  return !list.ok || list.value.tasks.some(({ status }) => status === 'enabled');
}
