/** Says in one sentence what is wrong with a task. This module has no side effects. */
import type { TaskFigures } from '../task-figures.ts';
import type { TaskFacts } from '../../../shared/tasks/task-facts.ts';
import { age, counted, dayAndTime, listed } from '../../../state/selectors/words.ts';
import type { TaskRow } from '../task-rows.ts';

/** Worst first. Those before `differs` keep alerts from being raised or delivered. */
export const problems = {
  failing: 'Fails on every point',
  stopped: 'Stopped by an error',
  silent: 'No input',
  unfed: 'Disabled, but needed',
  undelivered: 'Handler failing',
  untold: 'No handler',
  differs: 'Differs between members',
  inline: 'Handlers in the script',
  outdated: 'May run an older script',
  loaded: 'From the [load] folder',
  filtered: 'All points filtered out',
  errors: 'Fails on some points',
} as const;

export type Problem = keyof typeof problems;

export interface Diagnosis {
  readonly kind: Problem | 'unknown' | 'well' | 'disabled';
  readonly text: string;
  /** For `untold`: a topic that needs a handler. */
  readonly topic?: string;
}

const order: readonly Diagnosis['kind'][] = [...(Object.keys(problems) as Problem[]), 'unknown', 'well', 'disabled'];

export const rankOf = ({ kind }: Pick<Diagnosis, 'kind'>): number => order.indexOf(kind);
export const isProblem = (kind: Diagnosis['kind']): kind is Problem => kind in problems;
export const isSevere = (diagnosis: Diagnosis): boolean => rankOf(diagnosis) < rankOf({ kind: 'differs' });

export interface Evidence {
  readonly row: TaskRow;
  readonly facts: TaskFacts;
  /** The members whose tasks have been read, and on which the task is meant to run. */
  readonly members: readonly string[];
  /** The errors that have stopped the task, by member. */
  readonly stops: ReadonlyMap<string, string>;
  /** By member. One that does not run the task, or has not said, is missing. */
  readonly figures: ReadonlyMap<string, TaskFigures>;
  /** The last error of the task's worst node. */
  readonly lastError: string | null;
  readonly failingHandler: { readonly handler: string; readonly error: string } | null;
  /** The task's topics, if none of them has a handler and the script has none either. */
  readonly deafTopics: readonly string[];
  /** What the members say about the task, by the warning's code. */
  readonly reported?: ReadonlyMap<string, string> | undefined;
  readonly isEditedSinceLoad: boolean;
  readonly now: number;
}

const quietMs = 600_000;

/** Everything that applies, worst first. There is always at least one. */
export function diagnose(evidence: Evidence): readonly [Diagnosis, ...Diagnosis[]] {
  const isEnabled = evidence.row.enabledOn.length > 0;
  const found = [...(isEnabled ? [...ofRunning(evidence), ...ofDelivery(evidence)] : []), ...ofDefinition(evidence)];
  found.push(...[...ofReports(evidence)].filter(({ kind }) => !found.some((other) => other.kind === kind)));
  const [worst, ...others] = found.sort((a, b) => rankOf(a) - rankOf(b));
  if (worst !== undefined) return [worst, ...others];
  return [isEnabled ? { kind: 'well', text: 'No problem found.' } : { kind: 'disabled', text: 'Disabled.' }];
}

function* ofRunning(evidence: Evidence): Iterable<Diagnosis> {
  const { row, stops, figures, lastError } = evidence;
  const where = (names: readonly string[]): string =>
    names.length < row.enabledOn.length ? `on ${listed(names)}, ` : '';
  const [stop] = stops.values();
  if (stop !== undefined) yield { kind: 'stopped', text: `${where([...stops.keys()])}${stop}` };
  const all = [...figures];
  // The latest interval counts if it had points, so that a task that has recovered is well again.
  const judged = all.map(([member, one]) => ({
    member,
    ...one,
    ...(one.recent !== null && one.recent.input > 0 ? one.recent : {}),
  }));
  const failing = judged.filter(({ input, errors }) => errors > 0 && errors >= input);
  const [erring] = failing.length > 0 ? failing : judged.filter(({ errors }) => errors > 0);
  if (erring !== undefined) {
    const cause = lastError ?? `${erring.worstNode} reports errors; the member’s log has their text.`;
    yield failing.length > 0
      ? { kind: 'failing', text: `${where(failing.map(({ member }) => member))}${cause}` }
      : { kind: 'errors', text: cause };
  }
  const quiet = all.filter(([, one]) => isQuiet(one, evidence));
  const filtered = quiet.filter(([, one]) => row.model.type !== 'batch' && isFed(one));
  const empty = quiet.filter((one) => !filtered.includes(one));
  const { measurements } = evidence.facts;
  const ofWhat = measurements.length > 0 ? ` for ${listed(measurements)}` : '';
  const howLong = (count: number, ms: number): string => (count === 0 ? 'since it started' : `for ${age(ms)}`);
  for (const [, { input, arrived = input, at, emptySince }] of empty.slice(0, 1)) {
    const what = row.model.type === 'batch' ? 'its queries have returned nothing' : `nothing has arrived${ofWhat}`;
    yield {
      kind: 'silent',
      text: `${where(empty.map(([member]) => member))}${what} ${howLong(arrived, at - emptySince)}.`,
    };
  }
  for (const [, { input, at, quietSince }] of filtered.slice(0, 1)) {
    const what = `points have arrived${ofWhat}, but from() has selected none ${howLong(input, at - quietSince)}`;
    yield { kind: 'filtered', text: `${where(filtered.map(([member]) => member))}${what}. Check its filter.` };
  }
  if (quiet.length > 0) return;
  if (all.length === 0 && stop === undefined)
    yield { kind: 'unknown', text: 'Health is unknown, because no member has reported its figures.' };
  else if (all.length > 0 && all.every(([, { input }]) => input === 0)) {
    const awaited = all.some(([, one]) => isFed(one)) ? 'point passes the filter in from()' : 'point arrives';
    yield {
      kind: 'unknown',
      text: `Health is unknown until its first ${row.model.type === 'batch' ? 'query returns data' : awaited}.`,
    };
  }
}

