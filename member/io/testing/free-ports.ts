/**
 * Finds ports for programs started by tests. Tests often restart a program on the same port, so binding to port 0 would
 * not work: once the program exits, anything can take the port it was assigned, even an outgoing connection.
 */
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

/** With an offset, a lab uses the ports just above this one plus the offset. */
const belowLabPorts = 19_059;
const labBlockLength = 200;

/** The first port to use. It is above the labs' ports and below the ephemeral port range. */
const firstPort = 23_000;
const endPort = 32_000;
const blockLength = 50;

let nextPort = firstPort;
let endOfBlock = firstPort;
let turn: Promise<unknown> = Promise.resolve();

/**
 * Returns distinct ports that were free for TCP and UDP on 127.0.0.1 when checked. They are never handed to another
 * test on this machine.
 */
export function freePorts(count: number): Promise<number[]> {
  const ports = turn.then(() => take(count));
  turn = ports.catch(() => undefined);
  return ports;
}

async function take(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) {
    if (nextPort === endOfBlock) await claimBlock();
    const port = nextPort++;
    if ((await isFree(port)) && (await isFreeForUdp(port))) ports.push(port);
  }
  return ports;
}

/**
 * Reserves a block of ports for the lifetime of this process. The process keeps the block's first port open as a lock,
 * and hands out only the others.
 */
async function claimBlock(): Promise<void> {
  for (let block = endOfBlock; block < endPort; block += blockLength) {
    if (!(await hold(block))) continue;
    nextPort = block + 1;
    endOfBlock = block + blockLength;
    return;
  }
  throw new Error(`no block of ports from ${firstPort} to ${endPort - 1} is free`);
}

/** Reserves a block of the labs' ports in the same way, and returns its offset. The developer's own labs keep offset 0. */
export async function claimLabPorts(): Promise<number> {
  for (let offset = labBlockLength; belowLabPorts + offset + labBlockLength <= firstPort; offset += labBlockLength)
    if (await hold(belowLabPorts + offset)) return offset;
  throw new Error('no block of ports is free for the labs of this test');
}

function hold(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(true)).unref();
  });
}

export function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => server.close(() => resolve(true)));
  });
}

function isFreeForUdp(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => socket.close(() => resolve(false)));
    socket.bind({ port, address: '127.0.0.1', exclusive: true }, () => socket.close(() => resolve(true)));
  });
}
