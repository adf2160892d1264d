/** The recordings in which Kapacitor 1.5.4 invents or loses an alert, and what our member does instead. */
import type { IntendedDifference } from './amend.ts';

type Value = IntendedDifference['value'];
type Item = Readonly<Record<string, never>>;
/** A recorded list, of which an entry reads at most five items. */
type Five = readonly [Item, Item, Item, Item, Item];
type Step = { readonly body: { readonly events: Five } };

/** One entry for each field of a case's results. */
function inCase(name: string, reason: string, fields: Readonly<Record<string, Value>>): IntendedDifference[] {
  const recordings = `cases/${name}`;
  return Object.entries(fields).map(([field, value]) => ({
    recordings,
    where: {},
    field: `expected.${field}`,
    value,
    reason,
  }));
}

/** Changes figures in the Graphviz text. Each key is the start of a line, such as `alert2 [` or `eval2 -> `. */
function figures(lines: Readonly<Record<string, Readonly<Record<string, number>>>>): Value {
  const changed = (line: string): string => {
    const values = Object.entries(lines).find(([start]) => line.startsWith(start))?.[1] ?? {};
    return line.replace(/(\w+)="(\d+)"/g, (_all, name: string, old: string) => `${name}="${values[name] ?? old}"`);
  };
  return (dot: string) => dot.split('\n').map(changed).join('\n');
}

const keeping =
  (...indexes: number[]): Value =>
  (items: readonly Item[]) =>
    items.filter((_, index) => indexes.includes(index));
const at = (second: number): string => `2017-07-14T02:40:0${second}Z`;
const row = (name: string, columns: readonly string[], values: readonly (string | number)[]) => ({
  name,
  columns: ['time', ...columns],
  values: [values],
});
/** A posted event, as far as it differs from the recorded one that it is made from. */
const like = (recorded: Item, changes: object) => ({ ...recorded, details: '@STR@', data: '@ANY@', ...changes });
const state = (message: string, level: string, second: number, duration: string) => ({
  message,
  details: '@STR@',
  time: at(second),
  duration,
  level,
});

const notHealth = "If the current level's own lambda fails, the level stays.";
const stateGoesOn = 'Holding back a message does not falsify the state (rule D34).';

