/** Creates, updates and deletes templates. An update is applied to every task that uses the template. */
import { err, ok, type Result } from '../base/errors/result.ts';
import type { PipelineDefinition } from '../pipeline/definition.ts';
import type { Dbrp } from '../pipeline/task-types.ts';
import { badRequest, invalidId, notFound, serverError, type ApiError } from './api-error.ts';
import { inOrder, replaced, type Catalog, type CatalogChange, type ChangeContext, type RunOrder } from './catalog.ts';
import { compileTask, defineMessage, startProblem } from './change-task.ts';
import { isValidId, type Task, type Template } from './task.ts';
import { readTemplateRequest } from './task-request.ts';
import type { WireValue } from '../base/values/wire-value.ts';

export function createTemplate(
  catalog: Catalog,
  body: WireValue,
  context: ChangeContext,
): Result<CatalogChange, ApiError> {
  const read = readTemplateRequest(body);
  if (!read.ok) return read;
  const id = read.value.id === '' ? context.newId() : read.value.id;
  if (!isValidId(id)) return err(invalidId('template', id));
  if (catalog.templates.has(id)) return err(badRequest(`template ${id} already exists`));
  if (read.value.script === '') return err(badRequest('must provide TICKscript'));
  const definition = defineTemplate(read.value.script, context);
  if (!definition.ok) return definition;
  const template: Template = {
    id,
    type: definition.value.type,
    script: read.value.script,
    createdNs: context.nowNs,
    modifiedNs: context.nowNs,
  };
  return ok({ subject: id, tasks: new Map(), templates: new Map([[id, template]]), runs: [] });
}

/**
 * Updates a template. Every task that uses it gets its new script, type and ID, and enabled tasks restart. If an
 * enabled task can't run the new script, the request fails and no task changes, but the template still keeps the new
 * script, as in 1.5.4. If the failed request also renames the template, nothing is saved, because the tasks would refer
 * to a missing template. It yields after each task, because there may be thousands.
 */
export function* patchTemplate(
  catalog: Catalog,
  id: string,
  body: WireValue,
  context: ChangeContext,
): Generator<void, Result<CatalogChange, ApiError>> {
  const read = readTemplateRequest(body);
  if (!read.ok) return read;
  const original = catalog.templates.get(id);
  if (original === undefined) return err(notFound('template does not exist, cannot update'));
  const newId = read.value.id === '' ? id : read.value.id;
  if (!isValidId(newId)) return err(invalidId('template', newId));
  const script = read.value.script === '' ? original.script : read.value.script;
  const definition = defineTemplate(script, context);
  if (!definition.ok) return definition;
  if (newId !== id && catalog.templates.has(newId)) {
    return err(serverError('failed to create new template for ID change: template already exists'));
  }

  const template: Template = { ...original, id: newId, script, type: definition.value.type, modifiedNs: context.nowNs };
  const moved = yield* tasksOnTemplate(catalog, original, template, context);
  if (!moved.ok) {
    const failure = serverError(moved.error);
    if (newId !== id) return err(failure);
    return ok({ subject: id, tasks: new Map(), templates: new Map([[id, template]]), runs: [], failure });
  }
  return ok({ subject: newId, ...moved.value, templates: replaced(id, template) });
}

/**
 * Returns the template's tasks, updated to the new script. If an enabled task can't run it, the error names that task.
 */
function* tasksOnTemplate(
  catalog: Catalog,
  original: Template,
  template: Template,
  context: ChangeContext,
): Generator<void, Result<Pick<CatalogChange, 'tasks' | 'runs'>, string>> {
  const moved = templateMover(original, template, context);
  const tasks = new Map<string, Task>();
  const runs: RunOrder[] = [];
  for (const task of inOrder(catalog.tasks)) {
    if (task.templateId !== original.id) continue;
    const isEnabled = task.status === 'enabled';
    const next = moved(task);
    if (isEnabled) {
      const remade = compileTask(next.script, next.vars, context);
      const problem = remade.ok ? startProblem(next) : remade.error.message;
      if (problem !== null) return err(`error reloading associated task ${task.id}: ${problem}`);
      runs.push({ kind: 'stop', task: task.id }, { kind: 'start', task: task.id });
    }
    tasks.set(task.id, next);
    yield;
  }
  return ok({ tasks, runs });
}

/** Returns a function that gives one of the original's tasks the new template. */
export function templateMover(original: Template, template: Template, context: ChangeContext): (task: Task) => Task {
  const dbrpsOf = ({ script }: Template): readonly Dbrp[] => {
    const definition = defineTemplate(script, context);
    return definition.ok ? definition.value.dbrps : [];
  };
  const dbrps = dbrpsOf(template);
  // If neither the old nor the new script declares dbrps, each task keeps those that were set through the API.
  const declaresDbrps = dbrps.length > 0 || dbrpsOf(original).length > 0;
  return (task) => ({
    ...task,
    templateId: template.id,
    script: template.script,
    type: template.type,
    dbrps: declaresDbrps ? dbrps : task.dbrps,
    error: task.status === 'enabled' ? '' : task.error,
  });
}

/** Deletes a template. Its tasks stay unchanged. Undefined if there is no such template. */
export function deleteTemplate(catalog: Catalog, id: string): CatalogChange | undefined {
  if (!catalog.templates.has(id)) return undefined;
  return { subject: id, tasks: new Map(), templates: new Map([[id, null]]), runs: [] };
}

export function defineTemplate(
  script: string,
  context: Pick<ChangeContext, 'language' | 'nowNs'>,
): Result<PipelineDefinition, ApiError> {
  const definition = context.language.define(script, { isTemplate: true, wallNs: context.nowNs });
  return definition.ok ? definition : err(badRequest(defineMessage(definition.error)));
}
