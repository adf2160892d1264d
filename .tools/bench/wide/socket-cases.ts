/** Points that arrive without HTTP. Each part is sent when the server rests, so that no packet is dropped. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { connect } from 'node:net';
import type { Setting, WideCase } from './case.ts';
import { percent } from './points.ts';
import { taskCase } from './task-case.ts';

const database = 'database = "bench"\nretention-policy = "autogen"';
const script = `stream|from().groupBy('host')`;
const packetsAtOnce = 40;

async function sendPackets({ subject, port }: Setting, bodies: readonly Buffer[]): Promise<void> {
  const socket = createSocket('udp4');
  socket.connect(port, '127.0.0.1');
  await once(socket, 'connect');
  for (const [index, body] of bodies.entries()) {
    socket.send(body);
    if ((index + 1) % packetsAtOnce === 0) await subject.rest();
  }
  await subject.rest();
  socket.close();
}

async function sendStream({ port }: Setting, bodies: readonly Buffer[]): Promise<void> {
  const socket = connect(port, '127.0.0.1');
  await once(socket.end(`${bodies.join('\n')}\n`).resume(), 'close');
}

export const socketCases: readonly WideCase[] = [
  taskCase('input: UDP', {
    script,
    hosts: 100,
    rounds: 40,
    linesPerRequest: 20,
    line: ({ host, second, draw }) => `m,host=h${host} v=${percent(draw)} ${second}000000000`,
    config: ({ port }) => `[[udp]]\nenabled = true\nbind-address = "127.0.0.1:${port}"\nbuffer = 1000\n${database}`,
    send: sendPackets,
  }),
  taskCase('input: Graphite', {
    script,
    line: ({ host, second, draw }) => `h${host}.m.v ${percent(draw)} ${second}`,
    config: ({ port }) =>
      `[[graphite]]\nenabled = true\nbind-address = "127.0.0.1:${port}"\nprotocol = "tcp"\ntemplates = ["host.measurement.field"]\nbatch-timeout = "20ms"\n${database}`,
    send: sendStream,
  }),
];
