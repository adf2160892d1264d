/**
 * The web worker that runs scripts. The page stays responsive while a script runs, and can terminate the worker if the
 * script never finishes.
 */
import { runInWorker, type WorkerInput } from './run-try.ts';

addEventListener('message', ({ data }: MessageEvent<WorkerInput>) => {
  for (const answer of runInWorker(data)) postMessage(answer);
});
