/**
 * Reads UDP sockets in a thread of their own. The system's receive buffer holds only a few hundred packets on many
 * servers, and a program can't raise that limit. So a burst must be read at once, even while tasks keep the main thread
 * busy. One thread serves all sockets, and is started with the first.
 */
import { once } from 'node:events';
import { MessageChannel, Worker } from 'node:worker_threads';
import { err, ok, type Result } from '../../base/errors/result.ts';

export interface ReadingOptions {
  readonly type: 'udp4' | 'udp6';
  /** Undefined for all addresses. */
  readonly host: string | undefined;
  readonly port: number;
  /** This many packets can wait for the main thread, and more of them as long as they fit into `bufferBytes`. */
  readonly packets: number;
  /** The size that the system is asked to give its receive buffer. */
  readonly bufferBytes: number;
}

export interface ReadingEvents {
  readonly onDatagram: (datagram: Buffer) => void;
  /** `buffer` means that the system has refused the size. */
  readonly onTrouble: (kind: 'buffer' | 'socket', message: string) => void;
}

export interface DatagramReader {
  readonly port: number;
  /** How many packets have found no room to wait. Those that the system has dropped are not among them. */
  dropped(): number;
  readonly close: () => Promise<void>;
}

type Bound = { readonly port: number } | { readonly message: string; readonly code: string };
type FromThread = Uint8Array | { readonly trouble: 'buffer' | 'socket'; readonly message: string };

/** The places of the counters that both threads share. */
const [waitingPackets, waitingBytes, droppedPackets] = [0, 1, 2];
/** What a waiting packet needs beside its data. */
const packetOverheadBytes = 256;

const threadSource = `
const { createSocket } = require('node:dgram');
require('node:worker_threads').parentPort.on('message', ({ channel, counts, type, host, port, packets, bufferBytes }) => {
  const socket = createSocket(type);
  socket.on('close', () => channel.close());
  channel.once('message', () => socket.close());

  socket.on('message', (datagram) => {
    const isFull = Atomics.load(counts, ${waitingPackets}) >= packets && Atomics.load(counts, ${waitingBytes}) >= bufferBytes;
    if (isFull) return Atomics.add(counts, ${droppedPackets}, 1);
    Atomics.add(counts, ${waitingPackets}, 1);
    Atomics.add(counts, ${waitingBytes}, datagram.length + ${packetOverheadBytes});
    channel.postMessage(datagram);
  });

  socket.once('error', ({ message, code }) => channel.postMessage({ message, code }));
  socket.bind(port, host, () => {
    socket.removeAllListeners('error').on('error', ({ message }) => channel.postMessage({ trouble: 'socket', message }));
    channel.postMessage({ port: socket.address().port });
    try {
      socket.setRecvBufferSize(bufferBytes);
    } catch ({ message }) {
      channel.postMessage({ trouble: 'buffer', message });
    }
  });
});
`;

let thread: Worker | undefined;

/** The error is that of `bind`. */
export function readDatagrams(options: ReadingOptions, events: ReadingEvents): Promise<Result<DatagramReader, Error>> {
  const { port1: channel, port2: threadEnd } = new MessageChannel();
  const counts = new Uint32Array(new SharedArrayBuffer(12));
  thread ??= new Worker(threadSource, { eval: true });
  thread.unref();
  thread.postMessage({ ...options, counts, channel: threadEnd }, [threadEnd]);

  const closed = once(channel, 'close');
  const close = async (): Promise<void> => {
    channel.postMessage('close');
    await closed;
  };
  const receive = (message: FromThread): void => {
    if ('trouble' in message) return events.onTrouble(message.trouble, message.message);

    Atomics.sub(counts, waitingPackets, 1);
    Atomics.sub(counts, waitingBytes, message.length + packetOverheadBytes);
    events.onDatagram(Buffer.from(message.buffer, message.byteOffset, message.length));
  };

  return new Promise((resolve) => {
    channel.once('message', (bound: Bound) => {
      if ('code' in bound) return resolve(close().then(() => err(Object.assign(new Error(bound.message), bound))));

      channel.on('message', receive);
      resolve(ok({ port: bound.port, dropped: () => Atomics.load(counts, droppedPackets), close }));
    });
  });
}
