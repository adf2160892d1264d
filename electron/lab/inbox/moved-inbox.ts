/**
 * Updates the inbox's address in the members' definitions, after the inbox has had to move to another port. They would
 * otherwise post their alerts to whichever program has the old port now.
 */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readDefinitions } from '../../deploy/server/definitions.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { copyDefinitions } from '../../deploy/write/copy.ts';
import { ownerUrl } from '../lab-context.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import type { Plan } from '../provisioning/plan.ts';

/** Gives the inbox's new address to each template, task and handler that names the former one. */
export async function followMovedInbox(plan: Plan): Promise<Result<void, string>> {
  const signal = AbortSignal.timeout(120_000);
  const refused: string[] = [];
  const moved = <T>(definitions: readonly T[]): T[] => withNewAddress(definitions, plan);

  for (const { name, api: port } of plan.members) {
    const api = retryingClient(ownerUrl(plan, port));
    if (!api.ok) return api;

    const read = await readDefinitions(api.value, signal);
    if (!read.ok) return read;

    const { templates, tasks, handlers } = read.value;
    const copied = await copyDefinitions(
      { templates: moved(templates), tasks: moved(tasks), handlers: moved(handlers), unreadable: [] },
      {
        targets: [{ name, api: api.value }],
        replaces: true,
        isLab: true,
        signal,
        onItem: ({ kind, id, reason }) => {
          if (reason !== null) refused.push(`the ${kind} ${id}: ${reason}`);
        },
      },
    );
    if (!copied.ok) return copied;
  }
  return refused.length === 0 ? ok(undefined) : err(refused.join('; '));
}

/** Returns only the definitions that name the former address, each with the new one in its place. */
function withNewAddress<T>(definitions: readonly T[], plan: Plan): T[] {
  const former = new RegExp(String.raw`http://(127\.0\.0\.1|localhost):${plan.formerInboxPort}\b`, 'g');

  return definitions
    .map((definition) => JSON.stringify(definition))
    .filter((json) => json.search(former) >= 0)
    .map((json) => JSON.parse(json.replace(former, inboxUrl(plan))) as T);
}
