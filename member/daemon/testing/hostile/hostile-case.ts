/** Generates requests that a hostile user could send to a member. The same seed gives the same requests. */
import { caseSeed, Draw } from '../../../pipeline/testing/fuzz/draw.ts';
import { hostileBatchScript, hostileScript } from './hostile-scripts.ts';
import { hostileInt, hostileLambda, hostileString, hostileTemplate } from './hostile-texts.ts';

export interface HostileRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Relative to `/kapacitor/v1`. */
  readonly path: string;
  readonly body?: string;
}

export type HostileCase = readonly HostileRequest[];

export function randomHostileCase(seed: number, index: number): HostileCase {
  const draw = new Draw(caseSeed(seed, index));
  const kinds = [scriptCase, scriptCase, scriptCase, templateCase, handlerCase, bodyCase, batchCase, replayCase];
  return draw.pick(kinds)(draw);
}

/** Builds a request that defines a task. The task reads points from database `d`. */
export function taskOf(script: string, type: 'stream' | 'batch' = 'stream'): HostileRequest {
  const body = { id: 'h', type, dbrps: [{ db: 'd', rp: 'r' }], script, status: 'enabled' };
  return { method: 'POST', path: '/tasks', body: JSON.stringify(body) };
}

/**
 * Builds a write request with only a few groups and timestamps. This gives nodes such as `join` and `combine` many
 * matching points.
 */
export function pointsOf(count: number): HostileRequest {
  const lines = Array.from(
    { length: count },
    (_, i) => `m,host=h${i % 3},serial=${i} v=${i}.5,n=${i}i,s="xyz",b=true ${1_600_000_000 + Math.floor(i / 20)}`,
  );
  return { method: 'POST', path: '/write?db=d&rp=r&precision=s', body: lines.join('\n') };
}

const views: HostileCase = [
  { method: 'GET', path: '/tasks/h' },
  { method: 'GET', path: '/tasks/h/o' },
];

function scriptCase(draw: Draw): HostileCase {
  return [taskOf(hostileScript(draw)), pointsOf(draw.pick([1, 60, 1000])), pointsOf(60), ...views];
}

function batchCase(draw: Draw): HostileCase {
  return [taskOf(hostileBatchScript(draw), 'batch'), ...views];
}

function templateCase(draw: Draw): HostileCase {
  const template = JSON.stringify(hostileTemplate(draw)).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", '');
  const where = draw.pick(['message', 'id', 'details']);
  const script = `stream|from().measurement('m').groupBy('host')|alert().crit(lambda: TRUE).${where}('${template}').log('/dev/null')`;
  return [taskOf(script), pointsOf(60), ...views];
}

/** Records points and replays them through a separate copy of the task. */
function replayCase(draw: Draw): HostileCase {
  const id = draw.chance(0.8) ? 'h' : draw.pick(['x'.repeat(300), 'x'.repeat(100_000), '..', '\u0000']);
  const replay = { id, task: 'h', recording: id, clock: draw.pick(['fast', 'real']), 'recording-time': true };
  return [
    taskOf(hostileScript(draw)),
    {
      method: 'POST',
      path: '/recordings/stream',
      body: JSON.stringify({ id, task: 'h', stop: '2020-09-13T12:26:41Z' }),
    },
    pointsOf(60),
    { method: 'GET', path: '/recordings/h' },
    { method: 'POST', path: '/replays', body: JSON.stringify(replay) },
    { method: 'GET', path: '/replays/h' },
    ...views,
    { method: 'DELETE', path: '/replays/h' },
    { method: 'DELETE', path: '/recordings/h' },
  ];
}

