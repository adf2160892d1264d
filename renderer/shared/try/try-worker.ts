/**
 * The web worker that runs scripts. The page stays responsive while a script runs, and can terminate the worker if the
 * script never finishes.
 */
import { runInWorker, type SeeInput, type TryInput } from './run-try.ts';

addEventListener('message', ({ data }: MessageEvent<TryInput | SeeInput>) => postMessage(runInWorker(data)));
