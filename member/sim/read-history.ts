/** Reads the history of a simulated cluster, page by page, as a client of the API would. */
import { present } from '../base/errors/assert.ts';
import { readPosition, startOf } from '../alerts/history/position.ts';
import type { Search } from '../alerts/history/search.ts';
import type { HistoryPage } from '../api/history.ts';
import type { TaskCluster } from './task-cluster.ts';

const everything: Search = {
  kind: 'history',
  match: { topic: '', id: '', task: '', tags: {} },
  outcome: null,
  fromMs: 0,
  before: startOf(Number.MAX_SAFE_INTEGER),
};

export async function historyPages(
  cluster: TaskCluster,
  index: number,
  filter: Partial<Search> = {},
): Promise<readonly HistoryPage[]> {
  const pages: HistoryPage[] = [];
  for (let search: Search | undefined = { ...everything, ...filter }; search !== undefined;) {
    const count = pages.length;
    cluster.world.track(
      cluster.member(index).history.page(search, () => false),
      (page) => pages.push(present(page, 'a page')),
    );
    // A search goes on between the steps of the world, so it needs many short runs.
    for (let step = 0; step < 10_000 && pages.length === count; step++) await cluster.world.run(5);
    const before = readPosition(present(pages[count], 'an answer from the history').next ?? '');
    search = before && { ...everything, ...filter, before };
  }
  return pages;
}
