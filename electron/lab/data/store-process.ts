/**
 * Starts and calls the child process that stores a lab's points and answers its queries. The process starts with the
 * first call, so it delays no lab's start.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import type { StoreCalls, StoreMessage } from '../../../member/api/lab-store.ts';
import { err, type Result } from '../../../member/base/errors/result.ts';
import { childEnvironment } from '../../system/child-environment.ts';

/** Calls begin in their order, so a query sees every write that was called before it. `signal` ends a query. */
export type AskStore = <Name extends keyof StoreCalls>(
  name: Name,
  input: StoreMessage<Name>['input'],
  signal?: AbortSignal,
) => Promise<Result<Awaited<ReturnType<StoreCalls[Name]>>, string>>;

/** Without a limit, V8 lets dropped points pile up to several times the store's size. */
const heapFlags = ['--max-old-space-size=640', '--max-semi-space-size=4'];

const keptErrorLength = 500;

export class StoreProcess {
  readonly #program: string;
  readonly #onTrouble: (message: string) => void;
  /** The calls that have no answer yet, by their ID. */
  readonly #waiting = new Map<number, (answer: Result<never, string>) => void>();
  #lastId = 0;
  #child: ChildProcess | null = null;
  #hasLostPoints = false;
  #isClosed = false;

  constructor(program: string, onTrouble: (message: string) => void) {
    this.#program = program;
    this.#onTrouble = onTrouble;
  }

  readonly ask: AskStore = (name, input, signal) =>
    new Promise((resolve) => {
      if (this.#isClosed) return resolve(err('the lab has stopped'));
      if (signal?.aborted === true) return resolve(err('the sender has left'));

      const id = ++this.#lastId;
      this.#waiting.set(id, resolve);
      this.#child ??= this.#start();
      const child = this.#child;
      if (child.connected) child.send({ id, name, input });
      signal?.addEventListener('abort', () => {
        if (this.#waiting.has(id) && child.connected) child.send({ cancel: id });
      });
    });

  async close(): Promise<void> {
    this.#isClosed = true;
    const child = this.#child;
    if (child !== null) await new Promise((resolve) => child.once('close', resolve).kill('SIGKILL'));
  }

  #start(): ChildProcess {
    const words = [...heapFlags, this.#program];
    // A restarted store is told the time before which it lacks points.
    if (this.#hasLostPoints) words.push(String(Date.now()));
    const child = spawn(process.execPath, words, {
      env: childEnvironment(),
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      serialization: 'advanced',
      windowsHide: true,
    });

    let errorOutput = '';
    child.stderr?.on('data', (chunk: Buffer) => {
      errorOutput = (errorOutput + chunk.toString()).slice(0, keptErrorLength);
    });
    child.on('message', ({ id, result }: { id: number; result: Result<never, string> }) => {
      this.#waiting.get(id)?.(result);
      this.#waiting.delete(id);
    });

    child.on('error', ({ message }) => (errorOutput ||= message));
    child.on('close', () => this.#afterExit(errorOutput));
    return child;
  }

  /** Fails the waiting calls. The next call starts a new process. */
  #afterExit(errorOutput: string): void {
    const message = `the process that keeps the lab's points has ended. ${errorOutput}`.trim();
    this.#child = null;
    this.#hasLostPoints = true;

    for (const resolve of this.#waiting.values()) resolve(err(message));
    this.#waiting.clear();
    if (!this.#isClosed) this.#onTrouble(message);
  }
}
