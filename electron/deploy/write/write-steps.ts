/** Sends the steps of a rollout to one member, or undoes them. */
import { isDeepStrictEqual } from 'node:util';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { lookAt } from './copy.ts';
import { taskSchema } from '../server/definitions.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { isTask, itemOf, type Definition } from '../definition.ts';
import type { Step } from '../change.ts';
import { requestsOf } from './requests.ts';

/**
 * The steps that the member still needs. Fails if somebody has changed one of these definitions since the comparison,
 * because minutes can pass before a rollout reaches a member. A definition that is already as wanted is no obstacle:
 * some servers share their handlers without saying that they form a cluster.
 */
export async function openSteps(api: KapacitorApi, steps: readonly Step[]): Promise<Result<readonly Step[], string>> {
  const open: Step[] = [];
  for (const step of steps) {
    const now = await look(api, step);
    if (!now.ok) return now;
    if (now.value.is(step.had)) open.push(step);
    else if (!now.value.is(step.wanted))
      return err(`${(step.had ?? step.wanted)?.id} no longer matches the version that was compared`);
  }
  return ok(open);
}

interface Found {
  readonly is: (version: Definition | null) => boolean;
  /** The member's version. Null if it has none. */
  readonly definition: Definition | null;
}

async function look(api: KapacitorApi, { had, wanted }: Step): Promise<Result<Found, string>> {
  const definition = wanted ?? had;
  const missing = { is: (version: Definition | null) => version === null, definition: null };
  if (definition === null) return ok(missing);
  const item = itemOf(definition);
  const found = await lookAt(item, api);
  if (!found.ok) return found;
  const { status, body } = found.value;
  if (status === 404) return ok(missing);
  const json = body.ok ? body.value : null;
  return ok({
    is: (version) => version !== null && isDeepStrictEqual(item.read(json), itemOf(version).body),
    // A task takes several requests, so it may be halfway between the two versions.
    definition: (isTask(definition) ? taskSchema.safeParse(json).data : undefined) ?? definition,
  });
}

/** Continues if the member rejects a step, so that as much as possible is restored. */
export async function undoSteps(api: KapacitorApi, steps: readonly Step[]): Promise<Result<void, string>> {
  const back: Step[] = [];
  for (const step of steps) {
    const now = await look(api, step);
    if (!now.ok) return now;
    if (!now.value.is(step.had)) back.push({ ...step, had: now.value.definition, wanted: step.had });
  }
  return send(api, back, false);
}

/** Stops at the first request that the member rejects. */
export function writeSteps(api: KapacitorApi, steps: readonly Step[]): Promise<Result<void, string>> {
  return send(api, steps, true);
}

async function send(api: KapacitorApi, steps: readonly Step[], stopsEarly: boolean): Promise<Result<void, string>> {
  const refusals: string[] = [];
  for (const { id, method, path, json } of requestsOf(steps)) {
    const answer = await api.call(method, path, { json });
    if (!answer.ok) return answer;
    const { status, body } = answer.value;
    if (body.ok || (method === 'DELETE' && status === 404)) continue;
    refusals.push(`${id}: ${body.error}`);
    if (stopsEarly) break;
  }
  return refusals.length === 0 ? ok(undefined) : err(refusals.join('; '));
}
