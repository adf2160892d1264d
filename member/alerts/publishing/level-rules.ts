/**
 * The rules by which an alert node accepts, drops or doubts a level that it has computed (D32 and D33). The first rule
 * that applies decides, so each may assume that none above it does. The debug log names that rule.
 *
 * A member that may lack data asks the others before it publishes a change of level:
 *
 * - from a deadman, from a cold result, or for a series that is gone;
 * - from any state, such as a window or a count of runs, for some time after a gap;
 * - from a window, while Telegraf may still owe it points, or a proxy may have lost some;
 * - that contradicts what another member has published for the group;
 * - from data that is over ten minutes older than its last event, if it has been restarted or has had a gap;
 * - from a point with a higher level that comes after newer ones, and is older than the task's first data. InfluxDB
 *   sends such points when it has found a pod again;
 * - that would be placed before the head (rule D16). It first waits one delay, because it may only be lagging. If no
 *   further data comes, it looks at its last evaluation again then, but lowers the level only if it has had the head's
 *   data itself.
 *
 * It drops its change if a living member with the same task disagrees. That member must have evaluated the group in the
 * same interval, with all its data, and must have found a lower level if the change raises the alert, or a higher one
 * if it lowers it. In the last three cases, it is also enough that the other member has found a different level from
 * newer data, unless it has had the same point as late. If no member objects within one delay, the change is published,
 * and placed after the head.
 *
 * A member also asks before it lowers a level if another member runs a newer version of its task.
 */
import { present } from '../../base/errors/assert.ts';
import { standingLevel, type Decision, type Situation } from './decision.ts';

export interface LevelRule {
  readonly name: string;
  readonly reason: string;
  readonly applies: (situation: Situation) => boolean;
  readonly decision: Decision;
}

const lowers = (situation: Situation): boolean => situation.level < standingLevel(situation);

const mayBeTooLow = ({ isCold, isWorstCase }: Situation): boolean => isCold && !isWorstCase;

/** Another member has published the standing level, and this one has not. */
const standsByOthers = (situation: Situation): boolean => standingLevel(situation) !== situation.sent;

const followsOthers = (situation: Situation): boolean =>
  situation.level === standingLevel(situation) && standsByOthers(situation);

const lowersOthers = (situation: Situation): boolean =>
  lowers(situation) && (standsByOthers(situation) || situation.isAdopted);

const lowersOutdated = (situation: Situation): boolean => lowers(situation) && situation.isOutdated;

/** A level that is above the standing one is still a page, even if it is below one that was inhibited. */
function endsWithoutPaging(situation: Situation): boolean {
  const { level, current } = situation;
  return lowers(situation) || (level === standingLevel(situation) && level < current);
}

/** Decides most evaluations, so it isn't logged. */
export const unchanged: LevelRule = {
  name: 'unchanged',
  reason: 'The handlers have this level already.',
  applies: (situation) => situation.level === standingLevel(situation),
  decision: 'accept',
};

