/** Connects the app to several fake labs. Clicking *New lab* in the UI adds another one. */
import { windowLink, type HostLinks, type LabBridge } from '../../electron/contract/bridge.ts';
import type { ClusterList } from '../../electron/contract/state.ts';
import { present } from '../../member/base/errors/assert.ts';
import { aPlan, aPlannedHost } from '../../electron/contract/testing/states.ts';
import { FakeHost } from './fake-host.ts';

export class FakeLinks implements HostLinks {
  readonly request: HostLinks['request'];
  readonly subscribe: HostLinks['subscribe'];
  /** The clusters whose tabs have been closed. */
  readonly left: string[] = [];
  /** The contents of a saved film that was opened with the app. */
  film: string | null = null;
  private readonly hosts: Map<string, FakeHost>;
  private readonly now: () => number;
  private readonly listListeners = new Set<(list: ClusterList) => void>();
  private told = '';

  constructor(hosts: Map<string, FakeHost>, now: () => number) {
    this.hosts = hosts;
    this.now = now;
    const bridgeOf = (cluster: string): LabBridge =>
      cluster === windowLink ? this.window() : this.host(cluster).bridge;
    this.request = (cluster, name, input) => bridgeOf(cluster).request(name, input);
    this.subscribe = (cluster, stream, parameter, listener) => bridgeOf(cluster).subscribe(stream, parameter, listener);
  }

  host(cluster: string): FakeHost {
    return present(this.hosts.get(cluster), `there is no lab ${cluster}`);
  }

  add(name: string, host: FakeHost): void {
    this.hosts.set(name, host);
  }

  advanceTo(now: number): void {
    for (const host of this.hosts.values()) host.advanceTo(now);
    const list = this.list();
    const text = JSON.stringify(list);
    if (text !== this.told) for (const listener of this.listListeners) listener(list);
    this.told = text;
  }

  watch(_cluster: string, listener: (isConnected: boolean) => void): () => void {
    listener(true);
    return () => undefined;
  }

  show(): void {}

  leave(cluster: string): void {
    this.left.push(cluster);
  }

  private window(): LabBridge {
    const [first] = this.hosts.values();
    const { bridge } = present(first, 'a window has at least one lab');
    return {
      request: async (name, input) => {
        if (name !== 'clusters.create') return bridge.request(name, input);
        const created = { name: `square-${this.hosts.size + 1}` };
        const state = aPlannedHost();
        const plan = aPlan(3, { name: created.name });
        this.hosts.set(
          created.name,
          new FakeHost({ now: this.now(), state: { ...state, lab: { ...state.lab, plan } } }),
        );
        return { ok: true, value: created as never };
      },
      subscribe: (stream, _parameter, listener) => {
        if (stream === 'film') queueMicrotask(() => [this.film ?? '', ''].forEach(listener as (text: string) => void));
        if (stream !== 'clusters') return () => undefined;
        const each = listener as (list: ClusterList) => void;
        this.listListeners.add(each);
        each(this.list());
        return () => this.listListeners.delete(each);
      },
    };
  }

  private list(): ClusterList {
    const clusters = [...this.hosts].map(([name, { cluster }]) => {
      const { status, plan } = cluster.state.lab;
      return {
        name,
        dir: plan.dir,
        status,
        members: plan.members.length,
        usedAt: status === 'planned' ? null : (cluster.state.members[0]?.processSince ?? null),
        connection: cluster.state.connection?.settings ?? null,
      };
    });
    return { first: clusters[0]?.name ?? '', clusters, film: this.film === null ? null : 'saved.kapfilm' };
  }
}
