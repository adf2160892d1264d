import { Tooltip } from 'radix-ui';
import { Fragment, type ReactElement, type ReactNode } from 'react';
import type { HostState } from '../../electron/contract/state.ts';
import { isTrouble, type Problem } from '../../electron/contract/verdict/problem.ts';
import { verdictOf } from '../../electron/contract/verdict/verdict.ts';
import { openWords, useFiring } from '../shared/alerts/use-firing.ts';
import { listTaskIds } from '../shared/api/tasks.ts';
import { useAnswering, useEachLive } from '../shared/api/use-live.ts';
import { useFrame } from '../shared/app/frame-context.tsx';
import { useHost, useIsLab, useIsPast, useWorld } from '../shared/app/lab-context.tsx';
import { goTo, select, useSession } from '../shared/app/session.ts';
import { openTaskList } from '../shared/rules/new-task.ts';
import { MemberName } from '../shared/text/member-name.tsx';
import { useIsDifferenceKnown } from '../shared/verdict/known-differences.ts';
import { useVerdict } from '../shared/verdict/use-verdict.ts';
import { topicScene, type Owner } from '../state/selectors/deliveries.ts';
import { statusWord } from '../state/selectors/member-words.ts';
import { allMembers, beliefMatrix, shownStatus, type MemberFacts } from '../state/selectors/members.ts';
import { countMemberTasks } from '../state/selectors/problem-words.ts';
import { clusterSides, partedText } from '../state/selectors/sides.ts';
import { shownTopic } from '../state/selectors/topics.ts';
import { countdown, counted, figure } from '../state/selectors/words.ts';
import { classes } from '../ui/class-names.ts';
import { StatusGlyph } from '../ui/glyphs.tsx';
import { Icon } from '../ui/icon.tsx';
import { useOverlayPlace } from '../ui/overlays.tsx';
import { Spoken } from '../ui/spoken.tsx';
import { useNow } from '../ui/use-now.ts';
import { ClusterMenu } from './cluster-menu.tsx';
import { mainScreens, screensFor, type ScreenPlace } from './places.tsx';

export function Sidebar(): ReactElement {
  const { isNarrow } = useFrame();
  const firing = useFiring();
  const isFiring = (firing.alerts?.length ?? 0) + firing.unreadOpen.length > 0;
  const isLab = useIsLab();
  const isPast = useIsPast();
  const topics = useHost((host) => host.topics.length);
  const tasks = useTaskCount(isLab && !isPast && !isNarrow);
  const problems = useVerdict((verdict) => verdict.roots.filter(isTrouble).length);
  const isOnDifferences = useSession(({ screen }) => screen === 'differences');
  const showsDifferences = useIsDifferenceKnown() || isOnDifferences;
  const linksAt = (place: ScreenPlace['listedAt']) =>
    screensFor(isLab).map(
      (screen) => screen.listedAt === place && <ScreenLink key={screen.id} screen={screen} note={null} />,
    );
  const notes: Partial<Record<ScreenPlace['id'], string>> = {
    ...(problems > 0 ? { topology: counted(problems, 'problem') } : {}),
    ...(isFiring ? { alerts: openWords(firing) } : {}),
    ...(tasks > 0 && !isNarrow ? { tasks: figure(tasks) } : {}),
    // A longer figure would cut off the screen's name.
    ...(topics > 0 && topics < 100 && !isNarrow ? { topics: String(topics) } : {}),
  };
  return (
    <nav
      data-region="sidebar"
      aria-label="Main"
      className={classes(
        'flex min-h-0 flex-col overflow-x-hidden overflow-y-auto px-2 pt-3 pb-2',
        isNarrow && 'items-center pt-2.5',
      )}
    >
      <ClusterMenu />
      {mainScreens(isLab).map((screen) => (
        <ScreenLink key={screen.id} screen={screen} note={notes[screen.id] ?? null} />
      ))}
      {isNarrow ? <div className="my-2.5 h-px w-6 shrink-0 bg-line-2" /> : <MembersTitle />}
      <MemberLinks />
      {showsDifferences && linksAt('members')}
      <div className="mt-auto pt-2" />
      {linksAt('bottom')}
    </nav>
  );
}

/**
 * The number of distinct tasks on the running members. It is polled only in labs, to avoid putting load on remote
 * clusters. A connection shows the highest count that a member reports.
 */
