/** Puts the claim about one group into words, for its row. This module has no side effects. */
import type {
  RaisedLevel,
  RuleView,
  Standing,
  ViewChange,
  ViewGroup,
} from '../../../../member/base/rules/rule-view.ts';
import { causeWords } from '../../../shared/rule-view/cause-words.ts';
import type { Cause } from '../../../shared/rule-view/causes.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { changeWords, otherSpellWords } from '../../../shared/rule-view/effect-words.ts';
import { levelWords, spanWords, thresholdWords, valueWords } from '../../../shared/rule-view/view-words.ts';
import { capital, counted, hourMinute, listed, startTime } from '../../../state/selectors/words.ts';

/** A row's remark: `strong` in the colour of `level`, and then `text`. */
export interface RowWords {
  readonly strong?: string;
  readonly level?: RaisedLevel;
  readonly text: string;
}

const mostIds = 10;

export const sideOf = (isAbove: boolean): string => (isAbove ? 'above' : 'below');

/** A `claim` has the members' level for a group (undefined for OK), and in `group` what the replay has found. */
export function rowWords(claim: Claim, view: RuleView | undefined, nowMs: number): RowWords {
  const { group, level, verdict, cause, alertIds, sharers } = claim;

  const differsFromReplay = verdict === 'differs' && cause !== undefined;
  if (differsFromReplay) return differingWords(claim, cause, nowMs);

  const lacksReplay = view === undefined || group === undefined;
  if (lacksReplay) return levelSinceWords(claim, nowMs, '');

  // What a draft changes is known only if the replay has had all of the members' alerts.
  const draftChange = cause === undefined ? group.change : null;
  if (draftChange !== null) return draftWords(draftChange);

  const isRaised = level !== undefined;
  const words = isRaised ? raisedWords(claim, group, view) : { text: calmText(group, view) };
  const remarks = [words.text];
  if (isRaised && sharers > 0) remarks.push(`one alert with ${counted(sharers, 'other group')}`);
  if (alertIds.length > 1) remarks.push(`${counted(alertIds.length, 'alert')}: ${listed(alertIds, { most: mostIds })}`);

  return { ...words, text: remarks.join('; ') };
}

/** As in `Critical since 14:05, with 97; (why the replay differs); this row shows heat`. */
function differingWords(claim: Claim, cause: Cause, nowMs: number): RowWords {
  const { level, group, tested: membersValue, value: replayedValue, mayBeInOpenAlert } = claim;
  const withValue = membersValue === undefined ? '' : `, with ${valueWords(membersValue)}`;

  const unchartedField = group?.field ?? null;
  const showsUnchartedField = replayedValue !== null && unchartedField !== null;
  const fieldNote = showsUnchartedField ? `; this row shows ${unchartedField}` : '';

  const text = `${withValue}; ${causeWords(cause)}${fieldNote}`;
  if (level !== undefined) return levelSinceWords(claim, nowMs, text);
  return { strong: mayBeInOpenAlert === true ? 'May be part of an open alert' : 'OK on the members', text };
}

/** The alert that the draft gains, loses or moves for the group, and then how many others it changes. */
function draftWords(change: ViewChange): RowWords {
  const strong = capital(changeWords(change));
  const text = change.otherCount === 0 ? '' : `, and ${otherSpellWords(change)}`;
  return change.kind === 'gained' ? { strong, level: change.spell.level, text } : { strong, text };
}

/** As in `Critical since 14:05`, and then `text`. A group that is OK gets only the text. */
function levelSinceWords({ level, sinceMs }: Claim, nowMs: number, text: string): RowWords {
  if (level === undefined) return { text };
  return { strong: `${capital(levelWords[level])} since ${startTime(sinceMs, nowMs)}`, level, text };
}

/**
 * For a plain deadman, as in `silent for 48 s`. Null if the group sends, and for any other rule. A late group looks
 * silent in a replay, and only the level of a plain deadman shows that the members get nothing either.
 */
export function silenceWords(group: ViewGroup, { toMs }: RuleView): string | null {
  const { silentSinceMs = null, isFiltered = false } = group.deadman ?? {};
  if (silentSinceMs === null || !isPlainDeadman(group)) return null;

  const state = isFiltered ? 'without a matching point' : 'silent';
  return `${state} for ${spanWords(toMs - silentSinceMs)}`;
}

