/** Reads and writes the task, or the template, of a rule's change on each member. */
import type { ApiClient } from '../../../member/api/client.ts';
import type { ChangeRequest } from '../../../member/api/routes/route.ts';
import { getTask } from '../../../member/api/routes/tasks.ts';
import { declaresDatabases } from '../../../member/base/rules/dbrp-statement.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { defineWords } from '../../contract/kapacitor-command.ts';
import type { RuleFailure, RuleTargets } from '../../contract/rule-change.ts';
import { isBeyondPatch } from '../../contract/task-requests.ts';
import { nameOfStep, type Step } from '../change.ts';
import { isSameDefinition, isTask } from '../definition.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { failureCause } from '../server/read-failure.ts';
import { orderedRequests } from '../write/requests.ts';
import { awaitArrival } from '../write/shared-phase.ts';
import { fetchDefinition, probeReplacement, Writer } from '../write/writer.ts';
import { fewOf, type RuleCluster, type RuleRun, type Stage, type StageCommand } from './rule-run.ts';

/** A member's version of a task. */
interface HeldTask {
  readonly task: TaskDefinition;
  /** When it was first defined. */
  readonly created: string;
  /** Why it doesn't run. */
  readonly error: string;
  /** False if it is enabled, and may run an earlier version or none. A PATCH stores a script without starting it. */
  readonly isInForce: boolean;
}

/** Null if the member has no such task. */
export async function fetchTask(api: ApiClient, id: string): Promise<Result<HeldTask | null, string>> {
  const answer = await api.send(
    getTask(id, [
      'template-id',
      'type',
      'dbrps',
      'script',
      'vars',
      'status',
      'members',
      'error',
      'created',
      'modified',
      'last-enabled',
    ]),
  );
  if (!answer.ok) return answer.error.code === 'not-found' ? ok(null) : err(failureCause(answer.error));

  const {
    error,
    created,
    modified,
    'last-enabled': started,
    vars,
    'template-id': template = '',
    ...rest
  } = answer.value;
  const isInForce = rest.status === 'disabled' || (error === '' && Date.parse(started) >= Date.parse(modified));
  return ok({ task: { id, ...rest, 'template-id': template, vars: vars ?? {} }, created, error, isInForce });
}

export interface WriteFailure {
  readonly message: string;
  /** True if the member is known to be as it was. */
  readonly isRefused: boolean;
}

/** What one member is to get. */
export interface MemberWrite {
  readonly member: string;
  /** For each request, the commands that do the same. */
  readonly commands: readonly StageCommand['words'][];
  /** True if it defines a new task, and starts it. */
  readonly startsNewTask?: boolean;
  /** Returns what it has done, such as `Saved`. */
  readonly send: (api: ApiClient) => Promise<Result<string, WriteFailure>>;
}

interface PlannedWrites {
  readonly writes: readonly MemberWrite[];
  readonly unread: readonly RuleFailure[];
}

/** Works out the write for each member. One that can't be read gets a write that fails. */
export async function planWrites(
  members: readonly string[],
  plan: (member: string) => Promise<Result<MemberWrite, string>>,
): Promise<PlannedWrites> {
  const planned = await Promise.all(members.map(async (member) => ({ member, write: await plan(member) })));

  return {
    writes: planned.map(({ member, write }) =>
      write.ok ? write.value : { member, commands: [], send: async () => refusal(write.error) },
    ),
    unread: planned.flatMap(({ member, write }) => (write.ok ? [] : { member, message: write.error })),
  };
}

const refusal = (message: string) => err({ message, isRefused: true });

/** The write for a member that needs none. */
export const nothingToWrite = (member: string, text: string): MemberWrite => ({
  member,
  commands: [],
  send: async () => ok(text),
});

