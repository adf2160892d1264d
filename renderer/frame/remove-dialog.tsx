import type { ReactElement } from 'react';
import { session, useSession } from '../shared/app/session.ts';
import { useActions } from '../shared/app/use-actions.tsx';
import { Dialog } from '../ui/dialog.tsx';

/** Removing a member can't be undone, so the app always asks first. */
export function RemoveDialog(): ReactElement | null {
  const name = useSession((state) => state.removing);
  const actions = useActions();
  if (name === null) return null;

  const close = (): void => session.setState({ removing: null });

  const remove = async (): Promise<void> => {
    await actions.confirmRemoval(name);
    close();
  };

  return (
    <Dialog
      label={`Remove ${name} from the cluster?`}
      isOpen
      onClose={close}
      width={460}
      confirm={{ children: `Remove ${name}`, look: 'danger', onClick: remove }}
    >
      <p className="px-[22px] pb-[18px] text-ink-2">
        Its process stops, and the other members become the owners of its topics. This can't be undone: if you add a
        member later, it starts with no data.
      </p>
    </Dialog>
  );
}
