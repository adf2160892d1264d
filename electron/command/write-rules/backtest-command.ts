/** `kapacitor-lab backtest`: says how often a script would have paged somebody. It only reads. */
import { proxyDetour } from '../../connections/proxy-detour.ts';
import type { HostAdditions } from '../../contract/jobs.ts';
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import type {
  BacktestJob,
  BacktestNotice,
  HandlerFigures,
  ProjectJob,
  ScriptVersion,
  SentDifference,
} from '../../contract/jobs/backtest.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { taskSchema } from '../../../member/api/routes/definitions.ts';
import { emptyReport, summarize, withNotice, type BacktestReport } from '../../contract/backtest-summary.ts';
import { followBacktest } from '../../host/backtests.ts';
import { readProjectOnce } from '../../deploy/folder/project-reader.ts';
import { readDeployedTask } from '../../connections/read-connection.ts';
import { chooseInflux, givenInflux } from '../../deploy/server/influx-access.ts';
import { localTimeText } from './backtest-text.ts';
import { namedCluster } from '../arguments/cluster-argument.ts';
import { resolveOwnTarget } from '../targets/cluster-target.ts';
import { command, defineSyntax, type Context, type OrderOf } from '../command.ts';
import {
  clusterHelp,
  dbrpArgument,
  envOption,
  influxHelp,
  influxOption,
  jsonFlag,
  markdownFlag,
  skipVerifyFlag,
} from '../arguments/common-options.ts';
import { durationMs } from '../arguments/duration-argument.ts';
import { readGivenFile } from '../arguments/given-file.ts';
import { failureSummary, fenced, withinSummary } from '../output/markdown.ts';
import { orNull, quotedArgument, repeated, valued } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';
import { handlerSummary, pagesThatAre, projectReport } from './project-report.ts';
import { scriptReport } from './script-report.ts';
import { toOutcomes } from './sent-comparison.ts';

const syntax = defineSyntax({
  name: 'backtest',
  words: 'SCRIPT|FOLDER --influx URL',
  text: 'Show how often a script, or each handler of a project, would have paged somebody on the data at --influx. It only reads.',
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
    untilMs: valued('until', 'TIME', 'where the data ends, as in 2026-03-02T10:00:00Z (now)', parseTime, null),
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
  read([script], options, variables) {
    const influx = givenInflux(options.influx, variables);
    if (!influx.ok) return influx;

    if (script === undefined || (influx.value ?? options.environment) === undefined)
      return err(
        'backtest needs a script and InfluxDB, as in kapacitor-lab backtest cpu.tick --influx http://localhost:8086 --last 30d',
      );
    if (options.isMarkdown && options.isJson) return err('choose --markdown or --json, not both');
    return ok({ script, influx: influx.value });
  },
});

type BacktestOrder = OrderOf<typeof syntax>;
export const backtestCommand = command({ ...syntax, run: runBacktest });

/** Which InfluxDB is read, and for which time. */
type Range = Pick<BacktestJob, 'influx' | 'skipVerify' | 'fromMs' | 'toMs'> & Pick<HostAdditions, 'detour'>;
type Ended = Result<void, string>;

const minuteMs = 60_000;

/** Returns the exit code: 0 if the whole range was read. */
async function runBacktest(order: BacktestOrder, context: Context): Promise<number> {
  const ended = await backtest(order, context);
  if (ended.ok) return 0;

  if (order.isMarkdown) context.output.block(`\n${failureSummary('The backtest failed', ended.error)}`);
  return refuse(ended.error, context.output);
}