export const alertDifferences: readonly IntendedDifference[] = [
  ...inCase('alert/level-missing-field', notHealth, {
    dot: figures({
      'alert2 [': { alerts_triggered: 2, infos_triggered: 1, oks_triggered: 0, warns_triggered: 0 },
      'alert2 -> ': { processed: 2 },
    }),
    'posts.x': ([first, , , , last]: Five) => [first, like(last, { duration: 4e9, previousLevel: 'CRITICAL' })],
    'posts.after': keeping(0, 4),
  }),
  ...inCase('alert/level-type-change', notHealth, {
    dot: figures({ 'alert2 [': { alerts_triggered: 3, errors: 4, oks_triggered: 0 } }),
    'errors.alert2': 4,
    'posts.x': ([first, second, , last]: Five) => [
      first,
      second,
      like(last, { duration: 4e9, previousLevel: 'WARNING' }),
    ],
  }),
  ...inCase('alert/tmpl-unknown-value', 'A template that fails gives a plain text, and the task goes on.', {
    dot: '@STR@',
    executing: true,
    taskError: undefined,
    'errors.alert2': 2,
    'posts.a': [2, 3].map((second) => ({
      id: 'job',
      message: 'job is CRITICAL',
      details: '@STR@',
      time: at(second),
      duration: (second - 2) * 1e9,
      level: 'CRITICAL',
      data: '@ANY@',
      previousLevel: second === 2 ? 'OK' : 'CRITICAL',
      recoverable: true,
    })),
    'posts.after': [2, 3].map((second) => ({ series: [row('job', ['late'], [at(second), second - 1])] })),
  }),
  ...inCase('eval/if-missing-branch', 'if() ignores an error in the branch that it does not take.', {
    dot: figures({
      'eval2 [': { errors: 0 },
      'eval2 -> ': { processed: 2 },
      'eval6 [': { errors: 0 },
      'eval6 -> ': { processed: 2 },
    }),
    errors: {},
    'posts.arith.1': { series: [row('m', ['r'], [at(1), 3])] },
    'posts.guarded.1': { series: [row('m', ['r'], [at(1), 3])] },
  }),
  ...inCase('alert/history-small', 'A level that changed while the alert was flapping is sent afterwards.', {
    dot: figures({ 'alert2 [': { alerts_triggered: 3, oks_triggered: 1 } }),
    'posts.x': ([first, last]: Five) => [
      first,
      like(first, { message: 'l is OK', time: at(6), level: 'OK', previousLevel: 'CRITICAL' }),
      { ...last, previousLevel: 'OK' },
    ],
  }),
  ...inCase('inhibit/two-categories', "A healthy group doesn't end the alert of another group with the same ID.", {
    dot: figures({ 'alert2 [': { alerts_triggered: 2, oks_triggered: 0 } }),
    'posts.master': keeping(0, 1),
  }),
  // Only the first of these two recordings has a topic.
  ...inCase('alert/no-recoveries', stateGoesOn, {
    'topics.nr-@CASE@.events.0.state': state('fan is OK', 'OK', 5, '2s'),
    'posts.x.1.previousLevel': 'OK',
  }),
  ...inCase('inhibit/recovery-lost', 'A recovery during an inhibition is sent after it (rule D34).', {
    dot: figures({ 'alert7 [': { alerts_triggered: 2, oks_triggered: 1 } }),
    'topics.lost-@CASE@.events.0.state': state('host h1 is OK', 'OK', 5, '4s'),
    'posts.host': ([first]: Five) => [
      first,
      like(first, { message: 'host h1 is OK', time: at(5), duration: 4e9, level: 'OK', previousLevel: 'CRITICAL' }),
    ],
  }),
  ...inCase('inhibit/self', stateGoesOn, {
    dot: figures({ 'alert2 [': { alerts_inhibited: 4, alerts_triggered: 0, oks_triggered: 0 } }),
    'topics.self-@CASE@.events.0.state': state('self is CRITICAL', 'CRITICAL', 4, '0s'),
    'posts.x': undefined,
  }),
  ...inCase('topic/delete-with-handler', 'Deleting a topic does not mute its handlers.', {
    'posts.after/h': [
      { message: 'a CRITICAL', time: at(2), duration: 1e9, level: 'CRITICAL', previousLevel: 'OK' },
      { message: 'a OK', time: at(3), duration: 2e9, level: 'OK', previousLevel: 'CRITICAL' },
    ].map((event) => ({ id: 'a', details: 'd', data: '@ANY@', recoverable: true, ...event })),
  }),
  ...inCase('topic/topic-survives-task', 'An alert whose task is gone is marked as stale (rule D35).', {
    'steps.2.body.events.0.state.stale': true,
    'topics.t-@CASE@.events.0.state.stale': true,
  }),
  ...inCase('batch/alert-topic', 'An alert whose task does not run is marked as stale (rule D35).', {
    'topics.top-@CASE@.events.0.state.stale': true,
  }),
  ...inCase('topic/event-id-slash', 'An ID with a slash names its event, not the whole topic.', {
    steps: ([list, ...others]: readonly [Step, ...Step[]]) => [
      list,
      ...others.map((step) => ({ ...step, body: list.body.events[0] })),
    ],
  }),
  ...inCase('handler/options-invalid', 'A duration may be written as "5s".', {
    ...Object.fromEntries(
      [3, 10, 17].flatMap((step) => [
        [`steps.${step}.status`, 200],
        [`steps.${step}.body`, '@ANY@'],
      ]),
    ),
    'topics.h-@CASE@': { topic: 'h-@CASE@', events: [] },
  }),
  {
    recordings: 'cli/task-globs',
    where: { args: ['enable', 'none-@ID@'] },
    field: 'expect.err',
    value: true,
    reason: 'A pattern that matches no task gets a warning.',
  },
  {
    recordings: 'api/task-14-stats',
    where: { 'stats.node-stats.eval2.errors': 1 },
    field: 'last-errors',
    value: {
      eval2: { message: 'error evaluating expression', error: '@STR@', count: 1, time: '@TIME@', 'never-found': [] },
    },
    reason: 'A task shows the last error of each node.',
  },
];
