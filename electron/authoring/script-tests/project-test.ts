/** A test of a whole project, as read from its `NAME.test.yml` file (tests-and-backtests.md). */
import { parse } from 'yaml';
import { newerFile } from '../../../member/base/files/format-version.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { isObject, list, record, text, type Check } from '../../../member/base/values/shape.ts';
import { parseYamlWith } from '../../../member/base/files/text-checks.ts';
import { parseDuration } from '../../../member/influx/influxql/duration.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import {
  commonSettings,
  readPlace,
  seriesIn,
  testChecks,
  withOnly,
  type CommonSettings,
  type TestAlert,
} from './script-test.ts';
import { asRfc3339 } from './test-time.ts';

export interface ProjectTest extends CommonSettings {
  /** Files with points. All paths are relative to the test's own folder. */
  readonly data: readonly string[];
  /** Data that the test describes itself (tests-and-backtests.md). */
  readonly series?: string;
  /** For each batch task, the files with the answers to its queries. */
  readonly answers: Readonly<Record<string, readonly string[]>>;
  /** Whether the other batch tasks run their queries on the points. Otherwise they get no answers. */
  readonly runsQueries: boolean;
  /** Where the points go that don't name a database. */
  readonly dbrp: Dbrp | null;
  readonly environment: string | null;
  /** How long the clock continues to run after the last point. */
  readonly restNs: bigint;
  /** As the API takes them. */
  readonly silences: readonly Readonly<Record<string, unknown>>[];
  /** Everything that each of these handlers must send. */
  readonly handlers: Readonly<Record<string, readonly ExpectedMessage[]>>;
}

export interface ExpectedMessage {
  readonly level: TestAlert['level'];
  /** Null accepts any. `time` is when the handler sends, and counts to the second. */
  readonly time: string | null;
  readonly id: string | null;
  readonly message: string | null;
  /** Texts that the request must contain. */
  readonly request: readonly string[];
}

/** What a handler has sent. */
export interface SentMessage extends TestAlert {
  readonly handler: string;
  readonly hasPart: (part: string) => boolean;
}

const { common, optional, version, instant, duration, place, object, files, series, level } = testChecks;
const parts: Check = (value, at) =>
  [value].flat().every((one) => typeof one === 'string' && one !== '')
    ? null
    : `${at}: expected a string, or a list of them. Put it in quotes`;

const expected = withOnly({
  time: optional(instant),
  level,
  id: optional(text),
  message: optional(text),
  // YAML reads `request: #ops` as nothing.
  request: (value, at) => (value === undefined ? null : parts(value, at)),
});

const messages: Check = (value, at) =>
  value === null ? `${at}: expected a list; write [] if it must send nothing` : list(expected)(value, at);

const check = withOnly({
  version,
  data: optional(files),
  series,
  answers: optional(record(files)),
  queries: optional((value, at) => (value === 'run' ? null : `${at}: expected run, or leave it out`)),
  dbrp: optional(place),
  env: optional(text),
  rest: optional(duration),
  ...common,
  silences: optional(list(object)),
  handlers: optional(record(messages)),
  environments: optional(record(withOnly({ handlers: record(messages) }))),
});

type OneOrMore = string | readonly string[];

interface Written extends CommonSettings {
  readonly data?: OneOrMore | null;
  readonly series?: string;
  readonly answers?: Readonly<Record<string, OneOrMore>> | null;
  readonly queries?: 'run' | null;
  readonly dbrp?: string | null;
  readonly env?: string | null;
  readonly rest?: string | null;
  readonly silences?: ProjectTest['silences'] | null;
  readonly handlers: Readonly<Record<string, readonly WrittenMessage[]>> | null;
  readonly environments?: Readonly<Record<string, Pick<Written, 'handlers'>>> | null;
}

type WrittenMessage = Partial<Omit<ExpectedMessage, 'request'>> &
  Pick<ExpectedMessage, 'level'> & { readonly request?: OneOrMore };

/** A test of a project expects something of `handlers`, and names no script. */
export function isProjectTest(content: string): boolean {
  const read = parseYamlWith(parse, content);
  return read.ok && isObject(read.value) && 'handlers' in read.value && !('script' in read.value);
}

