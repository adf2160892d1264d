/** One rule, in every way to write it, and all that can happen to it. What must be found never depends on its shape or wiring. */
import type { HandlerSpec } from '../../member/alerts/model/event.ts';
import type { WarningCode } from '../../member/health/warnings/warnings.ts';

export const rule = 'rule';

const from = (filter: string): string => `stream|from().measurement('m')${filter}.groupBy('h')`;
const crit = (field: string): string => `|alert().crit(lambda: "${field}" > 0)`;

interface Shape {
  /** Up to its alert node, if it has one. */
  readonly head: (filter: string) => string;
  readonly tail?: string;
  readonly vars?: Readonly<Record<string, { readonly type: string; readonly value: unknown }>>;
  /** Why the simulator can't run it. Its routes are still checked. */
  readonly unsimulated?: string;
}

export const shapes = {
  plain: { head: (filter) => `${from(filter)}${crit('v')}` },
  window: { head: (filter) => `${from(filter)}|window().period(20s).every(10s).align()${crit('v')}` },
  batch: {
    head: () => `batch|query('SELECT v FROM db.rp.m').period(20s).every(10s).align().groupBy('h')${crit('v')}`,
  },
  flux: {
    head: () => `batch|queryFlux('from(bucket: "db")').every(10s).align()${crit('_value')}`,
    unsimulated: 'its InfluxDB answers no Flux',
  },
  deadman: { head: (filter) => `${from(filter)}|deadman(0.0, 30s)` },
  template: {
    head: (filter) => `${from(filter)}|alert().crit(level)`,
    vars: { level: { type: 'lambda', value: '"v" > 0' } },
  },
  udf: { head: (filter) => `${from(filter)}@smooth().size(3)${crit('v')}`, unsimulated: 'it starts no programs' },
  chronograf: {
    head: (filter) => `${from(filter)}|eval(lambda: "v").as('value')${crit('value')}.messageField('message')`,
    tail: `alerts|eval(lambda: float("value")).as('value').keep()|influxDBOut().database('history')`,
  },
} as const satisfies Record<string, Shape>;

/** It has no wiring, so only a failing write can happen to it. */
export const onlyWrites = `${from('')}|window().period(20s).every(10s).align()|sum('v')|influxDBOut().database('sums')`;

const handler = (topic: string, id: string, kind: string, options = {}, match = ''): HandlerSpec => ({
  topic,
  id,
  kind,
  options,
  match,
});

const pagerOf = (topic: string, match = ''): HandlerSpec => handler(topic, 'pager', 'pagerduty2', {}, match);
const linked = (kind: string, options: object) => ({
  handlers: [handler('infra', 'link', kind, options), pagerOf('pagers')],
});

interface Wired {
  readonly handlers?: readonly HandlerSpec[];
  readonly inScript?: string;
  readonly globals?: readonly string[];
}

/** How the rule reaches its pager. */
export const wirings = {
  topic: { handlers: [pagerOf('infra')] },
  match: { handlers: [pagerOf('infra', 'level() == CRITICAL OR level() == OK')] },
  publish: linked('publish', { topics: ['pagers'] }),
  aggregate: linked('aggregate', { id: 'all', topic: 'pagers', interval: 5e9 }),
  group: linked('group', { by: ['h'], topic: 'pagers', wait: 1e9, interval: 5e9 }),
  script: { inScript: '.pagerDuty2()' },
  shared: { inScript: '.pagerDuty2()' },
  global: { globals: ['pagerduty2'] },
} as const satisfies Record<string, Wired>;

/** Who else hears of it. */
export const companions = {
  none: '',
  log: ".log('/var/log/alerts')",
  chat: '.slack()',
  mail: ".email('ops@example.com')",
  webhook: ".post('http://localhost/hook')",
  'second topic': '',
} as const;

/** All that a cell defines. Its act changes some of this. */
export interface Setting {
  readonly shape: keyof typeof shapes;
  readonly wiring: keyof typeof wirings;
  readonly companion: keyof typeof companions;
  readonly topic: string;
  readonly handlers: readonly HandlerSpec[];
  readonly filter: string;
  readonly message: string;
  readonly isServiceOn: boolean;
  readonly field: string;
  readonly hasOddHost: boolean;
  readonly pagerFault: 'status-403' | 'status-429' | null;
  readonly areWritesRefused: boolean;
}

