/** Reads a project's tasks and handlers in order to run them, for a test or a backtest. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { ProjectFile } from '../../../../member/api/project.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { namedTask, type NamedTask } from '../../../../member/base/rules/rule-name.ts';
import { localZone } from '../../../../member/base/time/time-zone.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import type { PipelineDefinition } from '../../../../member/pipeline/definition.ts';
import type { Dbrp } from '../../../../member/pipeline/task-types.ts';
import type { SideloadFolders } from '../../preview/input.ts';
import { jsonVars } from '../../../../member/tasks/json-vars.ts';
import type { NewSilence } from '../../../../member/services/silences/silence-request.ts';
import { projectSideload } from './project-sideload.ts';
import { withExampleValues } from './read-handler.ts';
import { readProject, type ReadOptions } from './read-project.ts';
import { asSilence } from './read-silence.ts';

export interface RunnableTask {
  readonly id: string;
  readonly dbrps: readonly Dbrp[];
  readonly definition: PipelineDefinition;
  readonly sideload: SideloadFolders;
  /** Differs if the script or a var does. */
  readonly source: string;
}

export interface RunnableProject {
  /** Only those that are enabled. */
  readonly tasks: readonly RunnableTask[];
  /** The IDs of the others. */
  readonly disabled: readonly string[];
  /** What people call each task, enabled or not. */
  readonly names: readonly NamedTask[];
  /** `${NAME}` stays as it is written wherever a handler can have that. */
  readonly handlers: readonly HandlerSpec[];
  /** The same, with every `${NAME}`. */
  readonly writtenHandlers: readonly HandlerSpec[];
  readonly silences: readonly NewSilence[];
  readonly sharesHandlers?: boolean | undefined;
  readonly warnings: readonly string[];
  /** The files that were left out, each with its error. */
  readonly broken: readonly string[];
}

interface TaskBody {
  readonly id: string;
  readonly script: string;
  readonly vars: object;
  readonly dbrps: readonly Dbrp[];
  readonly status: string;
}

/**
 * Fails if any task, handler or setting has an error, because `apply` would then deploy nothing. Files of the kinds
 * in `dispensable` are left out instead.
 * @throws if the folder can't be read, or lacks the environment.
 */
export function runnableProject(
  dir: string,
  options: Pick<ReadOptions, 'environment' | 'drafts'>,
  dispensable: readonly ProjectFile['kind'][] = [],
): Result<RunnableProject, string> {
  const project = readProject(dir, options);
  const files = project.files.filter(({ kind }) => kind !== 'test');
  const broken = files.filter(({ error }) => error !== null);
  const errorOf = ({ path, error }: ProjectFile): string => `${path}: ${error ?? ''}`;
  const fatal = broken.find(({ kind }) => !dispensable.includes(kind));
  if (fatal !== undefined) return err(errorOf(fatal));
  // `readProject` has checked the bodies. A script and the file beside it give the same task.
  const bodies = (kind: string): readonly unknown[] =>
    files.flatMap(({ definition }) => (definition?.name.kind === kind ? [definition.body] : []));
  const enabled = (bodies('task') as readonly TaskBody[]).filter(({ status }) => status === 'enabled');
  const disabled = (bodies('task') as readonly TaskBody[])
    .filter((body) => !enabled.includes(body))
    .map(({ id }) => id);
  const warnings: string[] = [];
  const tasks = [...new Map(enabled.map((body) => [body.id, body])).values()].flatMap(({ id, script, vars, dbrps }) => {
    const values = jsonVars(vars as WireValue);
    const defined = values.ok ? definePipeline(script, { vars: values.value, zone: localZone() }) : values;
    if (!defined.ok) {
      warnings.push(`the task ${id} is left out, because only a member can run its user-defined function`);
      return [];
    }
    const sideload = projectSideload(dir, script, vars);
    warnings.push(...sideload.warnings);
    return [
      { id, dbrps, definition: defined.value, sideload: sideload.folders, source: script + JSON.stringify(vars) },
    ];
  });
  const writtenHandlers = bodies('handler') as readonly HandlerSpec[];
  const handlers = writtenHandlers.map(withExampleValues);
  const names = (bodies('task') as readonly TaskBody[]).map(namedTask);
  const windows = files.flatMap(({ silence }) => (silence === undefined ? [] : [asSilence(silence, names)]));
  const silences = windows.flatMap((read) => (read.ok ? [read.value] : []));
  return ok({
    tasks,
    disabled: [...new Set(disabled)],
    names,
    handlers,
    writtenHandlers,
    silences,
    sharesHandlers: project.sharesHandlers,
    broken: broken.map(errorOf),
    warnings: [...new Set(warnings)],
  });
}
