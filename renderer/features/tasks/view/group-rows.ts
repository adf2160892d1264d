/** Joins a replay's groups with the members' open alerts, and puts both into words. This module has no side effects. */
import { levelRank } from '../../../../member/alerts/model/level.ts';
import type { Standing, RaisedLevel, Sight, SightGroup } from '../../../../member/base/sight.ts';
import {
  changeWords,
  exactWords,
  levelWords,
  periodWords,
  spanWords,
  thresholdWords,
  valueWords,
  type Headline,
} from '../../../shared/sight/sight-words.ts';
import { capital, counted, figure, hourMinute } from '../../../state/selectors/words.ts';
import { alertSubject } from '../life/left-behind.ts';
import type { GroupChoice } from './use-rule-view.ts';
import type { Firing } from '../../../../member/api/firing-account.ts';

export interface GroupRow extends GroupChoice {
  readonly name: string;
  /** Undefined for an open alert that the replay doesn't have. */
  readonly group: SightGroup | undefined;
  readonly alert: Firing | undefined;
  /** The members' level, or the replay's if they have no record of this data. */
  readonly level: RaisedLevel | undefined;
  readonly sinceMs: number;
}

/** `strong` has the colour of `level`. */
export interface RowWords {
  readonly strong?: string;
  readonly level?: RaisedLevel;
  readonly text: string;
}

/** Changed groups come first, then those that fire, and then the replay's order. Every open alert gets a row. */
export function groupRows(sight: Sight | undefined, open: readonly Firing[] | null): readonly GroupRow[] {
  const groups = sight?.groups ?? [];
  const names = Object.keys(groups[0]?.tags ?? {});
  const tagsKey = (tags: GroupChoice['tags']): string => JSON.stringify(names.map((name) => tags[name] ?? ''));
  const byId = new Map(open?.map((alert) => [alert.id, alert]));
  const byTags = new Map(
    open?.toReversed().flatMap((alert) => (alert.tags === undefined ? [] : [[tagsKey(alert.tags), alert] as const])),
  );

  const rows = groups.map((group): GroupRow => {
    const alert =
      byTags.get(tagsKey(group.tags)) ?? (byId.get(group.id)?.tags === undefined ? byId.get(group.id) : undefined);
    const spell = open === null ? group.spells.find(({ toMs }) => toMs === null) : undefined;
    const { id, key, tags, name } = group;
    return {
      id: alert?.id ?? id,
      key,
      tags,
      name,
      group,
      alert,
      level: (alert ?? spell)?.level,
      sinceMs: alert?.sinceMs ?? spell?.fromMs ?? 0,
    };
  });

  const matched = new Set(rows.map(({ alert }) => alert));
  const others = (open ?? [])
    .filter((alert) => !matched.has(alert))
    .map((alert): GroupRow => {
      const { id, tags = {}, level, sinceMs } = alert;
      return { id, key: `alert ${id}`, tags, name: alertSubject(alert), group: undefined, alert, level, sinceMs };
    });

  const rank = ({ group, level }: GroupRow): number => (group?.change ? 4 : levelRank(level ?? 'OK'));
  return [...rows, ...others].sort((a, b) => rank(b) - rank(a));
}

const sideOf = (isAbove: boolean): string => (isAbove ? 'above' : 'below');

/** Whether the members have an alert that the replay doesn't raise. A draft is not what they run. */
function isUnexplained({ alert, group }: GroupRow, isEdited: boolean): boolean {
  if (alert === undefined || group === undefined) return alert !== undefined;

  const isRaised = isEdited ? group.savedSpells.at(-1)?.toMs === null : group.isRaised;
  return !isRaised && group.standing.kind !== 'beyond' && group.standing.kind !== 'holding';
}

export function rowWords(row: GroupRow, sight: Sight | undefined, isEdited: boolean): RowWords {
  const { group, level, sinceMs } = row;
  const since = level && { strong: `${capital(levelWords[level])} since ${hourMinute(sinceMs)}`, level };
  if (sight === undefined) return { ...since, text: '' };
  if (group?.change) {
    const { kind, spell } = group.change;
    return { strong: capital(changeWords(group.change)), ...(kind === 'gained' && { level: spell.level }), text: '' };
  }
  if (group === undefined || isUnexplained(row, isEdited)) return { ...since, text: '; the replay doesn’t show this' };

  const { standing } = group;
  if (standing.kind === 'unknown') return { ...since, text: '' };
  if (standing.kind === 'state') {
    const least = standing.sinceMs <= sight.fromMs + 60_000 ? 'at least ' : '';
    const lasted = `${least}${spanWords(sight.toMs - Math.max(sight.fromMs, standing.sinceMs))}`;
    return since ? { ...since, text: '' } : { text: `${standing.isMet ? 'Met' : 'Not met'} for ${lasted}` };
  }

  const word = thresholdWords[standing.level];
  const beyond = `${sideOf(standing.isAbove)} ${word}`;
  const distance = valueWords(standing.distance);
  switch (standing.kind) {
    case 'beyond':
      if (level === standing.level)
        return {
          strong: `${distance} ${beyond}`,
          level,
          text: `, for ${spanWords(Math.max(0, sight.toMs - sinceMs))}`,
        };
      if (standing.heldBy === null) return { text: `${distance} ${beyond}, but not raised` };
      return { text: `${distance} ${beyond}, held back by ${standing.heldBy}` };
    case 'holding':
      return { text: `${capital(beyond)} for ${holdWords(standing, sight.lacksLeadIn)}` };
    case 'brief':
      return { text: `Was ${beyond} at ${hourMinute(standing.atMs)}, but only for ${spanWords(standing.lastedMs)}` };
    case 'near':
      return { ...since, text: `${since ? ', now ' : ''}${distance} ${sideOf(!standing.isAbove)} ${word}` };
  }
}

