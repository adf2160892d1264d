/**
 * Finds the OKs that the handlers in scripts have yet to deliver. If such a handler gets another address, its OK goes
 * there, and the incident stays open at the old one.
 */
import { isUnavailable, type ApiClient, type ApiResult } from '../../../member/api/client.ts';
import type { FiringAlert } from '../../../member/api/firing.ts';
import { getHistory } from '../../../member/api/routes/alerts.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';

/** `level` is the one before the OK, which the receiver still shows. */
export type WaitingOk = Pick<FiringAlert, 'topic' | 'id' | 'level' | 'tags'> & { readonly task: string };

/** It finds none on a server that offers this caller no history. */
export async function fetchWaitingOks(api: ApiClient): Promise<ApiResult<readonly WaitingOk[]>> {
  const found = new Map<string, WaitingOk>();

  let before: string | null | undefined;
  while (before !== null) {
    const page = await api.send(getHistory({ outcome: 'waiting', before }));
    if (!page.ok) return isUnavailable(page.error) ? ok([]) : page;

    for (const entry of page.value.entries) {
      if (entry.kind !== 'change' || entry.level !== 'OK' || entry['previous-level'] === 'OK') continue;

      const { topic, id, task, tags, 'previous-level': level } = entry;
      if (taskOfTopic(topic) !== undefined) found.set(`${topic}\n${id}`, { topic, id, task, tags, level });
    }
    before = page.value.next;
  }
  return ok([...found.values()]);
}
