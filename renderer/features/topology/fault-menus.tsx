/**
 * Menus for injecting and healing faults on members and links. Items that do not apply are disabled instead of hidden,
 * so shortcut letters never change. The equivalent command line is shown below the items.
 */
import {
  ArrowLeftRight,
  ArrowLeftToLine,
  ArrowRightToLine,
  CircleDotDashed,
  Inbox,
  LogOut,
  Play,
  Snowflake,
  Square,
  Timer,
  Undo2,
  Unlink,
  Zap,
} from 'lucide-react';
import type { ReactElement } from 'react';
import { useHost } from '../../shared/app/lab-context.tsx';
import { cutFault, useActions, type Actions } from '../../shared/app/use-actions.tsx';
import { linkCommand } from '../../../electron/contract/link-faults.ts';
import { clockError, memberCommand, type MemberChange } from '../../../electron/contract/member-faults.ts';
import { faultIcons } from '../../shared/icons/fault-icons.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';
import { isolateCommand, processCommand, removeCommand } from '../../state/selectors/commands.ts';
import type { LinkFacts } from '../../state/selectors/links.ts';
import type { MemberFacts } from '../../state/selectors/members.ts';
import { memberOf } from '../../state/selectors/names.ts';
import { duration, numberOf, percent, rankWord } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import { PointMenu, type MenuItem, type MenuPoint, type Submenu } from '../../ui/menu.tsx';
import { inboxItems } from './inbox-menu.tsx';
import type { LabMember } from '../../../electron/contract/state.ts';

/** The defaults for Slow and Lossy, used if the user has not chosen values. */
export const faultDefaults = { delayMs: 200, loss: 0.2 } as const;
const clockErrorMs = 300_000;

interface MemberMenuProps {
  readonly facts: MemberFacts;
  readonly rank: number | null;
  readonly topic: string | null;
  readonly at: MenuPoint | null;
  readonly returnFocus: SVGElement | HTMLElement | null;
  readonly onClose: () => void;
}

export function MemberFaultMenu({ facts, rank, topic, at, returnFocus, onClose }: MemberMenuProps): ReactElement {
  const members = useHost((host) => host.members);
  const hasFault = useHost((host) => host.faults.some((fault) => fault.members.includes(facts.name)));
  const actions = useActions();
  const member = memberOf(members, facts.name);
  const groups = memberItems(facts, members, hasFault, actions);
  const pid = member?.pid ?? null;
  const part = rank === null || topic === null ? 'publishes only' : `${rankWord(rank)} owner of ${topic}`;
  return (
    <PointMenu
      label={`Faults for ${facts.name}`}
      width={244}
      at={at}
      returnFocus={returnFocus}
      onClose={onClose}
      groups={groups}
      head={
        <>
          <div className="font-semibold">{facts.name}</div>
          <div className="num text-xs text-ink-3">{pid === null ? part : `${part}, pid ${pid}`}</div>
        </>
      }
    />
  );
}

function memberItems(
  facts: MemberFacts,
  members: readonly LabMember[],
  hasFault: boolean,
  actions: Actions,
): readonly (readonly (MenuItem | Submenu)[])[] {
  const { name } = facts;
  const runs = facts.process === 'running';
  const isFrozen = facts.process === 'frozen';
  const isUp = runs || isFrozen || facts.process === 'starting';
  const member = memberOf(members, name);
  const others = members.filter((other) => other.name !== name);
  const back = isFrozen ? 'thaw' : 'start';
  return [
    [
      {
        name: 'Crash',
        icon: Zap,
        key: 'x',
        isFault: true,
        isOff: !isUp,
        command: processCommand('crash', name),
        run: () => void actions.process('crash', name),
      },
      {
        name: 'Freeze',
        icon: Snowflake,
        key: 'z',
        isFault: true,
        isOff: !runs,
        command: processCommand('freeze', name),
        run: () => void actions.process('freeze', name),
      },
      {
        name: 'Stop',
        icon: Square,
        key: 'p',
        isFault: true,
        isOff: !isUp,
        command: processCommand('stop', name),
        run: () => void actions.process('stop', name),
      },
      {
        name: 'Isolate',
        icon: Unlink,
        key: 'i',
        isFault: true,
        isOff: others.length === 0,
        command: isolateCommand(
          name,
          others.map((other) => other.name),
        ),
        run: () => void actions.isolate(name),
      },
    ],
    [...clockAndDataItems(facts, actions), { name: 'Delivery fault', icon: Inbox, choices: inboxItems(name, actions) }],
    [
      {
        name: isFrozen ? 'Thaw' : 'Start',
        icon: Play,
        key: 'r',
        isOff: runs || facts.process === 'starting',
        command: processCommand(back, name),
        run: () => void actions.process(back, name),
      },
      {
        name: 'Heal this',
        icon: Undo2,
        key: 'h',
        isOff: facts.badge === null && !hasFault,
        command: `kapacitor-lab fault heal ${name}`,
        run: () => void actions.healMember(name),
      },
    ],
    [
      {
        name: 'Remove from cluster',
        icon: LogOut,
        key: 'delete',
        keyLabel: 'Del',
        isOff: others.length === 0,
        command:
          member === undefined
            ? ''
            : removeCommand(
                member,
                others.find((other) => other.process === 'running'),
              ),
        run: () => actions.removeMember(name),
      },
    ],
  ];
}

