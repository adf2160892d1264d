/**
 * Plays the plan of a plain run. It creates a cluster, publishes events while faults occur, and then undoes all
 * faults. After that, the cluster must converge within the time that resources/docs/internals/cluster.md allows.
 */
import { ownVersion } from '../base/cluster/cluster-version.ts';
import { ReceiverJudge } from '../base/invariants/check-receiver.ts';
import { OwnerJudge } from './check-owners.ts';
import {
  checkConvergence,
  checkExactlyOnce,
  checkNothingLost,
  checkSecondDeliveries,
  checkVersions,
  watchDeaths,
  watchRemoved,
} from './check-run.ts';
import { suspicionMaxMs } from './drawn-options.ts';
import { FaultInjector } from './fault-injector.ts';
import { foundCluster } from './found-cluster.ts';
import { deliveriesBy, Ledger, type Violation } from './ledger.ts';
import { LevelChanges } from './level-changes.ts';
import type { PlanSettings, RunPlan, Step } from './run-plan.ts';
import { SimWorld, type SimMember } from './sim-world.ts';
import { handlersOf, pointEveryMs } from './stable-topics.ts';
import { Workload } from './workload.ts';

export interface RunReport {
  readonly violations: readonly Violation[];
  /** Counts of what happened in the run. A run without events or faults proves nothing. */
  readonly done: {
    readonly events: number;
    readonly levelChanges: number;
    readonly deliveries: number;
    readonly secondDeliveries: number;
    readonly faults: number;
    readonly memberOperations: number;
    readonly handlerChanges: number;
    readonly virtualMs: number;
  };
}

/** `onTrace` gets a line for every observation, action and delivery. */
export async function runPlan(plan: RunPlan, onTrace?: (line: string) => void): Promise<RunReport> {
  const { settings, skews, unprepared, round = 0 } = plan;
  const ledger = new Ledger();
  ledger.onTrace = onTrace;
  const world = new SimWorld(plan.seed, settings, ledger);
  ledger.watch(world);
  const injector = new FaultInjector(world, ledger);
  const workload = new Workload(world, ledger);
  const changes = new LevelChanges(world);
  const receiverJudge = new ReceiverJudge(ledger, changes, handlersOf);
  ledger.watchers.push(receiverJudge, new OwnerJudge(world, ledger));
  watchRemoved(world, ledger);
  watchDeaths(world, ledger);
  for (const [index, skew] of skews.entries())
    world.create(`m${index + 1}`, skew, ownVersion - Number(plan.isSpareOld === true && index >= settings.members));
  if (unprepared !== null) world.at(unprepared.member).unprepared.add(unprepared.handler);
  await foundCluster(world, ledger, injector, settings.members, plan.hasOneReceiver);
  for (let draw = 0; draw < round; draw++) world.random.nextUint32();
  const clusterId = world.at(0).member?.clusterId();
  world.network.quality = settings.link;
  world.receiver.behaviour = settings.handlers;
  schedule(plan, { world, injector, workload, changes });
  await world.run(settings.safetyMs);
  injector.heal();
  await settle(world, ledger, settings);
  checkAll(world, ledger, settings);
  checkVersions(world, ledger, clusterId);
  receiverJudge.check();
  workload.checkDeletions();
  const done = {
    events: ledger.events.size,
    levelChanges: changes.alerts.reduce((sum, { episodes }) => sum + episodes.length, 0),
    ...countDeliveries(ledger),
    faults: injector.count,
    memberOperations: ledger.operations.length,
    handlerChanges: workload.handlerChanges,
    virtualMs: Math.round(world.nowMs),
  };
  return { violations: ledger.violations, done };
}

interface Players {
  readonly world: SimWorld;
  readonly injector: FaultInjector;
  readonly workload: Workload;
  readonly changes: LevelChanges;
}

function schedule({ settings, steps, withoutTasks }: RunPlan, { world, injector, workload, changes }: Players): void {
  const details = 'x'.repeat(settings.detailsLength);
  const fed = (): readonly SimMember[] =>
    [...world.members.values()].filter((member, index) => index !== withoutTasks && !injector.skipping.has(member));
  const play = (step: Step): void => {
    switch (step.kind) {
      case 'event':
        return workload.publish(step, details, fed());
      case 'change':
        return changes.change(step);
      case 'handler':
        return workload.changeHandler(world.at(step.member), step.action);
      case 'configure': {
        const { unprepared, member, process } = world.at(step.member);
        unprepared.clear();
        return process.deliver(process.incarnation, () => member?.handlers.reconfigure());
      }
      default:
        return injector.inject(step);
    }
  };
  for (const step of steps) world.scheduler.after(step.atMs, () => play(step));
  for (let atMs = 0; atMs < settings.safetyMs; atMs += pointEveryMs)
    world.scheduler.after(atMs, () => changes.write(fed(), settings.areTimesUnaligned));
}

/** Longer than the wait after repeated timeouts, for two events in a row. */
const drainLimitMs = 15 * 60_000;

/** Lets the members deliver their backlog, and then gives them the time that invariant 3 allows for agreeing. */
async function settle(world: SimWorld, ledger: Ledger, options: PlanSettings): Promise<void> {
  const waitingAt = (): readonly string[] =>
    [...world.members.values()].flatMap(({ name, member }) => {
      const { owned = 0, unsent = 0, queued = 0 } = member?.topics.waiting() ?? {};
      return owned + unsent + queued > 0 ? [name] : [];
    });
  const endMs = world.nowMs + drainLimitMs;
  // A sync can reveal a stale attempt, whose correction is one more event to deliver.
  do {
    while (waitingAt().length > 0 && world.nowMs < endMs) await world.run(1_000);
    await world.run(suspicionMaxMs(world.members.size) + 2 * options.fullSyncIntervalMs);
  } while (waitingAt().length > 0 && world.nowMs < endMs);
  for (const name of waitingAt()) ledger.violate(2, `${name} still has events waiting, long after the last fault`);
}

function checkAll(world: SimWorld, ledger: Ledger, options: PlanSettings): void {
  if (!ledger.wasDisturbed(0)) checkExactlyOnce(ledger, handlersOf);
  checkNothingLost(ledger, handlersOf);
  checkSecondDeliveries(ledger, handlersOf, options.delayPerMemberMs);
  checkConvergence(world, ledger);
  for (const { kind, target, by, toMs, fromMs } of ledger.operations) {
    const wasInterrupted = ledger.faults.some(
      (fault) => fault.member === by && fault.toMs >= fromMs && (fault.kind === 'crash' || fault.kind === 'stop'),
    );
    if (toMs === null && !wasInterrupted)
      ledger.violate(0, `${by} never answered ${kind} ${target}, asked at ${Math.round(fromMs)}`);
  }
}

function countDeliveries(ledger: Ledger): { deliveries: number; secondDeliveries: number } {
  let deliveries = 0;
  let firstDeliveries = 0;
  for (const event of ledger.events.values()) {
    deliveries += event.deliveries.length;
    firstDeliveries += handlersOf(event.topic).filter((key) => deliveriesBy(event, key) > 0).length;
  }
  return { deliveries, secondDeliveries: deliveries - firstDeliveries };
}
