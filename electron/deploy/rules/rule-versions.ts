/** Reads a rule's versions. */
import { isUnavailable } from '../../../member/api/client.ts';
import { listVersions, type TaskVersion } from '../../../member/api/routes/task-past.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { RuleFailure } from '../../contract/rule-change.ts';
import { failureCause } from '../server/read-failure.ts';
import { nobodyAnswers } from './alert-stages.ts';
import type { RuleCluster } from './rule-run.ts';

interface RuleVersions {
  /** Newest first. Empty if no member keeps any. */
  readonly versions: readonly TaskVersion[];
  readonly isFromApp: boolean;
}

/** A member that was away or has joined later lacks some versions, so the longest list counts. */
export async function fetchRuleVersions(cluster: RuleCluster, id: string): Promise<Result<RuleVersions, RuleFailure>> {
  if (cluster.answering().length === 0) return err(nobodyAnswers);

  const members = cluster.answering().filter((member) => !cluster.isOriginal(member));
  if (members.length === 0) return listOwn(cluster, id);

  const lists: (readonly TaskVersion[])[] = [];
  let failure: RuleFailure | undefined;
  const read = async (member: string): Promise<void> => {
    const answer = await cluster.api(member).send(listVersions(id));
    if (answer.ok) lists[members.indexOf(member)] = answer.value.versions;
    else if (!isUnavailable(answer.error)) failure ??= { member, message: failureCause(answer.error) };
  };
  await Promise.all(members.map(read));

  const newest = ([first]: readonly TaskVersion[]): number => first?.number ?? 0;
  const [versions] = lists.toSorted((a, b) => newest(b) - newest(a) || b.length - a.length);
  if (versions === undefined && failure !== undefined) return err(failure);
  return ok({ versions: versions ?? [], isFromApp: false });
}

function listOwn({ ownVersions }: RuleCluster, id: string): Result<RuleVersions, RuleFailure> {
  try {
    return ok({ versions: ownVersions?.list(id) ?? [], isFromApp: true });
  } catch (error) {
    return err({ member: null, message: errorText(error) });
  }
}
