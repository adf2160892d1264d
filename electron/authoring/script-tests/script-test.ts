/** A script test, as read from its `NAME.test.yml` file (tests-and-backtests.md). */
import { parse, stringify } from 'yaml';
import { formatVersions, newerFile } from '../../../member/base/files/format-version.ts';
import { ownOf } from '../../../member/base/values/own-members.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { readBoundedSeries } from '../../contract/series/series-points.ts';
import { problemInFile } from '../../contract/series/series-problem.ts';
import { isObject, list, matching, record, shape, text, words, type Check } from '../../../member/base/values/shape.ts';
import { parseYamlWith } from '../../../member/base/files/text-checks.ts';
import { isZone } from '../../../member/base/time/time-zone.ts';
import { parseDuration } from '../../../member/influx/influxql/duration.ts';
import type { Dbrp } from '../../../member/pipeline/task-types.ts';
import type { PreviewAlert } from '../preview/outcome.ts';
import type { TestPoint } from './test-points.ts';
import { asRfc3339 } from './test-time.ts';

/** The settings that both kinds of test have. */
export interface CommonSettings {
  /** The members' time zone. Default: the computer's. */
  readonly zone?: string;
  /** False if the test may have warnings even with `--strict`. */
  readonly strict?: boolean;
}

export interface ScriptTest extends CommonSettings {
  /** The script file. All paths are relative to the test's own folder. */
  readonly script: string;
  /** The data files. There is usually one, but recorded batches may have one file per query. */
  readonly data: readonly string[];
  /** Data that the test describes itself (tests-and-backtests.md). */
  readonly series?: string;
  /** The task's ID, for templates such as `{{ .TaskName }}`. */
  readonly task: string;
  /**
   * The databases and retention policies that the task reads. Empty if the script declares them itself, or if the task
   * reads all of the test's data.
   */
  readonly dbrps: readonly Dbrp[];
  /** The script's variables, in the API's JSON format. */
  readonly vars: Readonly<Record<string, unknown>>;
  /** How long the clock continues to run after the last point. */
  readonly restNs: bigint;
  readonly alerts: readonly TestAlert[];
  /** What the script must write. Missing if the test is only about alerts. */
  readonly points?: readonly TestPoint[];
  /** `alerts:` or `points:` has no value yet, and waits for `--update`. */
  readonly isNew?: true;
  /** The alerts are those that the test lists for the chosen environment. */
  readonly isForEnvironment?: true;
}

export interface TestAlert {
  /** In RFC 3339 format. */
  readonly time: string;
  readonly level: PreviewAlert['level'];
  readonly id: string;
  /** Null if any message is accepted. */
  readonly message: string | null;
  /** In a project's test: the handler, and the position among the messages that it must send, or has sent. */
  readonly handler?: string | undefined;
  readonly index?: number | undefined;
  /** In a project's test: why an expected message was not sent. */
  readonly reason?: string | undefined;
  /** In a project's test: what an updated test can go on expecting of the request. */
  readonly request?: readonly string[] | undefined;
}

const optional =
  (check: Check): Check =>
  (value, at) =>
    value === undefined || value === null ? null : check(value, at);

const instant = matching(
  (value) => parseRfc3339(asRfc3339(value)) !== undefined,
  'a time such as 2026-03-02T10:01:20Z',
);
const duration = matching((value) => (parseDuration(value) ?? -1n) >= 0n, 'a duration such as 30s');
const place = matching(
  (value) => /^[^.]+\..+$/.test(value),
  'a database and a retention policy such as telegraf.autogen',
);
const object: Check = (value, at) => (isObject(value) ? null : `${at}: expected an object`);
const files: Check = (value, at) =>
  typeof value === 'string' || list(text)(value, at) === null ? null : `${at}: expected a file name, or a list of them`;

const series: Check = (value, at) =>
  value === undefined || typeof value === 'string'
    ? null
    : `${at}: expected a string. Write "series: |", and the description below it`;

