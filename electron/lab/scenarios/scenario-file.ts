/**
 * A guided scenario in a YAML file. Each step has a title, body text, and a list of things to do, wait for and expect.
 * This module has no side effects. `resources/docs/guides/scenarios.md` explains the format for scenario authors.
 */
import { parse, parseDocument } from 'yaml';
import { z } from 'zod';
import { parseGoDuration } from '../../../member/base/time/duration.ts';
import { formatVersions, newerFile } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readSeries } from '../../contract/series/read-series.ts';
import { problemInFile } from '../../contract/series/series-problem.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { parseYamlWith } from '../../../member/base/files/text-checks.ts';
import { lineAt } from '../../../member/base/files/text-decoding.ts';
import { inboxModes } from '../../contract/inbox-faults.ts';
import { seriesName } from '../../contract/lab-series.ts';
import { mostClockErrorMs } from '../../contract/member-faults.ts';
import { incident } from '../../contract/sample-data.ts';
import type { ScenarioSummary } from '../../contract/state.ts';
import { isHarmless, withOptions } from '../profile/profile-options.ts';
import { fileProblem, readCommand } from './allowed-commands.ts';
import { issueText, plainIssues } from './plain-issues.ts';

const duration = z.string().transform((text, context) => {
  const ns = parseGoDuration(text);
  if (ns !== undefined && ns > 0n) return Number(ns / 1_000_000n);
  context.addIssue(`${JSON.stringify(text)} must be a duration such as 4s or 200ms`);
  return z.NEVER;
});
const clockError = duration.pipe(z.number().max(mostClockErrorMs, 'must be at most 24h'));
const level = z.enum(['OK', 'INFO', 'WARNING', 'CRITICAL']);
const text = z.string().min(1);
const texts = z.union([text.transform((one) => [one]), z.array(text)], 'must be a text or a list of texts').default([]);
const linkDelay = duration.pipe(z.number().max(60_000, 'must be at most 60s'));
const pair = z.tuple([text, text]);

const command = text.superRefine((line, context) => {
  const read = readCommand(line);
  if (!read.ok) context.addIssue(read.error);
});

/** The least that a member accepts. */
const plainConfig = 'data_dir = "data"\n';

const options = z.record(z.string(), z.json()).superRefine((values, context) => {
  for (const [path, value] of Object.entries(values)) {
    const checked = isHarmless(path)
      ? withOptions(plainConfig, { [path]: value })
      : err('a lesson may not set this option');
    if (!checked.ok) context.addIssue({ code: 'custom', path: [path], message: `is refused: ${checked.error}` });
  }
});

const files = z.record(z.string(), z.string()).superRefine((byName, context) => {
  for (const [name, content] of Object.entries(byName)) {
    const message = fileProblem(name, content);
    if (message !== null) context.addIssue({ code: 'custom', path: [name], message });
  }
});

const measure = z.discriminatedUnion(
  'of',
  [z.strictObject({ of: z.literal('page'), event: text, level }), z.strictObject({ of: z.enum(['news', 'syncs']) })],
  'must be page, news or syncs',
);

const topic = z.string().regex(/^\w[\w.-]*$/, 'must be the name of a topic');

/**
 * The conditions that a scenario can check. A condition with an `event` refers to the newest alert with that event ID
 * and level. It ignores alerts raised before the last `incident` (a change in the sample data), `series` or `define`. The `level` condition
 * works differently; see below.
 */
