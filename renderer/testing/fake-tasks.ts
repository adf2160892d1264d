/** Tasks for tests and screenshots. Three members have the lab's sample tasks, with a few differences. */
import type { ListedTask, ListedTemplate } from '../shared/api/tasks.ts';
import { FakeApiError, type FakeAnswers, type FakeRequest } from './fake-api.ts';

const cpuHigh = `// CPU alert for every host, deduplicated by the cluster
var warn = 20.0
var crit = 10.0

var idle = stream
    |from()
        .database('telegraf')
        .retentionPolicy('autogen')
        .measurement('cpu')
        .where(lambda: "cpu" == 'cpu-total')
        .groupBy('host')
    |window()
        .period(10s)
        .every(5s)
    |mean('usage_idle')
        .as('idle')

idle
    |alert()
        .id('{{ .TaskName }}:{{ index .Tags "host" }}')
        .message('{{ .ID }} is {{ .Level }}')
        .warn(lambda: "idle" < warn)
        .crit(lambda: "idle" < crit)
        .stateChangesOnly()
        .topic('cpu-alerts')

idle
    |httpOut('cpu')
`;

const deadmanHosts = `stream
    |from()
        .measurement('cpu')
        .groupBy('host')
    |deadman(0.0, 30s)
        .topic('silent-hosts')
`;

const diskForecast = `batch
    |query('SELECT mean(used_percent) FROM "telegraf"."autogen"."disk"')
        .period(1h)
        .every(5m)
        .groupBy('host')
    |alert()
        .crit(lambda: "mean" > 90)
        .topic('disks')
`;

const hostThreshold: ListedTemplate = {
  id: 'host_threshold',
  type: 'stream',
  script: `// Measurement to watch
var measurement string
// Field to average
var field string
// WARNING below this
var warn = 20.0

stream
    |from()
        .measurement(measurement)
        .groupBy('host')
    |window()
        .period(10s)
        .every(10s)
    |mean(field)
        .as('value')
    |alert()
        .warn(lambda: "value" < warn)
        .topic('cpu-alerts')
`,
  error: '',
  vars: {
    measurement: { type: 'string', value: null, description: 'Measurement to watch' },
    field: { type: 'string', value: null, description: 'Field to average' },
    warn: { type: 'float', value: 20, description: 'WARNING below this' },
  },
};

export function aTask(id: string, part: Partial<ListedTask> = {}): ListedTask {
  const status = part.status ?? 'enabled';
  return {
    id,
    type: 'stream',
    dbrps: [{ db: 'telegraf', rp: 'autogen' }],
    script: cpuHigh,
    status,
    executing: status === 'enabled',
    error: '',
    vars: {},
    ...part,
  };
}

const nodeStats = {
  stream0: { avg_exec_time_ns: 0, errors: 0, working_cardinality: 0, collected: 54_180, emitted: 54_180 },
  from1: { avg_exec_time_ns: 3_100, errors: 0, working_cardinality: 0, collected: 54_180, emitted: 10_836 },
  window2: { avg_exec_time_ns: 9_200, errors: 0, working_cardinality: 6, collected: 10_836, emitted: 2_166 },
  mean3: { avg_exec_time_ns: 6_000, errors: 0, working_cardinality: 6, collected: 2_166, emitted: 2_166 },
  alert4: {
    avg_exec_time_ns: 14_300,
    errors: 0,
    working_cardinality: 6,
    collected: 2_166,
    emitted: 12,
    alerts_triggered: 12,
    oks_triggered: 6,
    infos_triggered: 0,
    warns_triggered: 3,
    crits_triggered: 3,
    alerts_inhibited: 0,
  },
  http_out5: { avg_exec_time_ns: 4_000, errors: 0, working_cardinality: 6, collected: 2_166, emitted: 0 },
};

const dot = `digraph cpu_high {
graph [throughput="30.00 points/s"];

stream0 [avg_exec_time_ns="0s" errors="0" working_cardinality="0" ];
stream0 -> from1 [processed="54180"];

from1 [avg_exec_time_ns="3.1µs" errors="0" working_cardinality="0" ];
from1 -> window2 [processed="10836"];

window2 [avg_exec_time_ns="9.2µs" errors="0" working_cardinality="6" ];
window2 -> mean3 [processed="2166"];

mean3 [avg_exec_time_ns="6µs" errors="0" working_cardinality="6" ];
mean3 -> http_out5 [processed="2166"];
mean3 -> alert4 [processed="2166"];

alert4 [alerts_inhibited="0" alerts_triggered="12" avg_exec_time_ns="14.3µs" errors="0" working_cardinality="6" ];

http_out5 [avg_exec_time_ns="4µs" errors="0" working_cardinality="6" ];
}`;

