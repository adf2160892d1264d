/**
 * Turns the steps of a rollout into requests. The review shows the same requests as commands, so what is shown is what
 * is sent. This module has no side effects.
 */
import { isDeepStrictEqual } from 'node:util';
import type { RolloutChange } from '../../contract/connections.ts';
import { isBeyondPatch, switchRequest, taskRequests, type TaskRequest } from '../../contract/task-requests.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import {
  requestBody,
  collectionOf,
  isTask,
  nameOfDefinition,
  pathOf,
  type Body,
  type Definition,
} from '../definition.ts';
import type { Step } from '../change.ts';

export interface StepRequest {
  readonly method: 'POST' | 'PATCH' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly json?: Body;
  /** The arguments of the `kapacitor` command that sends this request. */
  readonly command: readonly string[];
  readonly phase: (typeof phases)[number];
}

/**
 * A member refuses a template that an enabled task can't run, so changed tasks stop first. Handlers exist before a task
 * sends its first alert. A handler or template is deleted only after its replacement is in place.
 */
const phases = ['stop', 'template', 'handler', 'task', 'delete'] as const;

export function orderedRequests(steps: readonly Step[]): readonly (StepRequest & { readonly step: Step })[] {
  const templates = new Set(
    steps.flatMap(({ wanted }) => (wanted !== null && nameOfDefinition(wanted).kind === 'template' ? [wanted.id] : [])),
  );
  return steps
    .flatMap((step) =>
      stepRequests(step, isTask(step.had) && templates.has(step.had['template-id'])).map((one) => ({ ...one, step })),
    )
    .toSorted((a, b) => phases.indexOf(a.phase) - phases.indexOf(b.phase));
}

/** `stopsFirst` is true if the task's template changes too. */
export function stepRequests(step: Step, stopsFirst: boolean): readonly StepRequest[] {
  const { had, wanted, canReplace = false, isResave = false } = step;
  if (wanted === null) return had === null ? [] : [deletion(had)];
  if (!isTask(wanted)) return [definition(wanted, had === null)];
  const { id } = wanted;
  // Saving a template saves its tasks too, so this must come first, or another member's version could win.
  if (isResave)
    return [
      {
        method: 'PATCH',
        path: pathOf(nameOfDefinition(wanted)),
        json: {},
        command: ['define', id, '-no-reload'],
        phase: 'stop',
      },
    ];
  const old = isTask(had) ? had : null;
  const stop = stopsFirst && old?.status === 'enabled' ? [switchRequest(id, 'disabled')] : [];
  const rest = updateRequests(
    old !== null && stop.length > 0 ? { ...old, status: 'disabled' } : old,
    wanted,
    canReplace,
  );
  const commands = {
    define: ['define', id, '-file', `${id}.json`, '-no-reload'],
    replace: ['define', id, '-file', `${id}.json`, '-replace'],
    enable: ['enable', id],
    disable: ['disable', id],
    delete: ['delete', 'tasks', id],
  };
  return [...stop, ...rest].map(({ does, ...request }, index) => ({
    ...request,
    command: commands[does],
    phase: index < stop.length ? 'stop' : 'task',
  }));
}

function contentOf(task: TaskDefinition): Body {
  const { status: _status, ...content } = requestBody(task);
  return content;
}

/** A task keeps its own copy of its template's script, so even one with an equal body may need the update. */
function updateRequests(
  had: TaskDefinition | null,
  wanted: TaskDefinition,
  canReplace: boolean,
): readonly TaskRequest[] {
  const content = contentOf(wanted);
  const isSame = had !== null && had.script === wanted.script && isDeepStrictEqual(contentOf(had), content);
  // A PATCH keeps what it doesn't mention.
  const cleared = had?.members === undefined ? {} : { members: [] };
  return taskRequests({ id: wanted.id, had, wanted, content: isSame ? null : { ...cleared, ...content }, canReplace });
}

export function stepRisk({ had, wanted, canReplace }: Step): RolloutChange['risk'] {
  if (wanted === null) return 'deletes';
  if (!isTask(had) || !isTask(wanted)) return null;
  if (had.status === 'enabled' && wanted.status === 'disabled') return 'disables';
  return isBeyondPatch(had, wanted) && canReplace !== true ? 'recreates' : null;
}

function deletion(one: Definition): StepRequest {
  const { kind, id, topic } = nameOfDefinition(one);
  const command = topic === null ? ['delete', `${kind}s`, id] : ['delete', 'topic-handlers', topic, id];
  return { method: 'DELETE', path: pathOf(nameOfDefinition(one)), command, phase: kind === 'task' ? 'stop' : 'delete' };
}

/** Creates or updates a template or a handler. */
function definition(one: Definition, isNew: boolean): StepRequest {
  const name = nameOfDefinition(one);
  const { kind, id } = name;
  const isHandler = kind === 'handler';
  const command = isHandler ? ['define-topic-handler', `${id}.json`] : ['define-template', id, '-tick', `${id}.tick`];
  const method = isNew ? 'POST' : isHandler ? 'PUT' : 'PATCH';
  return { method, path: (isNew ? collectionOf : pathOf)(name), json: requestBody(one), command, phase: kind };
}
