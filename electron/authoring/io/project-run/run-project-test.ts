/** Plays the data of a project's test, and compares what each handler sends with what the test expects (tests-and-backtests.md). */
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import { passesOn, routesOf, wiringOf } from '../../../../member/handlers/routes/routes.ts';
import { LineProtocolParser } from '../../../../member/influx/line-protocol/parse.ts';
import type { Dbrp } from '../../../../member/pipeline/task-types.ts';
import { outlineOfDefinition } from '../../../../member/pipeline/outline/outline.ts';
import { readSilence } from '../../../../member/services/silences/silence-request.ts';
import { requestOfTyped } from '../../../../member/services/silences/typed-silence.ts';
import type { RunnableProject, RunnableTask } from '../project/runnable-project.ts';
import type { ProjectTestContent, RunProjectTest } from '../script-tests/test-folder.ts';
import { asideErrors, doubtfulErrors, nodeDoubts } from '../../script-tests/node-doubts.ts';
import type { ProjectTest } from '../../script-tests/project-test.ts';
import { testLimits } from '../../script-tests/run-test.ts';
import type { TestAlert } from '../../script-tests/script-test.ts';
import { timedWrites, type TimedWrite } from '../../script-tests/timed-writes.ts';
import { bystanders, type PlayedFacts } from './bystanders.ts';
import { brokenJson, compare, messageOf, type Message } from './compare-messages.ts';
import { pendingMessages } from './pending-messages.ts';
import { nameOfHandler, ProjectRun, type RunWitness } from './project-run.ts';
import { computedAnswers, queryingTasks, writtenAnswers } from './query-answers.ts';
import { SeenAlerts, type SeenAlert } from './seen-alerts.ts';
import { whyNotSent } from './why-not-sent.ts';
import { mindingWindows } from './window-chance.ts';

export const runProjectTest: RunProjectTest = mindingWindows(async (test, content) => {
  const { project } = content;
  const problem = unknownHandler(test, project);
  if (problem !== undefined) return err(problem);
  const played = await playProject(test, content);
  if (!played.ok) return played;
  const { run, sent, seen, writes, raising, fields } = played.value;
  const [breakdown] = run.breakdowns();
  if (breakdown !== undefined) return err(breakdown);
  const doubtsOf = (task: RunnableTask) => doubtfulErrors(run.nodeCounts([task]));
  const aside = bystanders({ tasks: project.tasks, failing: run.failingTasks(), doubtsOf, raising, fields });
  if (!aside.ok) return aside;
  const tried = project.tasks.filter(({ id }) => !aside.value.some(({ task }) => task === id));
  const isNew = Object.keys(test.handlers).length === 0;
  if (isNew && sent.length === 0) return err('the test expects nothing, and no handler sends anything');
  const names = isNew ? [...new Set(sent.map(({ handler }) => handler))].sort() : Object.keys(test.handlers);
  const compared = names.map((name) => compare(name, ownOf(test.handlers, name) ?? [], sent));
  const changes = compared.some(({ missing }) => missing.length > 0) ? await run.lone.changes() : [];
  const missing = compared.flatMap(({ name, missing: own }) =>
    own.map(({ wanted, index, reason }): TestAlert => {
      const { time, level, id, message } = wanted;
      const why = reason ?? whyNotSent(name, wanted, changes, project.handlers);
      return { time: time ?? '', level, id: id ?? '', message, handler: name, index, reason: why };
    }),
  );
  const checked = sent.filter(({ handler }) => names.includes(handler));
  const unexpected = compared.flatMap((one) => one.unexpected);
  const told = checked.flatMap((one) => seen.get(one) ?? []);
  const nodesOf = (isOk: boolean): readonly string[] => [
    ...new Set(told.flatMap(({ level, node }) => ((level === 'OK') === isOk ? [node] : []))),
  ];
  const handlers = [...new Set(checked.map(({ handler }) => handler))];
  const ofNodes = nodeDoubts(run.nodeCounts(tried), sent.length > 0);
  const pending = missing.length + unexpected.length > 0 ? [] : await pendingMessages(run, sent);
  const late = pending.filter(({ handler }) => names.includes(handler));
  const isNewLevel = (one: Message): boolean =>
    checked.findLast(({ handler, id }) => handler === one.handler && id === one.id)?.level !== one.level;
  const unheard = late.find(isNewLevel);
  if (unheard !== undefined) return err(endsEarly(unheard));
  return ok({
    fired: checked.length,
    missing,
    unexpected,
    exercised: { fired: nodesOf(false), recovered: nodesOf(true), handlers },
    bystanders: aside.value,
    remarks: asideErrors(run.nodeCounts(tried)),
    doubts: [
      ...(checked.length === 0 ? misspeltMeasurements(writes, project) : []),
      ...ofNodes,
      ...late.slice(0, 1).map(endsEarly),
    ],
  });
});