type Store = Map<string, Map<string, ListedTask>>;

/**
 * Handles `GET /tasks` and all changes made on the Tasks screen. Each call to this function creates a separate set of
 * tasks.
 */
export function fakeTasks(members = ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']): FakeAnswers {
  const store: Store = new Map(
    members.map((member, index) => {
      const tasks = [
        aTask('cpu_high'),
        aTask('cpu_inline', { script: cpuHigh.replace(".topic('cpu-alerts')", ".post('http://127.0.0.1:19080')") }),
        aTask('deadman_hosts', { script: index === 2 ? deadmanHosts.replace('30s', '5m') : deadmanHosts }),
        ...(index === 0 ? [aTask('disk_forecast', { type: 'batch', script: diskForecast, status: 'disabled' })] : []),
      ];
      return [member, new Map(tasks.map((task) => [task.id, task]))];
    }),
  );
  const of = ({ member }: FakeRequest): Map<string, ListedTask> => store.get(member) ?? new Map();
  const detail = (task: ListedTask): unknown => ({
    ...task,
    'template-id': '',
    dot: task.executing ? dot : 'digraph cpu_high {\nstream0 -> from1;\n}',
    stats: task.executing ? { 'task-stats': { throughput: 30 }, 'node-stats': nodeStats } : null,
  });
  // The page reads a script again only if its time of modification has changed.
  let edits = 0;
  const nextModified = (): string => new Date(Date.UTC(2026, 0, 1) + ++edits).toISOString();
  // All members have the same templates.
  const templates = new Map<string, ListedTemplate & { modified?: string }>([[hostThreshold.id, hostThreshold]]);
  const changeTemplate = ({ id = '', ...part }: Partial<ListedTemplate>): void =>
    void templates.set(id, { ...hostThreshold, ...templates.get(id), ...part, id, modified: nextModified() });
  const changeTask = (request: FakeRequest) => {
    const task = { ...known(of(request), request), ...(request.json as Partial<ListedTask>) };
    const next = { ...task, executing: task.status === 'enabled', modified: nextModified() };
    if (task.id !== idOf(request)) of(request).delete(idOf(request));
    of(request).set(task.id, next);
    return detail(next);
  };
  return {
    'GET /tasks': (request) => ({
      tasks: Array.from(of(request).values(), (task) =>
        request.query.get('fields') === 'stats'
          ? detail(task)
          : { ...task, health: [{ state: 'ready', cause: 'ready', text: '' }] },
      ),
    }),
    'GET /templates': () => ({ templates: [...templates.values()] }),
    'POST /templates': ({ json }) => changeTemplate(json as Partial<ListedTemplate>),
    'PATCH /templates/*': ({ path, json }) =>
      changeTemplate({ id: path.split('/').at(-1) ?? '', ...(json as Partial<ListedTemplate>) }),
    'DELETE /templates/*': ({ path }) => void templates.delete(path.split('/').at(-1) ?? ''),
    'GET /tasks/*': (request) => detail(known(of(request), request)),
    'POST /tasks': (request) => {
      const task = aTask('', request.json as Partial<ListedTask>);
      of(request).set(task.id, task);
      return detail(task);
    },
    'PATCH /tasks/*': changeTask,
    'GET /cluster/tasks/*': (request) => detail(known(of(request), request)),
    'PUT /cluster/tasks/*': changeTask,
    'DELETE /tasks/*': (request) => void of(request).delete(idOf(request)),
  };
}

function idOf({ path }: FakeRequest): string {
  return decodeURIComponent(path.split('/').at(-1) ?? '');
}

function known(tasks: ReadonlyMap<string, ListedTask>, request: FakeRequest): ListedTask {
  const task = tasks.get(idOf(request));
  if (task === undefined) throw new FakeApiError(404, 'no task exists');
  return task;
}
