import { Trash2 } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { HostError, ShownSubscription } from '../../../electron/contract/requests.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { CopyButton } from '../../ui/copy-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { ErrorPanel } from '../../ui/panels.tsx';
import { dropInflux } from './influx-subscriptions.ts';

/**
 * Shows the InfluxQL statements that will drop the subscriptions, and asks for confirmation, because a dropped
 * subscription is not recreated automatically.
 */
export function DropDialog({
  subscriptions,
  onClose,
}: {
  readonly subscriptions: readonly ShownSubscription[];
  readonly onClose: () => void;
}): ReactElement {
  const lab = useLab();
  const [error, setError] = useState<HostError | null>(null);
  const drop = async (): Promise<void> => {
    const failed = await dropInflux(lab, subscriptions);
    if (failed === null) onClose();
    else setError(failed);
  };
  const what = counted(subscriptions.length, 'subscription');
  const creates = subscriptions.map(({ createStatement }) => createStatement).join('\n');
  return (
    <Dialog
      label={`Drop ${what}?`}
      isOpen
      onClose={onClose}
      width={620}
      foot={
        <>
          <span className="flex items-center gap-1 text-xs text-ink-2">
            <CopyButton label="Copy statements" text={creates} />
            Copy statements to recreate them
          </span>
          <span className="ml-auto" />
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" icon={Trash2} onClick={drop}>
            Drop {what}
          </Button>
        </>
      }
    >
      <div className="min-h-0 overflow-y-auto px-[22px] pb-4">
        <p className="mb-3 text-ink-2">
          InfluxDB immediately stops sending to these addresses. It keeps its data and all other subscriptions.
        </p>
        <ul className="flex flex-col gap-1.5 rounded-sm bg-sunken p-3 shadow-line">
          {subscriptions.map(({ dropStatement }) => (
            <li key={dropStatement} className="mono text-xs break-words">
              {dropStatement}
            </li>
          ))}
        </ul>
        {error !== null && (
          <ErrorPanel title="Some subscriptions could not be dropped." original={error.message} className="px-0!" />
        )}
      </div>
    </Dialog>
  );
}
