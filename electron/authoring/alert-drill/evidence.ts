/** Puts the facts about an alert node into words. Only what real points show is a fault, because made-up ones must block nothing. */
import { levelOfRank } from '../../../member/alerts/model/level.ts';
import { ScheduledQueryNode } from '../../../member/pipeline/nodes/query/scheduled-query.ts';
import type { AlertFacts } from './alert-facts.ts';
import type { AlertPath } from './alert-path.ts';
import type { DrillResult, FiredDrill } from './drill.ts';
import type { FieldChange } from './incidents.ts';
import { seriesText } from './real-series.ts';

/** See `AlertEvidence`. */
interface Evidence {
  readonly grade: 'shown' | 'changed' | 'not-shown';
  readonly text: string;
  readonly fault?: 'empty-group' | 'empty-join';
}

export function judgeAlert(facts: AlertFacts): Evidence {
  const fault = findFault(facts);
  if (fault !== undefined) return fault;

  const { drill, old } = facts;
  const oldBehaviour = old?.drill.kind === 'fired' ? `The old version ${firingText(old.drill)}` : undefined;
  const notShown = (reason: string): Evidence => {
    const wasShown = old !== undefined && judgeAlert(old).grade === 'shown';
    return { grade: 'not-shown', text: wasShown ? `${reason}. ${oldBehaviour}.` : `${reason}.` };
  };
  if (drill.kind !== 'fired') return notShown(silenceReason(drill));

  if (facts.emptyQuery !== undefined)
    return { grade: 'not-shown', text: `was not seen to get data, because ${facts.emptyQuery}.` };

  const flaw = findFlaw(facts, drill);
  if (flaw !== undefined) return notShown(flaw);

  const reach = facts.flow.points > 0 && facts.flow.groups > 0 ? `${reachText(facts)}, ` : '';
  const ending = facts.path.alert.hasNoRecoveries ? 'is set to send no OK' : 'recovers';
  const text = `${reach}${firingText(drill)}, and ${ending}.${mixingText(drill)}`;

  if (drill.hasMoved) return { grade: 'changed', text: `${text} ${oldBehaviour}, and this one doesn't.` };

  // A rule that waits for all data to stop does so on purpose.
  const hidesOne = drill.needsAll && drill.incident.changes.length > 0;
  return { grade: hasFewerGroups(facts) || hidesOne ? 'changed' : 'shown', text };
}

/** What the edit has broken, as the real points show. */
function findFault(facts: AlertFacts): Evidence | undefined {
  const { path, flow, absent, groupTags, drill, old } = facts;
  if (old === undefined) return undefined;

  // A tag that is only added merges no groups.
  const uses = (tags: readonly string[], tag: string): number => tags.filter((name) => name === tag).length;
  const hasDroppedTag = old.groupTags.some((tag) => uses(groupTags, tag) < uses(old.groupTags, tag));
  if (absent !== undefined && !old.groupTags.includes(absent.tag) && hasDroppedTag && hasFewerGroups(facts)) {
    const text = `${reachText(facts)}, because no series has the tag "${absent.tag}".`;
    return { grade: 'not-shown', fault: 'empty-group', text };
  }

  // A sample may be too thin for a join, so the drill's points must end there too.
  const { endsAt } = flow;
  const hasMatched = old.flow.points > 0 && joinLayout(old.path) === joinLayout(path);
  if (endsAt?.kind === 'join' && hasMatched && drill.kind === 'silent' && drill.endsAt === endsAt) {
    const text = `gets nothing: every side of ${endsAt.name} has points, but none match. The old version gets ${old.flow.points}.`;
    return { grade: 'not-shown', fault: 'empty-join', text };
  }

  return undefined;
}

/** The same text for two paths with as many joins, and with the same shifts. */
function joinLayout({ nodes }: AlertPath): string {
  const joins = nodes.filter(({ kind }) => kind === 'join');
  const shifts = nodes.map((node) => (node instanceof ScheduledQueryNode ? Number(node.offsetNs) : node.shiftSeconds));
  return JSON.stringify([joins.length, shifts.filter((shift) => shift !== 0).sort((a, b) => a - b)]);
}

