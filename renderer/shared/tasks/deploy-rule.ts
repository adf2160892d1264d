/** *Deploy to…* on a rule's page opens a connection's rollout, for that one rule. */
import { createStore } from 'zustand/vanilla';
import type { ClusterTabs } from '../app/cluster-tabs.ts';
import { goTo, session } from '../app/session.ts';

export interface WantedDeployment {
  readonly connection: string;
  readonly lab: string;
  readonly task: string;
  /** When the user has asked. The result of an earlier rollout is then out of the way. */
  readonly at: number;
}

export const wantedDeployment = createStore<WantedDeployment | null>(() => null);

// A later visit to Roll out begins as usual.
session.subscribe((now, before) => {
  if (now.views.tasks !== 'rollout' && before.views.tasks === 'rollout' && now.cluster === before.cluster)
    wantedDeployment.setState(null, true);
});

export function deployRule(tabs: Pick<ClusterTabs, 'open'>, wanted: WantedDeployment): void {
  tabs.open(wanted.connection);
  goTo('tasks', 'rollout');
  wantedDeployment.setState(wanted, true);
}