/** Generates topic handlers, whose options can also contain templates and lambdas. */
function handlerCase(draw: Draw): HostileCase {
  const [kind, options] = draw.pick<readonly [string, object]>([
    ['log', { path: '/dev/null' }],
    ['aggregate', { interval: Number(hostileInt(draw)), topic: 'h2', message: hostileTemplate(draw) }],
    [
      'group',
      { by: ['host'], wait: 0, interval: Number(hostileInt(draw)), topic: 'h3', message: hostileTemplate(draw) },
    ],
    ['publish', { topics: ['h', 'h2'] }],
    ['post', { url: 'http://127.0.0.1:1/', headers: { [hostileString(draw)]: hostileString(draw) } }],
    ['post', { endpoint: hostileString(draw) }],
    ['tcp', { address: draw.pick(['127.0.0.1:1', '127.0.0.1:99999999', hostileString(draw)]) }],
    ['exec', { prog: draw.pick(['/bin/true', '/nothing', '\u0000', '']), args: [hostileString(draw)] }],
    ['slack', { channel: hostileString(draw) }],
  ]);
  const match = draw.chance(0.4) ? { match: hostileLambda(draw) } : {};
  const script = "stream|from().measurement('m').groupBy('serial')|alert().crit(lambda: TRUE).topic('h')";
  return [
    { method: 'POST', path: '/alerts/topics/h/handlers', body: JSON.stringify({ id: 'h', kind, options, ...match }) },
    taskOf(script),
    pointsOf(60),
    ...views,
    { method: 'DELETE', path: '/alerts/topics/h/handlers/h' },
    { method: 'DELETE', path: '/alerts/topics/h' },
  ];
}

const places = [
  ['POST', '/tasks'],
  ['PATCH', '/tasks/h'],
  ['PUT', '/cluster/tasks/h'],
  ['POST', '/cluster/task-versions/h'],
  ['PUT', '/cluster/carried-alerts'],
  ['POST', '/templates'],
  ['POST', '/alerts/topics/h/handlers'],
  ['PATCH', '/alerts/topics/h/handlers/h'],
  ['POST', '/alerts/silences'],
  ['POST', '/alerts/acknowledgements'],
  ['POST', '/config/influxdb/default'],
  ['POST', '/config/slack'],
  ['POST', '/recordings/stream'],
  ['POST', '/recordings/batch'],
  ['POST', '/recordings/query'],
  ['POST', '/replays'],
  ['POST', '/replays/batch'],
  ['POST', '/replays/query'],
  ['POST', '/service-tests/httppost'],
  ['POST', '/service-tests/slack'],
  ['POST', '/service-tests/alerta'],
  ['POST', '/loglevel'],
  ['POST', '/users'],
  ['POST', '/write?db=d&rp=r'],
  ['POST', '/cluster/members'],
] as const;

function bodyCase(draw: Draw): HostileCase {
  const depth = draw.pick([10, 5000, 200_000]);
  const script = "var x = 1\nstream|from().measurement('m')|httpOut('o')";
  const value = (): unknown =>
    draw.pick<() => unknown>([
      () => Number(hostileInt(draw)),
      () => hostileString(draw),
      () => null,
      () => [],
      () => ({ __proto__: 1, constructor: { prototype: 1 } }),
      () => ({ type: draw.pick(['lambda', 'string', 'list', 'regex', 'duration']), value: hostileLambda(draw) }),
      () => true,
    ])();
  const [method, path] = draw.pick(places);
  const body = draw.pick<() => string>([
    () => '['.repeat(depth) + ']'.repeat(depth),
    () => '{"a":'.repeat(depth) + '1' + '}'.repeat(depth),
    () => `{"id":"h","vars":${'{"value":'.repeat(depth)}1${'}'.repeat(depth)}}`,
    () => JSON.stringify({ id: value(), script: value(), dbrps: value(), vars: value(), type: value() }),
    () => JSON.stringify({ vars: { x: { type: draw.pick(['int', 'list', 'lambda', 'regex']), value: value() } } }),
    () => JSON.stringify({ set: { url: value(), enabled: value(), urls: value() }, delete: value(), add: value() }),
    () =>
      JSON.stringify({ task: 'h', recording: value(), start: value(), stop: value(), query: value(), clock: value() }),
    () => JSON.stringify({ id: 'h', kind: 'post', options: value(), match: hostileLambda(draw) }),
    () =>
      JSON.stringify([
        { op: draw.pick(['add', 'copy', 'move', 'test']), path: '/options/a', from: '/options', value: value() },
      ]),
    () => `m ${Array.from({ length: 5000 }, (_, i) => `f${i}=${i}`).join(',')}`,
    () => hostileString(draw),
  ])();
  return [taskOf(script), { method, path, body }, ...views];
}
