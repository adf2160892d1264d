/**
 * bcrypt, the password hash used by InfluxDB Enterprise, Apache's `htpasswd` and this member's own user file. It is
 * slow by design, and bcryptjs holds its thread for 100 ms at a time even in its asynchronous functions. So each hash
 * is calculated in a worker thread, while the member continues to process points and alerts.
 */
import { timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';

/** Maximum password length. bcrypt ignores any further bytes. */
export const longestPasswordBytes = 72;

const form = /^\$2[abxy]?\$(\d\d)\$([./A-Za-z0-9]{22})([./A-Za-z0-9]{31})$/;

/** A cost gets a random salt. A salt is what `saltOf` returns. */
export function hashPassword(password: string, costOrSalt: number | string): Promise<string> {
  return hashInWorker(password, costOrSalt);
}

/** Whether the password matches the hash. Returns false if `hash` is not a bcrypt hash. */
export async function isPassword(password: string, hash: string): Promise<boolean> {
  if (costOf(hash) === undefined) return false;
  const calculated = await hashInWorker(password, saltOf(hash));
  return timingSafeEqual(Buffer.from(digestIn(calculated)), Buffer.from(digestIn(hash)));
}

/** The cost and salt of a hash. All revisions are calculated alike, but bcryptjs does not accept every prefix. */
export function saltOf(hash: string): string {
  const [, cost = '', salt = ''] = form.exec(hash) ?? [];
  return `$2b$${cost}$${salt}`;
}

/** The part of a hash that depends on the password. */
export function digestIn(hash: string): string {
  return form.exec(hash)?.[3] ?? '';
}

/** The cost exponent of a hash. Undefined if the text is not a hash. */
export function costOf(hash: string): number | undefined {
  const cost = form.exec(hash)?.[1];
  return cost === undefined || Number(cost) < 4 || Number(cost) > 31 ? undefined : Number(cost);
}

const workerSource = `
const { parentPort, workerData } = require('node:worker_threads');
const { hashSync } = require(workerData);
parentPort.on('message', ({ password, saltOrCost }) => parentPort.postMessage(hashSync(password, saltOrCost)));
`;

/** Starting a worker takes about as long as a hash, so one is reused. It is ended when idle, to free its memory. */
const idleMs = 10_000;
const idleWorkers = new Map<Worker, NodeJS.Timeout>();

async function hashInWorker(password: string, saltOrCost: string | number): Promise<string> {
  const [worker = new Worker(workerSource, { eval: true, workerData: libraryPath() })] = idleWorkers.keys();
  clearTimeout(idleWorkers.get(worker));
  idleWorkers.delete(worker);
  worker.ref();
  worker.postMessage({ password, saltOrCost }, []);
  const [hash]: unknown[] = await once(worker, 'message');
  worker.unref();
  const end = (): void => {
    idleWorkers.delete(worker);
    void worker.terminate();
  };
  idleWorkers.set(worker, setTimeout(end, idleMs).unref());
  return String(hash);
}

/** The build puts the library beside the program. Code that runs from source finds it in node_modules. */
function libraryPath(): string {
  const built = fileURLToPath(new URL('protocols/bcryptjs.js', import.meta.url));
  return existsSync(built) ? built : createRequire(import.meta.url).resolve('bcryptjs');
}