function holdWords({ lasted, needed, isTime }: Extract<Standing, { kind: 'holding' }>, isAtLeast: boolean): string {
  const least = isAtLeast ? 'at least ' : '';
  return isTime
    ? `${least}${spanWords(lasted)} of the ${spanWords(needed)} needed`
    : `${least}${lasted} of the ${needed} points needed`;
}

interface Situation {
  readonly sight: Sight;
  readonly rows: readonly GroupRow[];
  /** Whether the levels are the members'. */
  readonly hasRecord: boolean;
  readonly isLive: boolean;
}

/** What fires, and else what is nearest to firing. */
export function levelsHeadline({ sight, rows, hasRecord, isLive }: Situation): Headline {
  const firing = rows.filter(({ level }) => level !== undefined);
  const calm = rows.flatMap(({ level, group }) =>
    level === undefined && group !== undefined && !group.isOld ? group : [],
  );
  const [first] = firing;
  const [next, ...others] = calm;
  const rest = restWords(others, sight);

  if (first !== undefined) {
    const more =
      firing.length > 1 ? ` ${counted(firing.length - 1, 'other')} ${firing.length === 2 ? 'fires' : 'fire'} too.` : '';
    const isNext = typeof next?.value === 'number' && next.standing.kind !== 'unknown';
    const nextWords = isNext ? ` ${next.name} is next, at ${valueWords(next.value)}.` : '';
    return { title: firingWords(first, hasRecord) + more + nextWords, text: isNext ? rest : '' };
  }

  const earlier = earlierWords(sight, hasRecord, isLive);
  if (next === undefined) {
    const title =
      sight.groupCount > 0
        ? 'The values of all groups have stopped.'
        : earlier || (sight.captions.length === 0 ? 'This script has no alert.' : 'It tests no value.');
    return { title, text: sight.groupCount > 0 ? earlier : '' };
  }

  // What has happened in pasted lines or a recording says more than how they end.
  if (!isLive) return { title: earlier || 'It would not have fired.', text: nearestWords(next, sight, false) };
  return { title: nearestWords(next, sight, hasRecord), text: `${rest} ${earlier}` };
}

function firingWords(row: GroupRow, hasRecord: boolean): string {
  const { name, group, level = 'INFO', sinceMs } = row;
  const since = `${levelWords[level]} since ${hourMinute(sinceMs)}`;
  const atValue = typeof group?.value === 'number' ? `, at ${valueWords(group.value)}` : '';
  if (!hasRecord) return `${name} would be ${levelWords[level]}${atValue}.`;
  if (isUnexplained(row, false)) return `${name} is ${since}; the replay doesn’t show this.`;

  const standing = group?.standing;
  if (standing?.kind !== 'beyond' || standing.level !== level) return `${name} is ${since}.`;
  return `${name} is ${sideOf(standing.isAbove)} the threshold of ${exactWords(standing.value)}.`;
}

function nearestWords(
  { name, value, standing, isRaised }: SightGroup,
  { lacksLeadIn, captions, chart }: Sight,
  hasRecord: boolean,
): string {
  const at = valueWords(value);
  if (standing.kind === 'unknown') return `${name} is at ${at}.`;
  if (standing.kind === 'state')
    return standing.isMet
      ? `${name} meets ${captions[chart]}, but has no alert.`
      : `No group meets ${captions[chart]}.`;

  const threshold = `the threshold of ${exactWords(standing.value)}`;
  const beyond = `${sideOf(standing.isAbove)} ${threshold}`;
  switch (standing.kind) {
    case 'beyond':
      if (standing.heldBy !== null) return `${name} is ${beyond}, but ${standing.heldBy} holds it back.`;
      return `${name} is ${beyond}, but ${hasRecord && isRaised ? 'the members have no alert for it' : 'has no alert'}.`;
    case 'holding':
      return `${name} has been ${beyond} for ${holdWords(standing, lacksLeadIn)}.`;
    case 'brief':
      return `${name} was ${beyond} at ${hourMinute(standing.atMs)}, but only for ${spanWords(standing.lastedMs)}, which is less than its hold.`;
    case 'near':
      return `${name} is nearest to ${threshold}, at ${at}.`;
  }
}

function restWords(others: readonly SightGroup[], { groupTags, groups, groupCount, thresholds }: Sight): string {
  const values = others.flatMap(({ value }) => (typeof value === 'number' ? value : []));
  const isAbove = thresholds[0]?.isAbove;
  if (values.length === 0 || isAbove === undefined || thresholds.some((one) => one.isAbove !== isAbove)) return '';

  const count = values.length + groupCount - groups.length;
  const noun = groupTags.join() === 'host' ? 'host' : 'group';
  const worst = valueWords(values.reduce((a, b) => (isAbove ? Math.max(a, b) : Math.min(a, b))));
  return count === 1
    ? `The other ${noun} is at ${worst}.`
    : `The other ${figure(count)} ${noun}s are at ${worst} or ${isAbove ? 'less' : 'more'}.`;
}

function earlierWords(sight: Sight, hasRecord: boolean, isLive: boolean): string {
  const last = sight.events.find(({ level }) => level !== 'OK');
  if (last === undefined) return '';

  const when = `${last.name} at ${hourMinute(last.atMs)}`;
  if (hasRecord) return `In the replay, it last fired for ${when}.`;

  const period = isLive ? ` ${periodWords(sight, true)}` : '';
  return `It would have raised ${counted(sight.eventCount, 'event')}${period}, and last fired for ${when}.`;
}
