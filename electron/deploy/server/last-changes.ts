/** Asks the members' history what became of an alert's latest change of level. */
import type { ApiClient, ApiResult } from '../../../member/api/client.ts';
import type { HistoryChange } from '../../../member/api/history.ts';
import { getHistory } from '../../../member/api/routes/alerts.ts';
import { ok } from '../../../member/base/errors/result.ts';

type AlertFilter = { readonly id: string } & ({ readonly topic: string } | { readonly task: string });

/** There are several if each member keeps the alert for itself, or if a task has it in several topics. */
export async function fetchLastChanges(api: ApiClient, filter: AlertFilter): Promise<ApiResult<HistoryChange[]>> {
  const page = await api.send(getHistory(filter));
  if (!page.ok) return page;

  const newest = new Map<string, HistoryChange>();
  for (const entry of page.value.entries) {
    // The search takes a star in the ID for any text.
    if (entry.kind !== 'change' || entry.id !== filter.id) continue;

    const key = `${entry.topic}\n${entry.member ?? ''}`;
    if (!newest.has(key)) newest.set(key, entry);
  }
  return ok([...newest.values()]);
}
