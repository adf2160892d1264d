import { createSocket } from 'node:dgram';
import { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { openUdpListener } from './udp-listener.ts';

async function listen(buffers, port = 0) {
  const counts = { points: 0, dropped: 0 };
  const opened = await openUdpListener(
    { host: '127.0.0.1', port },
    {
      ...buffers,
      database: 'd',
      retentionPolicy: 'r',
      parser: new LineProtocolParser(),
      nowNs: () => 1n,
      accept: (body) => void (counts.points += body.rowCount),
      onDropped: (packets) => (counts.dropped += packets),
      logger: { error: () => undefined },
    },
  );
  if (opened.ok) onTestFinished(opened.value.close);
  return { opened, counts };
}

/** Sends one packet for each host, while this thread is blocked as by a busy task. */
function sendWhileBusy(port: number, hosts: number): void {
  const isSent = new Int32Array(new SharedArrayBuffer(4));
  const source = `
    const { port, hosts, isSent } = require('node:worker_threads').workerData;
    const socket = require('node:dgram').createSocket('udp4');
    const send = (host) => {
      if (host < hosts) return socket.send('mem,host=h' + host + ' used=99', port, '127.0.0.1', () => setImmediate(send, host + 1));
      socket.close();
      Atomics.store(isSent, 0, 1);
      Atomics.notify(isSent, 0);
    };
    send(0);`;
  new Worker(source, { eval: true, workerData: { port, hosts, isSent } }).unref();
  Atomics.wait(isSent, 0, 0, 60_000);
}

// Other systems don't say what they have dropped.
test.runIf(process.platform === 'linux')(
  'each packet of a burst reaches the tasks, or is counted as dropped',
  async () => {
    const { opened, counts } = await listen({ bufferPackets: 200, readBufferBytes: 30_000 });
    sendWhileBusy(opened.value.port, 900);

    await expect.poll(() => counts.dropped, { timeout: 20_000 }).toBeGreaterThan(0);
    expect(counts.points + counts.dropped).toBe(900);
  },
);

test('packets wait for a busy member', async () => {
  const { opened, counts } = await listen({ bufferPackets: 1000, readBufferBytes: 0 });
  sendWhileBusy(opened.value.port, 400);

  await expect.poll(() => counts, { timeout: 20_000 }).toEqual({ points: 400, dropped: 0 });
});

test('a port that is in use is an error, and a closed one is free again', async () => {
  const buffers = { bufferPackets: 1000, readBufferBytes: 0 };
  const { port, close } = (await listen(buffers)).opened.value;
  expect((await listen(buffers, port)).opened.error).toContain('in use');

  await close();
  const socket = createSocket('udp4');
  await new Promise((resolve) => socket.bind(port, '127.0.0.1', resolve));
  socket.close();
});
