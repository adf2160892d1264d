/** `kapacitor-lab backtest`: says how often a script would have paged somebody. It only reads. */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import type {
  BacktestJob,
  BacktestNotice,
  HandlerFigures,
  ProjectJob,
  ScriptVersion,
  SentDifference,
} from '../../member/api/backtest.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { lengthText } from '../../member/base/duration.ts';
import {
  emptyReport,
  incidentText,
  pageDifference,
  summarize,
  withNotice,
  type BacktestReport,
  type BacktestSummary,
  type PerVersion,
} from '../contract/backtest-summary.ts';
import { taskSchema } from '../deploy/server/definitions.ts';
import { followBacktest } from '../host/backtests.ts';
import { readProjectOnce } from '../deploy/folder/project-reader.ts';
import { readDeployedTask } from '../connections/read-connection.ts';
import { givenInflux, withInfluxLogin } from '../deploy/server/influx-access.ts';
import { headline, listed, remarks, timeText } from './backtest-text.ts';
import { namedCluster } from './cluster-argument.ts';
import { ownTargetOf } from './cluster-target.ts';
import { command, syntaxOf, type Context, type OrderOf } from './command.ts';
import {
  clusterHelp,
  dbrpArgument,
  envOption,
  influxHelp,
  influxOption,
  jsonFlag,
  markdownFlag,
  skipVerifyFlag,
} from './common-options.ts';
import { durationMs } from './duration-argument.ts';
import { readGivenFile } from './given-file.ts';
import { table } from './human.ts';
import { failureSummary, fenced, withinSummary } from './markdown.ts';
import { orNull, quoted, repeated, valued } from './options.ts';
import { refuse } from './output.ts';
import { handlerSummary, pagesThatAre, projectReport } from './project-report.ts';
import { outcomesOf } from './sent-comparison.ts';

const syntax = syntaxOf({
  name: 'backtest',
  words: 'SCRIPT|FOLDER --influx URL',
  text: 'Show how often a script, or each handler of a project, would have paged somebody. It only reads.',
  more: [...influxHelp, clusterHelp],
  options: {
    influx: influxOption,
    lastMs: valued(
      'last',
      'DURATION',
      'how much data to read, such as 12h or 30d (7d)',
      (text, name) => durationMs(name, text, { example: '12h or 30d', least: '1s' }),
      7 * 86_400_000,
    ),
    untilMs: valued('until', 'TIME', 'where the data ends, as in 2026-03-02T10:00:00Z (now)', timeMs, null),
    against: orNull(
      'against',
      'VERSION',
      'the version to compare with: a file or a CLUSTER for a script, and a folder for a project',
    ),
    environment: envOption,
    dbrps: repeated('dbrp', 'DB.RP', 'the database to read, if the script names none; may be repeated', dbrpArgument),
    isMarkdown: markdownFlag,
    skipVerify: skipVerifyFlag,
    isJson: jsonFlag,
  },
  mostWords: 1,
  takesPaths: true,
  read([script], given, variables) {
    const influx = givenInflux(given.influx, variables);
    if (!influx.ok) return influx;
    if (script === undefined || (influx.value ?? given.environment) === undefined)
      return err(
        'backtest needs a script and InfluxDB, as in kapacitor-lab backtest cpu.tick --influx http://localhost:8086 --last 30d',
      );
    if (given.isMarkdown && given.isJson) return err('choose --markdown or --json, not both');
    return ok({ script, influx: influx.value });
  },
});

type BacktestCommand = OrderOf<typeof syntax>;
export const backtestCommand = command({ ...syntax, run: runBacktest });

type Range = Pick<BacktestJob, 'influx' | 'skipVerify' | 'fromMs' | 'toMs'>;
type Ended = Result<void, string>;

const minuteMs = 60_000;

