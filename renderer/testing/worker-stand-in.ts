/** Replaces the worker that runs scripts, because jsdom has no workers. The scripts run in the page instead. */
import { runInWorker, type SeeInput, type TryInput } from '../shared/try/run-try.ts';

export class WorkerStandIn {
  onmessage: ((event: { readonly data: unknown }) => void) | null = null;

  postMessage(input: TryInput | SeeInput): void {
    const data = structuredClone(runInWorker(structuredClone(input)));
    queueMicrotask(() => this.onmessage?.({ data }));
  }

  terminate(): void {
    this.onmessage = null;
  }
}
