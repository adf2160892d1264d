/** Keeps track of long calls by name, so that other calls can ask how far they have got, and cancel them. */
import type { LongWork } from '../deploy/server/reached-member.ts';
import type { CallGroup } from './calls/call-group.ts';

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

  get calls(): CallGroup<'work'> {
    return {
      // If several calls have this name, the newest one counts.
      'work.progress': async ({ of }) => [...this.all].findLast(({ name }) => name === of)?.progress ?? null,
      'work.cancel': async ({ of }) => {
        for (const { name, stop } of this.all) if (name === of) stop.abort();
        return null;
      },
    };
  }
}
