/** The title bar’s buttons that list and heal a lab’s active faults. */
import { Zap } from 'lucide-react';
import type { ReactElement } from 'react';
import { isInboxFault } from '../../../electron/contract/inbox-faults.ts';
import type { ActiveFault } from '../../../electron/contract/state.ts';
import { keyText } from '../../shared/app/keys.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import { chooseTargets, openFaults, select } from '../../shared/app/session.ts';
import { useActions } from '../../shared/app/use-actions.tsx';
import { faultIcons } from '../../shared/icons/fault-icons.ts';
import { faultWord } from '../../state/selectors/link-faults.ts';
import { shortLink } from '../../state/selectors/links.ts';
import { nameOf } from '../../state/selectors/names.ts';
import { age, counted } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import { ButtonMenu } from '../../ui/menu.tsx';
import { useNow } from '../../ui/use-now.ts';

/**
 * Such as `crash kapacitor-2` or `cut 1–3`. A link's fault has two `members`, and a member's fault has one. A fault
 * of the inbox has its sender, or none if it is for all.
 */
function faultTitle(kind: ActiveFault['kind'], members: readonly string[]): string {
  const [a = '', b] = members;
  if (isInboxFault(kind)) return a === '' ? faultWord(kind) : `${faultWord(kind)} for ${a}`;
  return b === undefined ? `${faultWord(kind)} ${a}` : `${faultWord(kind)} ${shortLink(a, b)}`;
}

export function FaultButtons(): ReactElement | null {
  const faults = useHost((host) => host.faults);
  const members = useHost((host) => host.members);
  const actions = useActions();
  const now = useNow(1000);
  if (faults.length === 0) return null;

  const items = faults.toReversed().map(({ kind, members: ids, since }) => {
    const names = ids.map((id) => nameOf(members, id));
    return {
      name: faultTitle(kind, names),
      icon: faultIcons[kind],
      detail: age(now - since),
      isFault: true,
      run: () => showSwitch(kind, names),
    };
  });

  return (
    <div className="mr-3 flex shrink-0 items-center gap-2">
      <span className="inline-flex h-7 shrink-0 rounded-sm bg-fault-soft font-medium text-fault shadow-fault">
        <ButtonMenu
          label="Active faults"
          groups={[items]}
          width={240}
          trigger={
            <button
              type="button"
              aria-label={`${counted(faults.length, 'fault')}, list`}
              className="flex items-center gap-[7px] rounded-l-sm pr-2 pl-[11px] hover:bg-fault-soft"
            >
              <Icon of={Zap} size={14} />
              {counted(faults.length, 'fault')}
            </button>
          }
        />
        <span aria-hidden="true" className="self-center opacity-50">
          |
        </span>
        <button
          type="button"
          aria-label="Heal all faults"
          title={keyText('Ctrl Shift H')}
          onClick={() => void actions.healAll()}
          className="rounded-r-sm pr-[11px] pl-2 hover:bg-fault-soft"
        >
          Heal all
        </button>
      </span>
    </div>
  );
}

/** Opens the fault switches on the sender, the member or the link that has this fault. */
function showSwitch(kind: ActiveFault['kind'], members: readonly string[]): void {
  const [a = '', b] = members;

  if (isInboxFault(kind)) {
    chooseTargets({ sender: members[0] ?? null });
    openFaults('receiver');
  } else if (b === undefined) {
    select({ kind: 'member', name: a });
    openFaults('member');
  } else {
    select({ kind: 'link', a, b });
    openFaults('link');
  }
}
