/** Says where `alertsEndWhenGone` has no effect. InfluxData's Kapacitor accepts the var, so nothing else would tell. */
import { getMemberAbilities } from '../../../member/api/routes/cluster.ts';
import { isTooOld } from '../../../member/base/cluster/cluster-version.ts';
import type { Change, ChecksByChange } from '../change.ts';
import type { Outlines } from '../routes/outlines.ts';
import type { ReachedMember } from '../server/reached-member.ts';

/** Adds a note to each change that uses the var, unless all members are known to heed it. */
export async function checkGoneSeries(
  changes: readonly Change[],
  members: readonly Pick<ReachedMember, 'api'>[],
  outlines: Outlines,
): Promise<ChecksByChange> {
  const users: Change[] = [];
  for (const change of changes) {
    if (await endsGoneSeries(change, outlines)) users.push(change);
  }
  if (users.length === 0) return new Map();

  const views = await Promise.all(members.map(({ api }) => api.send(getMemberAbilities)));
  const isCurrent = ({ release = '' }: { readonly release?: string | undefined }): boolean => !isTooOld(release);
  if (views.every((view) => view.ok && view.value.members.every(isCurrent))) return new Map();

  const text =
    'The alert of a series that is gone stays open, unless all members run a current release of Kapacitor Lab.';
  return new Map(users.map((change) => [change, [{ of: 'original', result: 'note', text }]]));
}

async function endsGoneSeries({ steps }: Change, outlines: Outlines): Promise<boolean> {
  for (const { wanted } of steps) {
    if (wanted === null || !('script' in wanted)) continue;

    const outline = await outlines.compile(wanted);
    if (outline.known !== 'nothing' && outline.varNames.includes('alertsEndWhenGone')) return true;
  }

  return false;
}