/** Returns the exit code: 0 if the whole range was read. */
async function runBacktest(command: BacktestCommand, surroundings: Context): Promise<number> {
  const range = await rangeOf(command, surroundings);
  const run = isFolder(command.script) ? runProject : runScript;
  const ended = range.ok ? await run(command, range.value, surroundings) : range;
  if (ended.ok) return 0;
  if (command.isMarkdown) surroundings.output.text(`\n${failureSummary('The backtest failed', ended.error)}`);
  return refuse(ended.error, surroundings.output);
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

async function runScript(command: BacktestCommand, range: Range, surroundings: Context): Promise<Ended> {
  const { output } = surroundings;
  const job = await jobOf(command, range, surroundings);
  if (!job.ok) return job;
  const report = await follow(job.value, surroundings);
  if (report.reachedMs > report.fromMs) {
    const summary = summarize(report, report.reachedMs);
    const { changes: _changes, ...facts } = report;
    output.event({ event: 'backtest', ...facts, ...summary });
    const text = reportText(report, summary, job.value.deployed !== null);
    output.text(command.isMarkdown ? `## Backtest\n\n${fenced('', withinSummary(text))}` : text);
  }
  return endOf(report);
}

async function runProject(command: BacktestCommand, range: Range, surroundings: Context): Promise<Ended> {
  const { output } = surroundings;
  const { script, environment, against, dbrps, isMarkdown } = command;
  if (dbrps.length > 0) return err('--dbrp is for one script');
  // It is not repeated, because it may be an address with a password.
  if (against !== null && !isFolder(against))
    return err("for a project, --against must be a folder, such as the base branch's checkout or a cluster's export");
  const job = {
    ...range,
    folder: resolve(script),
    environment,
    against: against === null ? undefined : resolve(against),
  };
  const [sent, sentBefore] = [new Map<string, HandlerFigures>(), new Map<string, HandlerFigures>()];
  const differences: (readonly SentDifference[])[] = [];
  const report = await follow(job, surroundings, ({ handlers = [], against: other }) => {
    addUp(sent, handlers);
    addUp(sentBefore, other?.handlers ?? []);
    differences.push(other?.differences ?? []);
    for (const { handler, paged } of handlers)
      for (const { at, id } of paged) output.event({ event: 'page', handler, id, at: new Date(at).toISOString() });
  });
  if (report.reachedMs > report.fromMs) {
    const [handlers, before] = [
      Array.from(sent.values(), handlerSummary),
      Array.from(sentBefore.values(), handlerSummary),
    ];
    const outcomes = outcomesOf(differences.flat());
    for (const one of outcomes) output.event({ event: 'difference', ...one, at: new Date(one.at).toISOString() });
    const [lost, gained] = [pagesThatAre('lost', outcomes).length, pagesThatAre('gained', outcomes).length];
    const { changes: _changes, ...facts } = report;
    output.event({ event: 'backtest', ...facts, handlers, ...(against !== null && { before, lost, gained }) });
    const text = projectReport(report, handlers, against === null ? null : { before, outcomes }, isMarkdown);
    output.text(isMarkdown ? withinSummary(text) : text);
  }
  return endOf(report);
}

function addUp(totals: Map<string, HandlerFigures>, more: readonly HandlerFigures[]): void {
  for (const { handler, messages, paged } of more) {
    const before = totals.get(handler) ?? { handler, messages: 0, paged: [] };
    totals.set(handler, { handler, messages: before.messages + messages, paged: before.paged.concat(paged) });
  }
}

async function rangeOf(command: BacktestCommand, surroundings: Context): Promise<Result<Range, string>> {
  const { skipVerify, untilMs, lastMs } = command;
  const address = await addressOf(command, surroundings);
  if (!address.ok) return address;
  const toMs = untilMs ?? Math.floor(Date.now() / minuteMs) * minuteMs;
  return ok({ influx: withInfluxLogin(address.value, process.env), skipVerify, fromMs: toMs - lastMs, toMs });
}

async function addressOf(
  { influx, script, environment }: BacktestCommand,
  { programs }: Context,
): Promise<Result<string, string>> {
  if (influx !== undefined) return ok(influx);
  const place = isFolder(script) ? { dir: script } : { file: resolve(script) };
  const read = await readProjectOnce(programs.scriptFiles, { ...place, environment });
  if (!read.ok) return read;
  return read.value.influx === undefined
    ? err(`backtest needs InfluxDB: give --influx, set INFLUX_URL, or write influx in environments/${environment}.yaml`)
    : ok(read.value.influx);
}

function endOf({ status, error, fromMs, reachedMs }: BacktestReport): Ended {
  if (status === 'done') return ok(undefined);
  return err(`${error ?? 'cancelled'}${reachedMs > fromMs ? `. The figures end at ${timeText(reachedMs)}` : ''}`);
}

async function jobOf(
  command: BacktestCommand,
  range: Range,
  surroundings: Context,
): Promise<Result<BacktestJob, string>> {
  const own = await versionIn(command.script, command, surroundings);
  if (!own.ok) return own;
  const other =
    command.against === null ? ok(null) : await deployedVersion(command.against, own.value.task, command, surroundings);
  if (!other.ok) return other;
  const deployed = other.value && { ...other.value, task: own.value.task };
  const draft = own.value.dbrps.length === 0 ? { ...own.value, dbrps: deployed?.dbrps ?? [] } : own.value;
  return ok({ ...range, draft, deployed, project: resolve(command.script) });
}

/** A task of a project may have its variables in a second file, or come from a template. */
async function versionIn(
  file: string,
  { dbrps, environment }: BacktestCommand,
  { programs }: Context,
): Promise<Result<ScriptVersion, string>> {
  const [task, folder] = [basename(file, extname(file)), dirname(resolve(file))];
  const hasSettings = ['yaml', 'yml', 'json'].some((ending) => existsSync(resolve(folder, `${task}.${ending}`)));
  const read =
    hasSettings || environment !== undefined
      ? await readProjectOnce(programs.scriptFiles, { file: resolve(file), environment })
      : ok(null);
  if (!read.ok) return read;
  const [found] = read.value?.files ?? [];
  if (found !== undefined) {
    const version = versionOf(found.definition?.body, `${file}: ${found.error ?? 'this is not a task'}`);
    return version.ok && found.guessesDatabase === true && dbrps.length > 0 ? ok({ ...version.value, dbrps }) : version;
  }
  const script = readGivenFile(file, 'tick');
  return script.ok
    ? ok({ task, script: script.value, dbrps, vars: {} })
    : err(`${file} could not be read: ${script.error}`);
}

function versionOf(body: unknown, otherwise: string): Result<ScriptVersion, string> {
  const { data } = taskSchema.safeParse(body);
  return data === undefined
    ? err(otherwise)
    : ok({ task: data.id, script: data.script, dbrps: data.dbrps, vars: data.vars });
}

async function deployedVersion(
  source: string,
  task: string,
  command: BacktestCommand,
  surroundings: Context,
): Promise<Result<ScriptVersion, string>> {
  const isFile = !/^https?:\/\//i.test(source) && (existsSync(source) || /[\\/]|\.tick$/.test(source));
  if (isFile) return versionIn(source, command, surroundings);
  const cluster = namedCluster('--against', [source]);
  const target = cluster.ok ? await ownTargetOf(cluster.value, command.skipVerify, surroundings.home) : cluster;
  if (!target.ok) return target;
  const { settings, secrets } = target.value;
  const found = await readDeployedTask(settings, secrets, task);
  if (!found.ok) return found;
  return found.value === null ? err(`${settings.name} has no task ${task}`) : ok(found.value);
}

function follow(
  job: BacktestJob | ProjectJob,
  { programs, output, interrupted }: Context,
  onProgress: (notice: BacktestNotice & { readonly kind: 'progress' }) => void = () => undefined,
): Promise<BacktestReport> {
  let report = emptyReport(job.fromMs);
  return new Promise<BacktestReport>((resolve) => {
    const cancel = followBacktest(programs.backtest, job, (notice) => {
      report = withNotice(report, notice);
      for (const change of notice.kind === 'progress' ? notice.changes : [])
        output.event({ event: 'alert', ...change, at: new Date(change.at).toISOString() });
      if (notice.kind === 'progress') onProgress(notice);
      const percent = Math.floor((100 * (report.reachedMs - job.fromMs)) / (job.toMs - job.fromMs));
      output.progress(
        `${percent} %, at ${timeText(report.reachedMs)}, ${report.points.toLocaleString('en')} points. Ctrl C cancels.`,
      );
      if (report.status !== 'running') resolve(report);
    });
    void interrupted.then(() => (cancel(), resolve({ ...report, status: 'cancelled' })));
  }).finally(() => output.progress(''));
}

function reportText(report: BacktestReport, summary: BacktestSummary, isCompared: boolean): string {
  const { figures, days, ids, incidents, lost, gained, missed } = summary;
  const versions = isCompared ? (['deployed', 'draft'] as const) : (['draft'] as const);
  const section = (title: string, rows: readonly (readonly [string, PerVersion<number | string>])[]): string =>
    table([
      [title, ...(isCompared ? versions : [''])],
      ...rows.map(([name, values]) => [`  ${name}`, ...versions.map((version) => String(values[version]))]),
    ]);
  const figure = (name: string, of: (own: typeof figures.draft) => number | string) =>
    [name, { draft: of(figures.draft), deployed: of(figures.deployed) }] as const;
  const changed = incidents.filter((incident) => !isCompared || pageDifference(incident) !== 0);
  const rows = changed
    .slice(0, listed)
    .map((one) => [`  ${timeText(one.fromMs)}`, one.id, incidentText(one, isCompared)]);
  const title = isCompared
    ? `${lost} pages lost, ${gained} gained, ${missed} incidents missed`
    : `${incidents.length} incidents${figures.draft.warnings === 0 ? '' : ` with a page, and ${figures.draft.warnings} warnings`}`;
  return [
    headline(report),
    section('In all', [
      figure('pages', ({ pages }) => pages),
      figure('pages at night, 22:00 to 07:00', ({ nightPages }) => nightPages),
      figure('flapping IDs', ({ flappingIds }) => flappingIds),
      figure('time in CRITICAL', ({ criticalMs }) => lengthText(criticalMs)),
      figure('warnings', ({ warnings }) => warnings),
    ]),
    section(
      'Pages per day',
      days.map(({ startMs, pages }) => [timeText(startMs).slice(0, 10), pages]),
    ),
    ...(ids.length === 0
      ? []
      : [
          section(
            'Noisiest IDs',
            ids.slice(0, listed).map(({ id, pages }) => [id, pages]),
          ),
        ]),
    `${title}${changed.length > listed ? `. The first ${listed}:` : ''}\n${table(rows)}`.trimEnd(),
    ...remarks(report),
  ].join('\n\n');
}

function timeMs(text: string, name: string): Result<number, string> {
  const ms = /^\d{4}-\d\d-\d\d/.test(text) ? Date.parse(text) : Number.NaN;
  return Number.isNaN(ms) ? err(`${name} must be a time such as 2026-03-02T10:00:00Z, not ${quoted(text)}`) : ok(ms);
}
