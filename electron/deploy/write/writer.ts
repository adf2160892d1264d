/** The one writer. It sends steps to their members, and remembers what it has written, so that it can take that back. */
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { DefinitionName } from '../../contract/connections.ts';
import { isBeyondPatch, wholeTaskPath } from '../../contract/task-requests.ts';
import { hiddenIn, nameOfStep, type Step } from '../change.ts';
import { isHandler, isSameDefinition, isTask, pathOf, type Definition } from '../definition.ts';
import { definitionIn } from '../server/definitions.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { orderedRequests } from './requests.ts';

export interface StepFailure {
  readonly text: string;
  /** The ID of the definition for which the member has refused a request. Missing if it has not answered. */
  readonly refused?: string;
  /** True if the member has stored the task, and only refuses to start it. */
  readonly isStored?: boolean;
  /** True if the member has refused to create it, so that it has stored nothing. */
  readonly isNotCreated?: boolean;
}

export const failureText = ({ text, refused }: StepFailure): string =>
  refused === undefined ? text : `${refused}: ${text}`;

/** The member's version of a definition. Null if it has none. */
export async function fetchDefinition(
  api: KapacitorApi,
  name: DefinitionName,
): Promise<Result<Definition | null, StepFailure>> {
  const answer = await api.call('GET', pathOf(name), { query: { 'script-format': 'raw' } });
  if (!answer.ok) return err({ text: answer.error });
  const { status, body } = answer.value;
  if (status === 404) return ok(null);
  if (!body.ok) return err({ text: body.error, refused: name.id });
  const definition = definitionIn(body.value, name);
  return definition === undefined
    ? err({ text: `${api.shown} does not respond like a Kapacitor server` })
    : ok(definition);
}

/** Notes whether the member can replace the task whole, if the step would otherwise have to delete it. */
export async function withReplacement(api: KapacitorApi, step: Step): Promise<Step> {
  const { had, wanted } = step;
  // Removing the first var again, in a rollback, is beyond a PATCH too.
  if (!isTask(had) || !isTask(wanted) || !(isBeyondPatch(had, wanted) || isBeyondPatch(wanted, had))) return step;
  const answer = await api.call('GET', wholeTaskPath(had.id));
  return answer.ok && answer.value.body.ok ? { ...step, canReplace: true } : step;
}

export interface Undone {
  /** The steps whose definitions somebody else has changed since. They stay as they are. */
  readonly kept: readonly Step[];
  /** The steps that could not be taken back, and why. */
  readonly stuck: readonly Step[];
  readonly errors: readonly string[];
}

export class Writer {
  private readonly apiOf: (step: Step) => KapacitorApi;
  /** For each step that has been begun: the versions that this writer may have left on the member. */
  private readonly written = new Map<Step, (Definition | null)[]>();

  constructor(apiOf: (step: Step) => KapacitorApi) {
    this.apiOf = apiOf;
  }

  /** The steps that have been begun. */
  get steps(): readonly Step[] {
    return [...this.written.keys()];
  }

  /** Counts these steps as begun, because another one may carry them out. */
  expect(steps: readonly Step[]): void {
    for (const step of steps) this.written.set(step, halfway(step));
  }

  /** The form in which the member has stored a step that has been written. */
  storedBy(step: Step): Definition | null {
    return this.written.get(step)?.at(-1) ?? null;
  }

  /**
   * The steps that the member still needs. Fails if somebody has changed one of these definitions since the comparison,
   * because minutes can pass before a rollout reaches a member. A definition that is already as wanted is no obstacle:
   * some servers share their handlers without saying that they form a cluster.
   */
  async open(steps: readonly Step[]): Promise<Result<readonly Step[], string>> {
    const open: Step[] = [];
    for (const step of steps) {
      const name = nameOfStep(step);
      const now = await fetchDefinition(this.apiOf(step), name);
      if (!now.ok) return err(failureText(now.error));
      if (isSameDefinition(now.value, step.had)) open.push(step);
      else if (!isSameDefinition(now.value, step.wanted))
        return err(`${name.id} no longer matches the version that was compared`);
    }
    return ok(open);
  }

