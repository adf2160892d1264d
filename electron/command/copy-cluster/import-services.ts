/**
 * The part of `kapacitor-lab import` that copies the configuration of alert services.
 *
 * A shared service is saved once. With `--all-members`, the import leaves a service alone if any member has it already,
 * or fails to show its settings.
 *
 * A service that the member refuses, or that our members don't have, is listed, and doesn't fail the import. The list
 * may leave out one that the members already have with the same settings.
 */
import { listTasks } from '../../../member/api/routes/tasks.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import type { CopyResult } from '../../contract/connections.ts';
import type { CopyTarget } from '../../deploy/write/copy.ts';
import { copyService, leftBehind, usedIn, type Services } from '../../connections/alert-services.ts';

/** Which alert services were copied, and what the user must still do about the configuration. */
export interface ImportedServices {
  readonly items: CopyResult['items'];
  /** The options that now hold a placeholder, such as `config slack/ops: url`. */
  readonly secrets: readonly string[];
  readonly leftBehind: readonly string[];
}

/**
 * Copies the services that the source uses to all targets.
 *
 * A service that can't be copied is named, but is no failure: the target may have its own configuration on purpose, and
 * the source may not show any.
 */
export async function importServices(
  services: Result<Services, string>,
  targets: readonly [CopyTarget, ...CopyTarget[]],
  isLab: boolean,
): Promise<ImportedServices> {
  const items: CopyResult['items'] = [];
  const secrets: string[] = [];
  const refused: string[] = [];

  for (const service of usedIn(services)) {
    const { id, options } = service;
    if (!isLab && options['global'] === true) {
      const targetsWithTasks = await Promise.all(targets.map(checkForEnabledTasks));
      if (targetsWithTasks.includes(true)) {
        refused.push(
          `[${id}]: it is global, so the tasks that already run on the target would send their alerts there`,
        );
        continue;
      }
    }

    const copied = await copyService(service, targets);
    if (copied.outcome === 'failed') refused.push(`[${id}]: ${copied.reason ?? ''}`);
    else items.push({ kind: 'config', id, topic: null, ...copied });
    if (copied.outcome === 'copied') secrets.push(...service.secrets.map((name) => `config ${id}: ${name}`));
  }

  return { items, secrets, leftBehind: [...refused, ...leftBehind(services)] };
}

/** Asks whether a target has an enabled task. If it doesn't say, it may have one. */
async function checkForEnabledTasks({ api }: CopyTarget): Promise<boolean> {
  const list = await api.send(listTasks({ fields: ['status'] }));
  return !list.ok || list.value.tasks.some(({ status }) => status === 'enabled');
}
