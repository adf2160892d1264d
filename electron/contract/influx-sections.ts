/** What a copy knows of production's `[[influxdb]]` sections. It includes neither addresses nor logins. */
import { z } from 'zod';
import { subscriptionOptions } from '../../member/api/routes/config.ts';
import type { Place } from '../../member/base/rules/dbrp-statement.ts';
import { ownOf } from '../../member/base/values/own-members.ts';

/** `clusters` has each name under which a script reaches this section's server. The default one is empty. */
export const influxSections = z.array(subscriptionOptions.extend({ clusters: z.array(z.string()) }));
export type InfluxSections = z.infer<typeof influxSections>;

export function subscribes(options: z.infer<typeof subscriptionOptions>, { db, rp }: Place): boolean {
  const only = options.subscriptions ?? {};
  return (
    options['disable-subscriptions'] !== true &&
    ownOf(options['excluded-subscriptions'] ?? {}, db)?.includes(rp) !== true &&
    (Object.keys(only).length === 0 || ownOf(only, db)?.includes(rp) === true)
  );
}

/** For a lab with definitions from a profile, a folder or an earlier release's copy. */
export const usualSections: InfluxSections = [{ clusters: ['', 'default', 'localhost'] }];

/** Whether a subscription brings back what a task writes to this cluster. */
export function comesBack(sections: InfluxSections, cluster: string, place: Place): boolean {
  return sections.some((section) => section.clusters.includes(cluster) && subscribes(section, place));
}