function useTaskCount(isShown: boolean): number {
  const members = useAnswering();
  const lists = useEachLive(isShown ? members : [], listTaskIds, { everyMs: 5_000 });
  const reported = useHost((host) =>
    host.connection === null ? null : Math.max(0, ...host.members.map(countMemberTasks)),
  );

  return reported ?? new Set([...lists.values()].flatMap(({ value }) => value?.tasks.map(({ id }) => id) ?? [])).size;
}

const link = 'flex h-7 w-full shrink-0 items-center gap-[9px] rounded-sm px-2 text-ink-2 hover:bg-hover';
/** In a short window, these links shrink before the sidebar starts to scroll. */
const railLink =
  'relative flex h-[34px] min-h-7 w-9 items-center justify-center gap-1 rounded-sm text-ink-2 hover:bg-hover';

function ScreenLink({ screen, note }: { readonly screen: ScreenPlace; readonly note: string | null }): ReactElement {
  const { isNarrow } = useFrame();
  const isOn = useSession((state) => state.screen === screen.id);
  const ink = isOn ? 'text-ink-1' : 'text-ink-3';
  return (
    <RailTip label={screen.name}>
      <a
        href={`#${screen.id}`}
        aria-current={isOn ? 'page' : undefined}
        onClick={(event) => {
          event.preventDefault();
          if (isOn && screen.id === 'tasks') openTaskList();
          else goTo(screen.id);
        }}
        className={classes(isNarrow ? railLink : link, isOn && 'bg-press font-medium text-ink-1 hover:bg-press')}
      >
        <Icon
          of={screen.icon}
          size={isNarrow ? 18 : 16}
          className={screen.id === 'differences' ? 'text-suspect' : ink}
        />
        <span className={isNarrow ? 'sr-only' : '-mr-2 truncate'}>{screen.name}</span>
        {note !== null && !isNarrow && (
          <span
            aria-hidden="true"
            className={classes(
              'num ml-auto text-2xs font-normal whitespace-nowrap',
              isOn ? 'text-ink-2' : 'text-ink-3',
            )}
          >
            {note}
          </span>
        )}
        {note !== null && isNarrow && (
          <span className="absolute top-[5px] right-[5px] size-[7px] rounded-full bg-critical shadow-[0_0_0_2px_var(--kl-backdrop)]" />
        )}
      </a>
    </RailTip>
  );
}

function MembersTitle(): ReactElement {
  const parted = useHost(partedText);
  return (
    <h3 className="px-2 pt-3.5 pb-[5px] text-2xs font-medium text-ink-3">
      {parted === null ? 'Members' : `Members (${parted})`}
    </h3>
  );
}

/**
 * Lists members in the same order as the map and the matrix. During a network split, they are grouped by side, with a
 * divider between the sides.
 */
function MemberLinks(): ReactElement {
  const host = useWorld((world) => world.host);
  const topic = useSession((state) => state.topic);
  const now = useNow(1000);
  const isLost = useWorld((world) => world.connection === 'lost');
  if (host === null) return <></>;
  const members = allMembers(host).map((member) => (isLost ? outOfReach(member) : member));
  const facts = new Map(members.map((member) => [member.name, member] as const));
  const { owners } = topicScene(host, shownTopic(host, topic)?.topic ?? null, now);
  const isCrowded = host.members.length > 9;
  return (
    <>
      {beliefMatrix(host).rows.map(({ observer, startsSide }) => {
        const member = facts.get(observer);
        if (member === undefined) return null;
        const owner = owners.find((each) => each.name === observer);
        return (
          <Fragment key={observer}>
            {startsSide && <div className="mx-2 my-1 h-px shrink-0 self-stretch bg-line-3" />}
            <MemberLink member={member} note={noteOf(host, member, owner)} isCrowded={isCrowded} />
          </Fragment>
        );
      })}
    </>
  );
}

/** Marks a member's state as unknown. Used while the lab is not responding. */
function outOfReach(member: MemberFacts): MemberFacts {
  return { ...member, status: 'unknown', process: 'running', badge: null, deadAt: null };
}

/**
 * A short note beside the status, such as `alone`, `crashed`, `took over`, or `holds 1` (an owner is holding an alert
 * while it waits for its turn).
 */