export const levelRules: readonly LevelRule[] = [
  // The data can't prove a recovery, whatever the other members say.
  {
    name: 'cold-recovery',
    reason: 'The level may be lower only because this member has missed data.',
    applies: (situation) =>
      mayBeTooLow(situation) &&
      situation.hasMissedData &&
      situation.level < situation.current &&
      !followsOthers(situation),
    decision: 'drop',
  },
  {
    name: 'last-chance-recovery',
    reason: "A failed query's last chance may lack the points that writers have buffered.",
    applies: (situation) => situation.isLastChance && endsWithoutPaging(situation) && !followsOthers(situation),
    decision: 'drop',
  },

  // There is nothing to ask, or nobody.
  unchanged,
  {
    name: 'standalone',
    reason: 'There is no other member to ask.',
    applies: ({ isClustered }) => !isClustered,
    decision: 'accept',
  },

  // The level would end what another member has found.
  {
    name: 'cold-against-others',
    reason: "State that hasn't filled with data yet can't lower another member's alert.",
    applies: (situation) => lowersOthers(situation) && mayBeTooLow(situation),
    decision: 'drop',
  },
  {
    name: 'short-run-against-others',
    reason: "A count or duration that may lack its beginning can't lower another member's alert.",
    applies: (situation) => lowersOthers(situation) && situation.mayHaveShortRun,
    decision: 'drop',
  },
  {
    name: 'against-others',
    reason: 'Another member has raised this alert, and may have data that this one lacks.',
    applies: lowersOthers,
    decision: 'ask',
  },

  // Any other member may know better.
  {
    name: 'worst-case',
    reason: 'The level assumes the worst of the data that this member lacks.',
    applies: ({ isWorstCase }) => isWorstCase,
    decision: 'ask',
  },
  {
    name: 'cold',
    reason: "The level comes from state that hasn't filled with data yet.",
    applies: ({ isCold }) => isCold,
    decision: 'ask',
  },
  {
    name: 'deadman',
    reason: 'The data may be missing only here.',
    applies: ({ isDeadman }) => isDeadman,
    decision: 'ask',
  },
  {
    name: 'stuck',
    reason: "This member's level has differed from the last published one for a whole delay.",
    applies: ({ head }) => head?.position === 'stuck',
    decision: 'ask',
  },
  {
    name: 'backlog',
    reason: 'The others may have dealt with this old data while this member was away.',
    applies: ({ isOldData, hasMissedData }) => isOldData && hasMissedData,
    decision: 'ask',
  },
  {
    name: 'before-start',
    reason: 'The others may have had this point in order, before this task started.',
    applies: ({ isFromBeforeStart }) => isFromBeforeStart,
    decision: 'ask',
  },
  {
    name: 'changed-by-others',
    reason: "This member's level hasn't changed, but another member has published a different one.",
    applies: ({ isStateChangesOnly, level, sent }) => isStateChangesOnly && level === sent,
    decision: 'ask',
  },

  // One series has closed the window, and the points of others may be late only here.
  {
    name: 'late-series-behind',
    reason: 'The window may lack series, and the others have told that time already. An old level could be sent again.',
    applies: ({ mayLackSeries, head }) => mayLackSeries && head?.position === 'apart',
    decision: 'ask',
  },
  {
    name: 'late-series-inhibited',
    reason: 'The window may lack series, and a level that is over could page if its inhibition ends during the wait.',
    applies: ({ isLackingAndInhibited }) => isLackingAndInhibited,
    decision: 'ask',
  },
  {
    name: 'late-series',
    reason: 'The window may lack series that the others have had.',
    applies: ({ mayLackSeries }) => mayLackSeries,
    decision: 'ask-then',
  },

  // Only certain members may know better.
  {
    name: 'outdated-and-retried',
    reason: 'Another member may have a newer version of the task, or a newer result.',
    applies: (situation) => lowersOutdated(situation) && situation.isRetried,
    decision: 'ask',
  },
  {
    name: 'outdated',
    reason: 'A newer version of the task may still find the fault.',
    applies: lowersOutdated,
    decision: 'ask-newer',
  },
  {
    name: 'hole',
    reason: "The level may come from a pause in only this member's data.",
    applies: (situation) => (lowers(situation) ? situation.mayHaveHole : situation.followsGap),
    decision: 'ask-whole',
  },
  {
    name: 'retried',
    reason: 'The query was retried after an outage, so another member may have a newer result.',
    applies: ({ isRetried }) => isRetried,
    decision: 'ask-ahead',
  },

  { name: 'sure', reason: 'Nothing suggests that this member lacks data.', applies: () => true, decision: 'accept' },
];

/** The rule that decides. */
export function ruleFor(situation: Situation): LevelRule {
  const rule = levelRules.find(({ applies }) => applies(situation));
  return present(rule, 'the last rule, which always applies');
}
