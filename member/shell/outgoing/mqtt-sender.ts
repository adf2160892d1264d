/** Sends messages to MQTT brokers. The library is loaded when the first message is sent. */
import type { MqttClient } from 'mqtt';
import type { DeliveryAnswer, MqttRequest } from '../../handlers/ports.ts';
import { KeptConnections, type KeptSender } from './kept-connections.ts';
import { tlsSettings } from './read-tls.ts';

const dialLimitMs = 30_000;
const idleMs = 5 * 60_000;
const protocol311 = 4;
const serverUnavailable = 3;

interface Broker {
  readonly client: MqttClient;
  /** Resolves once the broker has accepted the client. */
  readonly accepted: Promise<DeliveryAnswer>;
  /** Rejects when the connection closes. */
  readonly lost: Promise<never>;
}

export function createMqttSender(): KeptSender<MqttRequest> {
  const connections = new KeptConnections<MqttRequest['server'], Broker>(open, ({ client }) => client.end(true));
  return {
    send: ({ server, message }, limitMs) =>
      connections.use(server, { limitMs, idleMs }, async ({ client, accepted, lost }) => {
        const login = await Promise.race([accepted, lost]);
        if (login.refusal !== null) return login;
        const { topic, payload, isRetained } = message;
        const qos = message.qos === 0 ? 0 : message.qos === 1 ? 1 : 2;
        await Promise.race([client.publishAsync(topic, payload, { qos, retain: isRetained }), lost]);
        return login;
      }),
    close: () => connections.close(),
  };
}

async function open(
  { url, clientId, username, password, tls }: MqttRequest['server'],
  gone: () => void,
): Promise<Broker> {
  const { connect } = await import('mqtt');
  const client = connect(url, {
    clientId,
    ...(username === '' ? {} : { username, password }),
    clean: true,
    protocolVersion: protocol311,
    connectTimeout: dialLimitMs,
    // Don't reconnect automatically, because the next message opens a new connection. Two connections with the same
    // client ID would keep kicking each other off.
    reconnectPeriod: 0,
    ...tlsSettings(tls),
  });
  let failure: Error | undefined;
  const accepted = new Promise<DeliveryAnswer>((resolve, reject) => {
    client.once('connect', () => resolve({ refusal: null }));
    client.on('error', (error) => {
      failure = error;
      // Broker errors have numeric codes, while network errors have string codes.
      const code: unknown = Reflect.get(error, 'code');
      if (typeof code === 'number') resolve({ refusal: error.message, isTemporary: code === serverUnavailable });
      else reject(error);
    });
  });
  const lost = new Promise<never>((_, reject) => {
    client.once('close', () => {
      gone();
      reject(failure ?? new Error('the broker has closed the connection'));
    });
  });
  // If a message is being sent, `send` handles these rejections. Otherwise they can be ignored.
  accepted.catch(() => undefined);
  lost.catch(() => undefined);
  return { client, accepted, lost };
}
