/** Says which InfluxDB a warning about tasks depends on, so that the verdict blames no outage of another one. */
import type { MemberConfig } from '../config/config.ts';
import type { KnownOutline } from '../health/routes/outline.ts';
import type { CauseName, Warning } from '../health/warnings/warning.ts';
import type { Dbrp } from '../pipeline/task-types.ts';
import { subscriptionLists } from '../io/influx/influx-keepers.ts';
import { isWanted } from '../io/influx/subscription-plan.ts';

type InfluxSection = MemberConfig['influxdb'][number];

/** What a task reads and writes. */
export interface InfluxUser {
  readonly dbrps: readonly Dbrp[];
  readonly outline: Pick<KnownOutline, 'type' | 'nodes' | 'sources'>;
  /** The node whose output is being lost, if there is one. */
  readonly losingNode: string | undefined;
}

/** Names each InfluxDB whose outage would explain the warning for all of its tasks. */
export function findInfluxCauses(
  { code, cause }: Pick<Warning, 'code' | 'cause'>,
  tasks: readonly InfluxUser[],
  sections: readonly InfluxSection[],
): readonly CauseName[] {
  // The judge has looked at the error, and has found no sign of an outage.
  if (code === 'task-failing' && cause === undefined) return [];

  const enabled = sections.filter((section) => section.enabled);
  const usual = enabled.find((section) => section.default) ?? enabled[0];

  const dependsOn = (section: InfluxSection, { dbrps, outline, losingNode }: InfluxUser): boolean => {
    const nodes = outline.nodes
      .filter(({ influxdb }) => influxdb === section.name || (influxdb === '' && section === usual))
      .map(({ name }) => name);

    if (code === 'output-lost') return nodes.includes(losingNode ?? '');
    if (outline.type === 'batch') return outline.sources.some(({ node }) => nodes.includes(node));
    return dbrps.some((place) => subscribesTo(section, place));
  };

  return enabled
    .filter((section) => tasks.every((task) => dependsOn(section, task)))
    .map(({ name }) => ({ code: 'influxdb-unreachable', name }));
}

function subscribesTo(section: InfluxSection, { db, rp }: Dbrp): boolean {
  return !section['disable-subscriptions'] && isWanted(db, rp, subscriptionLists(section));
}
