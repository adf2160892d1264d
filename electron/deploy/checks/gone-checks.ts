/** Says where `alertsEndWhenGone` has no effect. Older members accept the var, so nothing else would tell. */
import { z } from 'zod';
import { releaseOf, since } from '../../../member/base/cluster-version.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import type { Change } from '../change.ts';
import type { ReachedMember } from '../server/reached-member.ts';

const cluster = z.object({ members: z.array(z.object({ release: z.string().optional() })) });
const needed = releaseOf(since.goneSeries);

const asks = ({ steps }: Change): boolean =>
  steps.some(
    ({ wanted }) => wanted !== null && 'script' in wanted && /^\s*var\s+alertsEndWhenGone\b/m.test(wanted.script),
  );

export async function goneChecks(
  changes: readonly Change[],
  members: readonly Pick<ReachedMember, 'api'>[],
): Promise<ReadonlyMap<Change, readonly RolloutCheck[]>> {
  const asking = changes.filter(asks);
  const views = asking.length === 0 ? [] : await Promise.all(members.map(({ api }) => api.read('/cluster', cluster)));
  const isNew = (release = ''): boolean => release.localeCompare(needed, 'en', { numeric: true }) >= 0;
  if (views.every((view) => view?.members.every(({ release }) => isNew(release)))) return new Map();
  const text = `The alert of a series that is gone stays open, unless all members run Kapacitor Lab ${needed} or later.`;
  return new Map(asking.map((change) => [change, [{ of: 'original', result: 'note', text }]]));
}
