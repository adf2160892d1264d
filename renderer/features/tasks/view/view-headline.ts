/** Puts the claims about a rule's groups into one headline. This module has no side effects. */
import type { RuleView, ViewGroup } from '../../../../member/base/rules/rule-view.ts';
import { differenceWords } from '../../../shared/rule-view/cause-words.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { effectHeadline } from '../../../shared/rule-view/effect-words.ts';
import type { RuleRecord } from '../../../shared/rule-view/record.ts';
import {
  exactWords,
  failureHeadline,
  levelWords,
  periodWords,
  spanWords,
  valueWords,
  type Headline,
} from '../../../shared/rule-view/view-words.ts';
import { counted, figure, hourMinute, listed, startTime } from '../../../state/selectors/words.ts';
import { countWords, holdWords, isPlainDeadman, sideOf, silenceWords } from './row-words.ts';
import { lastRecordedFiring } from './selected-row.ts';

interface Situation {
  readonly view: RuleView;
  /** For each group: its level on the members, its replay, and whether the two differ. The worst come first. */
  readonly claims: readonly Claim[];
  /** What the members have really raised. Null if the levels come from the replay alone. */
  readonly record: RuleRecord | null;
  /** Where the points are from, such as `the lab`. */
  readonly source: string;
  readonly isLive: boolean;
  /** Set if the draft differs from the saved version. */
  readonly edit?: { readonly isRedirected: boolean } | undefined;
  /** True if the members have got points that the lab has no copy of. */
  readonly isUnseen?: boolean;
}

/** The first that applies: a draft's failure or effect, what fires, why the replay has no values, and what is nearest. */
export function viewHeadline(situation: Situation): Headline {
  const { view, claims, record, isLive, edit } = situation;
  const firing = claims.filter(({ level }) => level !== undefined);
  const firesOnMembers = record !== null && firing.length > 0;
  const failure = describeFailure(situation, firesOnMembers);

  if (edit !== undefined) return failure ?? effectHeadline(view, claims, isLive, edit.isRedirected);
  if (failure === null) return levelsHeadline(situation, firing);
  if (!firesOnMembers) return failure;
  return { title: firingWords(firing, situation), text: `${failure.title} ${failure.text}` };
}

/** Why the replay has no values. Null if it has some. It never says that no points came if the members have had some. */
function describeFailure(
  { view, source, isLive, isUnseen, edit }: Situation,
  firesOnMembers: boolean,
): Headline | null {
  const failure = failureHeadline(view, source, isLive);
  if (failure === null || view.hasPoints) return failure;

  const what = `${listed([...new Set(view.measurements)])} points`.trim();
  if (isUnseen === true) return { title: `The lab has kept no copy of the ${what}.`, text: '' };

  // An alert on the members shows that points have come, unless the draft looks for them in another place.
  const isDraftMisplaced = edit !== undefined && view.stop?.isMisplaced === true;
  return firesOnMembers && !isDraftMisplaced
    ? { title: `The replay lacks the ${what} ${periodWords(view, isLive)}.`, text: '' }
    : failure;
}

/** The headline of a replay that has values. */
function levelsHeadline(situation: Situation, firing: readonly Claim[]): Headline {
  const groups = classifyGroups(situation.claims);
  return firing.length > 0 ? firingHeadline(situation, firing, groups) : calmHeadline(situation, groups);
}

interface GroupClasses {
  /** Those whose level on the members is not that of the replay. */
  readonly differing: readonly Claim[];
  /** Those that are OK in both. */
  readonly calm: readonly ViewGroup[];
  /** Of the calm ones with a current value: the one that is nearest to firing, and the others. */
  readonly nearest: ViewGroup | undefined;
  readonly others: readonly ViewGroup[];
}

function classifyGroups(claims: readonly Claim[]): GroupClasses {
  const differing = claims.filter(({ verdict }) => verdict === 'differs');
  const calmClaims = claims.filter(({ level, verdict }) => level === undefined && verdict !== 'differs');
  const calm = calmClaims.flatMap(({ group }) => group ?? []);
  const [nearest, ...others] = calm.filter(({ value, isOld }) => value !== null && !isOld);
  return { differing, calm, nearest, others };
}

