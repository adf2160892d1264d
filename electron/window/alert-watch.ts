/** Watches the remote clusters that have alert notifications turned on, whether or not they are open in the UI. */
import type { FiringAlert } from '../../member/api/firing.ts';
import { checkedAnswer, type Get } from '../contract/api-answers.ts';
import { applyChanges } from '../contract/apply-change.ts';
import { windowLink, type HostLinks } from '../contract/bridge.ts';
import { readFiring, type MemberFiring } from '../contract/firing.ts';
import type { HostState } from '../contract/state.ts';
import { AlertNews } from './alert-news.ts';

type Links = Pick<HostLinks, 'subscribe' | 'request' | 'leave'>;

const everyMs = 2_000;

/** Keeps reading what is firing on the cluster's members. Returns a function that stops that. */
function follow(links: Links, cluster: string, onNews: (alerts: readonly FiringAlert[]) => void): () => void {
  const news = new AlertNews(Date.now());
  const lists = new Map<string, MemberFiring>();
  const busy = new Set<string>();
  let state: HostState | null = null;
  let isOver = false;
  const read = async (member: string): Promise<void> => {
    const before = lists.get(member) ?? null;
    const get: Get = async (request) => {
      // A request would open the connection again.
      if (isOver) return { ok: false, error: { code: 'wrong-state', message: 'notifications are off', details: null } };
      const answer = await links.request(cluster, 'api.read', {
        member,
        path: request.path,
        isRoutine: before !== null,
      });
      return answer.ok ? checkedAnswer(answer.value, request) : answer;
    };
    const list = await readFiring({ get, now: Date.now(), onProgress: () => undefined }, before);
    if (isOver || !list.ok) return;
    lists.set(member, list.value);
    // The alerts of a topic that could not be read would be news once it can.
    if ([...(list.value.topics?.values() ?? [])].some(({ failedAt }) => failedAt !== undefined)) return;
    const alerts = news.take(member, list.value.alerts, list.value.topics);
    if (alerts.length > 0) onNews(alerts);
  };
  const readAll = (): void => {
    const running = state?.members.filter(({ process }) => process === 'running').map(({ name }) => name) ?? [];
    // If all members are away, their lists are kept, so that what has fired meanwhile is news when they return.
    for (const name of lists.keys()) if (running.length > 0 && !running.includes(name)) news.forget(name);
    for (const name of running.filter((one) => !busy.has(one))) {
      busy.add(name);
      void read(name).finally(() => busy.delete(name));
    }
  };
  const timer = setInterval(readAll, everyMs);
  const stop = links.subscribe(cluster, 'state', null, (notice) => {
    state = notice.kind === 'snapshot' ? notice.state : state && applyChanges(state, notice.changes);
    if (lists.size === 0) readAll();
  });
  return () => {
    isOver = true;
    clearInterval(timer);
    stop();
  };
}

export function watchAlerts(links: Links, onNews: (cluster: string, alerts: readonly FiringAlert[]) => void): void {
  const watched = new Map<string, () => void>();
  links.subscribe(windowLink, 'clusters', null, ({ clusters }) => {
    const wanted = clusters.filter(({ connection }) => connection?.notifies === true).map(({ name }) => name);
    for (const [name, stop] of watched) {
      if (wanted.includes(name)) continue;
      watched.delete(name);
      stop();
      links.leave(name);
    }
    for (const name of wanted)
      if (!watched.has(name))
        watched.set(
          name,
          follow(links, name, (alerts) => onNews(name, alerts)),
        );
  });
}