/** Whether a file has the keys of a test of either kind, whatever its name is. */
export function looksLikeTest(content: string): boolean {
  const read = /\b(?:alerts|handlers)\b/.test(content) ? parseYamlWith(parse, content) : undefined;
  const keys = read?.ok === true && isObject(read.value) ? Object.keys(read.value) : [];
  const isExpecting = keys.includes('handlers') || (keys.includes('script') && keys.includes('alerts'));
  return isExpecting && keys.some((key) => /^(data|series|answers)$/.test(key));
}

export function readProjectTest(content: string, environment = ''): Result<ProjectTest, string> {
  const read = parseYamlWith(parse, content);
  if (!read.ok) return err(`invalid YAML: ${read.error}`);
  const problem = newerFile('scriptTest', read.value) ?? check(read.value, 'test');
  if (problem !== null) return err(problem);
  // The check above guarantees this type.
  const { data, answers, dbrp, env, rest, silences, ...written } = read.value as Written;
  const { handlers } = ownOf(written.environments ?? {}, env ?? environment) ?? written;
  const described = seriesIn(content, written.series);
  if (!described.ok) return described;
  const mapped = <A, B>(all: Readonly<Record<string, A>>, convert: (one: A) => B): Record<string, B> =>
    Object.fromEntries(Object.entries(all).map(([name, one]) => [name, convert(one)]));
  const complete = ({ time = null, id = null, message = null, request = [], ...one }: WrittenMessage) => ({
    ...one,
    time: time === null ? null : asRfc3339(time),
    id,
    message,
    request: [request].flat(),
  });
  return ok({
    data: [data ?? []].flat(),
    ...described.value,
    ...commonSettings(written),
    answers: mapped(answers ?? {}, (one) => [one].flat()),
    runsQueries: written.queries === 'run',
    dbrp: typeof dbrp === 'string' ? readPlace(dbrp) : null,
    environment: env ?? null,
    restNs: parseDuration(rest ?? '0s') ?? 0n,
    silences: silences ?? [],
    handlers: mapped(handlers ?? {}, (all) => all.map(complete)),
  });
}

export function isSameSecond(a: string, b: string): boolean {
  return (parseRfc3339(a) ?? 0n) / 1_000_000_000n === (parseRfc3339(b) ?? 0n) / 1_000_000_000n;
}

function fits({ time, level: wanted, id, message, request }: ExpectedMessage, sent: SentMessage): boolean {
  return (
    sent.level === wanted &&
    (id === null || id === sent.id) &&
    (time === null || isSameSecond(time, sent.time)) &&
    (message === null || message === sent.message) &&
    request.every(sent.hasPart)
  );
}

/**
 * For each expected message, the index of the sent one that it stands for, or -1. The messages of one alert must come in
 * the order in which they are listed, unless their times say otherwise. So must those that name no ID.
 */
export function pairUp(wanted: readonly ExpectedMessage[], sent: readonly SentMessage[]): readonly number[] {
  const isAsListed = sent.length === wanted.length && sent.every((one, at) => wanted[at] && fits(wanted[at], one));
  if (isAsListed) return wanted.map((_, at) => at);
  const pairs = new Map<number, number>();
  const taken = new Set<number>();
  const isInOrder = (one: ExpectedMessage, at: number, index: number): boolean =>
    [...pairs].every(([otherAt, otherIndex]) => {
      const other = wanted[otherAt];
      if (other === undefined || otherAt < at === otherIndex < index) return true;
      const isOtherTime = one.time !== null && other.time !== null && !isSameSecond(one.time, other.time);
      return isOtherTime || (sent[index]?.id !== sent[otherIndex]?.id && (one.id ?? other.id) !== null);
    });
  // One that accepts any ID or time must not take the message that another one names.
  const vagueness = ({ id, time }: ExpectedMessage): number => 2 * Number(id === null) + Number(time === null);
  for (const [at, one] of [...wanted.entries()].sort(([, a], [, b]) => vagueness(a) - vagueness(b))) {
    const found = sent.findIndex((other, index) => !taken.has(index) && fits(one, other) && isInOrder(one, at, index));
    if (found < 0) continue;
    pairs.set(at, found);
    taken.add(found);
  }
  return wanted.map((_, at) => pairs.get(at) ?? -1);
}