/** Whether the rule only asks if points come at all. A distance from its threshold of 0 then says nothing. */
export function isPlainDeadman({ deadman, standing }: ViewGroup): boolean {
  return deadman !== undefined && 'value' in standing && standing.value === 0;
}

/** As in `3 points in the last interval`. */
export function countWords({ value }: ViewGroup): string {
  return `${valueWords(value)} ${value === 1 ? 'point' : 'points'} in the last interval`;
}

/** As in `heat 6 above warn`. The field is named unless it is the charted one. */
function distanceWords(group: ViewGroup, standing: Extract<Standing, { distance: number }>): string {
  if (isPlainDeadman(group)) return countWords(group);

  const { field } = group;
  const isBeyond = standing.kind === 'beyond' || standing.kind === 'holding';

  // `isAbove` is the side on which the rule fires. A value that is not beyond the threshold is on the other one.
  const isValueAbove = isBeyond ? standing.isAbove : !standing.isAbove;
  const where = `${sideOf(isValueAbove)} ${thresholdWords[standing.level]}`;
  const distance = `${valueWords(standing.distance)} ${where}`;
  return field === null ? distance : `${field} ${distance}`;
}

/** As in `6 above crit, for 2 min`, or `Critical since 14:05, now 3 below crit`. */
function raisedWords(claim: Claim, group: ViewGroup, view: RuleView): RowWords {
  const { standing, field, reset } = group;
  const heldByReset = reset === null ? '' : `, held by ${reset}`;

  const hasNoThreshold = standing.kind === 'unknown' || standing.kind === 'state';
  if (hasNoThreshold) {
    const byField = field === null ? '' : `, by ${field}`;
    return levelSinceWords(claim, view.toMs, byField + heldByReset);
  }

  const distance = distanceWords(group, standing);
  const valueExplainsLevel = standing.kind === 'beyond' && standing.level === claim.level;
  if (!valueExplainsLevel) return levelSinceWords(claim, view.toMs, `, now ${distance}${heldByReset}`);

  const silence = silenceWords(group, view);
  if (silence !== null) return { strong: capital(silence), level: standing.level, text: '' };

  const lasted = spanWords(Math.max(0, view.toMs - claim.sinceMs));
  return { strong: distance, level: standing.level, text: `, for ${lasted}` };
}

/** Why a group has no alert, as in `3 below warn`, or `Above warn for 2 min of the 5 min needed`. */
function calmText(group: ViewGroup, view: RuleView): string {
  const { standing, field, series } = group;
  const fieldLabel = field === null ? '' : `${field}: `;
  if (standing.kind === 'unknown') return field ?? '';
  if (standing.kind === 'state') return fieldLabel + stateText(standing, view);

  const firingSide = `${sideOf(standing.isAbove)} ${thresholdWords[standing.level]}`;
  const silence = silenceWords(group, view);
  const distance = silence === null ? distanceWords(group, standing) : capital(silence);

  switch (standing.kind) {
    case 'near':
      return distance;
    case 'beyond':
      if (standing.heldBy !== null) return `${distance}, held back by ${standing.heldBy}`;
      if (series > 1) return `${distance}, but another of its ${series} series ends the alert`;
      return `${distance}, but not raised`;
    case 'holding':
      return `${fieldLabel}${capital(firingSide)} for ${holdWords(standing, view.lacksLeadIn)}`;
    case 'brief':
      return `${fieldLabel}Was ${firingSide} at ${hourMinute(standing.atMs)}, but only for ${spanWords(standing.lastedMs)}`;
  }
}

/** For a condition without a threshold, as in `Not met for at least 15 min`. */
function stateText({ isMet, sinceMs }: Extract<Standing, { kind: 'state' }>, { fromMs, toMs }: RuleView): string {
  const mayBeOlderThanView = sinceMs <= fromMs + 60_000;
  const least = mayBeOlderThanView ? 'at least ' : '';
  return `${isMet ? 'Met' : 'Not met'} for ${least}${spanWords(toMs - Math.max(fromMs, sinceMs))}`;
}

/** How much of a hold has passed, as in `2 min of the 5 min needed`. */
export function holdWords(
  { lasted, needed, isTime }: Extract<Standing, { kind: 'holding' }>,
  isAtLeast: boolean,
): string {
  const least = isAtLeast ? 'at least ' : '';
  return isTime
    ? `${least}${spanWords(lasted)} of the ${spanWords(needed)} needed`
    : `${least}${lasted} of the ${needed} points needed`;
}