function endsEarly({ handler, level, id, time }: Message): string {
  return `the test ends while a message is waiting: ${handler} sends ${level} for ${id} at ${time}. Let the clock run on with rest`;
}

/** The handlers that send to a receiver, by the names that tests use. */
export function sendingHandlers({ handlers, tasks }: RunnableProject): readonly string[] {
  const inline = tasks
    .flatMap(({ id, definition }) => routesOf(outlineOfDefinition(id, definition), wiringOf([])))
    .flatMap(({ via }) => via.map(({ topic, handler, kind }) => nameOfHandler({ topic, id: handler, kind })));
  const own = handlers.filter((one) => !passesOn(one)).map(nameOfHandler);
  return [...new Set([...own, ...inline])];
}

function unknownHandler({ handlers }: ProjectTest, project: RunnableProject): string | undefined {
  const known = sendingHandlers(project);
  const name = Object.keys(handlers).find((one) => !known.includes(one));
  if (name === undefined) return undefined;
  if (project.handlers.some((one) => nameOfHandler(one) === name))
    return `${name} only passes alerts on to another topic. Expect something of that topic's handlers`;
  const meant = known.find((one) => one.endsWith(`/${name.split('/').at(-1) ?? ''}`)) ?? nearest(name, known);
  return `the project has no handler ${name}. ${meant === null ? 'Write it as topic/id' : `Did you mean ${meant}?`}`;
}

interface Played extends Pick<PlayedFacts, 'raising' | 'fields'> {
  readonly run: ProjectRun;
  readonly sent: readonly Message[];
  /** The alerts that each message tells of. */
  readonly seen: ReadonlyMap<Message, readonly SeenAlert[]>;
  readonly writes: readonly TimedWrite[];
}

/** @throws if a member would refuse a handler, or a task can't start. */
export async function playProject(test: ProjectTest, content: ProjectTestContent): Promise<Result<Played, string>> {
  const { project } = content;
  const writes = timedWrites(content.writes, () => usualPlace(test, content));
  if (!writes.ok) return writes;
  const answers = writtenAnswers(content);
  if (!answers.ok) return answers;
  const startMs = answers.value.reduce((min, { stopMs }) => Math.min(min, stopMs), writes.value[0]?.atMs ?? Infinity);
  if (startMs === Infinity)
    return err('the test has no points and no answers. Name a file under data, or describe series');
  const [sent, seen, alerts] = [[] as Message[], new Map<Message, readonly SeenAlert[]>(), new SeenAlerts(project)];
  const [raising, fields] = [new Set<string>(), new Map<string, Set<string>>()];
  let unreadable: string | undefined;
  const witness: RunWitness = {
    onPublished(publication) {
      raising.add(publication.task);
      alerts.notePublished(publication);
    },
    onSent(one) {
      const [message, body] = [messageOf(one), brokenJson(one)];
      sent.push(message);
      seen.set(message, alerts.behind(one.event, run.lone.member.topics));
      if (body !== undefined)
        unreadable ??= `the handler ${one.handler} sends a request that is not valid JSON:\n${body}`;
    },
  };
  const run = await ProjectRun.start(project, startMs, witness, content.zone);
  const { lone } = run;
  const silenced = await addSilences(test, project, run, startMs);
  if (!silenced.ok) return silenced;
  let endMs = writes.value.at(-1)?.atMs ?? startMs;
  for (const { task, query, stopMs, batch } of answers.value)
    endMs = Math.max(endMs, run.answer(task, query, stopMs, batch));
  endMs += Number(test.restNs / 1_000_000n);
  const querying = queryingTasks(test, content);
  const computed = computedAnswers(querying, writes.value, startMs, endMs);
  if (!computed.ok) return computed;
  for (const { task, query, stopMs, batch } of computed.value) run.answer(task, query, stopMs, batch);
  const [parser, encoder] = [new LineProtocolParser({ seriesLimit: testLimits.groups }), new TextEncoder()];
  for (const { atMs, place, lines } of writes.value) {
    const request = { database: place.db, retentionPolicy: place.rp, precision: 'n', nowNs: 0n } as const;
    const body = parser.parse(encoder.encode(lines.join('\n')), request);
    if (!body.ok) return body;
    for (const block of body.value.blocks) {
      const known = fields.get(block.name) ?? new Set<string>();
      for (const { name } of block.fields) known.add(name);
      fields.set(block.name, known);
    }
    run.write(atMs, place, body.value);
    if (sent.length > testLimits.alerts) return err(`the handlers send more than ${testLimits.alerts} messages`);
  }
  // Timers fire a fraction of a millisecond late, and the test counts whole seconds.
  lone.advanceTo(endMs + lastMomentMs);
  const others = project.tasks.filter((task) => !querying.includes(task));
  if (!isFed(writes.value, others) && answers.value.length + computed.value.length === 0)
    return err('no point reaches a task, because the data lacks their measurements or is in another database');
  return unreadable === undefined ? ok({ run, sent, seen, writes: writes.value, raising, fields }) : err(unreadable);
}

