/** Finds out whether an alert's group has several series, such as a host's disks, and what one of them can do alone. */
import type { FoundIncident } from './drill.ts';
import type { Player } from './player.ts';
import { isPercentage, type RealSeries } from './real-series.ts';

export interface MixedGroup {
  readonly series: number;
  /** The tags in which they differ. */
  readonly tags: readonly string[];
  /** Whether one series fires the alert while the others stay normal. Undefined if that was not tried. */
  readonly firesAlone: boolean | undefined;
  /** The value with which that was tried, if it is not that of the incident. */
  readonly value?: number;
}

interface Search {
  readonly lead: RealSeries;
  readonly candidates: readonly RealSeries[];
  readonly found: FoundIncident;
  /** True if the incident has not fired beside other series. */
  readonly needsAll: boolean;
  readonly withPartners: (series: RealSeries) => readonly RealSeries[];
}

const mostPlayed = 12;

export function findMixedGroup(player: Player, search: Search): MixedGroup | undefined {
  const { lead, found, needsAll } = search;
  const others = groupMates(search);
  if (others.length === 0) return undefined;

  const names = new Set([lead, ...others].flatMap(({ tags }) => Object.keys(tags)));
  const tags = [...names].filter((name) => others.some((other) => other.tags[name] !== lead.tags[name])).sort();
  const group = { series: others.length + 1, tags };
  if (!needsAll) return { ...group, firesAlone: true };

  const [change, ...more] = found.incident.changes;
  if (change === undefined) return { ...group, firesAlone: false };

  const normal = lead.fields.find(({ name }) => name === change.name)?.value;
  if (more.length > 0 || !('value' in change) || typeof change.value !== 'number' || typeof normal !== 'number')
    return { ...group, firesAlone: undefined };

  // This much would move the mean of the group as far as the incident does.
  const needed = normal + 1.1 * group.series * (change.value - normal);
  const highest = isPercentage(change.name) && change.value <= 100 ? 100 : Infinity;
  const lowest = Math.min(normal, change.value) >= 0 ? 0 : -Infinity;
  const value = Number(Math.max(lowest, Math.min(highest, needed)).toPrecision(3));

  const playedSeries = [...new Set([lead, ...others.slice(0, mostPlayed - 1)].flatMap(search.withPartners))];
  const played = player.play(playedSeries, { targets: [lead], changes: [{ name: change.name, value }] });
  const fires = played.level >= found.played.level;
  const isProven = !played.wasFiring && (!fires || group.series <= mostPlayed);
  return { ...group, value, firesAlone: isProven ? fires : undefined };
}

function groupMates({ lead, candidates, found }: Search): readonly RealSeries[] {
  const [id = ''] = found.played.groups;
  const groupTags = Object.keys(lead.tags).filter((name) =>
    `,${id.replace('\n', ',')},`.includes(`,${name}=${lead.tags[name]},`),
  );

  // A series that has stopped is no longer mixed in.
  const isCurrent = ({ last }: RealSeries): boolean => lead.last.seconds - last.seconds <= 2 * lead.everySeconds;
  const differs = ({ tags }: RealSeries): boolean => Object.keys(tags).some((name) => tags[name] !== lead.tags[name]);
  return candidates.filter(
    (other) => differs(other) && isCurrent(other) && groupTags.every((name) => other.tags[name] === lead.tags[name]),
  );
}
