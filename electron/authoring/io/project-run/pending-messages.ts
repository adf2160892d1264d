/** Finds what groups and summaries were still holding when a test ended. */
import type { Message } from './compare-messages.ts';
import type { ProjectRun } from './project-run.ts';

const longestWaitMs = 7 * 86_400_000;

/**
 * Lets the clock run on without the tasks, until every alert is reported. `sent` is the list that the run adds to. The
 * result has no reminders, because a test must end somewhere.
 */
export async function pendingMessages(run: ProjectRun, sent: readonly Message[]): Promise<readonly Message[]> {
  const { member, process } = run.lone;
  const endMs = process.wallMs();
  const pending: Message[] = [];
  const hasAggregate = member.handlers.all().some(({ kind }) => kind === 'aggregate');
  run.pauseTasks();
  for (let waitedMs = 1_000; waitedMs < longestWaitMs; waitedMs += Math.max(1_000, waitedMs / 10)) {
    const before = sent.length;
    const groups = member.topics.groupsOf(member.topics.firing()).filter((group) => group.unreported);
    const changes = hasAggregate ? await run.lone.changes() : [];
    const isCollecting = changes.some(({ handlers }) =>
      handlers.some(({ kind, outcome }) => kind === 'aggregate' && outcome === 'waiting'),
    );
    if (groups.length === 0 && !isCollecting) break;
    run.lone.advanceTo(endMs + waitedMs);
    const isOwed = ({ id, madeBy }: Message): boolean =>
      madeBy === 'group' ? groups.some((group) => group.id === id) : madeBy === 'aggregate' && isCollecting;
    pending.push(...sent.slice(before).filter(isOwed));
  }
  return pending;
}