export const condition = z.discriminatedUnion(
  'is',
  [
    /** Every member is running and lists all the others as alive. */
    z.strictObject({ is: z.literal('members-agree') }),
    z.strictObject({
      is: z.literal('process'),
      member: text,
      state: z.enum(['running', 'frozen', 'stopped', 'crashed']),
    }),
    /** All other running members consider the member to be in this state. */
    z.strictObject({ is: z.literal('seen'), member: text, as: z.enum(['alive', 'suspect', 'dead', 'left']) }),
    /** The member and the other running members consider each other dead. */
    z.strictObject({ is: z.literal('split-off'), member: text }),
    /** These two members consider each other dead. */
    z.strictObject({ is: z.literal('apart'), members: z.tuple([text, text]) }),
    /** Every running member has caught up since its start. */
    z.strictObject({ is: z.literal('ready') }),
    /** The member is uninitialized, and no other member has its cluster ID. */
    z.strictObject({ is: z.literal('alone'), member: text }),
    /** These members have one cluster ID, and list each other as alive and able to own topics. */
    z.strictObject({ is: z.literal('together'), members: z.array(text).min(2) }),
    /** The measurement with the label `of` has a smaller time or cost than the one with the label `than`. */
    z.strictObject({ is: z.enum(['faster', 'cheaper']), of: text, than: text }),
    /** The scenario's topic has exactly `count` owners. Without `count`, it is enough that they are known. */
    z.strictObject({ is: z.literal('owners'), count: z.number().int().min(1).optional() }),
    /**
     * The newest alert for this event ID has this level and was delivered. If there is no alert yet, the level counts as
     * `OK`. With `by: everyone`, this must hold separately for each running member, because each member runs its own
     * inline handlers.
     */
    z.strictObject({ is: z.literal('level'), event: text, level, by: z.literal('everyone').optional() }),
    z.strictObject({ is: z.literal('published'), event: text, level }),
    /** The alert was raised, and a silence, an acknowledgement or an inhibit rule has held it back. */
    z.strictObject({ is: z.literal('held'), event: text, level }),
    z.strictObject({
      is: z.literal('step'),
      event: text,
      level,
      member: text,
      did: z.enum(['waiting', 'took-over', 'handled', 'told', 'failed']),
    }),
    /** The alert was delivered once by each of these members, in any order, and by no other member. */
    z.strictObject({
      is: z.literal('delivered'),
      event: text,
      level,
      by: z.union(
        [z.enum(['everyone', 'one']), z.array(text)],
        "must be everyone, one, or a list of members such as ['{first}']",
      ),
      notBefore: duration.optional(),
      notAfter: duration.optional(),
    }),
    /**
     * Every running owner has handled the alert or been notified that it was handled, so no more duplicates can arrive.
     */
    z.strictObject({ is: z.literal('settled'), event: text, level }),
    /** The running members list each other as alive, and no alert of the scenario's topic is on its way. */
    z.strictObject({ is: z.literal('calm') }),
    /** Nothing has been delivered for this long. */
    z.strictObject({ is: z.literal('quiet'), for: duration }),
  ],
  'must name a condition, such as members-agree, seen or delivered',
);

