/** Sends messages for the `tcp` and `sensu` handlers. Each message uses a new TCP connection: connect, write, close. */
import { connect } from 'node:net';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { SendFailure } from '../../handlers/ports.ts';
import { readAddress } from './address.ts';

const keptAnswerBytes = 64 * 1024;
/** A receiver that hangs up without reading resets the connection. One that keeps it open gets this much longer than a round trip. */
const resetWaitMs = 20;

export interface TcpMessage {
  readonly address: string;
  readonly text: string;
  readonly timeoutMs: number;
  /** If true, waits until the server has responded and closed the connection. If false, the response is ignored. */
  readonly isAnswered?: boolean;
}

/** Writes the text, and waits briefly for the receiver to close the connection. Resolves with the response or an error. */
export function sendTcp({
  address,
  text,
  timeoutMs,
  isAnswered = false,
}: TcpMessage): Promise<Result<string, SendFailure>> {
  const target = readAddress(address);
  if (!target.ok) return Promise.resolve(err({ kind: 'sender-refused', reason: target.error }));
  return new Promise((resolve) => {
    const socket = connect(target.value);
    const startMs = performance.now();
    let answer = '';
    let resetTimer: NodeJS.Timeout | undefined;
    const finish = (result: Result<string, SendFailure>): void => {
      clearTimeout(timer);
      clearTimeout(resetTimer);
      socket.destroy();
      resolve(result);
    };
    const fail = (reason: string, kind: SendFailure['kind'] = 'unavailable'): void => finish(err({ kind, reason }));
    // The timeout covers the whole exchange, because a server that never stops sending must not block the handler.
    const timer = setTimeout(
      () => fail(`dial tcp ${address}: i/o timeout`, socket.connecting ? 'unavailable' : 'timeout'),
      timeoutMs,
    );
    socket.setEncoding('utf8');
    socket.on('error', (error) => fail(`dial tcp ${address}: ${error.message}`));
    socket.on('connect', () => (isAnswered ? socket.write(text) : socket.end(text)));
    socket.on('data', (piece: string) => {
      if (answer.length < keptAnswerBytes) answer += piece.slice(0, keptAnswerBytes - answer.length);
    });
    if (isAnswered) socket.on('end', () => finish(ok(answer)));
    else
      socket.on('finish', () => {
        // Connecting has taken a round trip, unless packets were lost.
        const roundTripMs = Math.min(performance.now() - startMs, 1_000);
        resetTimer = setTimeout(() => setImmediate(finish, ok('')), roundTripMs + resetWaitMs);
      });
    socket.on('close', () =>
      socket.writableFinished ? finish(ok(answer)) : fail('connection closed before the text was sent'),
    );
  });
}
