/** Asks which connection a lab's rule should go to. */
import { useState, type ReactElement } from 'react';
import { useTabs, useTabsState } from '../../../shared/app/cluster-tabs.ts';
import { session, useSession } from '../../../shared/app/session.ts';
import { deployRule } from '../../../shared/tasks/deploy-rule.ts';
import { wallNow } from '../../../ui/clock.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { SelectField } from '../../../ui/fields.tsx';

export function DeployDialog({ task, onClose }: { readonly task: string; readonly onClose: () => void }): ReactElement {
  const tabs = useTabs();
  const lab = useSession((state) => state.cluster);
  const clusters = useTabsState((state) => state.list)?.clusters ?? [];
  const names = clusters.flatMap(({ name, connection }) => (connection === null ? [] : name));
  const [chosen, choose] = useState<string | null>(null);
  const connection = chosen ?? names[0];

  const goOn = (): void => {
    onClose();
    if (connection === undefined) session.setState({ connecting: 'new' });
    else deployRule(tabs, { connection, lab, task, at: wallNow() });
  };

  return (
    <Dialog
      label={`Deploy ${task}`}
      isOpen
      onClose={onClose}
      width={460}
      confirm={{ children: connection === undefined ? 'Connect to a cluster' : 'Review', onClick: goOn }}
    >
      <div className="px-[22px] pb-4">
        {connection === undefined ? (
          <p className="text-ink-2">You have no connection yet. Connect to the cluster that should get this rule.</p>
        ) : (
          <SelectField
            label="Cluster"
            value={connection}
            options={names.map((name) => ({ value: name, name }))}
            hint="You review the change first. A destination that is the lab’s inbox is left out."
            onChange={choose}
          />
        )}
      </div>
    </Dialog>
  );
}
