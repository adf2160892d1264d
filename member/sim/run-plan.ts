/**
 * Everything that happens in a plain run, as data. A plan can be saved, so a failure outlives the draws that have found
 * it. Only the small delays of links, disks and receivers are left to chance.
 */
import { levels, type Level } from '../alerts/model/publication.ts';
import { seededRandom } from '../base/cores/random.ts';
import type { ClockSkew } from '../daemon/compose/virtual/sim-process.ts';
import { Dice } from './dice.ts';
import { drawOptions, drawSkew, type DrawnOptions, type RunLength } from './drawn-options.ts';
import { drawFault, type PlannedFault } from './planned-faults.ts';
import { changingAlerts, eventIds, pointEveryMs, stableHandlerNames, stableTopics } from './stable-topics.ts';

/** Members are named by their index. The spares come last. */
export type Step = { readonly atMs: number } & (
  | { readonly kind: 'event'; readonly topic: string; readonly id: string; readonly level: Level }
  /** `alert` is an index into `changingAlerts`. */
  | { readonly kind: 'change'; readonly alert: number; readonly level: Level }
  | { readonly kind: 'handler'; readonly member: number; readonly action: 'create' | 'replace' | 'delete' }
  /** The member's configuration is corrected, so that it can prepare every handler. */
  | { readonly kind: 'configure'; readonly member: number }
  | PlannedFault
);

export type PlanSettings = Omit<DrawnOptions, 'faults' | 'faultEveryMs' | 'eventEveryMs' | 'changeEveryMs'>;

export interface RunPlan {
  /** Decides the members' IDs, and so their ranks. */
  readonly seed: number;
  /** Each round plays the same plan with other small delays. Default: 0. */
  readonly round?: number;
  readonly settings: PlanSettings;
  readonly skews: readonly ClockSkew[];
  /** The member that can't prepare a handler, which is named `topic/id`. */
  readonly unprepared: { readonly member: number; readonly handler: string } | null;
  /** The member that doesn't run the tasks. */
  readonly withoutTasks: number | null;
  /** The spare claims the previous release's version, so the cluster must keep it out. */
  readonly isSpareOld?: boolean;
  /** The handlers of both topics post to the same address. */
  readonly hasOneReceiver?: boolean;
  /** Sorted by time, which counts from the cluster's founding. */
  readonly steps: readonly Step[];
}

/** A tombstone is at risk only if several handlers are deleted while one member is away. */
const handlerEveryMs = 250;

export function drawRunPlan(seed: number, length: RunLength): RunPlan {
  const draw = seededRandom(seed);
  const { faults, faultEveryMs, eventEveryMs, changeEveryMs, ...settings } = drawOptions(draw, length);
  const count = settings.members + settings.spares;
  const skews = Array.from({ length: count }, () => drawSkew(draw));
  const dice = new Dice(draw.nextUint32());
  const anyMember = (): number => dice.between(0, settings.members - 1);
  const times = (everyMs: number, spread: number): readonly number[] => {
    const next = (): number => dice.between(Math.round(everyMs * (1 - spread)), Math.round(everyMs * (1 + spread)));
    const all: number[] = [];
    for (let atMs = dice.between(0, everyMs); atMs < settings.safetyMs; atMs += next()) all.push(atMs);
    return all;
  };
  const unprepared = dice.chance(0.25) ? { member: anyMember(), handler: dice.pick(stableHandlerNames) } : null;
  const withoutTasks = dice.chance(0.2) ? anyMember() : null;
  const isCalm = faults.every((kind) => kind === 'receiver');
  const kinds = [...faults, ...(['pause', 'skip'] as const).filter(() => !isCalm && dice.chance(0.3))];
  const steps: Step[] = [
    ...times(eventEveryMs, 0.5).map((atMs) => drawEvent(dice, atMs)),
    ...drawChanges(dice, times(pointEveryMs, 0), changeEveryMs),
    ...times(handlerEveryMs, 0.5).map((atMs): Step => {
      const action = dice.pick(['create', 'create', 'replace', 'delete', 'delete'] as const);
      return { atMs, kind: 'handler', member: anyMember(), action };
    }),
    ...(kinds.length === 0 ? [] : times(faultEveryMs, 0.7)).map((atMs) => ({
      atMs,
      ...drawFault(dice, dice.pick(kinds), count),
    })),
  ];
  if (unprepared !== null && dice.chance(0.5))
    steps.push({ atMs: dice.between(0, settings.safetyMs - 1), kind: 'configure', member: unprepared.member });
  return {
    seed: draw.nextUint32(),
    settings,
    skews,
    unprepared,
    withoutTasks,
    isSpareOld: settings.spares > 0 && dice.chance(0.15),
    hasOneReceiver: dice.chance(0.5),
    steps: steps.sort((a, b) => a.atMs - b.atMs),
  };
}

function drawEvent(dice: Dice, atMs: number): Step {
  return { atMs, kind: 'event', topic: dice.pick(stableTopics), id: dice.pick(eventIds), level: dice.pick(levels) };
}

function drawChanges(dice: Dice, times: readonly number[], everyMs: number): readonly Step[] {
  return changingAlerts.flatMap((_, alert) => {
    let level: Level = 'OK';
    return times
      .filter(() => dice.chance(pointEveryMs / everyMs))
      .map((atMs): Step => {
        level = dice.pick(levels.filter((one) => one !== 'INFO' && one !== level));
        return { atMs, kind: 'change', alert, level };
      });
  });
}

/** Each cut leaves something out. The largest come first, and each is made for the plan as it is by then. */
export function* runPlanCuts(current: () => RunPlan): Iterable<Partial<RunPlan>> {
  const without = (isDropped: (step: Step, at: number) => boolean): Partial<RunPlan> => ({
    steps: current().steps.filter((step, at) => !isDropped(step, at)),
  });
  const alertOf = (step: Step): string =>
    step.kind === 'event' ? `${step.topic} ${step.id}` : step.kind === 'change' ? `${step.alert}` : step.kind;
  for (const sortOf of [({ kind }: Step): string => kind, alertOf])
    for (const sort of new Set(current().steps.map(sortOf))) yield without((step) => sortOf(step) === sort);
  yield* [{ unprepared: null }, { withoutTasks: null }, { hasOneReceiver: false }];
  yield { settings: { ...current().settings, detailsLength: 0 } };
  for (let size = current().steps.length >> 1; size >= 1; size >>= 1)
    for (let end = current().steps.length; end > 0; end -= size) yield without((_, at) => at >= end - size && at < end);
}
