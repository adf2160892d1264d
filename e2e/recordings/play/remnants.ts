import { isObject } from '../../../member/base/values/shape.ts';
import { exchange } from './exchange.ts';

/** Deletes every task, template, replay, recording and topic whose ID contains `id`. */
export async function removeRemnants(url: string, id: string): Promise<void> {
  const list = async (path: string, key: string): Promise<readonly unknown[]> => {
    const { json } = await exchange(url, { path });
    const found = isObject(json) ? json[key] : undefined;
    return Array.isArray(found) ? found : [];
  };
  const remove = async (item: unknown): Promise<void> => {
    const path = linkOf(item, 'link');
    if (path !== undefined) await exchange(url, { method: 'DELETE', path });
  };
  for (const kind of ['tasks', 'templates', 'replays', 'recordings']) {
    for (const item of await list(`/kapacitor/v1/${kind}?pattern=*${id}*&fields=id`, kind)) await remove(item);
  }
  for (const topic of await list(`/kapacitor/v1/alerts/topics?pattern=*${id}*`, 'topics')) {
    for (const handler of await list(linkOf(topic, 'handlers-link') ?? '', 'handlers')) await remove(handler);
    await remove(topic);
  }
}

function linkOf(item: unknown, key: string): string | undefined {
  const link = isObject(item) ? item[key] : undefined;
  return isObject(link) && typeof link['href'] === 'string' ? link['href'] : undefined;
}
