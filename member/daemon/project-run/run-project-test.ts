/** Plays the data of a project's test, and compares what each handler sends with what the test expects (project-tests.md). */
import { ownOf } from '../../base/own-members.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { formatRfc3339 } from '../../base/rfc3339.ts';
import { nearest } from '../../config/nearest.ts';
import { describeRequest } from '../../handlers/describe-request.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import type { Dbrp } from '../../pipeline/definition.ts';
import { AlertNode } from '../../pipeline/nodes/alert/alert.ts';
import { ScheduledQueryNode } from '../../pipeline/nodes/query/scheduled-query.ts';
import { readRecorded } from '../../pipeline/preview/sample.ts';
import { readSilence } from '../../shell/silences/silence-request.ts';
import type { RunnableProject } from '../../shell/project/runnable-project.ts';
import type { ProjectTestContent, RunProjectTest } from '../../shell/script-tests/test-folder.ts';
import {
  isSameSecond,
  pairUp,
  type ExpectedMessage,
  type ProjectTest,
  type SentMessage,
} from '../../tasks/script-tests/project-test.ts';
import { testLimits, type Exercised, type TestResult } from '../../tasks/script-tests/run-test.ts';
import type { TestAlert } from '../../tasks/script-tests/script-test.ts';
import { timedWrites } from '../../tasks/script-tests/timed-writes.ts';
import { nameOfHandler, ProjectRun, type Sent } from './project-run.ts';
import { whyNotSent } from './why-not-sent.ts';

export type Message = SentMessage & { readonly shown: () => string };

export const runProjectTest: RunProjectTest = async (test, content) => {
  const { project } = content;
  const problem = unknownHandler(test, project);
  if (problem !== undefined) return err(problem);
  const played = await playProject(test, content);
  if (!played.ok) return played;
  const { run, sent, exercised } = played.value;
  const [failure] = run.failures();
  if (failure !== undefined) return err(failure);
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
  return ok({
    fired: checked.length,
    missing,
    unexpected: compared.flatMap(({ unexpected }) => unexpected),
    exercised: { ...exercised, handlers: [...new Set(checked.map(({ handler }) => handler))] },
  } satisfies TestResult);
};

/** The handlers that send to a receiver, by the names that tests use. */
export function sendingHandlers({ handlers, tasks }: RunnableProject): readonly string[] {
  const inline = tasks.flatMap(({ id, definition }) =>
    definition.nodes
      .flatMap((node) => (node instanceof AlertNode ? node.handlers : []))
      .map(({ kind }) => `main:${id}/${kind}`),
  );
  const own = handlers.filter(({ kind }) => !/^(publish|group|aggregate)$/.test(kind)).map(nameOfHandler);
  return [...new Set([...own, ...inline])];
}

function unknownHandler({ handlers }: ProjectTest, project: RunnableProject): string | undefined {
  const known = sendingHandlers(project);
  const name = Object.keys(handlers).find((one) => !known.includes(one));
  if (name === undefined) return undefined;
  if (project.handlers.some((one) => nameOfHandler(one) === name))
    return `${name} only passes alerts on to another topic. Expect something of that topic's handlers`;
  const meant = known.find((one) => one.endsWith(`/${name.split('/').at(-1) ?? ''}`)) ?? nearest(name, known);
  return `the project has no handler ${name}. ${meant === undefined ? 'Write it as topic/id' : `Did you mean ${meant}?`}`;
}

interface Played {
  readonly run: ProjectRun;
  readonly sent: readonly Message[];
  readonly exercised: Exercised;
}

/** @throws if a member would refuse a handler, or a task can't start. */
export async function playProject(test: ProjectTest, content: ProjectTestContent): Promise<Result<Played, string>> {
  const { project } = content;
  const writes = timedWrites(content.writes, () => usualPlace(test, project));
  if (!writes.ok) return writes;
  const answers = answersOf(content);
  if (!answers.ok) return answers;
  const startMs = answers.value.reduce((min, { stopMs }) => Math.min(min, stopMs), writes.value[0]?.atMs ?? Infinity);
  if (startMs === Infinity)
    return err('the test has no points and no answers. Name a file under data, or describe series');
  const [sent, fired, recovered] = [[] as Message[], new Set<string>(), new Set<string>()];
  const run = await ProjectRun.start(project, startMs, {
    onSent: (one) => void sent.push(messageOf(one)),
    onPublished({ task, level }) {
      if (level !== 'OK') fired.add(task);
      else if (fired.has(task)) recovered.add(task);
    },
  });
  const { lone } = run;
  for (const given of test.silences) {
    const read = readSilence({ reason: 'declared in the test', author: 'the test', ...given }, startMs, () => []);
    if (!read.ok) return read;
    const made = await lone.finish(
      lone.member.silences.add(read.value.silence, { login: '', author: read.value.author }),
    );
    if (!made.ok) return err(made.error.message);
  }
  let endMs = writes.value.at(-1)?.atMs ?? startMs;
  for (const { task, query, stopMs, batch } of answers.value)
    endMs = Math.max(endMs, run.answer(task, query, stopMs, batch));
  const [parser, encoder] = [new LineProtocolParser({ seriesLimit: testLimits.groups }), new TextEncoder()];
  for (const { atMs, place, lines } of writes.value) {
    const request = { database: place.db, retentionPolicy: place.rp, precision: 'n', nowNs: 0n } as const;
    const body = parser.parse(encoder.encode(lines.join('\n')), request);
    if (!body.ok) return body;
    run.write(atMs, place, body.value);
    if (sent.length > testLimits.alerts) return err(`the handlers send more than ${testLimits.alerts} messages`);
  }
  // Timers fire a fraction of a millisecond late, and the test counts whole seconds.
  lone.advanceTo(endMs + Number(test.restNs / 1_000_000n) + lastMomentMs);
  if (!isFed(writes.value, project) && answers.value.length === 0)
    return err('no point reaches a task, because the data lacks their measurements or is in another database');
  return ok({ run, sent, exercised: { fired: [...fired], recovered: [...recovered], handlers: [] } });
}

