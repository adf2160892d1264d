/**
 * A member that was away gets a silent host's last points from the writer's buffer, and its deadman counts them as new
 * (rule D33). So members tell each other how that host's last points were dated. Points that a silent member has had
 * already are no sign of life. Without an absence, they are: they have only reached one member a moment later.
 */
import type { LastPoints } from '../../../../alerts/publishing/opinions.ts';
import { StatsMachine } from '../../stats.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import type { AlertState } from '../state/alert-state.ts';

/** After a start, writers empty their buffers within this time. */
const backlogMs = 120_000;
/** The date of points from before a restart. The others have had them too, however they were dated. */
const longAgoSeconds = 1;

export function lastPointsOf(scope: AlertScope, { group, data }: AlertState): LastPoints {
  const stats = statsOf(scope);
  if (stats === undefined) return {};

  const seconds = stats.lastPointSeconds(group.number);
  if (data.isSilent) return seconds === 0 ? {} : { silentSince: seconds };
  if (seconds === 0) return stats.hasSavedPoints(group.number) ? { backlogUntil: longAgoSeconds } : {};

  // A report counts what has come in the interval before it, and stands for the one after it.
  const spanMs = 2 * stats.intervalMs;
  const { live, clock, startsWithMember } = scope.context.environment;
  const hasRestarted = startsWithMember === true && clock.monotonicMs() - stats.startMs < spanMs + backlogMs;
  const wasAway = hasRestarted || live?.peers.followsGap(spanMs) === true || live?.peers.mayHaveHole(spanMs) === true;
  return wasAway ? { backlogUntil: seconds } : {};
}

/**
 * A restart forgets the last points, but they are older than the start. That is enough to object to an OK, and not to
 * page against a member that has points: after a restart of all members, those may be the first part of a live backlog.
 */
export function silenceSinceStart(scope: AlertScope, { data }: AlertState): LastPoints {
  const stats = statsOf(scope);
  return stats !== undefined && data.isSilent ? { silentSince: stats.startSeconds } : {};
}

function statsOf({ context, traits }: AlertScope): StatsMachine | undefined {
  const stats = traits.statsNode === undefined ? undefined : context.machineOf(traits.statsNode);
  return stats instanceof StatsMachine ? stats : undefined;
}
