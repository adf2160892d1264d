/** Sends messages to MQTT brokers. The library is loaded when the first message is sent. */
import type { MqttClient, MqttProtocol } from 'mqtt';
import { textHash } from '../../base/values/murmur3.ts';
import type { DeliveryAnswer, MqttRequest } from '../../handlers/ports.ts';
import { ConnectionPool, type PooledSender } from './connection-pool.ts';
import { tlsSettings } from './read-tls.ts';

const dialLimitMs = 30_000;
const idleMs = 5 * 60_000;
const takeoverMs = 60_000;
/** No broker's limit is lower. */
const smallBytes = 1_000;
const mostHangUps = 3;
const protocol311 = 4;
const serverUnavailable = 3;

/**
 * The schemes that Kapacitor takes, by their names in the library. Left to itself, it refuses a client certificate with
 * `ssl://`, and sends unencrypted if it doesn't know the scheme.
 */
const protocols = new Map<string, MqttProtocol>([
  ['tcp', 'tcp'],
  ['mqtt', 'mqtt'],
  ['ssl', 'mqtts'],
  ['tls', 'mqtts'],
  ['tcps', 'mqtts'],
  ['mqtts', 'mqtts'],
  ['mqtt+ssl', 'mqtts'],
  ['ws', 'ws'],
  ['wss', 'wss'],
]);

interface Broker {
  readonly client: MqttClient;
  /** Resolves once the broker has accepted the client. */
  readonly accepted: Promise<DeliveryAnswer>;
  /** Rejects when the connection closes. */
  readonly lost: Promise<never>;
  /** The messages that the broker has not acknowledged. */
  readonly unanswered: Set<Message>;
}

type Server = MqttRequest['server'];
type Message = MqttRequest['message'];

/**
 * Chooses the client ID. The configured one comes first, because the broker's permissions may depend on it. A broker
 * that drops it twice within a minute has most likely given it to another member, so this member switches to its own.
 * A drop after a single large message doesn't count, because that message may be the cause.
 */
class ClientIds {
  readonly #lastDropMs = new Map<string, number>();
  readonly #shared = new Set<string>();

  of(server: Server): string {
    return this.#shared.has(keyOf(server)) ? server.ownClientId : server.clientId;
  }

  dropped(server: Server): void {
    const key = keyOf(server);
    const nowMs = performance.now();
    if (nowMs - (this.#lastDropMs.get(key) ?? -Infinity) < takeoverMs) this.#shared.add(key);
    this.#lastDropMs.set(key, nowMs);
  }

  /** Returns true if the broker has not let in the member's own ID. The configured one is then used again. */
  notAccepted(server: Server): boolean {
    return this.#shared.delete(keyOf(server));
  }
}

function keyOf({ url, clientId }: Server): string {
  return `${url} ${clientId}`;
}

const messageKey = (url: string, { topic, payload }: Message): string => `${url} ${topic} ${textHash(payload)}`;

/** Whether the size of a message may have made the broker hang up. With several under way, any cause is as likely. */
function isOneLarge(unanswered: ReadonlySet<Message>): boolean {
  return unanswered.size === 1 && [...unanswered].every(({ payload }) => Buffer.byteLength(payload) > smallBytes);
}

/** A broker refuses a message over its limit by closing the connection. Retries would hold up the alert's later levels. */
class HangUps {
  readonly #counts = new Map<string, number>();

  /** Call this when the broker has hung up on this message alone. Returns true if it seems to do so every time. */
  isRefusal(url: string, message: Message): boolean {
    const key = messageKey(url, message);
    const count = (this.#counts.get(key) ?? 0) + 1;
    if (count < mostHangUps) this.#counts.set(key, count);
    else this.#counts.delete(key);
    return count >= mostHangUps;
  }

  /** The broker has taken this message, so it was down before. */
  forget(url: string, message: Message): void {
    this.#counts.delete(messageKey(url, message));
  }
}

export function createMqttSender(): PooledSender<MqttRequest> {
  const ids = new ClientIds();
  const hangUps = new HangUps();
  const connections = new ConnectionPool<Server, Broker>(
    (server, gone) => open(server, ids, gone),
    ({ client }) => client.end(true),
  );
  return {
    send: ({ server, message }, limitMs) =>
      connections.use(server, { limitMs, idleMs }, async ({ client, accepted, lost, unanswered }) => {
        const login = await Promise.race([accepted, lost]);
        if (login.refusal !== null) return login;
        const { topic, payload, isRetained } = message;
        const qos = message.qos === 0 ? 0 : message.qos === 1 ? 1 : 2;
        unanswered.add(message);
        try {
          await Promise.race([client.publishAsync(topic, payload, { qos, retain: isRetained }), lost]);
        } catch (error) {
          if (!isOneLarge(unanswered) || !hangUps.isRefusal(server.url, message)) throw error;
          return { refusal: 'the broker hangs up on this message, which may be too large', isTooLarge: true };
        }

        unanswered.delete(message);
        hangUps.forget(server.url, message);
        return login;
      }),
    close: () => connections.close(),
  };
}

async function open(server: Server, ids: ClientIds, gone: () => void): Promise<Broker> {
  const { url, username, password, tls } = server;
  const { connect } = await import('mqtt');
  const protocol = protocols.get(url.slice(0, url.indexOf(':')).toLowerCase());
  if (protocol === undefined) throw new Error("the broker's URL must begin with tcp://, ssl://, ws:// or wss://");
  const client = connect(url, {
    protocol,
    clientId: ids.of(server),
    ...(username === '' ? {} : { username, password }),
    clean: true,
    protocolVersion: protocol311,
    connectTimeout: dialLimitMs,
    // Don't reconnect automatically, because the next message opens a new connection. Two connections with the same
    // client ID would keep kicking each other off.
    reconnectPeriod: 0,
    ...(protocol === 'tcp' ? {} : tlsSettings(tls)),
  });
  let failure: Error | undefined;
  let wasAccepted = false;
  const unanswered = new Set<Message>();
  const accepted = new Promise<DeliveryAnswer>((resolve, reject) => {
    client.once('connect', () => {
      wasAccepted = true;
      resolve({ refusal: null });
    });
    client.on('error', (error) => {
      failure = error;
      // Broker errors have numeric codes, while network errors have string codes.
      const code: unknown = Reflect.get(error, 'code');
      if (typeof code !== 'number') return reject(error);
      gone();
      resolve({ refusal: error.message, isTemporary: ids.notAccepted(server) || code === serverUnavailable });
    });
  });
  const lost = new Promise<never>((_, reject) => {
    client.once('close', () => {
      if (!wasAccepted) ids.notAccepted(server);
      else if (!client.disconnecting && !isOneLarge(unanswered)) ids.dropped(server);
      gone();
      reject(failure ?? new Error('the broker has closed the connection'));
    });
  });
  // If a message is being sent, `send` handles these rejections. Otherwise they can be ignored.
  accepted.catch(() => undefined);
  lost.catch(() => undefined);
  return { client, accepted, lost, unanswered };
}
