/** The fake host's responses for remote clusters. */
import type { InfluxLogin } from '../../electron/contract/connections.ts';
import type { HostCalls, RequestName, RequestOutput } from '../../electron/contract/requests.ts';
import type { HostState } from '../../electron/contract/state.ts';

type ConnectionCalls = Pick<
  HostCalls,
  Extract<RequestName, `${'connection' | 'connections' | 'rollout' | 'work'}.${string}`>
>;

const cpuScript = `stream
    |from()
        .measurement('cpu')
    |alert()
        .crit(lambda: "idle" < 10)
        .topic('cpu-alerts')
`;

const version = (script: string) => ({ script, dbrps: [{ db: 'telegraf', rp: 'autogen' }], vars: {} });

const everywhere = (before: string, after: string) => ({
  diffs: [
    {
      members: ['kapacitor-1', 'kapacitor-2', 'kapacitor-3'],
      before,
      after,
      commands: [['define', 'cpu_high', '-file', 'cpu_high.json']],
    },
  ],
  risk: null,
  loadFile: null,
  fingerprint: '',
  needs: [],
});

const sampleChanges: RequestOutput<'rollout.compare'>['changes'] = [
  {
    kind: 'task',
    id: 'cpu_high',
    topic: null,
    state: 'changed',
    ...everywhere(cpuScript, cpuScript.replace('< 10', '< 5')),
    versions: { before: version(cpuScript), after: version(cpuScript.replace('< 10', '< 5')) },
    isAlsoChangedThere: false,
    checks: [
      { of: 'script', result: 'good', text: 'The script compiles.' },
      { of: 'database', result: 'good', text: 'The cluster already reads telegraf.autogen.' },
    ],
  },
  {
    kind: 'task',
    id: 'queue_depth',
    topic: null,
    state: 'new',
    ...everywhere('', cpuScript),
    versions: null,
    isAlsoChangedThere: false,
    checks: [
      { of: 'script', result: 'good', text: 'The script compiles.' },
      {
        of: 'database',
        result: 'unknown',
        text: 'queues.autogen may not exist in the cluster: no task there reads it, and its members receive no points for it.',
      },
    ],
  },
  {
    kind: 'task',
    id: 'payments_latency',
    topic: null,
    state: 'changed',
    ...everywhere(cpuScript, cpuScript.replace('.crit(', '.critical(')),
    versions: null,
    isAlsoChangedThere: false,
    checks: [
      {
        of: 'script',
        result: 'error',
        text: 'The script does not compile: line 5 char 10: no method or property "critical" on *pipeline.AlertNode',
      },
      { of: 'database', result: 'good', text: 'The cluster already reads telegraf.autogen.' },
    ],
  },
  {
    kind: 'handler',
    id: 'ops-chat',
    topic: 'cpu-alerts',
    state: 'changed',
    diffs: [
      {
        members: ['kapacitor-1', 'kapacitor-2'],
        before: 'kind: slack\nchannel: #ops',
        after: 'kind: slack\nchannel: #on-call',
        commands: [],
      },
      {
        members: ['kapacitor-3'],
        before: 'kind: slack\nchannel: #night',
        after: 'kind: slack\nchannel: #on-call',
        commands: [],
      },
    ],
    risk: null,
    loadFile: null,
    fingerprint: '',
    needs: [],
    versions: null,
    isAlsoChangedThere: true,
    checks: [
      {
        of: 'merge',
        result: 'error',
        text: 'The same part was also changed on kapacitor-3. Resolve the conflict there or in the lab.',
      },
    ],
  },
];

export function connectionAnswers(state: () => HostState): ConnectionCalls {
  let login: InfluxLogin | null = null;
  return {
    'connection.useInflux': async () => null,
    'connection.raised': async () => ({ events: [], next: null }),
    'connection.measurements': async () => [
      {
        db: 'telegraf',
        rp: 'autogen',
        name: 'cpu',
        fields: [{ name: 'usage_idle', type: 'float' }],
        tags: ['cpu', 'host'],
      },
    ],
    'connection.confirm': async () => null,
    'connection.probe': async () => null,
    'connection.readLog': async () => 'time-limit',
    'connection.load': async () => ({ samples: [], starts: [] }),
    'connection.stopLog': async () => null,
    'work.progress': async ({ of }) => (of.endsWith('.compare') ? 'kapacitor-1: Read 300 tasks' : null),
    'work.cancel': async () => null,
    'rollout.compare': async () => ({ changes: [...sampleChanges] }),
    'connections.influx': async () => 'http://influxdb.example.com:8086',
    'connections.influxLogin': async () => login,
    'connections.keepInfluxLogin': async (input) => {
      login = input.login;
      return { secretsIn: 'system' };
    },
    'connections.task': async ({ id }) => ({ task: id, ...version(cpuScript) }),
    'connections.account': async () => 'ops',
    'rollout.last': async () => null,
    'rollout.start': async () => null,
    'rollout.control': async () => null,
    'connections.probe': async ({ settings }) => ({
      clusterId: '5f21c0aa',
      state: state().connection ?? { settings, reach: [], lacks: [], rollout: null, tunnel: null },
    }),
    'connections.readAddresses': async ({ text }) =>
      (text.match(/\S+/g) ?? []).map((word) => {
        const { origin, username, password } = new URL(word);
        return { url: origin, user: username || null, password: password || null };
      }),
    'connections.contents': async () => ({
      items: [
        { kind: 'task', id: 'cpu_high', topic: null, detail: 'stream, telegraf', problem: null },
        { kind: 'task', id: 'payments_latency', topic: null, detail: 'stream, payments', problem: null },
        { kind: 'task', id: 'anomaly_score', topic: null, detail: '', problem: 'unknown node anomaly' },
        { kind: 'template', id: 'limit', topic: null, detail: 'stream', problem: null },
        { kind: 'handler', id: 'on-call', topic: 'payments', detail: 'pagerduty2', problem: null },
        { kind: 'handler', id: 'ops-chat', topic: 'cpu-alerts', detail: 'slack', problem: null },
        { kind: 'config', id: 'slack/ops', topic: null, detail: 'alert service', problem: null },
      ],
      secrets: ['handler ops-chat of topic cpu-alerts: token'],
      leftBehind: ['[influxdb/default]: it would connect the copy to the same servers'],
    }),
    'connections.copy': async ({ items }) => ({
      lab: 'triangle-wed',
      result: { items: items.map((item) => ({ ...item, outcome: 'copied', reason: null })), ms: 4_800 },
    }),
    'connections.save': async () => ({ secretsIn: 'system' }),
    'connections.remove': async () => null,
    'connections.export': async () => ({ text: '{}' }),
    'connections.read': async () => ({ connections: [] }),
  };
}
