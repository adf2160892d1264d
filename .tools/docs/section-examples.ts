/** A short, working block for each section of kapacitor.conf. The test of the manual loads each one. */
import TOML from '@iarna/toml';
import { present } from '../../member/base/errors/assert.ts';
import type { Fields } from '../../member/base/config/config-fields.ts';
import type { Section } from '../../member/base/config/config-section.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import { exampleFiles } from './handler-examples.ts';

export const topExample = 'hostname = "kapacitor-1"\ndata_dir = "/var/lib/kapacitor"';

/** The sections of alert services take the examples of their handlers. */
const examples: Readonly<Record<string, TOML.JsonMap>> = {
  http: { 'bind-address': '127.0.0.1:9092' },
  tls: { 'min-version': '1.2' },
  'config-override': { enabled: false },
  logging: { file: 'STDERR', level: 'INFO' },
  load: { enabled: true, dir: '/etc/kapacitor/load' },
  replay: { dir: '/var/lib/kapacitor/replay' },
  task: { 'snapshot-interval': '30s' },
  storage: { boltdb: '/var/lib/kapacitor/kapacitor.db' },
  deadman: { message: '{{ .ID }} is {{ if eq .Level "OK" }}back{{ else }}silent{{ end }}' },
  alert: { redundancy: 2, 'delay-per-member': '5s' },
  cluster: { 'bind-address': ':9090', 'share-tasks': true },
  rpc: { 'join-secret': 'CHANGE ME', 'join-addresses': ['kapacitor-1:9091', 'kapacitor-2:9091'] },
  enterprise: { 'license-key': '' },
  auth: { 'users-file': '/var/lib/kapacitor/users.json' },
  influxdb: { enabled: true, urls: ['http://influxdb:8086'], username: 'kapacitor', password: 'YOUR-PASSWORD' },
  stats: { 'stats-interval': '30s' },
  udf: { functions: { celsius: { prog: '/usr/bin/python3', args: ['/etc/kapacitor/celsius.py'], timeout: '10s' } } },
  udp: { enabled: true, 'bind-address': '127.0.0.1:9100', database: 'telegraf', 'retention-policy': 'autogen' },
  graphite: { enabled: true, 'bind-address': '127.0.0.1:2003', database: 'graphite', 'retention-policy': 'autogen' },
  httppost: { endpoint: 'tickets', url: 'https://tickets.example.com/alerts', headers: { 'X-Api-Key': 'YOUR-KEY' } },
  ec2: { enabled: true, id: 'prod', region: 'eu-west-1', 'access-key': 'YOUR-KEY-ID', 'secret-key': 'YOUR-KEY' },
  kubernetes: {
    enabled: true,
    id: 'prod',
    'api-servers': ['https://kubernetes.example.com:6443'],
    token: 'YOUR-TOKEN',
  },
  swarm: { enabled: true, id: 'prod', servers: ['http://swarm.example.com:2376'] },
};

export function sectionExample(name: string, { repeats }: Section<Fields>): string {
  const values = examples[name];
  if (values !== undefined) return TOML.stringify({ [name]: repeats ? [values] : values });

  const kind = handlerKinds.find(({ service }) => service?.name === name);
  return present(kind && exampleFiles(kind).config, `an example of the section ${name}`);
}
