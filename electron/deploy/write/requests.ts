/**
 * Turns the steps of a rollout into requests. The review shows the same requests as commands, so what is shown is what
 * is sent. This module has no side effects.
 */
import { isDeepStrictEqual } from 'node:util';
import type { ChangeRequest } from '../../../member/api/routes/route.ts';
import {
  createTemplate,
  deleteTask,
  deleteTemplate,
  updateTask,
  updateTemplate,
} from '../../../member/api/routes/tasks.ts';
import { createHandler, deleteHandler, replaceHandler } from '../../../member/api/routes/topics.ts';
import type { DefinitionName, RolloutChange } from '../../contract/connections.ts';
import { isBeyondPatch, switchRequest, taskRequests, type TaskRequest } from '../../contract/task-requests.ts';
import type { Step } from '../change.ts';
import {
  groupDefinitions,
  isHandler,
  isTask,
  nameOfDefinition,
  requestBody,
  type Body,
  type Definition,
} from '../definition.ts';
import type { HandlerDefinition, TaskDefinition, TemplateDefinition } from '../server/definitions.ts';

/**
 * The order in which requests are sent. A member refuses a template that an enabled task can't run, so changed tasks stop
 * first. Handlers exist before a task sends its first alert. A handler or template is deleted only after its replacement
 * is in place.
 */
const phases = ['stop', 'template', 'handler', 'task', 'delete'] as const;

interface StepRequest extends ChangeRequest {
  /** The arguments of the `kapacitor` command that sends this request. */
  readonly command: readonly string[];
  readonly phase: (typeof phases)[number];
}

/** A request, with the step that it belongs to. */
export type OrderedRequest = StepRequest & { readonly step: Step };

/** The requests of all steps, in the order in which they must be sent. */
export function orderedRequests(steps: readonly Step[]): readonly OrderedRequest[] {
  const { templates } = groupDefinitions(steps.flatMap(({ wanted }) => wanted ?? []));
  const changedTemplates = new Set(templates.map(({ id }) => id));

  const requests = steps.flatMap((step) => {
    const stopsFirst = isTask(step.had) && changedTemplates.has(step.had['template-id']);
    return stepRequests(step, stopsFirst).map((request) => ({ ...request, step }));
  });
  return requests.toSorted((a, b) => phases.indexOf(a.phase) - phases.indexOf(b.phase));
}

/** The requests that carry out one step. `stopsFirst` is true if the task's template changes too. */
export function stepRequests(step: Step, stopsFirst: boolean): readonly StepRequest[] {
  const { had, wanted, canReplace = false, isResave = false } = step;
  if (wanted === null) return had === null ? [] : [deletionRequest(had)];
  if (isHandler(wanted)) return [handlerRequest(wanted, had === null)];
  if (!isTask(wanted)) return [templateRequest(wanted, had === null)];

  // Saving a template saves its tasks too, so this must come first, or another member's version could win.
  const { id } = wanted;
  if (isResave) return [{ ...updateTask(id, {}), command: ['define', id, '-no-reload'], phase: 'stop' }];

  const requests: StepRequest[] = [];
  let current = isTask(had) ? had : null;
  if (stopsFirst && current?.status === 'enabled') {
    requests.push(taskStepRequest(id, switchRequest(id, 'disabled'), 'stop'));
    current = { ...current, status: 'disabled' };
  }

  for (const request of updateRequests(current, wanted, canReplace))
    requests.push(taskStepRequest(id, request, 'task'));
  return requests;
}

function taskStepRequest(id: string, { does, ...request }: TaskRequest, phase: StepRequest['phase']): StepRequest {
  const commands = {
    define: ['define', id, '-file', `${id}.json`, '-no-reload'],
    replace: ['define', id, '-file', `${id}.json`, '-replace'],
    enable: ['enable', id],
    disable: ['disable', id],
    delete: ['delete', 'tasks', id],
  };
  return { ...request, command: commands[does], phase };
}

function bodyWithoutStatus(task: TaskDefinition): Body {
  const { status: _status, ...content } = requestBody(task);
  return content;
}

function updateRequests(
  had: TaskDefinition | null,
  wanted: TaskDefinition,
  canReplace: boolean,
): readonly TaskRequest[] {
  const body = bodyWithoutStatus(wanted);

  // A task keeps its own copy of its template's script, so even one with an equal body may need the update.
  const isUnchanged = had !== null && had.script === wanted.script && isDeepStrictEqual(bodyWithoutStatus(had), body);

  // A PATCH keeps what it doesn't mention.
  const cleared = had?.members === undefined ? {} : { members: [] };

  const content = isUnchanged ? null : { ...cleared, ...body };
  return taskRequests({ id: wanted.id, had, wanted, content, canReplace });
}

/** What a step does that the user should confirm. Null for an ordinary change. */
export function stepRisk({ had, wanted, canReplace }: Step): RolloutChange['risk'] {
  if (wanted === null) return 'deletes';
  if (!isTask(had) || !isTask(wanted)) return null;
  if (had.status === 'enabled' && wanted.status === 'disabled') return 'disables';

  return isBeyondPatch(had, wanted) && canReplace !== true ? 'recreates' : null;
}

/** The request that deletes a task, a template or a handler. */
export function deleteDefinition({ kind, id, topic }: DefinitionName): ChangeRequest {
  if (topic !== null) return deleteHandler(topic, id);
  return kind === 'task' ? deleteTask(id) : deleteTemplate(id);
}

function deletionRequest(definition: Definition): StepRequest {
  const name = nameOfDefinition(definition);
  const { kind, id, topic } = name;

  const command = topic === null ? ['delete', `${kind}s`, id] : ['delete', 'topic-handlers', topic, id];
  return { ...deleteDefinition(name), command, phase: kind === 'task' ? 'stop' : 'delete' };
}

function handlerRequest(handler: HandlerDefinition, isNew: boolean): StepRequest {
  const { topic, id } = handler;
  const body = requestBody(handler);

  const request = isNew ? createHandler(topic, body) : replaceHandler(topic, id, body);
  return { ...request, command: ['define-topic-handler', `${id}.json`], phase: 'handler' };
}

function templateRequest(template: TemplateDefinition, isNew: boolean): StepRequest {
  const { id } = template;

  const request = isNew ? createTemplate(template) : updateTemplate(id, template);
  return { ...request, command: ['define-template', id, '-tick', `${id}.tick`], phase: 'template' };
}