async function backtest(order: BacktestOrder, context: Context): Promise<Ended> {
  const range = await resolveRange(order, context);
  if (!range.ok) return range;

  if (isFolder(order.script)) return backtestProject(order, range.value, context);
  return backtestScript(order, range.value, context);
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

async function backtestScript(order: BacktestOrder, range: Range, context: Context): Promise<Ended> {
  const { output } = context;
  const job = await prepareScriptJob(order, range, context);
  if (!job.ok) return job;

  const report = await collectReport(job.value, context);
  if (report.reachedMs <= report.fromMs) return toResult(report);

  const summary = summarize(report, report.reachedMs);
  const { changes: _changes, ...facts } = report;
  output.event({ event: 'backtest', ...facts, ...summary });

  const text = scriptReport(report, summary, job.value.deployed !== null);
  output.block(order.isMarkdown ? `## Backtest\n\n${fenced('', withinSummary(text))}` : text);
  return toResult(report);
}

async function backtestProject(order: BacktestOrder, range: Range, context: Context): Promise<Ended> {
  const { output } = context;
  const { script, environment, against, dbrps, isMarkdown } = order;
  if (dbrps.length > 0) return err('--dbrp is for one script');
  // The error doesn't quote the value, because it may be an address with a password.
  if (against !== null && !isFolder(against))
    return err("for a project, --against must be a folder, such as the base branch's checkout or a cluster's export");

  const job = {
    ...range,
    folder: resolve(script),
    environment,
    against: against === null ? undefined : resolve(against),
  };
  const sent = new Map<string, HandlerFigures>();
  const sentBefore = new Map<string, HandlerFigures>();
  const differences: (readonly SentDifference[])[] = [];

  const report = await collectReport(job, context, ({ handlers = [], against: other }) => {
    addUp(sent, handlers);
    addUp(sentBefore, other?.handlers ?? []);
    differences.push(other?.differences ?? []);
    for (const { handler, paged } of handlers)
      for (const { at, id } of paged) output.event({ event: 'page', handler, id, at: new Date(at).toISOString() });
  });
  if (report.reachedMs <= report.fromMs) return toResult(report);

  const outcomes = toOutcomes(differences.flat());
  for (const outcome of outcomes)
    output.event({ event: 'difference', ...outcome, at: new Date(outcome.at).toISOString() });

  const handlers = Array.from(sent.values(), handlerSummary);
  const before = Array.from(sentBefore.values(), handlerSummary);
  const lost = pagesThatAre('lost', outcomes).length;
  const gained = pagesThatAre('gained', outcomes).length;
  const { changes: _changes, ...facts } = report;
  output.event({ event: 'backtest', ...facts, handlers, ...(against !== null && { before, lost, gained }) });

  const comparison = against === null ? null : { before, outcomes };
  const text = projectReport(report, handlers, comparison, isMarkdown);
  output.block(isMarkdown ? withinSummary(text) : text);
  return toResult(report);
}

function addUp(totals: Map<string, HandlerFigures>, more: readonly HandlerFigures[]): void {
  for (const { handler, messages, paged } of more) {
    const before = totals.get(handler) ?? { handler, messages: 0, paged: [] };
    totals.set(handler, { handler, messages: before.messages + messages, paged: before.paged.concat(paged) });
  }
}

async function resolveRange(order: BacktestOrder, context: Context): Promise<Result<Range, string>> {
  const { skipVerify, untilMs, lastMs } = order;
  const address = await resolveInfluxAddress(order, context);
  if (!address.ok) return address;

  const toMs = untilMs ?? Math.floor(Date.now() / minuteMs) * minuteMs;
  const influx = chooseInflux({ address: address.value, variables: process.env });
  if (!influx.ok) return influx;

  const detour = proxyDetour(influx.value);
  if (!detour.ok) return detour;
  return ok({ influx: influx.value, detour: detour.value, skipVerify, fromMs: toMs - lastMs, toMs });
}

async function resolveInfluxAddress(
  { influx, script, environment }: BacktestOrder,
  { programs }: Context,
): Promise<Result<string, string>> {
  if (influx !== undefined) return ok(influx);

  const place = isFolder(script) ? { dir: script } : { file: resolve(script) };
  const read = await readProjectOnce(programs, { ...place, environment });
  if (!read.ok) return read;

  if (read.value.influx !== undefined) return ok(read.value.influx);
  return err(
    `backtest needs InfluxDB: give --influx, set INFLUX_URL, or write influx in environments/${environment}.yaml`,
  );
}

function toResult({ status, error, fromMs, reachedMs }: BacktestReport): Ended {
  if (status === 'done') return ok(undefined);

  const cause = error ?? 'cancelled';
  return err(reachedMs > fromMs ? `${cause}. The figures end at ${localTimeText(reachedMs)}` : cause);
}

async function prepareScriptJob(
  order: BacktestOrder,
  range: Range,
  context: Context,
): Promise<Result<BacktestJob, string>> {
  const draft = await readVersion(order.script, order, context);
  if (!draft.ok) return draft;

  const job = { ...range, draft: draft.value, deployed: null, project: resolve(order.script) };
  if (order.against === null) return ok(job);

  const { task } = draft.value;
  const deployed = await readComparedVersion(order.against, task, order, context);
  if (!deployed.ok) return deployed;

  const dbrps = draft.value.dbrps.length > 0 ? draft.value.dbrps : deployed.value.dbrps;
  return ok({ ...job, draft: { ...draft.value, dbrps }, deployed: { ...deployed.value, task } });
}

/** Reads a script from a file. A task of a project may have its vars in a second file, or come from a template. */
async function readVersion(
  file: string,
  order: BacktestOrder,
  { programs }: Context,
): Promise<Result<ScriptVersion, string>> {
  const { dbrps, environment } = order;
  const task = basename(file, extname(file));
  const folder = dirname(resolve(file));
  const hasSettings = ['yaml', 'yml', 'json'].some((ending) => existsSync(resolve(folder, `${task}.${ending}`)));
  if (!hasSettings && environment === undefined) return readLoneScript(file, task, order);

  const project = await readProjectOnce(programs, { file: resolve(file), environment });
  if (!project.ok) return project;

  const [projectFile] = project.value.files;
  if (projectFile === undefined) return readLoneScript(file, task, order);

  const { data } = taskSchema.safeParse(projectFile.definition?.body);
  if (data === undefined) return err(`${file}: ${projectFile.error ?? 'this is not a task'}`);

  const usesOption = projectFile.guessesDatabase === true && dbrps.length > 0;
  return ok({ task: data.id, script: data.script, dbrps: usesOption ? dbrps : data.dbrps, vars: data.vars });
}

function readLoneScript(file: string, task: string, { dbrps }: BacktestOrder): Result<ScriptVersion, string> {
  const script = readGivenFile(file, 'tick');
  if (!script.ok) return err(`${file} could not be read: ${script.error}`);
  return ok({ task, script: script.value, dbrps, vars: {} });
}

/** Reads the version that `--against` names, from a file or from a cluster. */
async function readComparedVersion(
  source: string,
  task: string,
  order: BacktestOrder,
  context: Context,
): Promise<Result<ScriptVersion, string>> {
  const isFile = !/^https?:\/\//i.test(source) && (existsSync(source) || /[\\/]|\.tick$/.test(source));
  if (isFile) return readVersion(source, order, context);

  const cluster = namedCluster('--against', [source]);
  if (!cluster.ok) return cluster;

  const target = await resolveOwnTarget(cluster.value, order.skipVerify, context.home);
  if (!target.ok) return target;

  const { settings, secrets } = target.value;
  const deployed = await readDeployedTask(settings, secrets, task);
  if (!deployed.ok) return deployed;
  return deployed.value === null ? err(`${settings.name} has no task ${task}`) : ok(deployed.value);
}

/** Runs a job in the backtest program, and prints its progress. Ctrl C ends it with the report so far. */
function collectReport(
  job: BacktestJob | ProjectJob,
  { programs, output, interrupted }: Context,
  onProgress: (notice: BacktestNotice & { readonly kind: 'progress' }) => void = () => undefined,
): Promise<BacktestReport> {
  let report = emptyReport(job.fromMs);

  return new Promise<BacktestReport>((resolve) => {
    const cancel = followBacktest(programs, job, (notice) => {
      report = withNotice(report, notice);
      if (notice.kind === 'progress') {
        for (const change of notice.changes)
          output.event({ event: 'alert', ...change, at: new Date(change.at).toISOString() });
        onProgress(notice);
      }

      const percent = Math.floor((100 * (report.reachedMs - job.fromMs)) / (job.toMs - job.fromMs));
      output.progress(
        `${percent} %, at ${localTimeText(report.reachedMs)}, ${report.points.toLocaleString('en')} points. Ctrl C cancels.`,
      );
      if (report.status !== 'running') resolve(report);
    });

    void interrupted.then(() => {
      cancel();
      resolve({ ...report, status: 'cancelled' });
    });
  }).finally(() => output.progress(''));
}

function parseTime(text: string, name: string): Result<number, string> {
  const ms = /^\d{4}-\d\d-\d\d/.test(text) ? Date.parse(text) : Number.NaN;
  return Number.isNaN(ms)
    ? err(`${name} must be a time such as 2026-03-02T10:00:00Z, not ${quotedArgument(text)}`)
    : ok(ms);
}