function noteOf(host: HostState, member: MemberFacts, owner: Owner | undefined): string | null {
  if (member.badge !== null) return member.badge;
  const { sides } = clusterSides(host);
  if (sides.length > 1 && sides.some((side) => side.length === 1 && side[0] === member.name)) return 'alone';
  const rollout = host.connection?.rollout;
  if (rollout?.status === 'running' || rollout?.status === 'paused') {
    const state = rollout.members.find(({ name }) => name === member.name)?.state;
    if (state === 'watched') return 'monitored';
    if (state === 'done' || state === 'changed') return 'changed';
  }
  if (owner !== undefined && owner.tookOver !== null) return 'took over';
  if (owner !== undefined && owner.wait !== null) return 'holds 1';
  const runningCount = host.members.filter(({ process }) => process === 'running').length;
  const own = verdictOf(host).roots.filter((root) => isTrouble(root) && isOwnProblem(root, member.name, runningCount));
  if (own.length === 0 || host.exercise !== undefined || member.status !== 'alive') return null;
  return own.every(({ code }) => code === 'not-ready') ? 'not ready' : counted(own.length, 'problem');
}

/** What all running members have is the cluster's problem, and Topology counts it. Each member gets ready by itself. */
function isOwnProblem({ code, members }: Problem, name: string, memberCount: number): boolean {
  const isShared = memberCount > 1 && members.length >= memberCount && code !== 'not-ready';
  return members.includes(name) && !isShared;
}

interface MemberLinkProps {
  readonly member: MemberFacts;
  readonly note: string | null;
  readonly isCrowded: boolean;
}

function MemberLink({ member, note, isCrowded }: MemberLinkProps): ReactElement {
  const isLab = useIsLab();
  const { isNarrow } = useFrame();
  const isOn = useSession(
    (state) => state.screen === 'topology' && state.selection.kind === 'member' && state.selection.name === member.name,
  );
  const name = [member.name, statusWord(member), ...(member.status === 'unknown' || note === 'alone' ? [note] : [])]
    .filter((part) => part !== null)
    .join(', ');
  return (
    <RailTip label={name}>
      <a
        href={`#member=${member.name}`}
        onClick={(event) => {
          event.preventDefault();
          // A lab's other screens follow the selection, but a connection's don't.
          if (!isLab) goTo('topology');
          select({ kind: 'member', name: member.name });
        }}
        onDoubleClick={() => {
          goTo('topology');
          select({ kind: 'member', name: member.name });
        }}
        className={classes(
          isNarrow ? railLink : link,
          isNarrow ? 'h-[30px]' : isCrowded && '!h-[22px] text-xs',
          isOn && 'text-ink-1',
        )}
      >
        <Spoken layout="through" name={name}>
          {isNarrow ? (
            <span aria-hidden="true" className="text-xs font-[550]">
              {member.number}
            </span>
          ) : null}
          <span className={classes('grid place-items-center', !isNarrow && 'w-4 shrink-0')}>
            <StatusGlyph of={shownStatus(member)} size={isNarrow ? 10 : 12} />
          </span>
          {!isNarrow && <MemberName name={member.name} />}
          {!isNarrow && <MemberNote member={member} note={note} />}
        </Spoken>
      </a>
    </RailTip>
  );
}

function MemberNote({ member, note }: Pick<MemberLinkProps, 'member' | 'note'>): ReactElement | null {
  if (member.deadAt !== null) return <SecondsLeft until={member.deadAt} />;
  return note === null ? null : (
    <span aria-hidden="true" className="ml-auto text-2xs whitespace-nowrap text-ink-3">
      {note}
    </span>
  );
}

function SecondsLeft({ until }: { readonly until: number }): ReactElement {
  const now = useNow(100);
  return (
    <span aria-hidden="true" className="num ml-auto text-2xs text-ink-3">
      {countdown(until - now)}
    </span>
  );
}

/**
 * The narrow sidebar shows each label as a tooltip. The wide sidebar needs none, because labels are beside the icons.
 */
function RailTip({ label, children }: { readonly label: string; readonly children: ReactNode }): ReactElement {
  const { isNarrow } = useFrame();
  const place = useOverlayPlace();
  if (!isNarrow) return <>{children}</>;
  return (
    <Tooltip.Root delayDuration={200}>
      <Tooltip.Trigger asChild>{children}</Tooltip.Trigger>
      <Tooltip.Portal container={place}>
        <Tooltip.Content
          side="right"
          sideOffset={8}
          className="rezoomed z-50 rounded-sm bg-overlay px-2 py-1 text-xs shadow-menu"
        >
          {label}
        </Tooltip.Content>
      </Tooltip.Portal>
    </Tooltip.Root>
  );
}
