import type { ReactElement } from 'react';
import type { HistoryPage } from '../../../../member/api/history.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { Choice, TroubleLine } from '../../../shared/screen-parts/list-parts.tsx';
import { listed } from '../../../state/selectors/words.ts';

interface OtherClustersProps {
  /** The member that has answered, and the members that it has answered for. */
  readonly member: string;
  readonly addresses: HistoryPage['members'];
  readonly onAsk: (member: string) => void;
}

/** Names the members that are not in the cluster of the one that has answered, and offers to ask them instead. */
export function OtherClusters({ member, addresses, onAsk }: OtherClustersProps): ReactElement | null {
  const all = useHost((host) => host.members);
  const answering = useAnswering();
  // The app doesn't know the ID of a member that it has never reached.
  const isApart = (id: string | null): boolean =>
    id === null ? all.length > Object.keys(addresses).length : !Object.hasOwn(addresses, id);
  const apart = all.filter(({ name, id }) => name !== member && isApart(id));
  if (apart.length === 0) return null;
  return (
    <TroubleLine isBad={false}>
      <span className="flex-1">
        <b className="font-semibold">This is not the history of {listed(apart.map(({ name }) => name))}.</b> {member}{' '}
        answers only for the members of its own cluster.
      </span>
      <Choice label="Ask" value={member} options={answering.map((name) => ({ value: name, name }))} onChange={onAsk} />
    </TroubleLine>
  );
}
