/** Sends the steps of a rollout to one member, or undoes them. */
import { isDeepStrictEqual } from 'node:util';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { copyDefinitions, lookAt } from '../../definitions/copy.ts';
import type { KapacitorApi } from '../../definitions/kapacitor-api.ts';
import { definitionsOf, isTask, itemOf, type Definition } from './definition.ts';
import type { Step } from './merge.ts';

const limitMs = 60_000;

/**
 * Fails if somebody has changed one of these definitions on the member since the comparison. Minutes can pass before a
 * rollout reaches a member.
 */
export async function checkUnchanged(api: KapacitorApi, steps: readonly Step[]): Promise<Result<void, string>> {
  for (const step of steps) {
    const isOld = await isAsBefore(api, step);
    if (!isOld.ok) return isOld;
    if (!isOld.value) return err(`${(step.had ?? step.wanted)?.id} no longer matches the version that was compared`);
  }
  return ok(undefined);
}

async function isAsBefore(api: KapacitorApi, { had, wanted }: Step): Promise<Result<boolean, string>> {
  const definition = had ?? wanted;
  if (definition === null) return ok(true);
  const item = itemOf(definition);
  const found = await lookAt(item, api);
  if (!found.ok) return found;
  const { status, body } = found.value;
  if (status === 404) return ok(had === null);
  return ok(had !== null && body.ok && isDeepStrictEqual(item.read(body.value), item.body));
}

export async function undoSteps(api: KapacitorApi, steps: readonly Step[]): Promise<Result<void, string>> {
  const back: Step[] = [];
  for (const step of steps) {
    const isOld = await isAsBefore(api, step);
    if (!isOld.ok) return isOld;
    if (!isOld.value) back.push({ ...step, had: step.wanted, wanted: step.had });
  }
  return writeSteps(api, back);
}

/**
 * Continues if the member rejects a step, so that a rollback restores as much as possible. The error lists every
 * rejected step.
 */
export async function writeSteps(api: KapacitorApi, steps: readonly Step[]): Promise<Result<void, string>> {
  const definitions = definitionsOf(steps.flatMap(({ wanted }) => wanted ?? []));
  // A member rejects a template update if the template's existing tasks have incompatible variables. So those tasks are
  // deleted first.
  const isInTheWay = (had: Definition): boolean =>
    isTask(had) && definitions.templates.some(({ id }) => id === had['template-id']);
  const refusals: string[] = [];
  for (const { had, wanted } of steps) {
    if (had === null || (wanted !== null && !isInTheWay(had))) continue;
    const removed = await api.call('DELETE', itemOf(had).path);
    if (!removed.ok) return removed;
    const { status, body } = removed.value;
    if (!body.ok && status !== 404) refusals.push(`${had.id}: ${body.error}`);
  }
  const copied = await copyDefinitions(definitions, {
    targets: [{ name: api.shown, api }],
    replaces: true,
    // Set `isLab` even though the target is a remote cluster. Without it, copied tasks would start disabled, and topics
    // that are in use would get no new handlers.
    isLab: true,
    signal: AbortSignal.timeout(limitMs),
    onItem: ({ id, reason }) => void (reason !== null && refusals.push(`${id}: ${reason}`)),
  });
  return copied.ok && refusals.length > 0 ? err(refusals.join('; ')) : copied;
}
