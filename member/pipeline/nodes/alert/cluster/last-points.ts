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

export function lastPointsOf({ context, traits }: AlertScope, { group, data }: AlertState): LastPoints {
  const stats = traits.statsNode === undefined ? undefined : context.machineOf(traits.statsNode);
  if (!(stats instanceof StatsMachine)) return {};

  const seconds = stats.lastPointSeconds(group.number);
  if (seconds === 0) return {};
  if (data.isSilent) return { silentSince: seconds };

  // A report counts what has come in the interval before it, and stands for the one after it.
  const spanMs = 2 * stats.intervalMs;
  const { live, clock, startsWithMember } = context.environment;
  const hasRestarted = startsWithMember === true && clock.monotonicMs() - stats.startMs < spanMs + backlogMs;
  const wasAway = hasRestarted || live?.peers.followsGap(spanMs) === true || live?.peers.mayHaveHole(spanMs) === true;
  return wasAway ? { backlogUntil: seconds } : {};
}
