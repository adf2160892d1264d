/** `kapacitor-lab backtest`: says how often a script would have paged somebody. It only reads. */
import { existsSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import type { BacktestJob, ScriptVersion } from '../../member/api/backtest.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import {
  emptyReport,
  incidentText,
  lengthText,
  pageDifference,
  summarize,
  withNotice,
  type BacktestReport,
  type BacktestSummary,
  type PerVersion,
} from '../contract/backtest-summary.ts';
import { taskSchema } from '../deploy/server/definitions.ts';
import { KapacitorApi } from '../deploy/server/kapacitor-api.ts';
import { followBacktest } from '../host/backtests.ts';
import type { Programs } from '../lab/processes/programs.ts';
import { readProjectOnce } from '../deploy/folder/project-reader.ts';
import { readTaskVersion } from '../remote/read-connection.ts';
import { taskOfConnection } from './connection-commands.ts';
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
  const job = await jobOf(command, surroundings);
  if (!job.ok) return refuse(job.error, output);
  const report = await follow(job.value, surroundings);
  if (report.reachedMs > report.fromMs) {
    const summary = summarize(report, report.reachedMs);
    const { changes: _changes, ...facts } = report;
    output.event({ event: 'backtest', ...facts, ...summary });
    output.text(reportText(report, summary, job.value.deployed !== null));
  }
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
  const toMs = command.untilMs ?? Math.floor(Date.now() / minuteMs) * minuteMs;
  return ok({
    influx: command.influx,
    skipVerify: command.skipVerify,
    fromMs: toMs - command.lastMs,
    toMs,
    draft,
    deployed,
    project: resolve(command.script),
  });
}

/** A task of a project may have its variables in a second file, or come from a template. */
async function versionIn(
  file: string,
  { dbrps }: BacktestCommand,
  { programs }: Surroundings,
): Promise<Result<ScriptVersion, string>> {
  const [task, folder] = [basename(file, extname(file)), dirname(resolve(file))];
  const hasSettings = ['yaml', 'yml', 'json'].some((ending) => existsSync(resolve(folder, `${task}.${ending}`)));
  const read = hasSettings ? await readProjectOnce(programs.scriptFiles, { file: resolve(file) }) : ok(null);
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
  const api = KapacitorApi.at(source, { skipVerify: command.skipVerify });
  if (!api.ok && (existsSync(source) || /[\\/]|\.tick$/.test(source))) return versionIn(source, command, surroundings);
  const found = await (api.ok ? readTaskVersion(api.value, task) : taskOfConnection(source, task, surroundings.home));
  if (!found.ok) return found;
  return found.value === null ? err(`${api.ok ? api.value.shown : source} has no task ${task}`) : ok(found.value);
}

function follow(job: BacktestJob, { programs, output, interrupted }: Surroundings): Promise<BacktestReport> {
  let report = emptyReport(job.fromMs);
  return new Promise<BacktestReport>((resolve) => {
    const cancel = followBacktest(programs.backtest, job, (notice) => {
      report = withNotice(report, notice);
      for (const change of notice.kind === 'progress' ? notice.changes : [])
        output.event({ event: 'alert', ...change, at: new Date(change.at).toISOString() });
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
  const range = `${timeText(report.fromMs)} to ${timeText(report.reachedMs)}`;
  const title = isCompared
    ? `${lost} pages lost, ${gained} gained, ${missed} incidents missed`
    : `${incidents.length} incidents`;
  return [
    `${range}: ${report.points.toLocaleString('en')} points from ${report.series} series. A page is a change to CRITICAL.`,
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
    ...report.gaps.slice(0, listed).map(({ fromMs, toMs }) => `No data from ${timeText(fromMs)} to ${timeText(toMs)}.`),
    ...report.warnings,
  ].join('\n\n');
}