/** The members have watched for longer than this screen. */
function* ofReports({ reported, row }: Evidence): Iterable<Diagnosis> {
  for (const [code, text] of reported ?? []) {
    if (code === 'topic-unfed') yield { kind: 'unfed', text: `${text}.` };
    else if (row.enabledOn.length === 0) continue;
    else if (code === 'no-data') yield { kind: 'silent', text: `${text}.` };
    else if (code === 'alerts-refused') yield { kind: 'undelivered', text: `${text}.` };
    else yield { kind: 'unknown', text: `Health is unknown, because ${text}.` };
  }
}

/** True unless the readings show that points have stopped reaching the task. */
function isFed({ arrived = 0, at, emptySince }: TaskFigures): boolean {
  return arrived > 0 && at - emptySince < quietMs;
}

function isQuiet({ input, at, quietSince }: TaskFigures, { row: { model }, facts }: Evidence): boolean {
  // A batch task on a cron schedule may rest for any time.
  const limitMs = model.type === 'batch' ? 3 * (facts.everyMs ?? Infinity) : quietMs;
  const enabledAt = Date.parse(model['last-enabled'] ?? '') || at;
  return at - (input === 0 ? Math.min(enabledAt, quietSince) : quietSince) >= limitMs;
}

function* ofDelivery({ failingHandler, deafTopics, facts, members, row }: Evidence): Iterable<Diagnosis> {
  const { enabledOn, model } = row;
  // A list of members says that somebody has chosen where it runs.
  if (facts.hasHandlers && members.length > 1 && (model.members ?? []).length === 0)
    yield {
      kind: 'inline',
      text:
        enabledOn.length === 1
          ? `nobody is notified while ${listed(enabledOn)} is down. Use a topic.`
          : `each alert is sent ${enabledOn.length} times, once by each member that runs it. Use a topic.`,
    };
  if (failingHandler !== null)
    yield { kind: 'undelivered', text: `${failingHandler.handler}: ${failingHandler.error}` };
  const [topic] = deafTopics;
  if (topic !== undefined)
    yield {
      kind: 'untold',
      topic,
      text: `the ${deafTopics.length === 1 ? `topic ${topic} has` : `topics ${listed(deafTopics)} have`} no handler.`,
    };
}

function* ofDefinition({
  row: { model, holders, differing: unlike },
  facts,
  members,
  isEditedSinceLoad,
  now,
}: Evidence): Iterable<Diagnosis> {
  const differing = unlike.filter((member) => members.includes(member));
  const missing = members.filter((member) => !holders.includes(member));
  if (differing.length > 0)
    yield { kind: 'differs', text: `${listed(differing)} ${differing.length === 1 ? 'has' : 'have'} another version.` };
  // Another copy of such a task would send every alert again.
  if (missing.length > 0 && !(facts.hasHandlers && model.status === 'enabled' && (model.members ?? []).length === 0))
    yield {
      kind: 'differs',
      text: `it is missing on ${missing.length > 3 ? counted(missing.length, 'member') : listed(missing)}.`,
    };
  const [modifiedAt, enabledAt] = [Date.parse(model.modified ?? ''), Date.parse(model['last-enabled'] ?? '')];
  if (model.executing && modifiedAt > enabledAt + 1_000)
    yield {
      kind: 'outdated',
      text: `it was redefined at ${dayAndTime(modifiedAt, now)}. That takes a reload or a restart.`,
    };
  if (isEditedSinceLoad) yield { kind: 'loaded', text: 'the next reload will undo its last edit.' };
}
