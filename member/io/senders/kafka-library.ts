/**
 * kafkajs 2.2.4, with its faults corrected. It is no longer maintained, but Confluent's client is a native module, and
 * Platformatic's has not been tried against our brokers.
 */
import type { KafkaConfig } from 'kafkajs';
import RequestQueue from 'kafkajs/src/network/requestQueue/index.js';
import socketFactory from 'kafkajs/src/network/socketFactory.js';

export { Kafka, logLevel, Partitioners } from 'kafkajs';

// With nothing to wait for, the library sets a timer in the past, again and again (tulios/kafkajs issue 1704).
const { scheduleCheckPendingRequests: schedule } = RequestQueue.prototype;
RequestQueue.prototype.scheduleCheckPendingRequests = function () {
  if (this.pending.length > 0) schedule.call(this);
};

const usualPort = 9092;

/**
 * Takes addresses as Kapacitor does. The library needs a port, and splits an address at its first colon. So the colons
 * of an IPv6 address are hidden from it until it connects.
 */
export function brokersAt(addresses: readonly string[]): Pick<KafkaConfig, 'brokers' | 'socketFactory'> {
  const connect = socketFactory();
  return {
    brokers: addresses
      .map((address) => address.replace(/^\[(.*)\]/, (_all, host: string) => host.replaceAll(':', '|')))
      .map((address) => (address.includes(':') ? address : `${address}:${usualPort}`)),
    socketFactory: (target) => connect({ ...target, host: target.host.replaceAll('|', ':') }),
  };
}
