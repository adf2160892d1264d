import { useState, type FormEvent, type ReactElement } from 'react';
import { useStore } from 'zustand';
import { answerChanges, askedChanges } from '../shared/api/confirm-change.ts';
import { useLab } from '../shared/app/lab-context.tsx';
import { EditEvidence } from '../shared/tasks/edit-evidence.tsx';
import { counted, listed } from '../state/selectors/words.ts';
import { Chip } from '../ui/chip.tsx';
import { CopyButton } from '../ui/copy-button.tsx';
import { Dialog } from '../ui/dialog.tsx';
import { TextField } from '../ui/fields.tsx';

/**
 * Asks the user to confirm changes. For a production cluster, the user must type the cluster's name. For any other
 * cluster, one click is enough. The changes are shown as commands, because nothing says more exactly what will happen.
 */
export function ConfirmDialog(): ReactElement | null {
  const asked = useStore(askedChanges);
  const [typed, setTyped] = useState('');
  const shownCluster = useStore(useLab().feed.store, ({ host }) => host?.connection?.settings.name);
  if (asked === null) return null;
  const { cluster, isProduction, changes, mates } = asked;
  const isRight = !isProduction || typed === cluster;
  const answer = (isConfirmed: boolean): void => {
    setTyped('');
    answerChanges(isConfirmed);
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (isRight) answer(true);
  };
  const members = [...new Set(changes.map(({ member }) => member))];
  // The trial reads from the tab that is shown.
  const edit = shownCluster === cluster ? changes.find(({ saves }) => saves !== undefined) : undefined;
  return (
    <Dialog
      label={isProduction ? 'Confirm a change in production' : 'Confirm this change'}
      role="alertdialog"
      isOpen
      onClose={() => answer(false)}
      width={640}
      confirm={{
        children: mates.length > 0 ? 'Send the change' : `Change ${counted(members.length, 'member')}`,
        isOff: !isRight,
        onClick: () => answer(true),
      }}
    >
      <form onSubmit={submit} className="flex min-h-0 flex-col gap-3.5 px-[22px] pb-[18px]">
        <p className="text-ink-2">
          {isProduction && <Chip tone="line">production</Chip>} This {mates.length > 0 ? 'is sent to' : 'changes'}{' '}
          <b className="text-ink-1">{listed(members)}</b> in {cluster}.
        </p>
        {mates.length > 0 && (
          <p className="text-ink-2">
            Whatever the cluster shares also changes on <b className="text-ink-1">{listed(mates)}</b>. It shares
            handlers, alerts and silences, and tasks and templates if <code>share-tasks</code> is on.
          </p>
        )}
        {edit?.saves !== undefined && <EditEvidence member={edit.member} content={edit.saves} />}
        <div className="grid min-h-0 grid-cols-1 gap-1.5 overflow-y-auto">
          {[...new Set(changes.map(({ command }) => command))].map((command) => (
            <p key={command} className="flex items-start gap-2 rounded-sm bg-sunken py-1 pr-1 pl-2 shadow-line-1">
              <span className="min-w-0 flex-1 py-1 font-mono text-2xs break-words text-ink-2">{command}</span>
              <CopyButton label="Copy command" text={command} />
            </p>
          ))}
        </div>
        {isProduction && (
          <TextField label={`Type ${cluster} to continue`} autoFocus value={typed} onChange={setTyped} />
        )}
      </form>
    </Dialog>
  );
}
