/** Answers the questions of the rules' views from InfluxDB. It only reads, and keeps the points of the latest views. */
import { hasHiddenParts } from '../../../../member/api/hidden.ts';
import type { ViewJob } from '../../../contract/jobs/rule-view.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { ruleBudget, type RuleVersion, type ViewAnswer } from '../../../../member/base/rules/rule-view.ts';
import { localZone } from '../../../../member/base/time/time-zone.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import type { TaskType } from '../../../../member/pipeline/task-types.ts';
import { backtestRefusal, prepareScript, ScriptRun, type PreparedScript } from '../../backtest/script-run.ts';
import { seeRule, type ReplayData, type Replayed } from '../../rule-view/see-rule.ts';
import { udfRefusal } from '../../rule-view/see-sample.ts';
import { nsOf } from '../backtest/data-pieces.ts';
import { LoginRefused, Unreachable, type InfluxReader } from '../backtest/influx-reader.ts';
import { projectOf } from '../project/project-root.ts';
import { projectSideload, type ProjectSideload } from '../project/project-sideload.ts';
import { BatchView } from './batch-view.ts';
import type { Holder, Supplied } from './holder.ts';
import { StreamView } from './stream-view.ts';

export type ProgramViewJob = ViewJob & { readonly project?: string | undefined };

interface OpenView {
  readonly holder: Holder;
  /** How many statements it has sent. */
  queries: number;
}

const mostViews = 4;
/** The queries that a lab's own data may get. */
const mostOwnQueries = 400;

export class RuleViews {
  /** The one that was used last comes last. */
  readonly #views = new Map<string, OpenView>();

  async answer(job: ProgramViewJob, influx: InfluxReader): Promise<ViewAnswer> {
    const refusal = replayRefusal(job.draft);
    if (refusal !== undefined) return { kind: 'failed', cause: 'unreplayable', message: refusal };

    const draft = prepare(job.draft, job);
    if (!draft.ok) return { kind: 'failed', cause: 'script', message: draft.error };

    const { type } = draft.value.definition;
    const saved = job.saved && !hasHiddenParts(job.saved) ? prepare(job.saved, job) : null;
    const scripts =
      saved?.ok === true && saved.value.definition.type === type ? [draft.value, saved.value] : [draft.value];
    const open = this.#viewFor(job, type);

    const allowed = job.agreed === 'all' ? mostOwnQueries : ruleBudget.queries;
    influx.limitQueries(job.reads === 'nothing' ? 0 : allowed);
    const supplied = await open.holder.supply(job, scripts, influx).catch(failureOf);
    if (job.reads !== 'nothing') open.queries += allowed - Math.max(0, influx.remainingQueries);
    if (supplied.kind !== 'supplied') return supplied;

    const replay: ReplayData['replay'] = (version, observe) => {
      const script = scripts[version === job.draft ? 0 : 1];
      return script === undefined
        ? err('it is of another type')
        : replayOn(supplied, script, observe, usesDefaults(script, version, job));
    };
    const seen = seeRule(job, { ...supplied, replay });
    if (!seen.ok) return { kind: 'failed', cause: 'script', message: seen.error };

    const late =
      supplied.emptyReason === undefined ? [] : [`The running task may see less, because ${supplied.emptyReason}.`];
    const view = { ...seen.value, remarks: [...late, ...seen.value.remarks] };
    return { kind: 'seen', sight: view, read: { ...supplied.read, queries: open.queries } };
  }

  #viewFor({ influx, draft, only, lengthMs, isLive, toMs }: ViewJob, type: TaskType): OpenView {
    const key = JSON.stringify([influx, draft.task, type, only, lengthMs, isLive || toMs]);
    const open = this.#views.get(key) ?? {
      holder: type === 'batch' ? new BatchView() : new StreamView(),
      queries: 0,
    };
    this.#views.delete(key);
    this.#views.set(key, open);

    for (const old of [...this.#views.keys()].slice(0, -mostViews)) this.#views.delete(old);
    return open;
  }
}

function replayRefusal(version: RuleVersion): string | undefined {
  if (hasHiddenParts(version)) return 'your login may not read its script';

  const { script } = version;
  const defined = definePipeline(script, { isTemplate: true });
  const refusal = defined.ok ? backtestRefusal(defined.value) : undefined;
  return udfRefusal(script) ?? refusal?.replace('a backtest', 'a replay');
}

function sideloadOf({ script, vars }: RuleVersion, { project }: ProgramViewJob): ProjectSideload {
  return projectSideload(project && projectOf(project).dir, script, vars);
}

function usesDefaults({ definition }: PreparedScript, version: RuleVersion, job: ProgramViewJob): boolean {
  if (!definition.nodes.some(({ kind }) => kind === 'sideload')) return false;
  return job.project === undefined || sideloadOf(version, job).warnings.length > 0;
}

function prepare(version: RuleVersion, job: ProgramViewJob): Result<PreparedScript, string> {
  try {
    return prepareScript({ ...version, sideload: sideloadOf(version, job).folders }, nsOf(job.toMs), localZone());
  } catch (error) {
    return err(errorText(error));
  }
}

function replayOn(
  { startMs, feed }: Extract<Supplied, { kind: 'supplied' }>,
  script: PreparedScript,
  observe: Parameters<ReplayData['replay']>[1],
  hasDefaults: boolean,
): Result<Replayed, string> {
  const { definition, dbrps } = script;
  const run = ScriptRun.startPrepared(script, nsOf(startMs), { observers: observe(definition), isPerGroup: true });
  if (!run.ok) return run;

  feed(run.value, script);
  const events = run.value.takeChanges();
  const { nodes, taskError } = run.value.shown();
  const failure = taskError === null ? null : `The task would stop: ${taskError}`;
  return ok({ definition, dbrps, nodes, events: events.ok ? events.value : [], failure, usesDefaults: hasDefaults });
}

function failureOf(error: unknown): Supplied {
  if (error instanceof LoginRefused) return { kind: 'failed', cause: 'login', message: error.refusal };
  return { kind: 'failed', cause: error instanceof Unreachable ? 'unreachable' : 'refused', message: errorText(error) };
}
