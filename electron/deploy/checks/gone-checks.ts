/** Says where `alertsEndWhenGone` has no effect. Older members accept the var, so nothing else would tell. */
import { z } from 'zod';
import { releaseOf, since } from '../../../member/base/cluster-version.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import type { Change } from '../change.ts';
import type { Outlines } from '../routes/outlines.ts';
import type { ReachedMember } from '../server/reached-member.ts';

const cluster = z.object({ members: z.array(z.object({ release: z.string().optional() })) });
const needed = releaseOf(since.goneSeries);

async function asks({ steps }: Change, outlines: Outlines): Promise<boolean> {
  for (const { wanted } of steps) {
    const outline = wanted !== null && 'script' in wanted ? await outlines.of(wanted) : null;
    if (outline !== null && outline.known !== 'nothing' && outline.varNames.includes('alertsEndWhenGone')) return true;
  }
  return false;
}

export async function checkGoneSeries(
  changes: readonly Change[],
  members: readonly Pick<ReachedMember, 'api'>[],
  outlines: Outlines,
): Promise<ReadonlyMap<Change, readonly RolloutCheck[]>> {
  const asking: Change[] = [];
  for (const change of changes) if (await asks(change, outlines)) asking.push(change);
  const views = asking.length === 0 ? [] : await Promise.all(members.map(({ api }) => api.read('/cluster', cluster)));
  const isNew = (release = ''): boolean => release.localeCompare(needed, 'en', { numeric: true }) >= 0;
  if (views.every((view) => view?.members.every(({ release }) => isNew(release)))) return new Map();
  const text = `The alert of a series that is gone stays open, unless all members run Kapacitor Lab ${needed} or later.`;
  return new Map(asking.map((change) => [change, [{ of: 'original', result: 'note', text }]]));
}