/** A write of one request. */
export function requestWrite(
  member: string,
  request: ChangeRequest,
  words: readonly string[],
  text = 'Done',
): MemberWrite {
  return {
    member,
    commands: [[words]],
    async send(api) {
      const answer = await api.send(request, { commands: [words] });
      if (answer.ok) return ok(text);

      // A higher status comes from a proxy, which may have passed the request on.
      const { status } = answer.error;
      return err({ message: failureCause(answer.error), isRefused: status !== null && status <= 500 });
    },
  };
}

/** A write that sends the requests of these steps, in the order of a rollout. */
export function stepWrite(member: string, steps: readonly Step[]): MemberWrite {
  return {
    member,
    commands: orderedRequests(steps).map(({ commands }) => commands),
    async send(api) {
      const written = await new Writer(() => api).write(steps, { readsBack: false });
      return written.ok
        ? ok('Done')
        : err({ message: written.error.text, isRefused: written.error.isNotCreated === true });
    },
  };
}

/** The step that gives a member this version of a task. A new task is created and started in one request. */
export function taskStep(member: string, had: TaskDefinition | null, wanted: TaskDefinition): Step {
  const dbrps = declaresDatabases(wanted.script) ? [] : wanted.dbrps;
  const words = defineWords({ id: wanted.id, templateId: wanted['template-id'], dbrps, vars: wanted.vars });
  return { member, had, wanted, words, canReplace: had === null };
}

/**
 * The write that gives a task a new version. If the member refuses that after it has stored it, the old version is put
 * back, so that the rule goes on running.
 */
export async function planEdit(
  cluster: RuleCluster,
  member: string,
  had: TaskDefinition | null,
  wanted: TaskDefinition,
): Promise<Result<MemberWrite, string>> {
  const step = await withReplacement(cluster, taskStep(member, had, wanted));
  if (!step.ok) return step;

  const isEnabled = wanted.status === 'enabled';
  const started = had === null ? 'Saved and enabled' : 'Saved and reloaded';
  const text = isEnabled ? started : 'Saved';

  const send = async (api: ApiClient): Promise<Result<string, WriteFailure>> => {
    // The request names the task's status and its members, which somebody may have changed while the user was asked.
    if (had?.status === 'enabled') {
      const current = await fetchTask(api, had.id);
      if (!current.ok) return refusal(current.error);

      const task = current.value?.task ?? null;
      const isAsPlanned = task?.status === had.status && String(task.members) === String(had.members);
      if (!isAsPlanned) return refusal(`somebody has changed ${had.id} meanwhile`);
    }

    const written = await new Writer(() => api).write([step.value], { readsBack: false });
    if (written.ok) return ok(text);

    const { text: message, refused, isOutage, isNotCreated, status } = written.error;
    // A member refuses a save with 503 if it reaches too few others. So may a proxy that has passed the request on.
    if (status === 503) return err({ message, isRefused: await isUnchanged(api, step.value) });
    if (refused === undefined || isOutage === true) return err({ message, isRefused: false });
    if (isNotCreated === true || (await takeBack(api, step.value, message))) return refusal(message);

    const state = had === null ? 'the task is stored, but does not run' : 'the old task could not be restored';
    return err({ message: `${message}; ${state}`, isRefused: false });
  };
  return ok({ ...stepWrite(member, [step.value]), send, startsNewTask: isEnabled && had === null });
}

/** Notes in an edit whether it can be one request. A member is asked only if the alternative is to delete the task. */
async function withReplacement(cluster: RuleCluster, step: Step): Promise<Result<Step, string>> {
  const { member, had, wanted } = step;
  if (!isTask(had) || !isTask(wanted) || cluster.isOriginal(member)) return ok(step);
  if (isBeyondPatch(had, wanted)) return probeReplacement(cluster.api(member), step);

  // A disabled task has no gap to fear. A member that lacks the route gets the requests that an original gets.
  return ok({ ...step, canReplace: wanted.status === 'enabled' });
}

