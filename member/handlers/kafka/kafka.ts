/** `kafka`: sends a message to a Kafka topic. The message's key is the event's ID. */
import { timerMs } from '../../base/time/duration.ts';
import { bool, duration, int, list, needed, text, tlsClient } from '../../base/config/config-fields.ts';
import { repeating } from '../../base/config/config-section.ts';
import { err, ok } from '../../base/errors/result.ts';
import { eventJson, eventTemplateData } from '../event-json.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { compileTemplate, renderTemplate } from '../../template/template.ts';
import { alertService } from '../alert-service.ts';
import { tlsOf } from '../http-request.ts';
import { withTarget } from '../json-parts.ts';
import * as option from '../options.ts';
import { partitionHashes } from '../ports.ts';
import * as script from '../script.ts';
import { enabled, overridable } from '../section-fields.ts';
import { loginOf, saslFields } from './sasl.ts';

const usualTimeoutMs = 10_000;

export const kafka = alertService({
  kind: 'kafka',
  role: 'unknown',
  section: repeating(
    {
      ...enabled,
      id: text('A name of your choice. Scripts and handlers refer to it.', '', needed),
      brokers: list('The addresses of the brokers.', undefined, needed),
      timeout: duration('How long to wait for a broker. 0 means 10s.', '0s'),
      // The two `batch-` options have no effect. They are accepted so that old configuration files still work. Each
      // event is sent immediately, so that the handler knows whether it was delivered.
      'batch-size': int('Has no effect here. Each event is sent at once.'),
      'batch-timeout': duration('Has no effect here. Each event is sent at once.', '0s'),
      'use-ssl': bool('Connects with TLS.'),
      ...tlsClient,
      ...saslFields,
    },
    'id',
    { ...overridable, builtIn: { id: 'default' }, soleIsBuiltIn: true },
  ),
  address: ['brokers'],
  concurrency: 16,
  example: { brokers: ['kafka.example.com:9092'] },
  options: {
    cluster: option.text(),
    topic: option.text(),
    template: option.text(),
    disablePartitionById: option.flag(),
    partitionAlgorithm: option.text(),
  },
  needs: [{ what: 'Kafka topic', options: ['topic'] }],
  form: {
    title: 'Kafka',
    about: ({ topic }) => withTarget('Kafka', topic),
    labels: {
      cluster: { label: 'Cluster', help: 'The ID of a [[kafka]] section.' },
      topic: 'Kafka topic',
      template: { label: 'Message template', isRare: true },
      disablePartitionById: {
        label: 'Use the partitions in turn',
        help: 'Events of one alert may then be read out of order.',
        isRare: true,
      },
      partitionAlgorithm: {
        label: 'Partition hash',
        help: 'crc32 (the default), murmur2, murmur3 or fnv-1a.',
        isRare: true,
      },
    },
  },
  script: {
    name: 'kafka',
    goType: '*pipeline.KafkaHandler',
    help: {
      kafka: ['Sends the event to a Kafka topic.', ".kafka()\n    .cluster('default')\n    .kafkaTopic('alerts')"],
      cluster: ['The Kafka cluster, by its name in the configuration.', ".cluster('default')"],
      kafkaTopic: ['The topic in Kafka.', ".kafkaTopic('alerts')"],
      template: ['The text to send instead of the whole event as JSON.', ".template('{{ .ID }} {{ .Level }}')"],
      disablePartitionById: [
        'Uses the partitions in turn, instead of one for each alert ID.',
        '.disablePartitionById()',
      ],
      partitionHashAlgorithm: [
        'The hash of the alert ID that picks the partition: crc32 (the default), murmur2, murmur3 or fnv-1a.',
        ".partitionHashAlgorithm('murmur2')",
      ],
    },
    create: script.withoutArguments,
    properties: {
      cluster: script.text('cluster'),
      kafkaTopic: script.text('topic'),
      template: script.text('template'),
      disablePartitionById: script.switchOn('disablePartitionById'),
      partitionHashAlgorithm: script.text('partitionAlgorithm'),
    },
  },
  prepare: ({ cluster, topic, template, disablePartitionById, partitionAlgorithm }, { zone, inbox }, clusters) => {
    // The Kafka cluster must be configured, unless all alerts are redirected to a lab's inbox (`isHere` is null).
    if (inbox?.isHere !== null && !clusters.some(({ enabled: isOn, id }) => isOn && id === cluster))
      return err(`unknown cluster ${goQuote(cluster)}`);
    const partitionHash = disablePartitionById
      ? null
      : partitionHashes.find((name) => name === (partitionAlgorithm || 'crc32'));
    if (partitionHash === undefined)
      return err(
        `the partition algorithm must be one of ${partitionHashes.join(', ')}, not ${goQuote(partitionAlgorithm)}`,
      );
    const compiled = compileTemplate(template, { name: 'kafka alert template', html: false, zone });
    if (!compiled.ok) return err(`failed to parse template: ${compiled.error}`);
    return ok((event, current) => {
      const json = template === '' ? eventJson(event) : null;
      const rendered = json ?? renderTemplate(compiled.value, eventTemplateData(event));
      if (!rendered.ok) return err(`failed to prepare kafka message body: ${rendered.error}`);
      const value = json === null ? rendered.value : `${rendered.value}\n`;
      const element = current.find(({ enabled: isOn, id }) => isOn && id === cluster);
      if (element === undefined) return err(`unknown cluster ${goQuote(cluster)}`);
      const timeoutMs = timerMs(element.timeout) || usualTimeoutMs;
      const tls = element['use-ssl'] ? tlsOf(element) : null;
      const login = loginOf(element);
      if (!login.ok) return login;
      const server = { brokers: element.brokers, timeoutMs, tls, login: login.value, partitionHash };
      return ok({ port: 'kafka', server, message: { topic, key: event.id, value } });
    });
  },
  testOptions: () => ({ cluster: 'example', topic: 'test', key: 'key', message: 'test kafka message' }),
  testNames: { key: 'id', message: 'template' },
});
