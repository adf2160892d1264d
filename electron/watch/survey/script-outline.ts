/** Reads from a script's words what a task's counters don't say. The host doesn't include the language. */
import { createHash } from 'node:crypto';
import { ownOf } from '../../../member/base/own-members.ts';
import { expectDataVar } from '../../../member/base/task-health/vitals.ts';

export interface OutlinedNode {
  /** In lower case, such as `influxdbout`. A deadman is an `alert`. */
  readonly kind: string;
  /** How many of `info`, `warn` and `crit` it has. */
  conditions: number;
  isQuiet: boolean;
}

export interface ScriptOutline {
  /** In the order of their numbers. */
  readonly nodes: readonly OutlinedNode[];
  /** Null if one of them is computed in a way that only the language knows. */
  readonly topics: readonly string[] | null;
  /** The kinds of the handlers in the script. */
  readonly services: readonly string[];
  /** The databases that `kapacitorLoopback` writes to, as far as the words show them. */
  readonly loopbacks: readonly string[];
  /** The longest `every`, and the longest of those and of the periods. A cron schedule counts as daily. */
  readonly everyMs: number;
  readonly periodMs: number;
  readonly expectedMs: number | null;
  /** The same for scripts that differ only in comments and layout. */
  readonly digest: string;
}

export type Vars = Readonly<Record<string, { readonly type: string; readonly value?: unknown }>>;
/** A string, or a duration in milliseconds. */
type Value = string | number | undefined;

/** A slash begins a pattern only where no operand has come before. */
const word = /\/\/.*|'''[^]*?'''|'(?:\\'|[^'])*'|"(?:\\"|[^"])*"|\/(?<=[~=(,]\s*\/)(?:\\\/|[^/\n])+\/|[\p{L}\d_]+|\S/gu;
const unitsMs = { u: 0.001, µ: 0.001, ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 };
const handlerWords: ReadonlySet<string> = new Set(
  [
    ['alerta', 'bigpanda', 'discord', 'email', 'exec', 'hipchat', 'kafka', 'log', 'mqtt', 'opsgenie', 'opsgenie2'],
    ['pagerduty', 'pagerduty2', 'post', 'pushover', 'sensu', 'servicenow', 'slack', 'snmptrap', 'talk', 'tcp'],
    ['teams', 'telegram', 'victorops', 'zenoss'],
  ].flat(),
);

export function outlineOf(script: string, vars: Vars): ScriptOutline {
  const words = (script.match(word) ?? []).filter((one) => !one.startsWith('//'));
  const values = new Map<string, Value>();
  const nodes: OutlinedNode[] = [];
  /** The node in which each var's chain ends, because a later statement can set more of its properties. */
  const ends = new Map<string, OutlinedNode>();
  const [topics, services] = [new Set<Value>(), new Set<string>()];
  const loopbacks: Value[] = [];
  const longest = { every: 0, period: 0 };
  let [declared, depth] = ['', 0];
  let node: OutlinedNode | undefined;
  for (const [at, one] of words.entries()) {
    depth += Number(one === '(') - Number(one === ')');
    if (depth > 0 || !/^\p{L}/u.test(one)) continue;
    const [before, name] = [words[at - 1], one.toLowerCase()];
    const argument = (): Value => valueAt(words, at + 2, values);
    if (before === 'var') values.set((declared = one), givenValue(vars, one) ?? argument());
    else if (before === '|' || before === '@') {
      node = { kind: name === 'deadman' ? 'alert' : name, conditions: 0, isQuiet: false };
      nodes.push(node);
      ends.set(declared, node);
    } else if (before !== '.') {
      node = ends.get(one);
      if (before !== '=') declared = '';
      else if (node !== undefined) ends.set(declared, node);
    } else if (name === 'topic') topics.add(argument());
    else if (name === 'database' && node?.kind === 'kapacitorloopback') loopbacks.push(argument());
    else if (name === 'cron') longest.every = Math.max(longest.every, unitsMs.d);
    else if (name === 'every' || name === 'period') longest[name] = Math.max(longest[name], Number(argument()) || 0);
    else if (handlerWords.has(name)) services.add(name === 'email' ? 'smtp' : name);
    else if (node !== undefined && name === 'quiet') node.isQuiet = true;
    else if (node !== undefined && ['info', 'warn', 'crit'].includes(name)) node.conditions++;
  }
  const expected = values.get(expectDataVar);
  const given = Object.entries(vars).map(([name, { value }]) => JSON.stringify([name, value]));
  return {
    nodes,
    topics: topics.has(undefined) ? null : [...topics].map(String).filter((topic) => topic !== ''),
    services: [...services],
    loopbacks: loopbacks.filter((database) => typeof database === 'string'),
    everyMs: longest.every,
    periodMs: Math.max(longest.every, longest.period),
    expectedMs: typeof expected === 'number' ? expected : null,
    digest: createHash('sha256')
      .update(JSON.stringify([words, given.sort()]))
      .digest('hex')
      .slice(0, 16),
  };
}

/** The API gives durations in nanoseconds. */
function givenValue(vars: Vars, name: string): Value {
  const { type, value } = ownOf(vars, name) ?? {};
  return type === 'duration' && typeof value === 'number' ? value / 1e6 : typeof value === 'string' ? value : undefined;
}

/** Reads a literal, a var, or a sum of strings. */
function valueAt(words: readonly string[], at: number, values: ReadonlyMap<string, Value>): Value {
  const parts = [single(words[at] ?? '', values)];
  let next = at + 1;
  for (; words[next] === '+'; next += 2) parts.push(single(words[next + 1] ?? '', values));
  if (['*', '/', '-', '('].includes(words[next] ?? '')) return undefined;
  if (parts.length === 1) return parts[0];
  // Vars that double each other would otherwise fill the memory.
  return parts.every((part) => typeof part === 'string' && part.length < 1_000) ? parts.join('') : undefined;
}

function single(text: string, values: ReadonlyMap<string, Value>): Value {
  if (text.startsWith("'''")) return text.slice(3, -3);
  if (text.startsWith("'")) return text.slice(1, -1).replaceAll("\\'", "'");
  const [, count, unit = ''] = /^(\d+)(\D+)$/.exec(text) ?? [];
  const unitMs = ownOf(unitsMs, unit);
  return unitMs === undefined ? values.get(text) : Number(count) * unitMs;
}
