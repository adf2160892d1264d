/** Replaces the worker that runs scripts, because jsdom has no workers. The scripts run in the page instead. */
import { runInWorker, type WorkerInput } from '../shared/try-script/run-try.ts';

export class WorkerStandIn {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null;

  postMessage(input: WorkerInput): void {
    for (const answer of runInWorker(structuredClone(input))) {
      const data = structuredClone(answer);
      queueMicrotask(() => this.onmessage?.({ data }));
    }
  }

  terminate(): void {
    this.onmessage = null;
  }
}
