/** Renames or deletes a lab that is not running. */
import { Pencil, Trash2 } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { ClusterSummary } from '../../../electron/contract/state.ts';
import { capital } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/fields.tsx';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { moveClusterDrafts } from '../../shared/app/drafts.ts';

export type LabAction = 'Rename' | 'Delete';

export const isLabUp = (status: ClusterSummary['status']): boolean =>
  status === 'running' || status === 'starting' || status === 'stopping';

export function LabActions({ lab: { name, status } }: { readonly lab: ClusterSummary }): ReactElement {
  const [action, setAction] = useState<LabAction | null>(null);
  const isUp = isLabUp(status);
  return (
    <>
      {(['Rename', 'Delete'] as const).map((one) => (
        <Button
          key={one}
          look="ghost"
          icon={one === 'Rename' ? Pencil : Trash2}
          spokenName={`${one} ${name}`}
          isOff={isUp}
          title={isUp ? 'Stop the lab first.' : undefined}
          onClick={() => setAction(one)}
        >
          {one}
        </Button>
      ))}
      {action !== null && <LabQuestion action={action} name={name} onClose={() => setAction(null)} />}
    </>
  );
}

export function LabQuestion({
  action,
  name,
  onClose,
}: {
  readonly action: LabAction;
  readonly name: string;
  readonly onClose: () => void;
}): ReactElement {
  const tabs = useTabs();
  const [typed, setTyped] = useState(name);
  const [refusal, setRefusal] = useState<string | null>(null);
  const run = async (): Promise<void> => {
    const to = action === 'Rename' ? typed.trim() : null;
    const reason = to === name ? null : await tabs.move(name, to);
    if (reason !== null) return setRefusal(capital(reason));
    moveClusterDrafts(name, to);
    onClose();
  };
  return (
    <Dialog
      label={`${action} ${name}?`}
      role={action === 'Delete' ? 'alertdialog' : 'dialog'}
      isOpen
      onClose={onClose}
      width={440}
      confirm={{ children: `${action} lab`, look: action === 'Delete' ? 'danger' : 'primary', onClick: run }}
    >
      <form className="grid gap-2 px-[22px] pb-[18px]" onSubmit={(event) => (event.preventDefault(), void run())}>
        {action === 'Rename' ? (
          <TextField label="Name" autoFocus value={typed} onChange={setTyped} />
        ) : (
          <p className="text-ink-2">Its tasks, handlers and history are deleted for good. A project’s folder stays.</p>
        )}
        {refusal !== null && (
          <p role="alert" className="text-xs break-words text-dead">
            {refusal}
          </p>
        )}
      </form>
    </Dialog>
  );
}
