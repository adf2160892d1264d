/**
 * Turns the steps of a rollout into requests. The review shows the same requests as commands, so what is shown is what
 * is sent. This module has no side effects.
 */
import { isDeepStrictEqual } from 'node:util';
import type { RolloutChange } from '../../contract/connections.ts';
import type { TaskDefinition } from '../../definitions/definitions.ts';
import type { Body } from '../../definitions/items.ts';
import { isTask, itemOf, nameOf, type Definition } from './definition.ts';
import type { Step } from './merge.ts';

export interface StepRequest {
  readonly id: string;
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

export function requestsOf(steps: readonly Step[]): readonly StepRequest[] {
  const templates = new Set(
    steps.flatMap(({ wanted }) => (wanted !== null && nameOf(wanted).kind === 'template' ? [wanted.id] : [])),
  );
  return steps
    .flatMap((step) => requestsFor(step, isTask(step.had) && templates.has(step.had['template-id'])))
    .toSorted((a, b) => phases.indexOf(a.phase) - phases.indexOf(b.phase));
}

/** `stopsFirst` is true if the task's template changes too. */
export function requestsFor({ had, wanted }: Step, stopsFirst: boolean): readonly StepRequest[] {
  if (wanted === null) return had === null ? [] : [deletion(had)];
  if (had === null) return creation(wanted);
  if (!isTask(had) || !isTask(wanted)) return [update(wanted)];
  if (needsRecreating(had, wanted)) return [deletion(had), ...creation(wanted)];
  const isEdited = !isDeepStrictEqual(itemOf({ ...had, status: wanted.status }).body, itemOf(wanted).body);
  const stop = had.status === 'enabled' ? [switched(had, 'disabled', stopsFirst ? 'stop' : 'task')] : [];
  const edit = isEdited ? [update(wanted)] : [];
  // A running task keeps its old script until it is restarted. It stops only once the member has taken the new one.
  return [...edit, ...stop, ...(wanted.status === 'enabled' ? [switched(wanted, 'enabled', 'task')] : [])];
}

export function riskOf({ had, wanted }: Step): RolloutChange['risk'] {
  if (wanted === null) return 'deletes';
  if (!isTask(had) || !isTask(wanted)) return null;
  if (had.status === 'enabled' && wanted.status === 'disabled') return 'disables';
  return needsRecreating(had, wanted) ? 'recreates' : null;
}

/** An update can't remove a task's template or its last variable, and 1.5.4 loses track of a task that changes template. */
function needsRecreating(had: TaskDefinition, wanted: TaskDefinition): boolean {
  const losesVars = Object.keys(had.vars).length > 0 && Object.keys(wanted.vars).length === 0;
  return losesVars || had['template-id'] !== wanted['template-id'];
}

function deletion(one: Definition): StepRequest {
  const { kind, id, topic } = nameOf(one);
  const command = topic === null ? ['delete', `${kind}s`, id] : ['delete', 'topic-handlers', topic, id];
  return { id, method: 'DELETE', path: itemOf(one).path, command, phase: kind === 'task' ? 'stop' : 'delete' };
}

function creation(one: Definition): readonly StepRequest[] {
  const { collection, body } = itemOf(one);
  const create: StepRequest = { ...update(one), method: 'POST', path: collection, json: body };
  if (!isTask(one) || one.status === 'disabled') return [create];
  return [{ ...create, json: { ...body, status: 'disabled' } }, switched(one, 'enabled', 'task')];
}

function update(one: Definition): StepRequest {
  const { kind, id } = nameOf(one);
  const { path, body } = itemOf(one);
  const { status: _status, ...json } = body;
  const commands = {
    task: ['define', id, '-file', `${id}.json`, '-no-reload'],
    template: ['define-template', id, '-tick', `${id}.tick`],
    handler: ['define-topic-handler', `${id}.json`],
  };
  return { id, method: kind === 'handler' ? 'PUT' : 'PATCH', path, json, command: commands[kind], phase: kind };
}

function switched(task: TaskDefinition, status: TaskDefinition['status'], phase: StepRequest['phase']): StepRequest {
  const command = [status === 'enabled' ? 'enable' : 'disable', task.id];
  return { id: task.id, method: 'PATCH', path: itemOf(task).path, json: { status }, command, phase };
}
