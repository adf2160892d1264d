/** Puts the claim about one group into words, for its row. This module has no side effects. */
import type { RaisedLevel, RuleView, Standing, ViewChange, ViewGroup } from '../../../../member/base/rule-view.ts';
import { causeWords } from '../../../shared/rule-view/cause-words.ts';
import type { Cause } from '../../../shared/rule-view/causes.ts';
import type { Claim } from '../../../shared/rule-view/claims.ts';
import { changeWords, otherSpellWords } from '../../../shared/rule-view/effect-words.ts';
import { levelWords, spanWords, thresholdWords, valueWords } from '../../../shared/rule-view/view-words.ts';
import { capital, counted, hourMinute, startTime } from '../../../state/selectors/words.ts';

/** A row's remark: `strong` in the colour of `level`, and then `text`. */
export interface RowWords {
  readonly strong?: string;
  readonly level?: RaisedLevel;
  readonly text: string;
}

export const sideOf = (isAbove: boolean): string => (isAbove ? 'above' : 'below');

/**
 * A claim has the members' `level` for a group, and its replay in `group`. A `cause` says why the two differ. The
 * replay's `standing` says where the value is: `near` a threshold, `beyond` it, `holding` until it has lasted long
 * enough, or past it only for a `brief` time. A condition without a threshold has a `state`.
 */
export function rowWords(claim: Claim, view: RuleView | undefined, nowMs: number): RowWords {
  const { group, level, verdict, cause, alertCount, sharers } = claim;
  if (verdict === 'differs' && cause !== undefined) return differingWords(claim, cause, nowMs);
  if (view === undefined || group === undefined) return { ...sinceWords(claim, nowMs), text: '' };
  if (group.change !== null && cause === undefined) return draftWords(group.change);

  const words = level === undefined ? calmWords(group, view) : raisedWords(claim, group, view);
  const remarks = [words.text];
  if (level !== undefined && sharers > 0) remarks.push(`one alert with ${counted(sharers, 'other group')}`);
  if (alertCount > 1) remarks.push(counted(alertCount, 'alert'));

  return { ...words, text: remarks.join('; ') };
}

/** The members' level, and why the replay has another one. */
function differingWords(claim: Claim, cause: Cause, nowMs: number): RowWords {
  const { group, tested, value, mayBeInOpenAlert } = claim;
  const strong = mayBeInOpenAlert === true ? 'May be part of an open alert' : 'OK on the members';
  const withValue = tested === undefined ? '' : `, with ${valueWords(tested)}`;

  const field = value === null ? null : (group?.field ?? null);
  const shown = field === null ? '' : `; this row shows ${field}`;
  return { strong, ...sinceWords(claim, nowMs), text: `${withValue}; ${causeWords(cause)}${shown}` };
}

/** What the draft changes for the group. */
function draftWords(change: ViewChange): RowWords {
  const { kind, spell, otherCount } = change;
  const text = otherCount === 0 ? '' : `, and ${otherSpellWords(change)}`;
  return { strong: capital(changeWords(change)), ...(kind === 'gained' && { level: spell.level }), text };
}

function sinceWords({ level, sinceMs }: Claim, nowMs: number): Omit<RowWords, 'text'> | undefined {
  return level && { strong: `${capital(levelWords[level])} since ${startTime(sinceMs, nowMs)}`, level };
}

/** For a deadman, as in `silent for 48 s`. Null if the group sends, or the rule is no deadman. */
export function silenceWords({ deadman }: ViewGroup, { toMs }: RuleView): string | null {
  const sinceMs = deadman?.silentSinceMs ?? null;
  return sinceMs === null ? null : `silent for ${spanWords(toMs - sinceMs)}`;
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

function raisedWords(claim: Claim, group: ViewGroup, view: RuleView): RowWords {
  const { standing, field, reset } = group;
  const since = sinceWords(claim, view.toMs);
  const held = reset === null ? '' : `, held by ${reset}`;
  const byField = field === null ? '' : `, by ${field}`;
  if (standing.kind === 'unknown' || standing.kind === 'state') return { ...since, text: byField + held };

  const distance = distanceWords(group, standing);
  if (standing.kind !== 'beyond' || standing.level !== claim.level)
    return { ...since, text: `, now ${distance}${held}` };

  const silence = silenceWords(group, view);
  if (silence !== null) return { strong: capital(silence), level: standing.level, text: '' };

  const lasted = spanWords(Math.max(0, view.toMs - claim.sinceMs));
  return { strong: distance, level: standing.level, text: `, for ${lasted}` };
}

function calmWords(group: ViewGroup, view: RuleView): RowWords {
  const { standing, field, series } = group;
  const named = field === null ? '' : `${field}: `;
  if (standing.kind === 'unknown') return { text: field ?? '' };

  if (standing.kind === 'state') {
    const mayBeOlderThanView = standing.sinceMs <= view.fromMs + 60_000;
    const least = mayBeOlderThanView ? 'at least ' : '';
    const lasted = `${least}${spanWords(view.toMs - Math.max(view.fromMs, standing.sinceMs))}`;
    return { text: `${named}${standing.isMet ? 'Met' : 'Not met'} for ${lasted}` };
  }

  const beyond = `${sideOf(standing.isAbove)} ${thresholdWords[standing.level]}`;
  const silence = silenceWords(group, view);
  const distance = silence === null ? distanceWords(group, standing) : capital(silence);
  switch (standing.kind) {
    case 'beyond':
      if (standing.heldBy !== null) return { text: `${distance}, held back by ${standing.heldBy}` };
      if (series > 1) return { text: `${distance}, but another of its ${series} series ends the alert` };
      return { text: `${distance}, but not raised` };
    case 'holding':
      return { text: `${named}${capital(beyond)} for ${holdWords(standing, view.lacksLeadIn)}` };
    case 'brief':
      return {
        text: `${named}Was ${beyond} at ${hourMinute(standing.atMs)}, but only for ${spanWords(standing.lastedMs)}`,
      };
    case 'near':
      return { text: distance };
  }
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
