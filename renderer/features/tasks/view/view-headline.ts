/** Puts the claims about a rule's groups into one headline. This module has no side effects. */
import type { RuleView, ViewGroup } from '../../../../member/base/rule-view.ts';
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
  const isFiring = record !== null && firing.length > 0;
  const failure = describeFailure(situation, isFiring);

  if (edit !== undefined) return failure ?? effectHeadline(view, claims, isLive, edit.isRedirected);
  if (failure === null) return levelsHeadline(situation, firing);
  return isFiring ? { title: firingWords(firing, view, true), text: `${failure.title} ${failure.text}` } : failure;
}

/** Why the replay has no values, if so. If the members have had points, it must not deny them. */
function describeFailure({ view, source, isLive, isUnseen, edit }: Situation, isFiring: boolean): Headline | null {
  const failure = failureHeadline(view, source, isLive);
  if (failure === null || view.hasPoints) return failure;

  const what = `${listed([...new Set(view.measurements)])} points`.trim();
  if (isUnseen === true) return { title: `The lab has kept no copy of the ${what}.`, text: '' };

  const isDraftMisplaced = edit !== undefined && view.stop?.isMisplaced === true;
  return isFiring && !isDraftMisplaced
    ? { title: `The replay lacks the ${what} ${periodWords(view, isLive)}.`, text: '' }
    : failure;
}

function levelsHeadline(situation: Situation, firing: readonly Claim[]): Headline {
  const { view, claims, record, isLive } = situation;
  const differing = claims.filter(({ verdict }) => verdict === 'differs');
  const difference = differenceWords(differing);

  // The groups that are OK on the members and in the replay. `next` is the one that is nearest to firing.
  const calmClaims = claims.filter(({ level, verdict }) => level === undefined && verdict !== 'differs');
  const calm = calmClaims.flatMap(({ group }) => group ?? []);
  const [next, ...others] = calm.filter(({ value, isOld }) => value !== null && !isOld);

  // "The other hosts" would include those that differ.
  const rest = differing.some(({ level }) => level === undefined) ? '' : restWords(others, view);

  if (firing.length > 0) {
    const isComparable = typeof next?.value === 'number' && next.standing.kind !== 'unknown' && next.field === null;
    const isNext = isComparable && !isPlainDeadman(next);
    const nextWords = isNext ? ` ${next.name} is next, at ${valueWords(next.value)}.` : '';
    const title = firingWords(firing, view, record !== null) + nextWords;
    return { title, text: `${difference} ${sharingWords(firing)} ${isNext ? rest : ''}` };
  }

  const earlier = record === null ? replayedEarlier(view, isLive) : recordedEarlier(view, record);
  if (differing.length > 0) return { title: 'Nothing is firing on the members.', text: `${difference} ${earlier}` };

  if (next === undefined) {
    if (calm.some(({ isOld }) => isOld)) return { title: 'The values of all groups have stopped.', text: earlier };
    return {
      title: earlier || (view.captions.length === 0 ? 'This script has no alert.' : 'It tests no value.'),
      text: '',
    };
  }

  // What has happened in pasted lines or a recording says more than how they end.
  if (!isLive) return { title: earlier || 'It would not have fired.', text: nearestWords(next, view) };
  return { title: nearestWords(next, view), text: `${rest} ${earlier}` };
}

function firingWords([first, ...others]: readonly Claim[], view: RuleView, hasRecord: boolean): string {
  const { length } = others;
  const more = length === 0 ? '' : ` ${counted(length, 'other')} ${length === 1 ? 'fires' : 'fire'} too.`;
  return first === undefined ? '' : firstFiringWords(first, view, hasRecord) + more;
}

function firstFiringWords(claim: Claim, view: RuleView, hasRecord: boolean): string {
  const { name, group, value, level = 'INFO', sinceMs, verdict } = claim;
  const silence = group === undefined ? null : silenceWords(group, view);

  if (!hasRecord) {
    const would = `${name} would be ${levelWords[level]}`;
    if (silence !== null) return `${would}, because it has been ${silence}.`;

    const withField = group?.field ? `with ${group.field} ` : '';
    return typeof value === 'number' ? `${would}, ${withField}at ${valueWords(value)}.` : `${would}.`;
  }

  const since = `${name} is ${levelWords[level]} since ${startTime(sinceMs, view.toMs)}`;
  if (group === undefined || verdict === 'differs') return `${since}.`;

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
  const side = `${sideOf(standing.isAbove)} ${threshold}`;
  const beyond = isPlainDeadman(group) ? 'silent' : side;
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
function restWords(others: readonly ViewGroup[], { groupTags, groups, groupCount, thresholds }: RuleView): string {
  const values = others.flatMap(({ value, field }) => (typeof value === 'number' && field === null ? value : []));
  const isAbove = thresholds[0]?.isAbove;
  if (values.length === 0 || isAbove === undefined || thresholds.some((threshold) => threshold.isAbove !== isAbove))
    return '';

  const unlistedCount = groupCount - groups.length;
  const count = values.length + unlistedCount;
  const noun = groupTags.join() === 'host' ? 'host' : 'group';
  const worst = valueWords(values.reduce((a, b) => (isAbove ? Math.max(a, b) : Math.min(a, b))));
  return count === 1
    ? `The other ${noun} is at ${worst}.`
    : `The other ${figure(count)} ${noun}s are at ${worst} or ${isAbove ? 'less' : 'more'}.`;
}

/** When the members last raised an alert in the range. Empty if they have not. */
function recordedEarlier(view: RuleView, record: RuleRecord): string {
  const last = lastRecordedFiring(view, record);
  return last === undefined ? '' : `It last fired for ${last.group.name} at ${hourMinute(last.atMs)}.`;
}

/** When the replay last raised an alert. Empty if it has not. */
function replayedEarlier(view: RuleView, isLive: boolean): string {
  const last = view.events.find(({ level }) => level !== 'OK');
  if (last === undefined) return '';

  const period = isLive ? ` ${periodWords(view, true)}` : '';
  const when = `${last.name} at ${hourMinute(last.atMs)}`;
  return `It would have raised ${counted(view.eventCount, 'event')}${period}, and last fired for ${when}.`;
}