/** As in `web-1 is above the threshold of 90. web-2 is next, at 71.` */
function firingHeadline(situation: Situation, firing: readonly Claim[], groups: GroupClasses): Headline {
  const { nearest, differing } = groups;
  const namesNearest = nearest !== undefined && hasChartedNumber(nearest);
  const next = namesNearest ? ` ${nearest.name} is next, at ${valueWords(nearest.value)}.` : '';
  const rest = namesNearest ? restWords(groups, situation.view) : '';

  return {
    title: firingWords(firing, situation) + next,
    text: `${differenceWords(differing)} ${sharingWords(firing)} ${rest}`,
  };
}

/** Whether the group's value is a number that can be compared with the chart's thresholds. */
function hasChartedNumber(group: ViewGroup): boolean {
  const { value, standing, field } = group;
  return typeof value === 'number' && standing.kind !== 'unknown' && field === null && !isPlainDeadman(group);
}

/** As in `web-2 is nearest to the threshold of 90, at 71.` */
function calmHeadline({ view, record, isLive }: Situation, groups: GroupClasses): Headline {
  const { differing, calm, nearest } = groups;
  const lastFiring = record === null ? lastReplayedWords(view, isLive) : lastRecordedWords(view, record);
  if (differing.length > 0)
    return { title: 'Nothing is firing on the members.', text: `${differenceWords(differing)} ${lastFiring}` };

  if (nearest === undefined) {
    if (calm.some(({ isOld }) => isOld)) return { title: 'The values of all groups have stopped.', text: lastFiring };

    const whyNoValue = view.captions.length === 0 ? 'This script has no alert.' : 'It tests no value.';
    return { title: lastFiring || whyNoValue, text: '' };
  }

  // What has happened in pasted lines or a recording says more than how they end.
  if (!isLive) return { title: lastFiring || 'It would not have fired.', text: nearestWords(nearest, view) };
  return { title: nearestWords(nearest, view), text: `${restWords(groups, view)} ${lastFiring}` };
}

/** Describes the worst group, and counts the others. */
function firingWords([worst, ...others]: readonly Claim[], { view, record }: Situation): string {
  if (worst === undefined) return '';

  const words = record === null ? replayedFiringWords(worst, view) : recordedFiringWords(worst, view);
  if (others.length === 0) return words;
  return `${words} ${counted(others.length, 'other')} ${others.length === 1 ? 'fires' : 'fire'} too.`;
}

/** As in `web-1 would be critical, at 97.` */
function replayedFiringWords({ name, group, value, level = 'INFO' }: Claim, view: RuleView): string {
  const would = `${name} would be ${levelWords[level]}`;
  const silence = group === undefined ? null : silenceWords(group, view);
  if (silence !== null) return `${would}, because it has been ${silence}.`;

  const withField = group?.field ? `with ${group.field} ` : '';
  return typeof value === 'number' ? `${would}, ${withField}at ${valueWords(value)}.` : `${would}.`;
}

/** As in `web-1 is above the threshold of 90.` If the replay doesn't show why, it says only since when. */
function recordedFiringWords({ name, group, level = 'INFO', sinceMs, verdict }: Claim, view: RuleView): string {
  const since = `${name} is ${levelWords[level]} since ${startTime(sinceMs, view.toMs)}`;
  if (group === undefined || verdict === 'differs') return `${since}.`;

  const silence = silenceWords(group, view);
  if (silence !== null) return `${name} has been ${silence}.`;
  if (isPlainDeadman(group)) return `${since}.`;

  const { standing, field, reset } = group;
  if (standing.kind === 'beyond' && standing.level === level)
    return `${name} is ${sideOf(standing.isAbove)} ${thresholdText(standing.value, field)}.`;
  return reset === null ? `${since}.` : `${since}, and stays so until ${reset} is met.`;
}

