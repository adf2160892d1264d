/** `kapacitor-lab backtest`: says how often a script would have paged somebody. It only reads. */
import { existsSync, statSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import type { BacktestJob, HandlerFigures, ProjectJob, ScriptVersion } from '../../member/api/backtest.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { lengthText } from '../../member/base/duration.ts';
import {
  emptyReport,
  incidentText,
  night,
  pageDifference,
  summarize,
  withNotice,
  type BacktestReport,
  type BacktestSummary,
  type PerVersion,
} from '../contract/backtest-summary.ts';
import { taskSchema } from '../deploy/server/definitions.ts';
import { followBacktest } from '../host/backtests.ts';
import type { Programs } from '../lab/processes/programs.ts';
import { readProjectOnce } from '../deploy/folder/project-reader.ts';
import { readDeployedTask } from '../connections/read-connection.ts';
import { namedCluster } from './cluster-argument.ts';
import { ownTargetOf } from './cluster-target.ts';
import { readGivenFile } from './given-file.ts';
import { table } from './human.ts';
import { refuse, showProgress, type Output } from './output.ts';
import type { BacktestCommand } from './script-arguments.ts';

interface Surroundings {
  readonly home: string;
  readonly output: Output;
  readonly interrupted: Promise<void>;
  readonly programs: Programs;
}

const minuteMs = 60_000;
const listed = 10;

/** Returns the exit code: 0 if the whole range was read. */
export async function runBacktest(command: BacktestCommand, surroundings: Surroundings): Promise<number> {
  const { output } = surroundings;
  if (statSync(command.script, { throwIfNoEntry: false })?.isDirectory() === true)
    return runProject(command, surroundings);
  const job = await jobOf(command, surroundings);
  if (!job.ok) return refuse(job.error, output);
  const report = await follow(job.value, surroundings);
  if (report.reachedMs > report.fromMs) {
    const summary = summarize(report, report.reachedMs);
    const { changes: _changes, ...facts } = report;
    output.event({ event: 'backtest', ...facts, ...summary });
    output.text(reportText(report, summary, job.value.deployed !== null));
  }
  return exitCode(report, output);
}

async function runProject(command: BacktestCommand, surroundings: Surroundings): Promise<number> {
  const { output } = surroundings;
  if (command.against !== null || command.dbrps.length > 0)
    return refuse('--against and --dbrp are for one script. To compare two projects, run a backtest of each', output);
  const job = { ...rangeOf(command), folder: resolve(command.script), environment: command.environment };
  const sent = new Map<string, HandlerFigures>();
  const report = await follow(job, surroundings, ({ handler, messages, paged }) => {
    const before = sent.get(handler) ?? { handler, messages: 0, paged: [] };
    sent.set(handler, { handler, messages: before.messages + messages, paged: before.paged.concat(paged) });
    for (const { at, id } of paged) output.event({ event: 'page', handler, id, at: new Date(at).toISOString() });
  });
  if (report.reachedMs > report.fromMs) {
    const handlers = [...sent.values()].map(handlerSummary);
    const { changes: _changes, ...facts } = report;
    output.event({ event: 'backtest', ...facts, handlers });
    const rows = handlers.map(({ handler, pages, nightPages, messages, noisiest }) => [
      handler,
      ...[pages, nightPages, messages].map(String),
      noisiest === null ? '' : `${noisiest.id} (${noisiest.pages})`,
    ]);
    const all = table([['Handler', 'pages', 'at night', 'all messages', 'noisiest ID'], ...rows]);
    output.text(
      [headline(report), rows.length === 0 ? 'The project has no handler that sends.' : all, ...remarks(report)].join(
        '\n\n',
      ),
    );
  }
  return exitCode(report, output);
}

function handlerSummary({ handler, messages, paged }: HandlerFigures) {
  const counts = new Map<string, number>();
  for (const { id } of paged) counts.set(id, (counts.get(id) ?? 0) + 1);
  const [noisiest = null] = Array.from(counts, ([id, pages]) => ({ id, pages })).sort((a, b) => b.pages - a.pages);
  const hours = paged.map(({ at }) => new Date(at).getHours());
  const nightPages = hours.filter((hour) => hour >= night.from || hour < night.to).length;
  return { handler, pages: paged.length, nightPages, messages, noisiest };
}

function rangeOf({ influx, skipVerify, untilMs, lastMs }: BacktestCommand): Omit<ProjectJob, 'folder'> {
  const toMs = untilMs ?? Math.floor(Date.now() / minuteMs) * minuteMs;
  return { influx, skipVerify, fromMs: toMs - lastMs, toMs };
}

function exitCode(report: BacktestReport, output: Output): number {
  if (report.status === 'done') return 0;
  return refuse(
    `${report.error ?? 'cancelled'}${report.reachedMs > report.fromMs ? `. The figures end at ${timeText(report.reachedMs)}` : ''}`,
    output,
  );
}

async function jobOf(command: BacktestCommand, surroundings: Surroundings): Promise<Result<BacktestJob, string>> {
  const own = await versionIn(command.script, command, surroundings);
  if (!own.ok) return own;
  const other =
    command.against === null ? ok(null) : await deployedVersion(command.against, own.value.task, command, surroundings);
  if (!other.ok) return other;
  const deployed = other.value && { ...other.value, task: own.value.task };
  const draft = own.value.dbrps.length === 0 ? { ...own.value, dbrps: deployed?.dbrps ?? [] } : own.value;
  return ok({ ...rangeOf(command), draft, deployed, project: resolve(command.script) });
}

/** A task of a project may have its variables in a second file, or come from a template. */
async function versionIn(
  file: string,
  { dbrps, environment }: BacktestCommand,
  { programs }: Surroundings,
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
  surroundings: Surroundings,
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
  { programs, output, interrupted }: Surroundings,
  onSent: (figures: HandlerFigures) => void = () => undefined,
): Promise<BacktestReport> {
  let report = emptyReport(job.fromMs);
  return new Promise<BacktestReport>((resolve) => {
    const cancel = followBacktest(programs.backtest, job, (notice) => {
      report = withNotice(report, notice);
      for (const change of notice.kind === 'progress' ? notice.changes : [])
        output.event({ event: 'alert', ...change, at: new Date(change.at).toISOString() });
      for (const figures of notice.kind === 'progress' ? (notice.handlers ?? []) : []) onSent(figures);
      const percent = Math.floor((100 * (report.reachedMs - job.fromMs)) / (job.toMs - job.fromMs));
      showProgress(
        `${percent} %, at ${timeText(report.reachedMs)}, ${report.points.toLocaleString('en')} points. Ctrl C cancels.`,
      );
      if (report.status !== 'running') resolve(report);
    });
    void interrupted.then(() => (cancel(), resolve({ ...report, status: 'cancelled' })));
  }).finally(() => showProgress(''));
}

/** In this computer's time zone, as in `2026-03-02 10:01`. */
function timeText(at: number): string {
  return new Date(at - new Date(at).getTimezoneOffset() * minuteMs).toISOString().slice(0, 16).replace('T', ' ');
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
    : `${incidents.length} incidents`;
  return [
    headline(report),
    section('In all', [
      figure('pages', ({ pages }) => pages),
      figure('pages at night, 22:00 to 07:00', ({ nightPages }) => nightPages),
      figure('flapping IDs', ({ flappingIds }) => flappingIds),
      figure('time in CRITICAL', ({ criticalMs }) => lengthText(criticalMs)),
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

function headline({ fromMs, reachedMs, points, series }: BacktestReport): string {
  return `${timeText(fromMs)} to ${timeText(reachedMs)}: ${points.toLocaleString('en')} points from ${series} series. A page is a change to CRITICAL.`;
}

function remarks({ gaps, warnings }: BacktestReport): readonly string[] {
  const silent = gaps
    .slice(0, listed)
    .map(({ fromMs, toMs }) => `No data from ${timeText(fromMs)} to ${timeText(toMs)}.`);
  return [...silent, ...warnings];
}
