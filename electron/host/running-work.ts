/** Keeps track of long calls by name, so that other calls can ask how far they have got, and cancel them. */
import type { LongWork } from '../deploy/server/reached-member.ts';

export class RunningWork {
  private readonly all = new Set<{ readonly name: string; readonly stop: AbortController; progress: string | null }>();

  async run<T>(name: string, work: (control: LongWork) => Promise<T>): Promise<T> {
    const entry = { name, stop: new AbortController(), progress: null as string | null };
    this.all.add(entry);
    try {
      return await work({ signal: entry.stop.signal, onProgress: (text) => (entry.progress = text) });
    } finally {
      this.all.delete(entry);
    }
  }

  /** The progress of the newest call with this name. Null if none has reported any. */
  progress(name: string): string | null {
    return [...this.all].findLast((entry) => entry.name === name)?.progress ?? null;
  }

  cancel(name: string): void {
    for (const entry of this.all) if (entry.name === name) entry.stop.abort();
  }
}