function thresholdText(value: number, field: string | null): string {
  const threshold = `the threshold of ${exactWords(value)}`;
  return field === null ? threshold : `${threshold} for ${field}`;
}

function sharingWords(firing: readonly Claim[]): string {
  const shared = firing.find(({ sharers }) => sharers > 0);
  if (shared === undefined) return '';
  return `${figure(shared.sharers + 1)} groups share the ID ${shared.id}, so they are one alert, and their levels are replayed.`;
}

/** Describes the group that is nearest to firing. */
function nearestWords(group: ViewGroup, view: RuleView): string {
  const { name, value, standing, field, series } = group;
  const { lacksLeadIn, captions, chart } = view;
  if (isPlainDeadman(group) && standing.kind === 'near') return `${name} sends the least, with ${countWords(group)}.`;

  const at = valueWords(value);
  const caption = field ?? captions[chart];
  if (standing.kind === 'unknown') return `${name} is at ${at}.`;
  if (standing.kind === 'state')
    return standing.isMet ? `${name} meets ${caption}, but has no alert.` : `No group meets ${caption}.`;

  const threshold = thresholdText(standing.value, field);
  const beyond = isPlainDeadman(group) ? 'silent' : `${sideOf(standing.isAbove)} ${threshold}`;

  switch (standing.kind) {
    case 'beyond':
      if (standing.heldBy !== null) return `${name} is ${beyond}, but ${standing.heldBy} holds it back.`;
      if (series > 1) return `${name} is ${beyond}, but another of its ${series} series ends the alert.`;
      return `${name} is ${beyond}, but has no alert.`;
    case 'holding':
      return `${name} has been ${beyond} for ${holdWords(standing, lacksLeadIn)}.`;
    case 'brief':
      return `${name} was ${beyond} at ${hourMinute(standing.atMs)}, but only for ${spanWords(standing.lastedMs)}, which is less than its hold.`;
    case 'near':
      return `${name} is nearest to ${threshold}, at ${at}.`;
  }
}

/** Sums up the remaining groups, as in `The other 4 hosts are at 60 or less.` */
function restWords({ others, differing }: GroupClasses, view: RuleView): string {
  const { groupTags, groups, groupCount, thresholds } = view;

  // The sentence would be wrong about a group that is OK on the members, but fires in the replay.
  if (differing.some(({ level }) => level === undefined)) return '';

  const values = others.flatMap(({ value, field }) => (typeof value === 'number' && field === null ? value : []));
  const isAbove = thresholds[0]?.isAbove;
  const firesOnOneSide = isAbove !== undefined && thresholds.every((threshold) => threshold.isAbove === isAbove);
  if (values.length === 0 || !firesOnOneSide) return '';

  const unlistedCount = groupCount - groups.length;
  const count = values.length + unlistedCount;
  const noun = groupTags.join() === 'host' ? 'host' : 'group';
  const worst = valueWords(values.reduce((a, b) => (isAbove ? Math.max(a, b) : Math.min(a, b))));
  return count === 1
    ? `The other ${noun} is at ${worst}.`
    : `The other ${figure(count)} ${noun}s are at ${worst} or ${isAbove ? 'less' : 'more'}.`;
}

/** When the members last raised an alert in the range. Empty if they have not. */
function lastRecordedWords(view: RuleView, record: RuleRecord): string {
  const last = lastRecordedFiring(view, record);
  return last === undefined ? '' : `It last fired for ${last.group.name} at ${hourMinute(last.atMs)}.`;
}

/** When the replay last raised an alert. Empty if it has not. */
function lastReplayedWords(view: RuleView, isLive: boolean): string {
  const last = view.events.find(({ level }) => level !== 'OK');
  if (last === undefined) return '';

  const period = isLive ? ` ${periodWords(view, isLive)}` : '';
  const when = `${last.name} at ${hourMinute(last.atMs)}`;
  return `It would have raised ${counted(view.eventCount, 'event')}${period}, and last fired for ${when}.`;
}
