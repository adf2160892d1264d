/** Says that a lab's members are slow to start. The lab waits for them, so the user decides when to give up. */
import { Hourglass, Square } from 'lucide-react';
import type { ReactElement } from 'react';
import { slowToStart } from '../../../electron/contract/member-names.ts';
import type { LabMember } from '../../../electron/contract/state.ts';
import { listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { presentHost, useHost, useIsLab, useIsLost, useIsPast, useWorldParts } from '../app/lab-context.tsx';
import { useActions } from '../app/use-actions.tsx';

export function SlowStart(): ReactElement | null {
  const starting = useWorldParts((world) => presentHost(world).members.filter(({ process }) => process === 'starting'));
  const isLab = useIsLab();
  const isPast = useIsPast();
  const isLost = useIsLost();
  return isLab && !isPast && !isLost && starting.length > 0 ? <Waiting starting={starting} /> : null;
}

function Waiting({ starting }: { readonly starting: readonly LabMember[] }): ReactElement | null {
  const now = useNow(1_000);
  const actions = useActions();
  // While the whole lab starts, Cancel stops it.
  const canStop = useHost((host) => host.lab.status === 'running');
  const slow = slowToStart(starting, now).map(({ name }) => name);
  if (slow.length === 0) return null;
  const stop = async (): Promise<void> => {
    await Promise.all(slow.map((name) => actions.process('stop', name)));
  };
  return (
    <div role="status" className="flex min-h-10 shrink-0 items-center gap-3 bg-suspect-soft px-5 py-1.5">
      <Icon of={Hourglass} size={16} className="text-suspect" />
      {listed(slow)} {slow.length === 1 ? 'is' : 'are'} slow to start. The lab keeps waiting.
      {canStop && (
        <Button icon={Square} className="ml-auto" onClick={stop}>
          Stop {slow.length === 1 ? slow[0] : 'them'}
        </Button>
      )}
    </div>
  );
}
