/** The real implementation of each port in `member/handlers/ports.ts`. */
import { errorText } from '../../base/error-text.ts';
import { hidePasswords } from '../../base/hide-passwords.ts';
import { err, ok, type Result } from '../../base/result.ts';
import type { DeliveryAnswer, HandlerPorts, HttpAnswer, HttpRequest } from '../../handlers/ports.ts';
import { runCommand } from './command-runner.ts';
import { createFileAppender } from './file-appender.ts';
import type { HttpSender } from './http-sender.ts';
import { createKafkaSender } from './kafka-sender.ts';
import { createMailSender } from './mail-sender.ts';
import { createMqttSender } from './mqtt-sender.ts';
import { readTls } from './read-tls.ts';
import { sendTcp } from './tcp-sender.ts';
import { sendTrap } from './trap-sender.ts';

/** The default timeout, so that a hung receiver can't block its handler forever. Kapacitor 1.5.4 has no timeout. */
const usualLimitMs = 30_000;
const keptAnswerBytes = 64 * 1024;

export interface OpenHandlerPorts extends HandlerPorts {
  /** Closes all open connections. */
  close(): void;
}

export function createHandlerPorts(sender: HttpSender): OpenHandlerPorts {
  const [mail, mqtt, kafka] = [createMailSender(), createMqttSender(), createKafkaSender()];
  return {
    http: (request, limitMs) => sendHttp(sender, request, limitMs),
    async tcp({ address, body, isAnswered = false }, limitMs) {
      const answer = await sendTcp({ address, text: body, timeoutMs: limitMs ?? usualLimitMs, isAnswered });
      return answer.ok ? ok({ text: answer.value }) : answer;
    },
    append: createFileAppender(),
    exec: (request, limitMs) => runCommand({ ...request, limitMs }),
    mail: (request, limitMs) => settled(mail.send(request, limitMs ?? usualLimitMs)),
    mqtt: (request, limitMs) => settled(mqtt.send(request, limitMs ?? usualLimitMs)),
    kafka: (request, limitMs) => settled(kafka.send(request, limitMs ?? usualLimitMs)),
    snmp: (request) => settled(sendTrap(request)),
    close() {
      mail.close();
      mqtt.close();
      kafka.close();
    },
  };
}

async function settled(sent: Promise<DeliveryAnswer>): Promise<Result<DeliveryAnswer, string>> {
  try {
    return ok(await sent);
  } catch (error) {
    return err(errorText(error));
  }
}

async function sendHttp(
  sender: HttpSender,
  request: HttpRequest,
  limitMs: number | null,
): Promise<Result<HttpAnswer, string>> {
  const { method, url, headers, body, timeoutMs } = request;
  const tls = request.tls === undefined ? ok(undefined) : readTls(request.tls);
  if (!tls.ok) return tls;
  const outcome = await sender.exchange({
    method,
    url,
    headers: Object.fromEntries(headers),
    body,
    timeoutMs: Math.min(timeoutMs ?? Infinity, limitMs ?? usualLimitMs),
    keptBodyBytes: keptAnswerBytes,
    tls: tls.value,
  });
  if (outcome.kind !== 'failed') return ok({ status: outcome.status, body: outcome.body });
  // Strip the query string from the error message, because it may contain a secret key.
  const shownUrl = hidePasswords(url);
  return err(outcome.reason.replaceAll(shownUrl, shownUrl.replace(/\?.*$/s, '')));
}
