/** The dialogs that create, edit, copy or forget a connection. They open above any screen. */
import { CircleX } from 'lucide-react';
import type { ReactElement } from 'react';
import { moveClusterDrafts } from '../../shared/app/drafts.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { goHome, session, useSession } from '../../shared/app/session.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { ConnectWizard } from './connect-wizard.tsx';
import { CopyDialog } from './copy-dialog.tsx';

export function ConnectionDialogs(): ReactElement {
  const connecting = useSession((state) => state.connecting);
  const dialog = useSession((state) => state.connectionDialog);
  const close = (): void => session.setState({ connectionDialog: null });

  return (
    <>
      {connecting !== null && (
        <ConnectWizard
          edited={connecting === 'new' ? null : connecting}
          onClose={() => session.setState({ connecting: null })}
        />
      )}
      {dialog?.kind === 'copy' && <CopyDialog from={dialog.name} onClose={close} />}
      {dialog?.kind === 'forget' && <ForgetDialog name={dialog.name} onClose={close} />}
    </>
  );
}

function ForgetDialog({ name, onClose }: { readonly name: string; readonly onClose: () => void }): ReactElement {
  const tabs = useTabs();

  const forget = async (): Promise<void> => {
    onClose();
    await tabs.follow(name, null);
    goHome();

    const removed = await tabs.window.request('connections.remove', { name });
    if (removed.ok) moveClusterDrafts(name, null);
    else showNote({ title: `Could not forget ${name}.`, original: removed.error.message, icon: CircleX, tone: 'bad' });
  };

  return (
    <Dialog
      label={`Forget ${name}?`}
      role="alertdialog"
      isOpen
      onClose={onClose}
      width={440}
      confirm={{ children: `Forget ${name}`, look: 'danger', onClick: forget }}
    >
      <p className="px-[22px] pb-[18px] text-ink-2">
        Its saved secrets, your drafts for it and the record of its last rollout are deleted too. The cluster itself
        doesn’t change.
      </p>
    </Dialog>
  );
}
