/** Sends messages to Kafka clusters. The library is loaded when the first message is sent. */
import type { Producer, SASLOptions } from 'kafkajs';
import type { DeliveryAnswer, KafkaRequest } from '../../handlers/ports.ts';
import { ConnectionPool, type PooledSender } from './connection-pool.ts';
import { partitionerOf } from './kafka-partitions.ts';
import { tlsSettings } from './read-tls.ts';

const idleMs = 5 * 60_000;

interface Cluster {
  readonly producer: Producer;
  readonly connected: Promise<void>;
}

export function createKafkaSender(): PooledSender<KafkaRequest> {
  const connections = new ConnectionPool<KafkaRequest['server'], Cluster>(open, ({ producer }) => {
    // Ignore errors. Nothing awaits the disconnect, and an unreachable broker can't acknowledge it.
    producer.disconnect().catch(() => undefined);
  });
  return {
    async send({ server, message: { topic, key, value } }, limitMs) {
      try {
        return await connections.use(server, { limitMs, idleMs }, async ({ producer, connected }) => {
          await connected;
          return producer
            .send({ topic, messages: [{ key, value }], timeout: server.timeoutMs })
            .then(() => ({ refusal: null }), refusalOf);
        });
      } catch (error) {
        // A refused login is handled out here, so that the pool drops its connection.
        return refusalOf(error);
      }
    },
    close: () => connections.close(),
  };
}

async function open({ brokers, timeoutMs, tls, login, partitionHash }: KafkaRequest['server']): Promise<Cluster> {
  const { brokersAt, Kafka, logLevel, Partitioners } = await import('./kafka-library.ts');
  const kafka = new Kafka({
    clientId: 'kapacitor',
    ...brokersAt(brokers),
    ...(tls === null ? {} : { ssl: tlsSettings(tls) }),
    // The cast is safe, because all three mechanisms take the same settings.
    ...(login === null ? {} : { sasl: login as SASLOptions }),
    connectionTimeout: timeoutMs,
    requestTimeout: timeoutMs,
    // Turn off the library's logging. The handler already reports failures, and the library would log harmless events,
    // such as a new topic briefly having no leader.
    logLevel: logLevel.NOTHING,
    retry: { retries: 3, initialRetryTime: 100 },
  });
  const producer = kafka.producer({ createPartitioner: partitionerOf(partitionHash, Partitioners.DefaultPartitioner) });
  const connected = producer.connect();
  // Ignore the error here. The call that sends the first message handles it.
  connected.catch(() => undefined);
  return { producer, connected };
}

/**
 * Finds the broker's own error message. After a retry, the library may have wrapped it in other errors.
 * @throws the error, if it doesn't come from a broker.
 */
function refusalOf(error: unknown): DeliveryAnswer {
  for (let cause = error; cause instanceof Error; cause = cause.cause)
    if (cause.name === 'KafkaJSProtocolError' || cause.name === 'KafkaJSSASLAuthenticationError')
      return {
        refusal: cause.message,
        isTemporary: Reflect.get(cause, 'retriable') === true,
        isTooLarge: Reflect.get(cause, 'type') === 'MESSAGE_TOO_LARGE',
      };
  throw error;
}