const items = {
  /** `faults` ends every fault and incident, and `all` also every silence. The others end only their own kind. */
  heal: z.strictObject({ heal: z.enum(['all', 'faults', 'links', 'inbox', 'clocks', 'data', 'silences']) }),
  /** Makes the inbox fail, for all members or `for` one. A slow inbox answers after `delay`. */
  inbox: z.strictObject({
    inbox: z.preprocess(String, z.enum(inboxModes)),
    for: text.optional(),
    delay: duration.pipe(z.number().max(60_000)).optional(),
  }),
  incident: z.strictObject({
    incident: z.strictObject({ host: text, kind: z.enum([...incident.options, 'none']) }),
  }),
  /** Makes the lab write a described series. Without `text`, stops it. */
  series: z.strictObject({ series: z.strictObject({ name: seriesName, text: text.optional() }) }),
  crash: z.strictObject({ crash: text }),
  freeze: z.strictObject({ freeze: text }),
  thaw: z.strictObject({ thaw: text }),
  stop: z.strictObject({ stop: text }),
  start: z.strictObject({ start: text }),
  /** Lets no data reach a member. */
  'no-data': z.strictObject({ 'no-data': text }),
  clock: z.strictObject({
    clock: z
      .strictObject({ member: text, ahead: clockError.optional(), behind: clockError.optional() })
      .refine(({ ahead, behind }) => (ahead === undefined) !== (behind === undefined), 'needs either ahead or behind'),
  }),
  /** Cuts the link between two members in both directions. */
  cut: z.strictObject({ cut: z.tuple([text, text]) }),
  /** Cuts all of a member's links. */
  isolate: z.strictObject({ isolate: text }),
  /** Cuts the links between these members and all others. */
  split: z.strictObject({ split: z.array(text).min(1) }),
  latency: z.strictObject({
    latency: z.strictObject({ between: pair, delay: linkDelay, jitter: linkDelay.optional() }),
  }),
  loss: z.strictObject({ loss: z.strictObject({ between: pair, percent: z.number().min(1).max(100) }) }),
  /** Starts new members that join no cluster, until the scenario has started this many. */
  lone: z.strictObject({ lone: z.number().int().min(1).max(5) }),
  /** Runs a command in a member's terminal. One that only reads is repeated until its output is as expected. */
  run: z.strictObject({
    run: command,
    on: text,
    shows: texts,
    lacks: texts,
    fails: z.boolean().default(false),
    limit: duration.default(30_000),
  }),
  /** Sets options on all members or `on` one, restarting those whose file changes. */
  set: z.strictObject({ set: options, on: text.optional() }),
  measure: z.strictObject({ measure, as: text }),
  add: z.strictObject({ add: z.literal('member') }),
  remove: z.strictObject({ remove: text }),
  /** Sets the redundancy, restarting the members if the value changes. */
  redundancy: z.strictObject({ redundancy: z.number().int().min(0) }),
  /** Sets this option, restarting the members whose value changes. */
  'share-script-handlers': z.strictObject({ 'share-script-handlers': z.boolean() }),
  /** Enables or disables a task on every member. */
  enable: z.strictObject({ enable: text }),
  disable: z.strictObject({ disable: text }),
  /** Defines and enables one of the app's sample scripts or shipped rules on every member. */
  define: z.strictObject({ define: z.string().regex(/^\w+$/, 'must be the name of a sample, such as host_down') }),
  /** Silences the alerts whose ID matches. */
  silence: z.strictObject({ silence: z.strictObject({ id: text, reason: text }) }),
  /** Gives a topic a handler that sends to the inbox, unless it has handlers. */
  notify: z.strictObject({ notify: topic }),
  /** Adds a `group` handler to the topic `from`. */
  group: z.strictObject({
    group: z.strictObject({
      from: topic,
      by: z.array(text).default([]),
      to: topic,
      wait: duration,
      interval: duration,
      'ok-wait': duration.optional(),
      message: text.optional(),
    }),
  }),
  /** Shows what the history says about this alert's last change. */
  explain: z.strictObject({ explain: text }),
  wait: z.strictObject({ wait: condition, limit: duration, says: text }),
  expect: z.strictObject({ expect: condition, says: text }),
} as const;

export type ScenarioItem = z.infer<(typeof items)[keyof typeof items]>;

/** Chooses the schema by the item's first key, so that validation errors refer only to that kind of item. */
const item = z.unknown().transform((value, context): ScenarioItem => {
  const [word = ''] = isObject(value) ? Object.keys(value) : [];
  if (!isItem(word)) {
    context.addIssue(`${JSON.stringify(word)} is not one of ${Object.keys(items).join(', ')}`);
    return z.NEVER;
  }

  const parsed = items[word].safeParse(value, plainIssues);
  if (parsed.success) return parsed.data;

  for (const { message, path } of parsed.error.issues) context.addIssue({ code: 'custom', message, path: [...path] });
  return z.NEVER;
});

function isItem(word: string): word is keyof typeof items {
  return Object.hasOwn(items, word);
}

const scenarioFile = z.strictObject({
  version: z.literal(formatVersions.scenario).optional(),
  title: text,
  description: text,
  /** The scenario's position in the list. */
  lesson: z.number().default(99),
  about: duration,
  topic: text,
  needs: z.strictObject({ members: z.number().int().min(1), redundancy: z.number().int().min(0).default(0) }),
  /** The scripts and handlers that the commands read, by file name. */
  files: files.default({}),
  steps: z
    .array(
      z.strictObject({
        title: text,
        text,
        /** Speaker notes, shown only to the presenter. */
        notes: z.string().default(''),
        do: z.array(item).min(1),
      }),
    )
    .min(1),
});