export function settingOf(
  shape: Setting['shape'],
  wiring: Setting['wiring'],
  companion: Setting['companion'],
): Setting {
  const { handlers = [] }: Wired = wirings[wiring];
  return {
    shape,
    wiring,
    companion,
    topic: handlers.length === 0 ? '' : 'infra',
    handlers: [...handlers, handler('chat', 'chat', 'slack')],
    filter: '',
    message: 'it is down',
    isServiceOn: true,
    field: 'v',
    hasOddHost: false,
    pagerFault: null,
    areWritesRefused: false,
  };
}

export function taskOf({ shape, wiring, companion, topic, filter, message }: Setting) {
  const { head, tail = '', vars }: Shape = shapes[shape];
  const { inScript = '' }: Wired = wirings[wiring];
  const outlets = `${topic && `.topic('${topic}')`}${inScript}${companions[companion]}`;
  const lines = [
    vars === undefined ? '' : 'var level lambda',
    `var alerts = ${head(filter)}.message('${message}').stateChangesOnly()${outlets}`,
    tail,
    companion === 'second topic' ? `${head(filter).replace(/\|(alert|deadman).*/, '')}${warning}` : '',
  ];
  return { id: rule, script: lines.join('\n'), vars };
}

const warning = `|alert().id('slow').warn(lambda: FALSE).stateChangesOnly().topic('chat')`;

export const globalsOf = ({ wiring }: Setting): readonly string[] => (wirings[wiring] as Wired).globals ?? [];

export const obstacleIn = (setting: Setting) => (spec: HandlerSpec) =>
  spec.kind === 'pagerduty2' && !setting.isServiceOn ? '[pagerduty2] is not enabled in the configuration' : null;

/** `doubt` is at-risk without an alert of `problems.tick`, and the other troubles raise exactly one. */
export type Found = 'fine' | 'doubt' | 'cut' | 'failing';

export interface Act {
  readonly name: string;
  readonly change: (before: Setting) => Partial<Setting>;
  /** Why it can't happen to this rule. */
  readonly impossible?: (setting: Setting) => string | false;
  /** What must be found before the rule fires, and afterwards if that differs. */
  readonly found: (companion: Setting['companion']) => readonly [Found, Found?];
  /** The warning that names it. */
  readonly code?: WarningCode;
  /** Whether the pager gets the CRITICAL. */
  readonly pages: boolean;
  /** Only an attempt or a point shows it, so routes predict a page. */
  readonly isUnforeseen?: true;
  readonly during?: 'apply of another task' | 'its own apply' | 'restart' | 'upgrade';
}

const withPager = (change: (pager: HandlerSpec) => Partial<HandlerSpec> | null) => (before: Setting) => ({
  handlers: before.handlers.flatMap((one) => {
    const changed = one.id === 'pager' ? change(one) : {};
    return changed === null ? [] : { ...one, ...changed };
  }),
});

const needsTopic = ({ topic }: Setting) => topic === '' && 'its pager is not a handler of a topic';
/** A webhook may page too. */
const lost = (companion: Setting['companion']) => [companion === 'webhook' ? 'doubt' : 'cut'] as const;
const losingPager = { impossible: needsTopic, found: lost, code: 'task-cut-off', pages: false } as const;
const refusing = { found: () => ['fine', 'failing'] as const, pages: false, isUnforeseen: true } as const;
const harmless = { found: () => ['fine'] as const, pages: true } as const;
const isHeardBy = (companion: Setting['companion']): boolean => ['chat', 'mail', 'webhook'].includes(companion);

