/** The JSON lines that `kapacitor-lab up --json` prints when the state changes. Their formats are documented. */
import type { Change } from '../../contract/notices.ts';
import { clusterIdOf, type AlertRecord, type HostState, type LabMember } from '../../contract/state.ts';
import { writeExamples } from '../../contract/write-examples.ts';

/** One line of `--json`. `event` names its kind. */
export type EventLine = { readonly event: string } & Readonly<Record<string, unknown>>;

/** Turns changes of the lab's state into lines. It remembers what it has reported, and leaves out what is not new. */
export class EventLines {
  private readonly members = new Map<string, string>();
  private readonly views = new Map<string, string>();
  private readonly deliveries = new Map<string, number>();

  of(changes: readonly Change[]): EventLine[] {
    return changes.flatMap((change) => {
      if (change.part === 'member') return [...this.memberLine(change.value), ...this.viewLines(change.value)];
      if (change.part === 'alert') return this.alertLine(change.value);
      return [];
    });
  }

  private memberLine({ name, process, pid, reason }: LabMember): EventLine[] {
    const line = { event: 'member', name, state: process, pid, reason };
    // Every member starts out as `stopped`, so nothing is printed for a new member until its state changes.
    const before = this.members.get(name) ?? JSON.stringify({ ...line, state: 'stopped', pid: null, reason: null });
    const now = JSON.stringify(line);

    this.members.set(name, now);
    return before === now ? [] : [line];
  }

  private viewLines(observer: LabMember): EventLine[] {
    return observer.views.flatMap(({ member, status }) => {
      const key = `${observer.name} ${member}`;
      if (member === observer.name || this.views.get(key) === status) return [];

      this.views.set(key, status);
      return [{ event: 'view', observer: observer.name, member, status }];
    });
  }

  /** Emits a line each time an alert is delivered. */
  private alertLine(alert: AlertRecord): EventLine[] {
    const count = alert.deliveries.length;
    if (count <= (this.deliveries.get(alert.key) ?? 0)) return [];

    this.deliveries.set(alert.key, count);
    return [
      {
        event: 'alert',
        topic: alert.topic,
        id: alert.event,
        level: alert.level,
        alertTime: new Date(alert.at).toISOString(),
        deliveries: count,
        handledBy: alert.deliveries.map(({ member }) => member),
        latencyMs: alert.latencyMs,
      },
    ];
  }
}

/**
 * Returns a member's view of the cluster. Empty if the member is not running, because its last response may be out of
 * date.
 */
export function currentView({ process, clusterState, views }: LabMember): Pick<LabMember, 'clusterState' | 'views'> {
  return process === 'running' ? { clusterState, views } : { clusterState: null, views: [] };
}

/** The details that other programs need to connect to the lab. Printed in the `ready` line and by `status`. */
export function labFacts(state: HostState): Record<string, unknown> {
  const { lab, members, data } = state;
  return {
    dir: lab.plan.dir,
    clusterId: clusterIdOf(members),
    members: members.map(({ name, id, pid, api, rpc, gossip }) => ({ name, id, pid, api, rpc, gossip })),
    inbox: lab.inbox,
    write: writeExamples(lab.plan).url,
    data: { kind: data.kind, state: data.state, title: data.title, url: data.url },
  };
}