const lastMomentMs = 900;

/** Otherwise a test that expects nothing would pass with any data. */
function isFed(writes: readonly { place: Dbrp; lines: readonly string[] }[], { tasks }: RunnableProject): boolean {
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

/** It is not guessed among several, so that a misspelt database in one script shows. */
function usualPlace({ dbrp }: ProjectTest, { tasks }: RunnableProject): Result<Dbrp, string> {
  const read = tasks.flatMap(({ dbrps, definition }) => (definition.type === 'stream' ? dbrps : []));
  const places = new Map(read.map((place) => [`${place.db}.${place.rp}`, place]));
  const usual = dbrp ?? (places.size === 1 ? read[0] : undefined);
  if (usual !== undefined) return ok(usual);
  if (places.size === 0) return err('the test has points, but the project has no enabled stream task');
  return err(`the tasks read ${[...places.keys()].join(' and ')}. Say with dbrp which of them gets the points`);
}

function answersOf({ answers, project }: ProjectTestContent) {
  const all = [];
  for (const [id, texts] of Object.entries(answers)) {
    const task = project.tasks.find((one) => one.id === id && one.definition.type === 'batch');
    if (task === undefined) return err(`answers: the project has no enabled batch task ${id}`);
    const count = task.definition.nodes.filter((node) => node instanceof ScheduledQueryNode).length;
    const read = readRecorded(texts, count, testLimits);
    if (!read.ok) return err(`answers for ${id}: ${read.error}`);
    for (const { timeNs, load } of read.value.slices)
      if (load.kind === 'batch') all.push({ task, ...load, stopMs: Number(timeNs / 1_000_000n) });
  }
  return ok(all);
}

function messageOf({ handler, atMs, event: { level, id, message }, delivery }: Sent): Message {
  const shown = (): string => {
    const secrets = delivery.secrets.filter((one) => !one.includes('${'));
    const { line, url, headers, body } = describeRequest(delivery.request, secrets);
    const first = url === null ? line : `${line.split(' ', 1).join('')} ${url}`;
    const own = headers.filter(([name]) => !/^(Host|User-Agent|Content-Length)$/.test(name));
    // A header that takes its secret from a variable has nothing to hide here.
    const written = new Map(
      delivery.request.port === 'http' ? delivery.request.headers.filter(([, value]) => value.includes('${')) : [],
    );
    return [first, ...own.map(([name, value]) => `${name}: ${written.get(name) ?? value}`), body.trimEnd()].join('\n');
  };
  const time = formatRfc3339(BigInt(Math.floor(atMs / 1_000)) * 1_000_000_000n);
  return {
    handler,
    time,
    level,
    id,
    message,
    shown,
    hasPart: (part) => readings(shown()).some((one) => one.includes(part)),
  };
}

/** A text counts as it is sent, and as a receiver reads it from JSON or from a form. */
function readings(request: string): readonly string[] {
  const fromJson = request.replace(/\\(?:u[\da-f]{4}|["\\/bfnrt])/g, (escape) => String(JSON.parse(`"${escape}"`)));
  const fromForm = [...new URLSearchParams(request)].map((pair) => pair.join('=')).join('&');
  return [request, fromJson, fromForm];
}

const shownLength = 1_000;

interface Missing {
  readonly wanted: ExpectedMessage;
  readonly index: number;
  readonly reason: string | undefined;
}

function compare(name: string, expected: readonly ExpectedMessage[], all: readonly Message[]) {
  const sent = all.filter(({ handler }) => handler === name);
  const pairs = pairUp(expected, sent);
  const paired = new Set(pairs);
  const left = sent.flatMap((one, index) => (paired.has(index) ? [] : [{ one, index, request: [] as string[] }]));
  const unclaimed = new Set(left);
  const missing = expected.flatMap((wanted, index): Missing[] => {
    if (pairs[index] !== -1) return [];
    const alike = [...unclaimed].filter(({ one }) => one.level === wanted.level && (wanted.id ?? one.id) === one.id);
    const other = alike.find(({ one }) => wanted.time !== null && isSameSecond(one.time, wanted.time)) ?? alike[0];
    if (other === undefined) return [{ wanted, index, reason: undefined }];
    unclaimed.delete(other);
    other.request.push(...wanted.request.filter(other.one.hasPart));
    return [{ wanted, index, reason: difference(wanted, other.one) }];
  });
  const unexpected = left.map(({ one: { time, level, id, message }, index, request }): TestAlert => {
    return { time, level, id, message, handler: name, index, ...(request.length > 0 && { request }) };
  });
  return { name, missing, unexpected };
}

function difference({ time, message, request }: ExpectedMessage, sent: Message): string {
  const lacking = request.find((part) => !sent.hasPart(part));
  if (time !== null && !isSameSecond(time, sent.time)) return `it was sent at ${sent.time}`;
  if (message !== null && message !== sent.message) return 'it was sent with another message';
  if (lacking === undefined) return 'it was sent in another order';
  const shown = sent.shown();
  return `its request lacks ${JSON.stringify(lacking)}:\n${shown.slice(0, shownLength)}${shown.length > shownLength ? ' …' : ''}`;
}
