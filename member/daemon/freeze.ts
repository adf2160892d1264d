/**
 * Emulates SIGSTOP on systems that lack it. Blocks the main thread, and with it all the member's sockets and timers. To
 * resume the member, the lab creates a "thaw file", which a helper thread polls for.
 */
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { thawFileName } from '../api/private-channel.ts';

/**
 * The helper thread's source code. The lab signals "resume" by creating a file, because the blocked main thread can't
 * read messages from the lab.
 */
const helper = `
const { workerData } = require('node:worker_threads');
const { existsSync, rmSync } = require('node:fs');
const flag = new Int32Array(workerData.flag);
const timer = setInterval(() => {
  if (!existsSync(workerData.path)) return;
  clearInterval(timer);
  rmSync(workerData.path, { force: true });
  Atomics.store(flag, 0, 1);
  Atomics.notify(flag, 0);
}, 20);
`;

export function freeze(): void {
  const flag = new SharedArrayBuffer(4);
  const path = join(tmpdir(), thawFileName(process.pid));
  const worker = new Worker(helper, { eval: true, workerData: { flag, path } });
  worker.unref();
  // Block only once the helper is running, because nothing else can wake this thread.
  worker.once('online', () => {
    Atomics.wait(new Int32Array(flag), 0, 0);
  });
}
