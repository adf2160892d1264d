/** The steps that start a lab, in their order. The page shows each step's progress, and why one has failed. */
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { pointsPerSecond } from '../contract/sample-data.ts';
import { clusterIdOf } from '../contract/state.ts';
import { defineSamples } from './data/define-samples.ts';
import { formCluster } from './formation.ts';
import { followMovedInbox } from './inbox/moved-inbox.ts';
import { runningMembers, updateStep } from './lab-context.ts';
import { savePlan } from './storage/lab-files.ts';
import { memberState } from '../watch/member-state.ts';
import { writeLabFiles } from './processes/member-processes.ts';
import { portsDetail, stepIds } from './provisioning/plan-steps.ts';
import { type PlannedMember } from './provisioning/plan.ts';
import { applyProfile } from './profile/apply-profile.ts';
import type { RunningLab } from './running-lab.ts';

/** The details that the page shows for a failed step, including the last lines of the relevant log. */
interface StepFailure {
  readonly step: string;
  readonly message: string;
  readonly log: string[];
}

/** Resolves to null if the step has succeeded, or if this lab doesn't need it. */
type Step = (running: RunningLab) => Promise<StepFailure | null>;

const shownLogLines = 12;

const firstSteps: readonly Step[] = [writeFiles, openInbox, prepareInflux, startMembers, joinMembers, updateInboxPort];

/** Stops at the first step that fails. A lab that starts from a profile gets its tasks instead of the samples. */
export async function runStartupSteps(running: RunningLab, hasProfile: boolean): Promise<StepFailure | null> {
  const lastSteps = hasProfile ? [startData, loadProfile] : [addSamples, startData];

  for (const step of [...firstSteps, ...lastSteps]) {
    const failed = await step(running);
    if (failed !== null) return failed;
  }
  return null;
}

function writeFiles(running: RunningLab): Promise<StepFailure | null> {
  const { plan, programs } = running.context;

  return showStep(running, stepIds.ports, async () => {
    const written = await writeLabFiles(plan, programs);
    return written.ok ? ok(portsDetail(plan)) : written;
  });
}

function openInbox(running: RunningLab): Promise<StepFailure | null> {
  return showStep(running, stepIds.inbox, () => running.openInbox());
}

async function prepareInflux(running: RunningLab): Promise<StepFailure | null> {
  const { kind } = running.context.plan.data;
  if (kind !== 'spawn' && kind !== 'url') return null;

  return showStep(running, stepIds.influx, () => running.data.prepare(), 'influxd');
}

async function startMembers(running: RunningLab): Promise<StepFailure | null> {
  const failures = await Promise.all(running.context.plan.members.map((member) => startMember(running, member)));
  return failures.find((failed) => failed !== null) ?? null;
}

async function startMember(running: RunningLab, member: PlannedMember): Promise<StepFailure | null> {
  const { context } = running;
  const id = stepIds.member(member.name);

  const start = async (): Promise<Result<string, string>> => {
    const started = await running.launch(member);
    return started.ok ? ok(`pid ${memberState(context, member.name)?.pid ?? 'unknown'}`) : started;
  };

  const failed = await showStep(running, id, start, member.name);
  if (failed === null) updateStep(context, id, { title: `${member.name} is running` });
  return failed;
}

async function joinMembers(running: RunningLab): Promise<StepFailure | null> {
  const { context, watch } = running;
  if (context.plan.members.length < 2) return null;

  const onJoined = (name: string) =>
    updateStep(context, stepIds.member(name), { title: `${name} is running and has joined` });

  return showStep(running, stepIds.join, async () => {
    const formed = await formCluster({ context, watch, onJoined });
    return formed.ok ? ok(clusterIdOf(context.store.state.members) ?? '') : formed;
  });
}

/** After a failure the lab still starts, so that the user can repair it. The next start tries again. */
async function updateInboxPort({ context }: RunningLab): Promise<null> {
  const { plan, journal } = context;
  if (plan.formerInboxPort === undefined) return null;

  const followed = await followMovedInbox(plan);
  if (!followed.ok) {
    journal.write({ kind: 'trouble', message: `not all handlers have the inbox's new port: ${followed.error}` });
    return null;
  }

  context.plan = { ...plan, formerInboxPort: undefined };
  await savePlan(context.plan);
  return null;
}

function addSamples(running: RunningLab): Promise<StepFailure | null> {
  const { context } = running;
  return showStep(running, stepIds.samples, () =>
    defineSamples(context, runningMembers(context), { withHandlers: true }),
  );
}

async function startData(running: RunningLab): Promise<StepFailure | null> {
  const { kind } = running.context.plan.data;
  if (kind === 'none') return null;

  return showStep(running, stepIds.data, async () => {
    running.data.begin();
    return ok(kind === 'url' ? 'subscribed' : `${pointsPerSecond} points/s`);
  });
}

function loadProfile(running: RunningLab): Promise<StepFailure | null> {
  return showStep(running, stepIds.profile, () => applyProfile(running));
}

/** Runs `work`, and shows its progress and its text. If it fails, the log of `process` is shown with the error. */
async function showStep(
  { context, isCancelled }: RunningLab,
  id: string,
  work: () => Promise<Result<string, string>>,
  process?: string,
): Promise<StepFailure | null> {
  const startedAt = Date.now();
  updateStep(context, id, { state: 'running' });

  const result: Result<string, string> = isCancelled ? err('cancelled') : await work();
  const ms = Date.now() - startedAt;
  if (result.ok) {
    updateStep(context, id, { state: 'done', detail: result.value, ms });
    return null;
  }

  updateStep(context, id, { state: 'failed', detail: result.error, ms });
  const lines = process === undefined ? [] : context.supervisor.recentLog(process, shownLogLines);
  return { step: id, message: result.error, log: lines.map(({ text }) => text) };
}