  /** Stops at the first request that fails. */
  async write(steps: readonly Step[], onProgress?: (text: string) => void): Promise<Result<void, StepFailure>> {
    const requests = orderedRequests(steps);
    const lastOf = new Map(requests.map((request) => [request.step, request]));
    for (const [at, request] of requests.entries()) {
      const { step } = request;
      onProgress?.(`Sent ${at} of ${requests.length} requests`);
      this.written.set(step, halfway(step));
      const failure = await send(this.apiOf(step), request);
      // What has this name now is somebody else's, even if it is equal. Deleting it could delete it on all members.
      if (failure?.isNotCreated === true && step.had === null) this.written.delete(step);
      if (failure !== null) return err(failure);
      if (lastOf.get(step) !== request) continue;
      // A server may store a definition in another form than it was sent in.
      const stored = await fetchDefinition(this.apiOf(step), nameOfStep(step));
      this.written.set(step, [step.wanted, ...(stored.ok ? [stored.value] : [])]);
    }
    return ok(undefined);
  }

  /** Takes back what still is as this writer left it. It goes on after a refusal, to restore as much as possible. */
  async undo({ steps = this.steps, apiOf = this.apiOf } = {}): Promise<Undone> {
    const [kept, stuck, errors] = [[] as Step[], new Set<Step>(), new Set<string>()];
    const back = new Map<Step, Step>();
    const theirTemplates = new Set<string>();
    const silent = new Set<KapacitorApi>();
    const fail = (step: Step, failure: StepFailure): void => {
      stuck.add(step);
      errors.add(failureText(failure));
      if (failure.refused === undefined) silent.add(apiOf(step));
    };
    // Tasks come first, because restoring a template would also change a task that somebody else has defined since.
    for (const step of steps
      .filter((one) => this.written.has(one))
      .toSorted((a, b) => Number(isTemplate(a)) - Number(isTemplate(b)))) {
      const name = nameOfStep(step);
      const now = silent.has(apiOf(step)) ? null : await fetchDefinition(apiOf(step), name);
      if (now === null) stuck.add(step);
      else if (!now.ok) fail(step, now.error);
      else if (isSameDefinition(now.value, step.had)) continue;
      else if (step.isResave === true) kept.push(step);
      else if (this.isOwn(step, now.value) && !(isTemplate(step) && theirTemplates.has(name.id)))
        back.set({ ...step, had: withSecretsOf(step, now.value), wanted: step.had }, step);
      else {
        kept.push(step);
        if (isTask(now.value)) theirTemplates.add(now.value['template-id']);
      }
    }
    for (const request of orderedRequests([...back.keys()])) {
      const step = back.get(request.step) ?? request.step;
      const isSilent = silent.has(apiOf(step));
      const failure = isSilent ? null : await send(apiOf(step), request);
      if (failure !== null) fail(step, failure);
      else if (isSilent) stuck.add(step);
    }
    return { kept, stuck: [...stuck], errors: [...errors] };
  }

  private isOwn(step: Step, now: Definition | null): boolean {
    return this.written.get(step)?.some((version) => isSameDefinition(version, now)) === true;
  }
}

async function send(
  api: KapacitorApi,
  request: ReturnType<typeof orderedRequests>[number],
): Promise<StepFailure | null> {
  const { method, path, json, step, command } = request;
  const answer = await api.call(method, path, { json, hidden: hiddenIn(step) });
  if (!answer.ok) return { text: answer.error };
  const { status, body } = answer.value;
  if (body.ok || (method === 'DELETE' && status === 404)) return null;
  const isNotCreated = method === 'POST' && (status < 500 || status === 503 || body.error.includes('already exists'));
  return { text: body.error, refused: nameOfStep(step).id, isStored: command[0] === 'enable', isNotCreated };
}

const isTemplate = (step: Step): boolean => nameOfStep(step).kind === 'template';

/** A task takes several requests, so a step that has not ended may have left either version, in either status, or none. */
function halfway({ had, wanted }: Step): (Definition | null)[] {
  const tasks = [had, wanted].filter(isTask);
  const statuses = ['enabled', 'disabled'] as const;
  return [wanted, ...tasks.flatMap((task) => [null, ...statuses.map((status) => ({ ...task, status }))])];
}

function withSecretsOf(step: Step, now: Definition | null): Definition | null {
  return now !== null && isHandler(now) ? { ...now, secretOptions: hiddenIn(step).options } : now;
}
