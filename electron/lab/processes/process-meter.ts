/** Measures CPU and memory usage for the lab's processes and the host, once a second. */
import type { LabProcess } from '../../contract/state.ts';
import { readUse, type ProcessUse } from './platform.ts';
import type { ProcessInfo } from './supervisor.ts';

const everyMs = 1_000;
const hostSince = Date.now() - process.uptime() * 1_000;

interface Reading {
  readonly atMs: number;
  readonly uses: ReadonlyMap<number, ProcessUse>;
}

export class ProcessMeter {
  private readonly infos: () => readonly ProcessInfo[];
  private readonly onMeasured: (processes: LabProcess[]) => void;
  private timer: NodeJS.Timeout | null = null;
  private before: Reading = { atMs: 0, uses: new Map() };
  private isOver = false;

  constructor(infos: () => readonly ProcessInfo[], onMeasured: (processes: LabProcess[]) => void) {
    this.infos = infos;
    this.onMeasured = onMeasured;
    void this.measure();
  }

  close(): void {
    this.isOver = true;
    if (this.timer !== null) clearTimeout(this.timer);
  }

  /** Waits for each measurement to finish before the next one, so that requests don't pile up on a slow system. */
  private async measure(): Promise<void> {
    const host = { name: 'host', pid: process.pid, state: 'running', since: hostSince } as const;
    const shown = [...this.infos(), host];
    const uses = await readUse(shown.flatMap(({ pid }) => (pid === null ? [] : [pid])));
    if (this.isOver) return;

    const now = { atMs: performance.now(), uses };
    this.onMeasured(
      shown.map(({ name, pid, state, since }) => ({ name, pid, state, since, ...loadOf(pid, this.before, now) })),
    );
    this.before = now;
    this.timer = setTimeout(() => void this.measure(), everyMs);
  }
}

function loadOf(pid: number | null, before: Reading, now: Reading): Pick<LabProcess, 'cpu' | 'memoryBytes'> {
  const use = pid === null ? undefined : now.uses.get(pid);
  const last = pid === null ? undefined : before.uses.get(pid);
  if (use === undefined) return { cpu: null, memoryBytes: null };
  const cpu = last === undefined ? null : Math.max(0, use.cpuMs - last.cpuMs) / (now.atMs - before.atMs);
  return { cpu, memoryBytes: use.memoryBytes };
}