export type Condition = z.infer<typeof condition>;
export type ScenarioAction = Exclude<ScenarioItem, { wait: unknown } | { expect: unknown }>;
export type RunItem = Extract<ScenarioItem, { run: unknown }>;
export type SetItem = Extract<ScenarioItem, { set: unknown }>;
export type Measure = z.infer<typeof measure>;
export type Scenario = z.infer<typeof scenarioFile> & { readonly name: string };

/** The placeholders that a scenario can use in its texts or instead of a member name, written in braces: `{first}`. */
export const placeholders = ['first', 'second', 'third', 'newest', 'previous', 'delay', 'takeover'] as const;
const unknownPlaceholder = new RegExp(String.raw`\{(?!(?:${placeholders.join('|')}|inbox)\})[a-z]+\}`);

export function readScenario(name: string, source: string): Result<Scenario, string> {
  const read = parseScenario(source);
  if (read.ok) return ok({ ...read.value, name });
  return err(`scenario ${name}${read.error.message.startsWith('line ') ? ',' : ':'} ${read.error.message}`);
}

/** The error's message names the line too. */
export function parseScenario(
  source: string,
): Result<z.infer<typeof scenarioFile>, { line: number | null; message: string }> {
  const at = (offset: number, problem: string) => {
    const line = lineAt(source, offset);
    return err({ line, message: `line ${line}: ${problem}` });
  };

  const value = parseYamlWith(parse, source);
  if (!value.ok) return err({ line: parseDocument(source).errors[0]?.linePos?.[0].line ?? null, message: value.error });

  const newer = newerFile('scenario', value.value);
  if (newer !== undefined) return err({ line: null, message: newer });

  const placeholder = unknownPlaceholder.exec(source);
  if (placeholder !== null) {
    const allowed = placeholders.map((word) => `{${word}}`).join(', ');
    return at(placeholder.index, `${placeholder[0]} is not one of ${allowed}`);
  }

  const parsed = scenarioFile.safeParse(value.value, plainIssues);
  if (parsed.success) {
    const missing = missingFile(parsed.data);
    if (missing !== null) return at(offsetOf(parseDocument(source), missing.path), missing.message);

    const message = seriesProblem(parsed.data, source);
    return message === null ? ok(parsed.data) : err({ line: null, message });
  }

  const [issue = { path: [], message: 'is not a scenario' }] = parsed.error.issues;
  return at(offsetOf(parseDocument(source), issue.path), issueText(issue));
}

/** The first command that reads a file which the lesson doesn't have. */
function missingFile({ steps, files: own }: z.infer<typeof scenarioFile>) {
  for (const [stepIndex, step] of steps.entries()) {
    for (const [index, action] of step.do.entries()) {
      const read = 'run' in action ? readCommand(action.run) : null;
      const name = read?.ok === true ? read.value.file : undefined;
      if (name === undefined || Object.hasOwn(own, name)) continue;

      const message = `${name} is not among the lesson's "files", and a lesson may read no others`;
      return { path: ['steps', stepIndex, 'do', index], message };
    }
  }
  return null;
}

function seriesProblem({ steps }: z.infer<typeof scenarioFile>, source: string): string | null {
  for (const action of steps.flatMap((step) => step.do)) {
    if (!('series' in action) || action.series.text === undefined) continue;

    const read = readSeries(action.series.text);
    if (!read.ok) return problemInFile(read.error, action.series.text, source);
  }
  return null;
}

/** The value's start offset in the text. If the value is missing, the offset of the nearest enclosing element. */
function offsetOf(document: ReturnType<typeof parseDocument>, path: readonly PropertyKey[]): number {
  for (let length = path.length; length > 0; length--) {
    const node = document.getIn(path.slice(0, length), true);
    if (isObject(node) && Array.isArray(node['range'])) return Number(node['range'][0]);
  }
  return 0;
}

export function summary(scenario: Scenario): ScenarioSummary {
  const { name, title, description, steps, about } = scenario;
  return { name, title, description, steps: steps.length, aboutMs: about, last: null };
}
