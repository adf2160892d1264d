/** Sends messages for the `tcp` and `sensu` handlers. Each message uses a new TCP connection: connect, write, close. */
import { connect } from 'node:net';
import { err, ok, type Result } from '../../base/result.ts';
import { readAddress } from './address.ts';

const keptAnswerBytes = 64 * 1024;

export interface TcpMessage {
  readonly address: string;
  readonly text: string;
  readonly timeoutMs: number;
  /** If true, waits until the server has responded and closed the connection. If false, the response is ignored. */
  readonly isAnswered?: boolean;
}

/** Writes the text and waits for the connection to close. Resolves with the response or an error. */
export function sendTcp({ address, text, timeoutMs, isAnswered = false }: TcpMessage): Promise<Result<string, string>> {
  const target = readAddress(address);
  if (!target.ok) return Promise.resolve(target);
  return new Promise((resolve) => {
    const socket = connect(target.value);
    let answer = '';
    const finish = (result: Result<string, string>): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(result);
    };
    // The timeout covers the whole exchange, because a server that never stops sending must not block the handler.
    const timer = setTimeout(() => finish(err(`dial tcp ${address}: i/o timeout`)), timeoutMs);
    socket.setEncoding('utf8');
    socket.on('error', (error) => finish(err(`dial tcp ${address}: ${error.message}`)));
    socket.on('connect', () => (isAnswered ? socket.write(text) : socket.end(text)));
    socket.on('data', (piece: string) => {
      if (answer.length < keptAnswerBytes) answer += piece.slice(0, keptAnswerBytes - answer.length);
    });
    if (isAnswered) socket.on('end', () => finish(ok(answer)));
    else socket.on('finish', () => finish(ok('')));
    socket.on('close', () => finish(err('connection closed before the text was sent')));
  });
}
