/** Finds out whether one address leads to several members. Such an address can't stand for any of them. */
import type { ApiClient } from '../../member/api/client.ts';
import type { ClusterView } from '../../member/api/cluster-routes.ts';
import { getClusterView } from '../../member/api/routes/cluster.ts';
import { quickRead } from '../watch/cluster-watch.ts';

/** Other requests take turns too, so a few answers in a row may come from one member. */
const askedAgain = 6;

/** Whether the member that has answered lists this address as its own. */
export function isOwnAddress(url: string, view: ClusterView): boolean {
  return view.members.some(({ id, api }) => id === view['member-id'] && url.endsWith(`//${api}`));
}

/** Asks an address again and again. Returns the first answer from another member than `id`, or null. */
export async function otherAnswer(api: ApiClient, id: string): Promise<ClusterView | null> {
  for (let asked = 0; asked < askedAgain; asked++) {
    const view = await api.send(getClusterView, quickRead);
    // The regular reads report a failure, and notice a later change of the member.
    if (!view.ok) return null;
    if (view.value['member-id'] !== id) return view.value;
  }
  return null;
}

export const balancerCause = (url: string): string =>
  `Several members answer at ${url}, as behind a load balancer, so the app needs each member's own address.`;
