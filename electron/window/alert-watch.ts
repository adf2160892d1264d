/** Watches the remote clusters that have alert notifications turned on, whether or not they are open in the UI. */
import { windowLink, type HostLinks } from '../contract/bridge.ts';
import type { AlertRecord } from '../contract/state.ts';
import { AlertNews } from './alert-news.ts';

export function watchAlerts(
  links: Pick<HostLinks, 'subscribe' | 'leave'>,
  onNews: (cluster: string, alerts: readonly AlertRecord[]) => void,
): void {
  const watched = new Map<string, () => void>();
  const follow = (cluster: string): (() => void) => {
    const news = new AlertNews();
    return links.subscribe(cluster, 'state', null, (notice) => {
      const alerts = news.take(notice, Date.now());
      if (alerts.length > 0) onNews(cluster, alerts);
    });
  };
  links.subscribe(windowLink, 'clusters', null, ({ clusters }) => {
    const wanted = clusters.filter(({ connection }) => connection?.notifies === true).map(({ name }) => name);
    for (const [name, stop] of watched) {
      if (wanted.includes(name)) continue;
      watched.delete(name);
      stop();
      links.leave(name);
    }
    for (const name of wanted) if (!watched.has(name)) watched.set(name, follow(name));
  });
}
