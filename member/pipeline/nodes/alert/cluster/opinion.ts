/** Tells other members, and the API, how an alert node judges a group (rules D33 and D35). */
import { noOpinion, type Opinion, type Question } from '../../../../alerts/publishing/opinions.ts';
import { farSeconds, skewSeconds } from '../../../../alerts/publishing/place.ts';
import { rounding } from '../../../engine/warm-up-progress.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import type { AlertGroups } from '../groups/alert-groups.ts';
import { followsGap, hasMissedData, isColdAt, mayHaveHole } from '../groups/missed-data.ts';
import type { AlertState } from '../state/alert-state.ts';
import { lastPointsOf, silenceSinceStart } from './last-points.ts';

export function opinionOf(scope: AlertScope, groups: AlertGroups, question: Question): Opinion {
  const state = groups.find(question.group);

  if (state === undefined) {
    // A deadman's nameless group stands for "no data at all", which any other group disproves.
    const witness = scope.traits.isDeadman && question.group === '' ? newestOf(groups) : undefined;
    if (witness === undefined) return { ...noOpinion, isRunning: true };
    return { ...describeData(scope, witness, question.time), level: 0, canEnd: false, lateLevel: null };
  }

  const { data, identity, consultation } = state;
  return {
    ...describeData(scope, state, question.time),
    level: data.computed,
    canEnd: identity.id === question.event && data.isAlive(scope.context.environment.clock.monotonicMs()),
    lateLevel: consultation.lateLevelAt(question.time, data.computed),
    ...(scope.traits.isOneSided && { isOneSided: true }),
  };
}

/** How far the group's data has got, and how good it is. `askedTime` is 0 if the question is about no special time. */
function describeData(scope: AlertScope, state: AlertState, askedTime: number): Omit<Opinion, 'level' | 'canEnd'> {
  const { data } = state;
  const wallSeconds = Number(scope.context.environment.clock.wallNs()) / 1e9;

  // A member that lags may ask about data from before the host's clock was set back. This one is past that data.
  const isOfFormerClock = wallSeconds + skewSeconds < askedTime && askedTime <= data.setBackFrom;
  const reached = isOfFormerClock ? Math.max(data.time, askedTime + data.interval) : data.time;
  // An opinion from a wrong clock would overrule the others for as long as this member gets no further data.
  const isMisdated = askedTime !== 0 && reached > Math.max(wallSeconds, askedTime) + farSeconds;
  const knowsLevelThen = scope.traits.windowMs !== null && askedTime !== 0 && !isOfFormerClock;

  return {
    isRunning: true,
    time: isMisdated ? 0 : reached,
    interval: data.interval,
    isWarm: isWarmAt(scope, state, askedTime),
    coldFor: coldFor(scope, state),
    levelThen: knowsLevelThen ? data.computedAt(askedTime + rounding) : null,
    isWhole: !mayHaveHole(scope) && !followsGap(scope),
    isInhibited: isInhibited(scope, state),
    ...silenceSinceStart(scope, state),
    ...lastPointsOf(scope, state),
  };
}

function isWarmAt({ context }: AlertScope, state: AlertState, askedTime: number): boolean {
  const { isSilent, computed, time } = state.data;
  // The host may have moved to other members, so this one can't object to its recovery.
  const hasNoPoints = isSilent && computed !== 0;
  return !hasNoPoints && !isColdAt(context, state, Math.min(askedTime || time, time));
}

/** For how many more seconds the group's results can't end its alert. */
function coldFor({ context }: AlertScope, state: AlertState): number {
  if (context.warmUp === undefined || !hasMissedData(context, state)) return 0;
  return context.warmUp.coldFor(state.group.number, state.data.time, context.environment.clock.monotonicMs());
}

/** See `Inhibitors.find` for `sinceNs`. */
export function isInhibited(
  { context, traits: { category } }: AlertScope,
  { identity, group }: AlertState,
  sinceNs?: bigint,
): boolean {
  if (category === '') return false;

  const tags = identity.named?.tags ?? group.tags;
  return context.environment.alerts.inhibitors.find(category, tags.toRecord(), sinceNs) !== undefined;
}

function newestOf({ states }: AlertGroups): AlertState | undefined {
  let newest: AlertState | undefined;
  for (const state of states.values()) if (newest === undefined || state.data.time > newest.data.time) newest = state;
  return newest;
}