export const acts: readonly Act[] = [
  { name: 'its pager is deleted', change: withPager(() => null), ...losingPager },
  {
    name: 'its link is deleted',
    change: ({ handlers }) => ({ handlers: handlers.filter(({ id }) => id !== 'link') }),
    ...losingPager,
    impossible: ({ handlers }) => handlers.every(({ id }) => id !== 'link') && 'no handler passes its alerts on',
  },
  { name: 'its topic is misspelt', change: () => ({ topic: 'infar' }), ...losingPager },
  { name: 'a match excludes CRITICAL', change: withPager(() => ({ match: 'level() == WARNING' })), ...losingPager },
  {
    name: "its pager is deleted during another task's apply",
    change: withPager(() => null),
    during: 'apply of another task',
    ...losingPager,
  },
  {
    name: 'its service is off',
    change: () => ({ isServiceOn: false }),
    found: () => ['failing'],
    code: 'handler-unusable',
    pages: false,
  },
  {
    name: 'a match fails',
    change: withPager(() => ({ match: `"team" == 'db'` })),
    ...refusing,
    impossible: needsTopic,
    // A match on a tag that only some alerts have is a usual way to route the others to a chat.
    code: 'alerts-unmatched',
    found: (companion) => ['fine', isHeardBy(companion) ? 'fine' : 'cut'],
  },
  {
    name: 'its pager refuses the login',
    change: () => ({ pagerFault: 'status-403' }),
    code: 'alerts-refused',
    ...refusing,
  },
  { name: 'its pager throttles', change: () => ({ pagerFault: 'status-429' }), code: 'handler-behind', ...refusing },
  {
    name: 'its field is renamed',
    change: () => ({ field: 'w' }),
    ...refusing,
    impossible: ({ shape }) => shape === 'deadman' && 'a deadman reads no field',
    found: () => ['failing'],
    code: 'task-failing',
  },
  {
    name: 'its writes fail',
    change: () => ({ areWritesRefused: true }),
    impossible: ({ shape }) => shape !== 'chronograf' && 'it writes nothing',
    found: () => ['fine', 'doubt'],
    code: 'output-lost',
    pages: true,
  },
  { name: 'its pager is renamed', change: withPager(() => ({ id: 'pager2' })), impossible: needsTopic, ...harmless },
  {
    name: 'a webhook replaces its pager',
    change: withPager(() => ({ id: 'pager2', kind: 'post', options: { url: 'http://localhost/pager' } })),
    impossible: needsTopic,
    ...harmless,
  },
  { name: 'its companion is removed', change: () => ({ companion: 'none' }), ...harmless },
  { name: 'its message is edited', change: () => ({ message: 'it is very much down' }), ...harmless },
  {
    name: 'its topic is renamed, with its handlers',
    change: ({ handlers }) => ({
      topic: 'ops',
      handlers: handlers.map((one) => (one.topic === 'infra' ? { ...one, topic: 'ops' } : one)),
    }),
    impossible: needsTopic,
    ...harmless,
  },
  {
    name: 'a plan takes its pager away',
    change: withPager(() => null),
    during: 'its own apply',
    impossible: needsTopic,
    ...harmless,
    pages: false,
  },
  { name: 'one host lacks its field', change: () => ({ hasOddHost: true }), ...harmless },
  { name: 'its member restarts', change: () => ({}), during: 'restart', ...harmless },
  { name: 'its member is upgraded', change: () => ({}), during: 'upgrade', ...harmless },
];

const keysOf = <Key extends string>(table: Readonly<Record<Key, unknown>>) => Object.keys(table) as Key[];

/** Every setting to which the act can happen. */
export function settingsFor({ impossible }: Act): readonly Setting[] {
  return keysOf(shapes)
    .flatMap((shape) =>
      keysOf(wirings).flatMap((wiring) => keysOf(companions).map((one) => settingOf(shape, wiring, one))),
    )
    .filter((setting) => !impossible?.(setting));
}

/** A few of those settings that the simulator can run, with each of their shapes, wirings and companions. */
export function sampleFor(act: Act): readonly Setting[] {
  const all = settingsFor(act).filter(({ shape }) => !('unsimulated' in shapes[shape]));
  const traitsOf = ({ shape, wiring, companion }: Setting) => [shape, `by ${wiring}`, companion];
  const missing = new Set(all.flatMap(traitsOf));
  const gain = (setting: Setting): number => traitsOf(setting).filter((trait) => missing.has(trait)).length;
  // Each act begins elsewhere, so that it meets other combinations.
  const start = (acts.indexOf(act) * 61) % all.length;
  const [turned, chosen] = [[...all.slice(start), ...all.slice(0, start)], new Array<Setting>()];
  while (missing.size > 0) {
    const best = turned.reduce((most, one) => (gain(one) > gain(most) ? one : most));
    chosen.push(best);
    for (const trait of traitsOf(best)) missing.delete(trait);
  }
  return chosen;
}

export const cellName = ({ shape, wiring, companion }: Setting): string => `${shape}, ${wiring}, ${companion}`;
