/**
 * Lists the labs on this computer for the UI: those opened by this process, and those in the folder where the user's
 * labs are stored.
 */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterList, ClusterSummary } from '../contract/state.ts';
import { labFiles, readPlan } from '../lab/storage/lab-files.ts';
import type { LabFolder } from '../lab/storage/lab-folder.ts';
import { supervisorOf } from './control/control-client.ts';
import type { LabGateway } from './gateways/lab-gateway.ts';

const lookEveryMs = 1_000;

export class ClusterListWatch {
  private readonly look: () => Promise<ClusterList>;
  private readonly listeners = new Set<(list: ClusterList) => void>();
  private timer: NodeJS.Timeout | null = null;
  private told = '';

  constructor(look: () => Promise<ClusterList>) {
    this.look = look;
  }

  follow(listener: (list: ClusterList) => void): () => void {
    this.listeners.add(listener);
    // Clear the cached list, so that the new listener receives the list even if it has not changed.
    this.told = '';
    this.timer ??= setInterval(() => void this.tell(), lookEveryMs);
    void this.tell();
    return () => {
      this.listeners.delete(listener);
      if (this.listeners.size > 0 || this.timer === null) return;
      clearInterval(this.timer);
      this.timer = null;
    };
  }

  private async tell(): Promise<void> {
    const list = await this.look();
    const text = JSON.stringify(list);
    if (text === this.told) return;
    this.told = text;
    for (const listener of this.listeners) listener(list);
  }
}

export async function listClusters(home: string, gateways: readonly LabGateway[]): Promise<readonly ClusterSummary[]> {
  const opened = await Promise.all(gateways.map(summaryOf));
  const entries = await readdir(home, { withFileTypes: true }).catch(() => []);
  const others = entries
    .filter((entry) => entry.isDirectory() && !opened.some(({ name }) => name === entry.name))
    .map(({ name }) => savedSummary({ name, dir: join(home, name) }));
  return [...opened, ...(await Promise.all(others)).filter((summary) => summary !== null)].toSorted(
    (a, b) => (b.usedAt ?? Infinity) - (a.usedAt ?? Infinity) || (a.name < b.name ? -1 : 1),
  );
}

async function summaryOf(gateway: LabGateway): Promise<ClusterSummary> {
  const { folder, own } = gateway;
  const saved = await savedSummary(folder);
  if (own === null && saved !== null) return saved;
  const { name, dir } = folder;
  return {
    name,
    dir,
    status: own?.lab.store.state.lab.status ?? 'planned',
    members: own?.lab.plan.members.length ?? 0,
    usedAt: saved?.usedAt ?? null,
    connection: null,
  };
}

/** Null if no lab has been started in that folder. */
async function savedSummary({ name, dir }: LabFolder): Promise<ClusterSummary | null> {
  const plan = await readPlan(dir);
  if (!plan.ok || plan.value === null) return null;
  const { mtimeMs } = await stat(labFiles.plan(dir));
  const isRunning = (await supervisorOf(dir)) !== null;
  return {
    name,
    dir,
    status: isRunning ? 'running' : 'stopped',
    members: plan.value.members.length,
    usedAt: Math.round(mtimeMs),
    connection: null,
  };
}
