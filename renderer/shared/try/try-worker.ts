/**
 * The web worker that runs scripts. The page stays responsive while a script runs, and can terminate the worker if the
 * script never finishes.
 */
import { runTry, type TryInput } from './run-try.ts';

addEventListener('message', ({ data }: MessageEvent<TryInput>) => postMessage(runTry(data)));
