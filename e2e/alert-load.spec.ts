/**
 * Three real members with redundancy 2 deliver every alert exactly once, even if many are published at once or the
 * receiver can't keep up. The default run is short. `ALERT_BURST=7000 SLOW_SECONDS=300` makes it long.
 */
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@playwright/test';
import { until } from '../member/io/testing/until.ts';
import { startLab, type LabProcess } from './fixtures/lab-process.ts';
import { defineLoadTask } from './fixtures/load.ts';
import { allAlive, clusterTopics, write } from './fixtures/member-api.ts';

const burst = Number(process.env['ALERT_BURST'] ?? 1_000);
const slowSeconds = Number(process.env['SLOW_SECONDS'] ?? 15);
const delayPerMemberMs = 10_000;
/** The same batch size that Telegraf uses. */
const pointsPerWrite = 100;

/** An HTTP server that counts the alerts it receives by event ID, and responds after a delay. */
class Receiver {
  readonly counts = new Map<string, number>();
  answerMs = 0;
  answered = 0;
  /** Whether it works on one request at a time, so that sending more at once doesn't help. */
  isSerial = false;
  #busyUntilMs = 0;
  readonly #server: Server;

  constructor() {
    this.#server = createServer((request, response) => {
      const chunks: Buffer[] = [];
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        const { id }: { id: string } = JSON.parse(Buffer.concat(chunks).toString());
        this.counts.set(id, (this.counts.get(id) ?? 0) + 1);
        const nowMs = performance.now();
        this.#busyUntilMs = Math.max(nowMs, this.isSerial ? this.#busyUntilMs : 0) + this.answerMs;
        setTimeout(() => response.end(() => this.answered++), this.#busyUntilMs - nowMs);
      });
    });
  }

  async open(): Promise<string> {
    await new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve));
    // The cast is safe, because the server is listening on TCP.
    const { port } = this.#server.address() as AddressInfo;
    return `http://127.0.0.1:${port}/`;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  /** A histogram of delivery counts: `{ 1: 20 }` means that twenty events arrived exactly once. */
  deliveryCounts(): Readonly<Record<number, number>> {
    const times: Record<number, number> = {};
    for (const count of this.counts.values()) times[count] = (times[count] ?? 0) + 1;
    return times;
  }
}

const receiver = new Receiver();
let lab: LabProcess | undefined;
let apis: readonly string[] = [];

test.beforeAll(async () => {
  const url = await receiver.open();
  // Use the production `delay-per-member`. On a busy machine, a process may stall for longer than the lab's short
  // default delay, which could cause a duplicate delivery.
  const delay = ['--set', `all.alert.delay-per-member=${delayPerMemberMs}ms`];
  lab = await startLab(['--members', '3', '--data', 'none', '--redundancy', '2', ...delay]);
  apis = lab.ready.members.map(({ api }) => api);
  await defineLoadTask(lab.ready.members, url);
  await allAlive(apis, 3, 15_000);
});
test.beforeEach(() => {
  receiver.counts.clear();
  Object.assign(receiver, { answerMs: 0, answered: 0, isSerial: false });
});
test.afterAll(async () => {
  await lab?.stop();
  receiver.close();
});

/** Waits until all events have arrived and no owner has any left to send. */
async function settled(events: number, limitMs: number): Promise<void> {
  const isOver = async (): Promise<boolean> => {
    if (receiver.counts.size < events) return false;
    const views = await Promise.all(apis.map(clusterTopics));
    return views.every(({ topics }) => topics.every(({ pending }) => pending === 0));
  };
  await until(isOver, limitMs, () => `${receiver.counts.size} of ${events} events were delivered`);
}

test(`${burst} alerts published at once are each delivered once`, async () => {
  test.setTimeout(90_000 + 60 * burst);
  const atNs = `${Date.now()}000000`;
  for (let from = 0; from < burst; from += pointsPerWrite) {
    const hosts = Array.from({ length: Math.min(pointsPerWrite, burst - from) }, (_, i) => from + i);
    await write(apis, hosts.map((host) => `load,host=h${host} value=99 ${atNs}`).join('\n'));
  }
  await settled(burst, 60_000 + 50 * burst);
  expect(receiver.deliveryCounts()).toEqual({ 1: burst });
});

test(`alerts that keep a slow receiver busy for ${slowSeconds} s are each delivered once`, async () => {
  test.setTimeout(90_000 + 2_000 * slowSeconds);
  receiver.answerMs = 1_100;
  const count = 2 * slowSeconds;
  for (let i = 0; i < count; i++) {
    // Two alerts are always on their way.
    await until(() => receiver.answered >= i - 1, 30_000);
    await write(apis, `load,host=slow${i} value=99 ${Date.now()}000000`);
  }
  await settled(count, 60_000 + 500 * slowSeconds);
  expect(receiver.deliveryCounts()).toEqual({ 1: count });
});

test("alerts are each delivered once, although their backlog outgrows the second owner's wait", async () => {
  test.setTimeout(90_000 + 4_000 * slowSeconds);
  Object.assign(receiver, { answerMs: 500, isSerial: true });
  // Each answer brings four new alerts.
  const [rounds, perRound] = [slowSeconds, 4];
  for (let round = 0; round < rounds; round++) {
    await until(() => receiver.answered >= round, 30_000);
    const hosts = Array.from({ length: perRound }, (_, i) => `behind${round}-${i}`);
    await write(apis, hosts.map((host) => `load,host=${host} value=99 ${Date.now()}000000`).join('\n'));
  }
  const count = rounds * perRound;
  expect((count - receiver.answered) * receiver.answerMs, 'the work that waits').toBeGreaterThan(delayPerMemberMs);
  await settled(count, 60_000 + 2_000 * slowSeconds);
  expect(receiver.deliveryCounts()).toEqual({ 1: count });
});
