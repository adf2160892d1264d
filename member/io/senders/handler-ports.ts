/** The real implementation of each port in `member/handlers/ports.ts`. */
import { errorText } from '../../base/errors/error-text.ts';
import { maskedLogins } from '../../base/secrets/find-secrets.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import {
  attemptTimeoutMs,
  type DeliveryAnswer,
  type HandlerPorts,
  type HttpAnswer,
  type HttpRequest,
  type SendFailure,
} from '../../handlers/ports.ts';
import { runCommand } from './command-runner.ts';
import { createFileAppender } from './file-appender.ts';
import type { HttpSender } from './http-sender.ts';
import { createKafkaSender } from './kafka-sender.ts';
import { SendTimeout } from './connection-pool.ts';
import { createMailSender } from './mail-sender.ts';
import { createMqttSender } from './mqtt-sender.ts';
import { readTls } from './read-tls.ts';
import { retryAfterMs } from './retry-after.ts';
import { sendTcp } from './tcp-sender.ts';
import { sendTrap } from './trap-sender.ts';

/** A program may do more than send a message, but one that hangs must not block its handler for good. */
const programLimitMs = 3_600_000;
const keptAnswerBytes = 64 * 1024;

export interface OpenHandlerPorts extends HandlerPorts {
  /** Closes all open connections. */
  close(): void;
}

export function createHandlerPorts(sender: HttpSender): OpenHandlerPorts {
  const http: HandlerPorts['http'] = (request, limitMs) => sendHttp(sender, request, limitMs);
  const [mail, mqtt, kafka] = [createMailSender(http), createMqttSender(), createKafkaSender()];
  const append = createFileAppender();
  return {
    http,
    async tcp({ address, body, isAnswered = false }, limitMs) {
      const answer = await sendTcp({ address, text: body, timeoutMs: limitMs ?? attemptTimeoutMs, isAnswered });
      return answer.ok ? ok({ text: answer.value }) : answer;
    },
    async append(request) {
      const appended = await append(request);
      return appended.ok ? appended : err({ kind: 'unavailable', reason: appended.error });
    },
    exec: (request, limitMs) => runCommand({ ...request, limitMs: limitMs ?? programLimitMs }),
    mail: (request, limitMs) => settled(mail.send(request, limitMs)),
    mqtt: (request, limitMs) => settled(mqtt.send(request, limitMs ?? attemptTimeoutMs)),
    kafka: (request, limitMs) => settled(kafka.send(request, limitMs ?? attemptTimeoutMs)),
    snmp: (request) => settled(sendTrap(request)),
    close() {
      mail.close();
      mqtt.close();
      kafka.close();
    },
  };
}

async function settled(sent: Promise<DeliveryAnswer>): Promise<Result<DeliveryAnswer, SendFailure>> {
  try {
    return ok(await sent);
  } catch (error) {
    return err({ kind: error instanceof SendTimeout ? 'timeout' : 'unavailable', reason: errorText(error) });
  }
}

async function sendHttp(
  sender: HttpSender,
  request: HttpRequest,
  limitMs: number | null,
): Promise<Result<HttpAnswer, SendFailure>> {
  const { method, url, headers, body, timeoutMs } = request;
  const tls = request.tls === undefined ? ok(undefined) : readTls(request.tls);
  if (!tls.ok) return err({ kind: 'sender-refused', reason: tls.error });
  const outcome = await sender.exchange({
    method,
    url,
    headers: Object.fromEntries(headers),
    body,
    isBodySecret: request.isBodySecret,
    timeoutMs: Math.min(timeoutMs ?? limitMs ?? attemptTimeoutMs, limitMs ?? Infinity),
    keptBodyBytes: keptAnswerBytes,
    tls: tls.value,
  });
  if (outcome.kind !== 'failed')
    return ok({ status: outcome.status, body: outcome.body, retryAfterMs: retryAfterMs(outcome.headers, Date.now()) });
  // Strip the query string from the error message, because it may contain a secret key.
  const shownUrl = maskedLogins(url);
  const reason = outcome.reason.replaceAll(shownUrl, shownUrl.replace(/\?.*/s, ''));
  return err({ kind: outcome.cause === 'invalid' ? 'sender-refused' : (outcome.cause ?? 'unavailable'), reason });
}
