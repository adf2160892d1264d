import type { ReactElement } from 'react';
import { counted } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { useHost } from '../app/lab-context.tsx';
import { useActions } from '../app/use-actions.tsx';

/** Asks whether to heal the faults that are still active. */
export function LeaveDialog({
  isOpen,
  onClose,
}: {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}): ReactElement {
  const faults = useHost((host) => host.faults.length);
  const actions = useActions();
  const leave = (heal: boolean): void => {
    onClose();
    void actions.leaveScenario(heal);
  };
  return (
    <Dialog
      label="Leave the scenario"
      isOpen={isOpen}
      onClose={onClose}
      width={440}
      foot={
        <>
          <Button look="ghost" onClick={onClose}>
            Stay
          </Button>
          <span className="ml-auto flex gap-2">
            {faults > 0 && <Button onClick={() => leave(false)}>Leave without healing</Button>}
            <Button look="primary" onClick={() => leave(true)}>
              {faults > 0 ? 'Heal all and leave' : 'Leave'}
            </Button>
          </span>
        </>
      }
    >
      <p className="px-[22px] pb-[18px] text-ink-2">
        {faults > 0
          ? `${counted(faults, 'fault')} ${faults === 1 ? 'is' : 'are'} still active. Heal ${faults === 1 ? 'it' : 'them'} before leaving?`
          : 'The lab keeps running.'}
      </p>
    </Dialog>
  );
}
