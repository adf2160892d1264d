/**
 * A cluster has one version: the lowest RPC version among its members (rule D7). Whatever is new names the version that
 * it needs in `since`.
 *
 * - A member below version 11 is always kept out, and told which release to install first. It keeps its data, and sends
 *   its alerts alone. A newcomer refuses the invitation of a member that still works with such a one. Why: each older
 *   version was a second path through the code that decides what is sent.
 * - Only running members count for that. The stored records of a cluster that was stopped may name any version. Each
 *   member replaces its own when it starts.
 *
 * A member below the cluster's version is kept out, and the others refuse its calls and its gossip. So are members that
 * have no version of metadata or the store in common. Only the older side fails `/health`; the newer one warns. Why: a
 * load balancer must keep the members that work.
 */

/** The RPC version of this release. */
export const ownVersion = 12;

/** The lowest RPC version that this release works with. */
export const oldestVersion = 11;

/** The last release that works both with this one and with members below `oldestVersion`. */
export const bridgeRelease = '0.11.0';

/** The version from which members have each ability. */
export const since = {
  /** Each member has a subscription of its own. An older member would recreate the shared one, and page for itself. */
  ownSubscriptions: 12,
  /** One task's alert can be cleared alone. An older owner would send its OK while another task has the ID open. */
  taskClears: 12,
} as const;

const releases: Readonly<Record<number, string>> = {
  2: '0.1.0',
  3: '0.2.0',
  4: '0.3.0',
  5: '0.4.0',
  6: '0.5.0',
  7: '0.6.0',
  8: '0.7.0',
  9: '0.8.0',
  10: '0.9.0',
  11: '0.10.0 or 0.11.0',
  12: '1.0.0',
};

/** Whether a release such as `0.9.0` is below `oldestVersion`. */
export function isTooOld(release: string): boolean {
  return release.localeCompare('0.10.0', 'en', { numeric: true }) < 0;
}

/** The releases that have this RPC version. */
export function releaseOf(version: number): string {
  return releases[version] ?? (version > ownVersion ? 'a later release' : 'a build before 0.1.0');
}
