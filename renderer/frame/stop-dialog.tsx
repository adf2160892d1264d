import type { ReactElement } from 'react';
import { useHost } from '../shared/app/lab-context.tsx';
import { session, useSession } from '../shared/app/session.ts';
import { useActions } from '../shared/app/use-actions.tsx';
import { Dialog } from '../ui/dialog.tsx';

const close = (): void => session.setState({ isStopAsked: false });

/** Asks before a lab is stopped. */
export function StopDialog(): ReactElement | null {
  const isAsked = useSession((state) => state.isStopAsked);
  const name = useHost((host) => host.lab.plan.name);
  const actions = useActions();
  if (!isAsked) return null;

  const stop = (): void => {
    close();
    void actions.stopLab();
  };

  return (
    <Dialog
      label={`Stop ${name}?`}
      isOpen
      onClose={close}
      width={420}
      confirm={{ children: 'Stop lab', onClick: stop }}
    >
      <p className="px-[22px] pb-[18px] text-ink-2">Its members stop. A stopped lab keeps its tasks and data.</p>
    </Dialog>
  );
}
