/** Menu items that make the inbox fail, for all members or for one. */
import { Undo2 } from 'lucide-react';
import type { ReactElement } from 'react';
import { inboxCommand, inboxFaultOf, inboxModes, type InboxMode } from '../../../electron/contract/inbox-faults.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { useActions, type Actions } from '../../shared/app/use-actions.tsx';
import { faultIcons } from '../../shared/icons/fault-icons.ts';
import { inboxFaults } from '../../state/selectors/inbox.ts';
import { ButtonMenu, type MenuItem } from '../../ui/menu.tsx';

const names: Readonly<Record<InboxMode, string>> = {
  down: 'Inbox is down',
  '503': 'Inbox answers 503',
  '429': 'Inbox answers 429',
  slow: 'Inbox is slow',
};

/** A null `member` stands for all members. */
export function inboxItems(member: string | null, actions: Actions): readonly MenuItem[] {
  return inboxModes.map((mode) => {
    const fault = inboxFaultOf(mode);
    return {
      name: names[mode],
      icon: faultIcons[fault.kind],
      isFault: true,
      command: inboxCommand(fault, member),
      run: () => void actions.faultInbox(member, fault),
    };
  });
}

export function InboxFaultMenu({ trigger }: { readonly trigger: ReactElement }): ReactElement {
  const actions = useActions();
  const hasFault = useHost((host) => inboxFaults(host).length > 0);
  const heal: MenuItem = {
    name: 'Heal this',
    icon: Undo2,
    key: 'h',
    isOff: !hasFault,
    command: inboxCommand(null, null),
    run: () => void actions.faultInbox(null, null),
  };
  return (
    <ButtonMenu
      label="Faults for the inbox"
      width={260}
      groups={[inboxItems(null, actions), [heal]]}
      head={<div className="text-xs text-ink-3">For all members. For just one, use that member’s menu.</div>}
      trigger={trigger}
    />
  );
}
