/** `GET /config/effective`: the part of a member's configuration that the API can't change. */
import { z } from 'zod';
import { isPerMemberOption } from '../base/cluster/placement.ts';

export const effectiveConfig = z.object({
  /** By path, such as `alert.redundancy`, and as written in TOML. Secrets are replaced. */
  options: z.record(z.string(), z.string()),
  'intended-differences': z.array(z.string()).readonly(),
  /** The options of each entry that were set through the API. */
  overrides: z.array(z.object({ section: z.string(), name: z.string(), options: z.array(z.string()) })).exactOptional(),
  /** The sections in which a save on this member reaches the others in its cluster. */
  'shared-services': z.object({ 'cluster-id': z.string(), sections: z.array(z.string()).readonly() }).exactOptional(),
});

export type EffectiveConfig = z.infer<typeof effectiveConfig>;

export type SharedSections = NonNullable<EffectiveConfig['shared-services']>;

/** The cluster with which a member shares a section. Undefined if it doesn't, or if that is unknown. */
export function sharingCluster(config: EffectiveConfig | undefined, section: string): string | undefined {
  const shared = config?.['shared-services'];
  return shared?.sections.includes(section) === true ? shared['cluster-id'] : undefined;
}

/** Whether a save of these options on the first member also sets all of them on the second. */
export function saveReaches(
  from: EffectiveConfig | undefined,
  to: EffectiveConfig | undefined,
  section: string,
  options: readonly string[],
): boolean {
  const cluster = sharingCluster(from, section);
  if (cluster === undefined || cluster !== sharingCluster(to, section)) return false;

  const intended = [from, to].flatMap((config) => config?.['intended-differences'] ?? []);
  return !options.some((option) => isPerMemberOption(intended, section, option));
}