async function isUnchanged(api: ApiClient, step: Step): Promise<boolean> {
  const current = await fetchTask(api, nameOfStep(step).id);
  return current.ok && isSameDefinition(current.value?.task ?? null, step.had);
}

/** Puts back what a member had before a step that it has refused with this error. Returns whether it has that now. */
async function takeBack(api: ApiClient, step: Step, cause: string): Promise<boolean> {
  const current = await fetchTask(api, nameOfStep(step).id);
  if (!current.ok) return false;

  const { task = null, error = '' } = current.value ?? {};
  if (isSameDefinition(task, step.had)) return true;

  // A task without this error is somebody else's.
  const isOurs = error !== '' && cause.includes(error);
  if (step.had === null && !isOurs) return true;

  const canReplace = task === null || step.canReplace === true;
  const reversal = { ...step, had: task, wanted: step.had, canReplace };
  const written = await new Writer(() => api).write([reversal], { readsBack: false });
  return written.ok;
}

interface TaskStageOptions {
  readonly targets: RuleTargets;
  readonly writes: readonly MemberWrite[];
  /** Continues "It might not have been", as in `saved`. */
  readonly done: string;
  /** True if a later stage completes these writes. Only a failure is then the member's outcome. */
  readonly isFirstPart?: boolean;
  /** Runs if every member has refused its write. */
  readonly onRefused?: ((run: RuleRun) => Promise<void>) | undefined;
}

/** Sends each member its write, all at the same time. */
export function taskStage({ targets, writes, done, onRefused, isFirstPart = false }: TaskStageOptions): Stage {
  const commands = writes.flatMap(({ member, commands: requests }) =>
    requests.map((words): StageCommand => ({ member, words, isDefinition: true })),
  );
  const place = targets.isShared ? '' : ` on ${writes.length > 1 ? 'all of ' : ''}${fewOf(targets.members)}`;

  return {
    left: `${targets.id} might not have been ${done}${place}.`,
    writesTask: true,
    commands,
    async run(run) {
      const { api, clock } = run.cluster;
      const startMs = clock.now();

      const sending = writes.map(async ({ member, send, startsNewTask = false }) => {
        const unread = run.unverified.find((failure) => failure.member === member);
        const sent = unread === undefined ? await send(api(member)) : refusal(unread.message);
        return { member, sent, startsNewTask, ms: clock.now() - startMs };
      });
      const outcomes = await Promise.all(sending);

      for (const { member, sent, startsNewTask, ms } of outcomes) {
        if (!sent.ok)
          run.members.push({
            member,
            result: sent.error.isRefused ? 'refused' : 'unknown',
            text: sent.error.message,
            ms,
          });
        else if (!isFirstPart)
          run.members.push({ member, result: 'done', text: sent.value, isNewlyStarted: startsNewTask, ms });
      }

      if (outcomes.every(({ sent }) => !sent.ok && sent.error.isRefused)) await onRefused?.(run);
      return outcomes.flatMap(({ member, sent }) => (sent.ok ? [] : { member, message: sent.error.message }));
    },
  };
}

/** A member that is out of reach must not hold a change up for longer. */
const spreadLimitMs = 5_000;

/** Waits until the other members have a shared task as its writer does. One that lags would raise a cleared alert again. */
export async function awaitSpread(
  cluster: RuleCluster,
  { id, members, isShared }: RuleTargets,
  kind: 'task' | 'template' = 'task',
): Promise<void> {
  const [writer] = members;
  if (!isShared || writer === undefined) return;

  const name = { kind, id, topic: null };
  const stored = await fetchDefinition(cluster.api(writer), name);
  if (!stored.ok) return;

  const deadline = cluster.clock.now() + spreadLimitMs;
  const waiting = { ...cluster.clock, isCancelled: () => cluster.clock.now() >= deadline };
  for (const member of cluster.answering().filter((other) => other !== writer))
    await awaitArrival({ name: member, api: cluster.api(member) }, [{ name, stored: stored.value }], waiting);
}
