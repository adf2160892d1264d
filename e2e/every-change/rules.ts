/** The versions of one rule, the changes between them, and the ways in which its alerts reach a pager. */
import type { Definitions, HandlerDefinition, TaskDefinition } from '../../electron/deploy/server/definitions.ts';
import { source } from '../../member/sim/sim-tasks.ts';

export interface Version {
  readonly id: string;
  readonly status: 'enabled' | 'disabled' | 'deleted';
  readonly limit: number;
  /** If set, the limit is a var of this name, and the script is a template. */
  readonly limitVar: string | null;
  /** A host that the rule doesn't watch. */
  readonly ignored: string;
  readonly idPrefix: string;
  readonly topic: string;
  readonly url: string;
}

const first: Version = {
  id: 'jobs',
  status: 'enabled',
  limit: 10,
  limitVar: null,
  ignored: 'nobody',
  idPrefix: 'job',
  topic: 'ops',
  url: 'http://pager/first',
};
const templated = { ...first, limitVar: 'limit' };
const renamed = { ...first, id: 'builds' };
const deleted = { ...first, status: 'deleted' } as const;

/** The versions that a rule goes through. Only the last step is interrupted. */
export const changes = {
  limit: [first, { ...first, limit: 20 }],
  vars: [templated, { ...templated, limit: 20 }],
  'template with vars': [templated, { ...templated, limitVar: 'highest' }],
  filter: [first, { ...first, ignored: 'dropped' }],
  'alert ID': [first, { ...first, idPrefix: 'build' }],
  topic: [first, { ...first, topic: 'night' }],
  destination: [first, { ...first, url: 'http://pager/second' }],
  rename: [first, renamed],
  'rename back': [first, renamed, first],
  disable: [first, { ...first, status: 'disabled' }],
  delete: [first, deleted],
  undo: [first, deleted, first],
  /** The second version is written, and then taken back. */
  rollback: [first, { ...first, limit: 20 }],
} as const satisfies Record<string, readonly Version[]>;

/** What somebody else defines under the first name. */
export const overtaking: Version = { ...first, limit: 30 };

export type ChangeName = keyof typeof changes;

/** What each part of the wiring may be. */
export const wiringChoices = {
  route: ['by task name', 'direct', 'script', 'publish', 'group', 'aggregate'],
  isShared: [true, false],
  isSilenced: [false, true],
  hasWindow: [false, true],
  /** A second rule makes the same alert ID for one host, in the same topic, and has a pager of its own. */
  hasTwin: [false, true],
  /** The configuration gives every alert node a handler, which has a pager of its own. */
  hasGlobal: [false, true],
  /** Where the two topics lead, if the rule changes its topic. A `direct` route then has a handler in each from the start. */
  behindTopics: ['a moved handler', 'one receiver', 'two receivers'],
  /** How the pagers behave during the first attempt. */
  pager: ['accepts', 'refuses', 'is down'],
} as const;

export type Wiring = { readonly [Part in keyof typeof wiringChoices]: (typeof wiringChoices)[Part][number] };

/** The versions of a change in this wiring. */
export function versionsOf(change: ChangeName, { behindTopics }: Wiring): readonly Version[] {
  return changes[change].map((version) => (version.topic === first.topic ? version : inNight(version, behindTopics)));
}

function inNight(version: Version, behindTopics: Wiring['behindTopics']): Version {
  return { ...version, topic: 'night', url: behindTopics === 'two receivers' ? 'http://pager/night' : first.url };
}

export const globalUrl = 'http://pager/global';
export const twinUrl = 'http://pager/twin';
/** The topic of a pager that is behind another handler. */
export const lastTopic = 'paging';

export function scriptOf(version: Version, { route, hasWindow }: Pick<Wiring, 'route' | 'hasWindow'>): string {
  const { limit, limitVar, ignored, idPrefix, topic, url } = version;
  return [
    limitVar === null ? '' : `var ${limitVar} float`,
    `stream|from().measurement('job').where(lambda: "host" != '${ignored}').groupBy('host')`,
    hasWindow ? `|window().period(2s).every(2s).align()|max('v').as('v')` : '',
    `|alert().id('${idPrefix}:{{ index .Tags "host" }}').crit(lambda: "v" > ${limitVar ?? limit}).stateChangesOnly()`,
    route === 'script' ? `.post('${url}')` : `.topic('${topic}')`,
  ].join('\n');
}

export function taskOf(version: Version, wiring: Pick<Wiring, 'route' | 'hasWindow'>): TaskDefinition {
  const { id, limit, limitVar, status } = version;
  return {
    id,
    'template-id': limitVar === null ? '' : 'limited',
    type: 'stream',
    dbrps: [source],
    script: scriptOf(version, wiring),
    status: status === 'enabled' ? 'enabled' : 'disabled',
    vars: limitVar === null ? {} : { [limitVar]: { type: 'float', value: limit, description: '' } },
  };
}

function pagerOf(topic: string, id: string, url: string, match = ''): HandlerDefinition {
  return { topic, id, kind: 'post', match, options: { url } };
}

/** The handler that the app would give the rule. */
export function ruleHandlerOf({ id, topic, url }: Version): HandlerDefinition {
  return pagerOf(topic, `rule-${id}`, url, `taskName() == '${id}'`);
}

function handlersOf(version: Version, { route, hasTwin, behindTopics }: Wiring): readonly HandlerDefinition[] {
  const { topic, url } = version;
  if (route === 'script') return [];
  if (route === 'by task name') return [ruleHandlerOf(version)];

  const match = hasTwin ? `taskName() != 'twin'` : '';
  if (route === 'direct') {
    const other = topic === first.topic ? inNight(version, behindTopics) : first;
    const served = behindTopics === 'a moved handler' ? [version] : [version, other];
    return served.map((one) => pagerOf(one.topic, 'pager', one.url, match));
  }

  const options = {
    publish: { topics: [lastTopic] },
    group: { topic: lastTopic, by: ['host'], wait: '1s', interval: '1s' },
    aggregate: { topic: lastTopic, id: 'summary', interval: 2_000_000_000 },
  }[route];
  return [pagerOf(lastTopic, 'pager', url), { topic, id: 'onward', kind: route, match, options }];
}

/** All that the members have while the rule is in this version. */
export function definitionsOf(version: Version, wiring: Wiring): Definitions {
  const exists = version.status !== 'deleted';
  const tasks = exists ? [taskOf(version, wiring)] : [];
  const handlers = exists ? [...handlersOf(version, wiring)] : [];
  const templates = version.limitVar === null ? [] : [{ id: 'limited', type: 'stream', script: tasks[0].script }];

  if (wiring.hasTwin) {
    const twin = { ...first, id: 'twin', url: twinUrl };
    const { script, ...rest } = taskOf(twin, { route: 'direct', hasWindow: false });
    tasks.push({ ...rest, script: script.replace(`"host" != 'nobody'`, `"host" == 'shared'`) });
    handlers.push(ruleHandlerOf(twin));
  }

  return { tasks, templates, handlers, unreadable: [] };
}
