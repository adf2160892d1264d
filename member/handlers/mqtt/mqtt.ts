/** `mqtt`: sends the event's message to an MQTT broker. */
import { bool, secret, text, tlsClient } from '../../base/config/config-fields.ts';
import { repeating } from '../../base/config/config-section.ts';
import { err, ok } from '../../base/errors/result.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { alertService } from '../alert-service.ts';
import { fullMessage } from '../group/alert-lines.ts';
import { tlsOf } from '../http-request.ts';
import { withTarget } from '../json-parts.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import * as script from '../script.ts';
import { always, enabled, overridable, urlWhenEnabled } from '../section-fields.ts';

export const mqtt = alertService({
  kind: 'mqtt',
  role: 'unknown',
  section: repeating(
    {
      ...enabled,
      name: text('A name of your choice. Scripts and handlers refer to it.', '', always),
      default: bool('Alerts that do not specify a broker go to this one.'),
      url: text('The address of the broker, such as `tcp://broker:1883`.', '', urlWhenEnabled),
      ...tlsClient,
      'client-id': text('The name under which this member logs in. Empty gives each member its own.'),
      username: text('The user for the broker.'),
      password: secret('The password of that user.'),
    },
    'name',
    { ...overridable, builtIn: { name: 'default' }, soleIsBuiltIn: true },
  ),
  address: ['url'],
  concurrency: 16,
  example: { url: 'tcp://mqtt.example.com:1883' },
  options: {
    'broker-name': option.text(),
    topic: option.text(),
    qos: option.qualityOfService(),
    retained: option.flag(),
  },
  needs: [
    { what: 'broker', setting: 'url' },
    { what: 'MQTT topic', options: ['topic'] },
  ],
  form: {
    title: 'MQTT',
    about: ({ topic }) => withTarget('MQTT', topic),
    labels: {
      topic: 'MQTT topic',
      qos: 'Quality of service',
      retained: 'The broker keeps the last message',
      'broker-name': { label: 'Broker', help: 'Leave empty to use the default.', isRare: true },
    },
  },
  script: {
    name: 'mqtt',
    goType: '*pipeline.MQTTHandler',
    help: {
      mqtt: ['Sends the message to an MQTT broker.', ".mqtt('alerts/cpu')"],
      brokerName: ['The broker, by its name in the configuration.', ".brokerName('default')"],
      topic: ['The topic on the broker.', ".topic('alerts/cpu')"],
      qos: ['The quality of service: 0, 1 or 2. The default is 1, so the broker confirms each message.', '.qos(2)'],
      retained: ['Whether the broker keeps the message for later subscribers.', '.retained(TRUE)'],
    },
    create: script.withText('topic'),
    properties: {
      brokerName: script.text('broker-name'),
      topic: script.text('topic'),
      qos: { ...script.whole('qos'), keepsZero: true },
      retained: script.flag('retained'),
    },
  },
  prepare: (options, { zone }) =>
    withTemplates({ topic: options.topic }, zone, ({ topic }, event, brokers, { memberId }) => {
      if (topic === '') return err('missing MQTT topic');
      // A broker would close the connection, which looks like an outage.
      if (/[+#\0]/.test(topic))
        return err(`the MQTT topic ${goQuote(topic)} has a +, a # or a NUL, which no broker takes`);
      const { 'broker-name': broker, qos, retained: isRetained } = options;
      const element = broker === '' ? usualBroker(brokers) : brokers.find(({ name }) => name === broker);
      if (element?.enabled !== true) return err(`unknown MQTT broker ${goQuote(broker || (element?.name ?? ''))}`);
      const { url, username, password, name } = element;
      // A broker disconnects the older of two clients with one ID, and members usually share their configuration.
      const ownClientId = `${element['client-id'] || name}${memberId === null ? '' : `-${memberId.slice(0, 8)}`}`;
      const clientId = element['client-id'] || ownClientId;
      const server = { url, username, password, clientId, ownClientId, tls: tlsOf(element) };
      return ok({ port: 'mqtt', server, message: { topic, payload: fullMessage(event), qos, isRetained } });
    }),
  testOptions: (brokers) => ({
    'broker-name': usualBroker(brokers)?.name ?? '',
    topic: '',
    message: 'test MQTT message',
    qos: 'at-least-once',
    retained: false,
  }),
});

function usualBroker<B extends { readonly default: boolean }>(brokers: readonly B[]): B | undefined {
  return brokers.find((broker) => broker.default) ?? brokers[0];
}
