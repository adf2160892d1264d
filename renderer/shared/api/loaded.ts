/** The definitions that each member's `[load]` folder owns. Members that don't say count as having none. */
import { loadedList, type LoadedDefinition } from '../../../member/api/loaded.ts';
import { loadedPath } from '../../../member/api/paths.ts';
import { ok } from '../../../member/base/result.ts';
import { SharedSource } from './use-source.ts';

const none: readonly LoadedDefinition[] = [];

export const loadedDefinitions = new SharedSource<readonly LoadedDefinition[]>({
  async read({ get }) {
    const list = await get(loadedPath, loadedList);
    if (list.ok) return ok(list.value.loaded);
    return list.error.code === 'not-found' ? ok(none) : list;
  },
  everyMs: (value) => (value === none ? 300_000 : 10_000),
});