/** Why an alert that has fired is still not shown to work. */
function findFlaw({ path, absent }: AlertFacts, drill: FiredDrill): string | undefined {
  const fires = firingText(drill);

  if (absent?.isTotal) return `mixes ${absent.series} series, because none has the tag "${absent.tag}"`;
  if (drill.ending === 'undone') return `${fires}, but other series end that alert again and again`;
  if (drill.level < path.topLevel) return `${fires}, but no tried value reaches ${levelOfRank(path.topLevel)}`;
  if (drill.ending === 'recovers' || path.alert.hasNoRecoveries) return undefined;

  const cause = drill.endsAt === undefined ? '' : `: normal points end at ${drill.endsAt.name}`;
  return `${fires}, but sends no OK afterwards${cause}`;
}

function silenceReason(drill: Exclude<DrillResult, FiredDrill>): string {
  switch (drill.kind) {
    case 'no-condition':
      return 'has no condition';
    case 'no-data':
      return 'has no recent series to continue';
    case 'always-firing':
      return 'already fires on the latest values of the series that were tried';
    case 'flapping':
      return 'also fires without an incident, on the latest values of the series that was tried';
    case 'no-interval':
      return 'depends on how often points come, and its series have too few recent points to tell';
    case 'clock':
      return 'depends on the time, and no tried value makes it fire now';
    case 'over-budget':
      return 'needs more work than a plan spends on it, so give it a test';
    case 'failing':
      return `fails in ${drill.error}`;
    case 'unplayable':
      return `can't run on simulated points: ${drill.error}`;
    case 'silent':
      if (drill.endsAt === undefined) return 'fires for none of the tried values';
      return `fires for none of the tried values: the data ends at ${drill.endsAt.name}`;
  }
}

function hasFewerGroups({ flow, old }: AlertFacts): boolean {
  return flow.points > 0 && flow.groups > 0 && flow.groups < (old?.flow.groups ?? 0);
}

function reachText(facts: AlertFacts): string {
  const { flow, old } = facts;
  const watches = flow.groups === 1 ? 'watches 1 group' : `watches ${flow.groups} groups`;
  return hasFewerGroups(facts) ? `${watches} instead of ${old?.flow.groups}` : watches;
}

/** As in `goes CRITICAL when "temp" is 41 for host=c`. */
function firingText({ incident, level, needsAll, isOutlier }: FiredDrill): string {
  const names = new Set(incident.targets.map(({ tags, name }) => seriesText(tags) || name));
  const who = needsAll ? 'every series' : [...names].join(' and ');
  const goes = `goes ${levelOfRank(level)} when`;
  if (incident.changes.length === 0) return `${goes} the points of ${who} stop`;

  const what = incident.changes.map(changeText).join(' and ');
  return `${goes} ${what} for ${who}${isOutlier ? ' after steady values' : ''}`;
}

function mixingText({ mixed }: FiredDrill): string {
  if (mixed === undefined) return '';

  const { series, tags, firesAlone, value } = mixed;
  const names = tags.map((tag) => `"${tag}"`).join(' and ');
  const mixes = ` A group mixes ${series} series by ${names}`;
  if (firesAlone === undefined) return `${mixes}; whether one alone fires it is not known.`;
  if (firesAlone)
    return value === undefined ? `${mixes}, and one alone fires it.` : `${mixes}, and one alone fires it at ${value}.`;
  return value === undefined
    ? `${mixes}, and one alone doesn't fire it.`
    : `${mixes}, and one alone doesn't fire it, even at ${value}.`;
}

function changeText(change: FieldChange): string {
  const field = `"${change.name}"`;
  if ('perSecond' in change)
    return change.perSecond === 0 ? `${field} stops rising` : `${field} rises by ${change.perSecond}/s`;
  return typeof change.value === 'string' ? `${field} is '${change.value}'` : `${field} is ${change.value}`;
}
