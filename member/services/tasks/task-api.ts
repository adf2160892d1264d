/** What the task service offers to the HTTP routes and to the load service. */
import type { Result } from '../../base/errors/result.ts';
import type { WireObject, WireValue } from '../../base/values/wire-value.ts';
import type { ApiError } from '../../tasks/api-error.ts';
import type { Catalog, TaskLanguage } from '../../tasks/catalog.ts';
import type { Saver } from '../../tasks/task.ts';
import type { TaskRunner } from '../../tasks/task-runner.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';

/**
 * The operations on tasks and templates. Each resolves once the change has been stored and the affected tasks have
 * been started or stopped.
 */
export interface TaskApi {
  catalog(): Catalog;
  createTask(body: WireValue, saver?: Saver): Promise<Result<string, ApiError>>;
  patchTask(id: string, body: WireValue, saver?: Saver): Promise<Result<string, ApiError>>;
  /** Creates and starts the task, in place of any that has this ID. */
  replaceTask(id: string, body: WireObject, saver?: Saver): Promise<Result<string, ApiError>>;
  deleteTask(id: string): Promise<Result<void, ApiError>>;
  createTemplate(body: WireValue): Promise<Result<string, ApiError>>;
  patchTemplate(id: string, body: WireValue, saver?: Saver): Promise<Result<string, ApiError>>;
  deleteTemplate(id: string): Promise<Result<void, ApiError>>;
  readonly view: ViewContext;
}

export interface ScriptPrinter {
  /**
   * Formats a script. If that fails, the API shows the script unformatted, so a task is still listed even if its script
   * no longer parses.
   */
  format(script: string): Result<string, unknown>;
  lambdaText(lambda: LambdaNode): string;
}

export interface ViewContext {
  readonly language: TaskLanguage & ScriptPrinter;
  readonly runner: TaskRunner;
  readonly nowNs: () => bigint;
  /** Whether the member is in a cluster with others. */
  readonly isClustered: () => boolean;
}
