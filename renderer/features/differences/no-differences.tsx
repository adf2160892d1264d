/** What an empty comparison means. Only the members themselves can compare secrets, users and sideload files. */
import { Equal, EqualNot } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Comparison } from '../../../electron/contract/configuration.ts';
import { getCluster } from '../../../member/api/routes/cluster.ts';
import { useAnswering, useLive } from '../../shared/api/use-live.ts';
import { useIsLab } from '../../shared/app/lab-context.tsx';
import { capital, listed } from '../../state/selectors/words.ts';
import { EmptyPanel } from '../../ui/panels.tsx';

export function NoDifferences({
  comparison,
  compared,
}: {
  readonly comparison: Comparison;
  readonly compared: string;
}): ReactElement {
  const [isLab, [member = null]] = [useIsLab(), useAnswering()];
  const { value, error } = useLive(member, getCluster(['comparison']), { everyMs: 3_000 });
  const { result, differences = [] } = (error === null ? value?.comparison : undefined) ?? {};
  const { unread, withoutOptions = [], leftOut = [] } = comparison;
  if (differences.length > 0)
    return (
      <EmptyPanel icon={EqualNot} title="The members report differences">
        {differences.map((text) => `${capital(text)}.`).join(' ')}
      </EmptyPanel>
    );
  const gaps = [
    ...leftOut,
    ...(withoutOptions.length === 0 ? [] : [`The options of ${listed(withoutOptions)} could not be read.`]),
    // A lab's files are compared whole.
    ...(isLab || result === 'same' ? [] : ['Secrets, users and sideload files were not compared.']),
  ];
  const title = gaps.length === 0 ? 'All members match' : 'No differences in what could be compared';
  return (
    <EmptyPanel icon={Equal} title={unread.length === 0 ? title : 'Some members could not be compared'}>
      {[`Compared ${compared} and found no differences.`, ...gaps].join(' ')}
      {!isLab && ' That leaves out sections such as [cluster], and the secrets of services that no handler uses.'}
    </EmptyPanel>
  );
}
