/** A working example of each kind of handler. The test of the manual renders an alert with each one. */
import TOML from '@iarna/toml';
import { stringify } from 'yaml';
import type { HandlerKind } from '../../member/handlers/handler-kind.ts';
import type { JsonObject } from '../../member/handlers/json-parts.ts';

interface Example {
  /** What the kind's section needs besides the service's own `example`. */
  readonly config?: JsonObject;
  /** The options of the topic handler. */
  readonly options?: JsonObject;
}

const examples: Readonly<Record<string, Example>> = {
  aggregate: { options: { topic: 'cpu-digest', interval: 300_000_000_000 } },
  alerta: { config: { token: 'YOUR-KEY' }, options: { resource: '{{ index .Tags "host" }}' } },
  bigpanda: { config: { token: 'YOUR-TOKEN', 'app-key': 'YOUR-KEY' }, options: { host: '{{ index .Tags "host" }}' } },
  discord: { config: { default: true } },
  exec: { options: { prog: '/usr/local/bin/notify', args: ['--urgent'] } },
  group: { options: { by: ['rack'], topic: 'racks', wait: '30s', interval: '5m', 'ok-wait': '30s', remind: '1h' } },
  hipchat: { config: { token: 'YOUR-TOKEN' } },
  kafka: { config: { id: 'default' }, options: { cluster: 'default', topic: 'alerts' } },
  log: { options: { path: '/tmp/alerts.log' } },
  mqtt: { config: { name: 'default', default: true }, options: { topic: 'alerts/cpu' } },
  opsgenie: { config: { 'api-key': 'YOUR-KEY' }, options: { 'teams-list': ['ops'] } },
  opsgenie2: { config: { 'api-key': 'YOUR-KEY' }, options: { 'teams-list': ['ops'] } },
  pagerduty: { config: { 'service-key': 'YOUR-KEY' } },
  pagerduty2: { config: { 'routing-key': 'YOUR-KEY' } },
  post: { options: { url: 'http://localhost:8080/alerts' } },
  publish: { options: { topics: ['all-alerts'] } },
  pushover: { config: { token: 'YOUR-TOKEN', 'user-key': 'YOUR-KEY' } },
  servicenow: {
    config: { username: 'kapacitor', password: 'YOUR-PASSWORD' },
    options: { node: '{{ index .Tags "host" }}' },
  },
  slack: { config: { default: true, channel: '#alerts' }, options: { channel: '#ops' } },
  smtp: { options: { to: ['ops@example.com'] } },
  snmptrap: {
    options: {
      'trap-oid': '1.3.6.1.2.1.1',
      'data-list': [{ oid: '1.3.6.1.2.1.1.7', type: 's', value: '{{ .Message }}' }],
    },
  },
  tcp: { options: { address: 'localhost:5000' } },
  victorops: { config: { 'api-key': 'YOUR-KEY', 'routing-key': 'ops' } },
  zenoss: {
    config: { username: 'kapacitor', password: 'YOUR-PASSWORD' },
    options: { device: '{{ index .Tags "host" }}' },
  },
};

const alertScript = `stream
    |from()
        .measurement('cpu')
        .where(lambda: "cpu" == 'cpu-total')
        .groupBy('host')
    |alert()
        .crit(lambda: "usage_idle" < 10.0)`;

export interface ExampleFiles {
  /** The lines for kapacitor.conf. Null if the handler works without any. */
  readonly config: string | null;
  /** The file for `kapacitor define-topic-handler`. */
  readonly handler: string;
  /** A whole script with an inline handler. Null if the kind is not available in scripts. */
  readonly script: string | null;
}

export function exampleFiles({ kind, service, script }: HandlerKind): ExampleFiles {
  const { config, options } = examples[kind] ?? {};
  const values = { enabled: true, ...service?.example, ...config } as TOML.JsonMap;
  const needsConfig = service !== undefined && 'enabled' in service.section.fields;
  const call = script?.help[script.name]?.[1].replaceAll(/^ */gm, ' '.repeat(8));
  return {
    config: needsConfig ? TOML.stringify({ [service.name]: service.section.repeats ? [values] : values }) : null,
    handler: stringify({ topic: 'cpu-alerts', id: kind, kind, options }),
    script: call === undefined ? null : `${alertScript}\n${call}`,
  };
}
