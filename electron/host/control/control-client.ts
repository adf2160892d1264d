/**
 * Connects to a lab's supervisor through its control socket. Used by command-line programs, and by the app when it
 * shows a lab run by another process.
 */
import { createConnection, type Socket } from 'node:net';
import type { Answer, LabBridge } from '../../contract/bridge.ts';
import type { RequestName } from '../../contract/requests.ts';
import { wireBridge } from '../../contract/client/wire-bridge.ts';
import { type ControlFile, readControlFile } from './control-file.ts';
import { readLines } from './socket-lines.ts';
import type { WireConnection } from '../transport/wire-server.ts';

export interface ControlClient {
  readonly pid: number;
  readonly bridge: LabBridge;
  /** Makes a call by name. The name and input are checked only by the host. */
  ask(name: string, input: unknown): Promise<Answer<unknown>>;
  /** Makes a call that only the control socket offers, and that pages can't make (see ControlServer). */
  control(name: 'quit' | 'link' | 'scenario', input: unknown): Promise<Answer<unknown>>;
  /** Resolves when the supervisor disconnects. */
  readonly closed: Promise<void>;
  close(): void;
}

const connectLimitMs = 3_000;

/** Null if no process supervises the lab in this folder. */
export async function connectControl(dir: string): Promise<ControlClient | null> {
  const opened = await openSocket(dir);
  if (opened === null) return null;
  const { socket, pid } = opened;
  const wire = wireBridge((text) => socket.write(`${text}\n`));
  const closed = new Promise<void>((resolve) => {
    socket.on('close', () => {
      wire.closed();
      resolve();
    });
  });
  opened.onLine((line) => wire.receive(line));
  wire.opened();
  // The casts are needed because this connection also allows calls that pages can't make, which `RequestName` doesn't
  // list. The host validates them.
  const ask = (name: string, input: unknown): Promise<Answer<unknown>> =>
    wire.bridge.request(name as RequestName, input as never);
  return {
    pid,
    bridge: wire.bridge,
    ask,
    control: (name, input) => ask(`control.${name}`, input),
    closed,
    close: () => socket.end(),
  };
}

/** Whether the supervisor process that wrote the given control file is still running. */
export async function isSupervised(file: ControlFile): Promise<boolean> {
  const opened = await reach(file);
  opened?.socket.end();
  return opened !== null;
}

/** The pid of the process that supervises the lab in this folder, or null. */
export async function supervisorOf(dir: string): Promise<number | null> {
  const file = await readControlFile(dir);
  return file !== null && (file.pid === process.pid || (await isSupervised(file))) ? file.pid : null;
}

/** Attaches one of this process's pages to a lab run by another process. Null if no process supervises that lab. */
export async function attach(
  dir: string,
  send: (text: string) => void,
  hangUp: () => void,
): Promise<WireConnection | null> {
  const opened = await openSocket(dir);
  if (opened === null) return null;
  const { socket } = opened;
  opened.onLine(send);
  socket.on('close', hangUp);
  return {
    receive(text) {
      if (text.includes('\n')) return false;

      // The page is not at fault if the supervisor has just gone. `hangUp` follows, and tells it.
      if (socket.writable) socket.write(`${text}\n`);
      return true;
    },
    close: () => socket.end(),
  };
}

interface OpenSocket {
  readonly socket: Socket;
  readonly pid: number;
  onLine(listener: (line: string) => void): void;
}

async function openSocket(dir: string): Promise<OpenSocket | null> {
  const file = await readControlFile(dir);
  return file === null ? null : reach(file);
}

function reach(file: ControlFile): Promise<OpenSocket | null> {
  return new Promise((resolve) => {
    const socket = createConnection(file.address);
    const give = (opened: OpenSocket | null): void => {
      clearTimeout(timer);
      if (opened === null) socket.destroy();
      resolve(opened);
    };
    const timer = setTimeout(() => give(null), connectLimitMs);
    // If the supervisor that wrote the control file was killed, nobody is listening on the socket any more.
    socket.on('error', () => give(null));
    socket.on('close', () => give(null));
    socket.on('connect', () => socket.write(`${file.token}\n`));
    let listener: ((line: string) => void) | null = null;
    const early: string[] = [];
    readLines(socket, (line) => {
      if (listener !== null) listener(line);
      else if (line === 'ok')
        give({ socket, pid: file.pid, onLine: (next) => ((listener = next), early.splice(0).forEach(next)) });
      else early.push(line);
    });
  });
}