const version = optional((value, at) => (value === formatVersions.scriptTest ? null : `${at}: expected 1`));
const level = words('OK', 'INFO', 'WARNING', 'CRITICAL');

const zone = matching(isZone, 'a time zone such as Europe/Berlin');
const common: Readonly<Record<keyof CommonSettings, Check>> = {
  zone: (value, at) => (value === undefined ? null : zone(value, at)),
  strict: (value, at) => (value === undefined || typeof value === 'boolean' ? null : `${at}: expected true or false`),
};

/** Leaves out the settings that are not given. */
export function commonSettings({ zone: name, strict }: CommonSettings): CommonSettings {
  return { ...(name !== undefined && { zone: name }), ...(strict !== undefined && { strict }) };
}

/** The checks that both kinds of test use. */
export const testChecks = { common, optional, version, instant, duration, place, object, files, series, level };

/** The test's own series, if it has any. `content` is the test's file, so that an error can name its line. */
export function seriesIn(content: string, given: string | undefined): Result<{ series?: string }, string> {
  if (given === undefined) return ok({});
  const read = readBoundedSeries(given);
  return read.ok ? ok({ series: given }) : err(problemInFile(read.error, given, content));
}

/** Like `shape`, but refuses other keys, because a misspelt one would make the test expect less. */
export function withOnly(checks: Readonly<Record<string, Check>>): Check {
  return (value, at) => {
    const other = isObject(value) ? Object.keys(value).find((key) => !Object.hasOwn(checks, key)) : undefined;
    if (other === undefined) return shape(checks)(value, at);
    return `${at}: there is no setting ${other}, only ${Object.keys(checks).join(', ')}`;
  };
}

const alertList = list(shape({ time: instant, level, id: text, message: optional(text) }));

const scalar: Check = (value, at) =>
  /^(number|string|boolean)$/.test(typeof value) ? null : `${at}: expected a number, a string, true or false`;
const pointList = list(
  withOnly({
    time: instant,
    dbrp: optional(place),
    measurement: text,
    tags: optional(record(scalar)),
    fields: record(scalar),
  }),
);

const keys: Readonly<Record<string, Check>> = {
  version,
  script: text,
  data: files,
  series,
  task: optional(text),
  dbrps: optional(list(place)),
  vars: optional(object),
  rest: optional(duration),
  ...common,
  alerts: (value, at) => (value === null ? null : alertList(value, at)),
  points: optional(pointList),
  environments: optional(record(withOnly({ alerts: optional(alertList), points: optional(pointList) }))),
};

interface Written extends CommonSettings {
  readonly version?: number;
  readonly script: string;
  readonly data?: string | readonly string[] | null;
  readonly series?: string;
  readonly task?: string | null;
  readonly dbrps?: readonly string[] | null;
  readonly vars?: Readonly<Record<string, unknown>> | null;
  readonly rest?: string | null;
  readonly alerts?: readonly (Omit<TestAlert, 'message'> & { readonly message?: string | null })[] | null;
  readonly points?: readonly WrittenPoint[] | null;
  readonly environments?: Readonly<Record<string, Pick<Written, 'alerts' | 'points'>>> | null;
}

interface WrittenPoint extends Omit<TestPoint, 'tags' | 'dbrp'> {
  readonly dbrp?: string | null;
  readonly tags?: TestPoint['fields'] | null;
}

/** YAML reads the tag in `rack: 1` as a number. */
function readPoint({ time, dbrp, measurement, tags, fields }: WrittenPoint): TestPoint {
  const texts = Object.entries(tags ?? {}).map(([name, value]) => [name, String(value)] as const);
  return { time: asRfc3339(time), dbrp: dbrp ?? undefined, measurement, tags: Object.fromEntries(texts), fields };
}

