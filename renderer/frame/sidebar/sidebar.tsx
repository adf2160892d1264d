/**
 * The sidebar: the cluster’s menu, a link for each screen, and the members. In a narrow window, it is a rail of icons.
 */
import type { ReactElement } from 'react';
import { isTrouble } from '../../../electron/contract/verdict/problem.ts';
import { openWords, useFiring } from '../../shared/alerts/use-firing.ts';
import { listTaskIds } from '../../shared/api/tasks.ts';
import { useAnswering, useEachLive } from '../../shared/api/use-live.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useIsLab, useIsPast } from '../../shared/app/lab-context.tsx';
import { goTo, useSession } from '../../shared/app/session.ts';
import { openTaskList } from '../../shared/rules/new-task.ts';
import { useIsDifferenceKnown } from '../../shared/verdict/known-differences.ts';
import { useVerdict } from '../../shared/verdict/use-verdict.ts';
import { countMemberTasks } from '../../state/selectors/problem-words.ts';
import { counted, figure } from '../../state/selectors/words.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { mainScreens, screensFor, type ScreenPlace } from '../places.tsx';
import { ClusterMenu } from './cluster-menu.tsx';
import { railLinkLook, RailTip, wideLinkLook } from './link-parts.tsx';
import { MemberLinks, MembersTitle } from './member-links.tsx';

export function Sidebar(): ReactElement {
  const { isNarrow } = useFrame();
  const isLab = useIsLab();
  const notes = useScreenNotes();
  const isOnDifferences = useSession(({ screen }) => screen === 'differences');
  const showsDifferences = useIsDifferenceKnown() || isOnDifferences;

  const linksAt = (place: ScreenPlace['listedAt']) =>
    screensFor(isLab)
      .filter((screen) => screen.listedAt === place && (screen.id !== 'differences' || showsDifferences))
      .map((screen) => <ScreenLink key={screen.id} screen={screen} note={null} />);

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
      {linksAt('members')}
      <div className="mt-auto pt-2" />
      {linksAt('bottom')}
    </nav>
  );
}

/** The short note beside each screen's name, such as `2 problems`. The rail shows a note as a red dot, so it gets no counts. */
function useScreenNotes(): Partial<Record<ScreenPlace['id'], string>> {
  const { isNarrow } = useFrame();
  const isLab = useIsLab();
  const isPast = useIsPast();
  const firing = useFiring();
  const problemCount = useVerdict((verdict) => verdict.roots.filter(isTrouble).length);
  const taskCount = useTaskCount(isLab && !isPast && !isNarrow);
  const topicCount = useHost((host) => host.topics.length);

  // `unreadOpen` has the topics that are firing, but whose alerts have not been read yet.
  const isAnyFiring = (firing.incidents?.length ?? 0) + firing.unreadOpen.length > 0;

  const notes: Partial<Record<ScreenPlace['id'], string>> = {};
  if (problemCount > 0) notes.topology = counted(problemCount, 'problem');
  if (isAnyFiring) notes.alerts = openWords(firing);
  if (isNarrow) return notes;

  if (taskCount > 0) notes.tasks = figure(taskCount);

  // A longer figure would cut off the screen's name.
  if (topicCount > 0 && topicCount < 100) notes.topics = String(topicCount);
  return notes;
}

/**
 * The number of distinct tasks on the running members. It is polled only in labs, to avoid putting load on remote
 * clusters. A connection shows the highest count that a member reports.
 */
function useTaskCount(shouldPoll: boolean): number {
  const members = useAnswering();
  const lists = useEachLive(shouldPoll ? members : [], listTaskIds, { everyMs: 5_000 });
  const reported = useHost((host) =>
    host.connection === null ? null : Math.max(0, ...host.members.map(countMemberTasks)),
  );

  if (reported !== null) return reported;

  const tasks = [...lists.values()].flatMap(({ value }) => value?.tasks ?? []);
  return new Set(tasks.map(({ id }) => id)).size;
}

function ScreenLink({ screen, note }: { readonly screen: ScreenPlace; readonly note: string | null }): ReactElement {
  const { isNarrow } = useFrame();
  const isCurrent = useSession((state) => state.screen === screen.id);
  const ink = isCurrent ? 'text-ink-1' : 'text-ink-3';

  return (
    <RailTip label={screen.name}>
      <a
        href={`#${screen.id}`}
        aria-current={isCurrent ? 'page' : undefined}
        onClick={(event) => {
          event.preventDefault();
          if (isCurrent && screen.id === 'tasks') openTaskList();
          else goTo(screen.id);
        }}
        className={classes(
          isNarrow ? railLinkLook : wideLinkLook,
          isCurrent && 'bg-press font-medium text-ink-1 hover:bg-press',
        )}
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
              isCurrent ? 'text-ink-2' : 'text-ink-3',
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
