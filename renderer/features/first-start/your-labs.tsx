import { Plus } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ClusterSummary } from '../../../electron/contract/state.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { useSession } from '../../shared/app/session.ts';
import { LabActions } from '../../shared/connections/lab-actions.tsx';
import { counted, dayAndTime } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { wallNow } from '../../ui/clock.ts';

/** What a returning user sees instead of the pitch. The lab of this tab is the one that *Start lab* starts. */
export function YourLabs({ clusters }: { readonly clusters: readonly ClusterSummary[] }): ReactElement {
  const tabs = useTabs();
  const front = useSession((state) => state.cluster);
  return (
    <>
      <ul aria-label="Your labs" className="mt-4 mb-1 max-h-52 overflow-y-auto rounded-md bg-raised shadow-line">
        {clusters.map((one) => (
          <li
            key={one.name}
            className={classes(
              'flex items-center border-t border-line-1 pr-2 first:border-t-0',
              one.name === front && 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]',
            )}
          >
            <button
              type="button"
              aria-current={one.name === front}
              className="min-w-0 flex-1 py-1.5 pl-5"
              onClick={() => tabs.open(one.name)}
            >
              <span className="block truncate font-[550]">{one.name}</span>{' '}
              <span className="block truncate text-xs text-ink-2">{factsOf(one)}</span>
            </button>
            {one.connection === null && <LabActions lab={one} />}
          </li>
        ))}
      </ul>
      <Button look="ghost" icon={Plus} className="mb-4" onClick={() => tabs.create()}>
        Another lab
      </Button>
    </>
  );
}

function factsOf({ connection, status, members, usedAt }: ClusterSummary): string {
  if (connection !== null) return 'connection to a cluster';
  const used = usedAt === null ? 'not started yet' : `last started ${dayAndTime(usedAt, wallNow())}`;
  return `${counted(members, 'member')}, ${status === 'running' ? status : used}`;
}