export function readScriptTest(content: string, environment = ''): Result<ScriptTest, string> {
  const read = parseYamlWith(parse, content);
  if (!read.ok) return err(`invalid YAML: ${read.error}`);
  const { value } = read;
  const newer = newerFile('scriptTest', value);
  if (newer !== undefined) return err(newer);
  const has = (key: string): boolean => isObject(value) && key in value;
  const spared = {
    ...(has('series') && { data: optional(files) }),
    ...(has('points') && { alerts: optional(alertList) }),
  };
  const problem = shape({ ...keys, ...spared })(value, 'test');
  if (problem !== null || !isObject(value)) return err(problem ?? 'test: expected an object');
  const unknown = Object.keys(value).find((key) => !Object.hasOwn(keys, key));
  if (unknown !== undefined) return err(`there is no setting ${unknown}, only ${Object.keys(keys).join(', ')}`);
  // The checks above guarantee this type.
  const { script, data, task, dbrps, vars, rest, ...written } = value as unknown as Written;
  const own = ownOf(written.environments ?? {}, environment);
  const { alerts, points } = { ...written, ...own };
  const described = seriesIn(content, written.series);
  if (!described.ok) return described;
  return ok({
    script,
    data: [data ?? []].flat(),
    ...described.value,
    ...commonSettings(written),
    task: task ?? idOfScript(script),
    dbrps: (dbrps ?? []).map(readPlace),
    vars: vars ?? {},
    restNs: parseDuration(rest ?? '0s') ?? 0n,
    alerts: (alerts ?? []).map((alert) => ({ ...alert, time: asRfc3339(alert.time), message: alert.message ?? null })),
    ...(points !== undefined && { points: (points ?? []).map(readPoint) }),
    ...((points === null || (alerts === null && points === undefined)) && { isNew: true }),
    ...(own && { isForEnvironment: true }),
  });
}

/** Warns about keys of expected alerts that have no meaning. A misspelt `message` would accept any message. */
export function ignoredAlertKeys({ alerts }: ScriptTest): readonly string[] {
  const known = ['time', 'level', 'id', 'message'];
  const unknown = new Set(alerts.flatMap((alert) => Object.keys(alert)).filter((key) => !known.includes(key)));
  return [...unknown].map((key) => `the key ${JSON.stringify(key)} is ignored: an alert has only ${known.join(', ')}`);
}

/** Warns about keys of expectations that have no value. YAML reads `message: #1 is down` like that. */
export function emptyKeys(content: string): readonly string[] {
  const { alerts, handlers } = parse(content) as { alerts?: object[]; handlers?: Record<string, object[]> | null };
  const entries = (alerts ?? Object.values(handlers ?? {}).flat()).flatMap((one) => Object.entries(one));
  const empty = entries.filter(([, value]) => value === null || (Array.isArray(value) && value.length === 0));
  return [...new Set(empty.map(([key]) => `a key ${JSON.stringify(key)} has no value, so it accepts anything`))];
}

export function readPlace(value: string): Dbrp {
  const dot = value.indexOf('.');
  return { db: value.slice(0, dot), rp: value.slice(dot + 1) };
}

export function idOfScript(file: string): string {
  return file.slice(file.lastIndexOf('/') + 1).replace(/\.(tick|ya?ml|json)$/i, '');
}

/** Serializes a test, omitting properties that have their default value. */
export function writeScriptTest({ script, data, task, dbrps, vars, alerts }: Omit<ScriptTest, 'restNs'>): string {
  const written: Written = {
    version: formatVersions.scriptTest,
    script,
    data: data.length === 1 ? (data[0] ?? '') : data,
    ...(task === idOfScript(script) ? {} : { task }),
    ...(dbrps.length === 0 ? {} : { dbrps: dbrps.map(({ db, rp }) => `${db}.${rp}`) }),
    ...(Object.keys(vars).length === 0 ? {} : { vars }),
    alerts: alerts.map(({ message, ...alert }) => (message === null ? alert : { ...alert, message })),
  };
  return `# Run it with: kapacitor-lab test\n${stringify(written, { lineWidth: 0 })}`;
}