function clockAndDataItems({ name, faults }: MemberFacts, actions: Actions): readonly MenuItem[] {
  const causing = (change: MemberChange): Pick<MenuItem, 'isFault' | 'command' | 'run'> => ({
    isFault: true,
    command: memberCommand(name, change),
    run: () => void actions.faultMember(name, change),
  });
  return [
    {
      name: 'No data',
      icon: faultIcons['no-data'],
      key: 'd',
      isOff: faults.isDataCut,
      ...causing({ isDataCut: true }),
    },
    ...[clockErrorMs, -clockErrorMs].map((clockAheadMs) => ({
      name: `Clock ${clockError(clockAheadMs)}`,
      icon: faultIcons.clock,
      key: clockAheadMs > 0 ? 'a' : 'b',
      isOff: faults.clockAheadMs === clockAheadMs,
      ...causing({ clockAheadMs }),
    })),
  ];
}

interface LinkMenuProps {
  readonly link: LinkFacts;
  readonly at: MenuPoint | null;
  readonly returnFocus: SVGElement | HTMLElement | null;
  readonly onClose: () => void;
}

export function LinkFaultMenu({ link, at, returnFocus, onClose }: LinkMenuProps): ReactElement {
  const actions = useActions();
  const groups = linkItems(link, actions);
  return (
    <PointMenu
      label={`Faults for the link between ${link.a} and ${link.b}`}
      at={at}
      returnFocus={returnFocus}
      onClose={onClose}
      groups={groups}
      head={
        <>
          <div className="flex items-center gap-[5px] font-semibold">
            {link.a}
            <Icon of={ArrowLeftRight} size={13} />
            {link.b}
          </div>
          <div className="num text-xs text-ink-3">{linkLine(link)}</div>
        </>
      }
    />
  );
}

function linkLine(link: LinkFacts): string {
  if (link.hasFault) return `${link.words}, UDP and TCP`;
  const ms = link.there.roundTripMs ?? link.back.roundTripMs;
  return `${link.label ?? (ms === null ? 'no reply yet' : duration(ms))}, no loss, UDP and TCP`;
}

function linkItems(link: LinkFacts, actions: Actions): readonly (readonly MenuItem[])[] {
  const { a, b } = link;
  const [numberA, numberB] = [numberOf(a), numberOf(b)];
  const slow = { ...healthyLink, delayMs: faultDefaults.delayMs };
  const lossy = { ...healthyLink, loss: faultDefaults.loss };
  return [
    [
      {
        name: 'Cut both ways',
        icon: Unlink,
        key: 'c',
        isFault: true,
        command: linkCommand(a, b, cutFault),
        run: () => void actions.faultLink(a, b, cutFault),
      },
      {
        name: `Cut towards ${numberB}`,
        icon: ArrowRightToLine,
        key: numberB,
        isFault: true,
        command: linkCommand(a, b, cutFault, true),
        run: () => void actions.faultLink(a, b, cutFault, true),
      },
      {
        name: `Cut towards ${numberA}`,
        icon: ArrowLeftToLine,
        key: numberA,
        isFault: true,
        command: linkCommand(b, a, cutFault, true),
        run: () => void actions.faultLink(b, a, cutFault, true),
      },
      {
        name: 'Slow',
        icon: Timer,
        key: 's',
        detail: duration(slow.delayMs),
        isFault: true,
        command: linkCommand(a, b, slow),
        run: () => void actions.faultLink(a, b, slow),
      },
      {
        name: 'Lossy',
        icon: CircleDotDashed,
        key: 'l',
        detail: percent(lossy.loss),
        isFault: true,
        command: linkCommand(a, b, lossy),
        run: () => void actions.faultLink(a, b, lossy),
      },
    ],
    [
      {
        name: 'Heal this',
        icon: Undo2,
        key: 'h',
        isOff: !link.hasFault,
        command: linkCommand(a, b, null),
        run: () => void actions.healLink(a, b),
      },
    ],
  ];
}
