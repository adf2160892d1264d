import { connect, createServer } from 'node:net';
import { listening, type Listening } from './listening.ts';

export interface Gate extends Listening {
  /** Whether a request containing this text has been sent and the server has started responding. */
  hasAnswered(text: string): boolean;
}

/**
 * Proxies connections to a server, to detect when the server starts responding to a request (for example, a log
 * stream).
 */
export async function openGate(url: string): Promise<Gate> {
  const { hostname, port } = new URL(url);
  const answered: string[] = [];
  const gate = createServer((client) => {
    const server = connect(Number(port), hostname);
    let request = '';
    client.on('data', (chunk) => (request += chunk.toString('latin1')));
    server.on('data', () => answered.push(request));
    server.on('error', () => client.destroy()).on('close', () => client.destroy());
    client.on('close', () => server.destroy());
    client.pipe(server).pipe(client);
  });
  return { ...(await listening(gate)), hasAnswered: (text) => answered.some((request) => request.includes(text)) };
}