async function addSilences(
  test: ProjectTest,
  { names }: RunnableProject,
  { lone }: ProjectRun,
  startMs: number,
): Promise<Result<void, string>> {
  for (const given of test.silences) {
    const typed = requestOfTyped(given);
    if (!typed.ok) return typed;
    const request = { reason: 'declared in the test', author: 'the test', ...typed.value };
    const read = readSilence(request, startMs, () => [], names);
    if (!read.ok) return read;
    const made = await lone.finish(
      lone.member.silences.add(read.value.silence, { login: '', author: read.value.author }),
    );
    if (!made.ok) return err(made.error.message);
  }
  return ok(undefined);
}

const lastMomentMs = 900;

/** Otherwise a test that expects nothing would pass with any data. */
function isFed(writes: readonly { place: Dbrp; lines: readonly string[] }[], tasks: readonly RunnableTask[]): boolean {
  return writes.some(({ place, lines }) =>
    tasks.some(({ dbrps, definition: { measurements } }) => {
      const names = measurements.map((name) => name.replace(/[, ]/g, '\\$&'));
      const isRead = (line: string): boolean =>
        names.length === 0 ||
        names.some((name) => name === '' || line.startsWith(`${name},`) || line.startsWith(`${name} `));
      return dbrps.some(({ db, rp }) => db === place.db && rp === place.rp) && lines.some(isRead);
    }),
  );
}

/** Data need not be for any task. But a name that resembles one for which a task is waiting in vain is suspect. */
function misspeltMeasurements(writes: readonly TimedWrite[], { tasks }: RunnableProject): readonly string[] {
  const given = new Set<string>();
  for (const { lines } of writes) {
    let start = '\n';
    for (const line of lines) {
      if (line.startsWith(start)) continue;
      start = /^(?:[^\\, ]|\\.)*./.exec(line)?.[0] ?? line;
      given.add(start.slice(0, -1).replace(/\\([, ])/g, '$1'));
    }
  }
  const read = tasks.flatMap(({ definition }) => definition.measurements);
  const unfed = read.filter((name) => !given.has(name));
  return [...given].flatMap((name) => {
    const meant = read.includes(name) ? null : nearest(name, unfed);
    // Telegraf has both mem and net, and both disk and diskio.
    const isAlike = meant !== null && meant.length > 3 && Math.abs(meant.length - name.length) < 2;
    return isAlike ? [`no task reads the measurement ${name}. Did you mean ${meant}?`] : [];
  });
}

/** It is not guessed among several, so that a misspelt database in one script shows. */
function usualPlace(test: ProjectTest, content: ProjectTestContent): Result<Dbrp, string> {
  const streams = content.project.tasks.filter(({ definition }) => definition.type === 'stream');
  const read = [...streams, ...queryingTasks(test, content)].flatMap(({ dbrps }) => dbrps);
  const places = new Map(read.map((place) => [`${place.db}.${place.rp}`, place]));
  const usual = test.dbrp ?? (places.size === 1 ? read[0] : undefined);
  if (usual !== undefined) return ok(usual);
  if (places.size === 0)
    return err('the test has points, but the project has no enabled stream task. For batch tasks, write queries: run');
  return err(`the tasks read ${[...places.keys()].join(' and ')}. Say with dbrp which of them gets the points`);
}
