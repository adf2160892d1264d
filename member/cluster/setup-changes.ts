/** A deployment changes a setup thousands of times. So members send only the changes of its long lists (rule D41). */
import type { Setup, SetupAnswer, SetupTask } from './setup.ts';

const isSame = (a: SetupTask, b: SetupTask | undefined): boolean =>
  a === b ||
  (a.digest === b?.digest &&
    a.savedMs === b.savedMs &&
    a.name === b.name &&
    a.file === b.file &&
    a.members.join() === b.members.join());

function without(all: readonly string[] = [], others: readonly string[] = []): readonly string[] {
  const known = new Set(others);
  return all.filter((one) => !known.has(one));
}

const idsOf = ({ tasks }: Setup): readonly string[] => tasks.map(({ id }) => id);

/** `added` is the setup without the tasks and script topics that are as before. */
export function changesOf(before: Setup, now: Setup): { readonly added: Setup; readonly dropped: Dropped } {
  const known = new Map(before.tasks.map((task) => [task.id, task]));
  return {
    added: {
      ...now,
      tasks: now.tasks.filter((task) => !isSame(task, known.get(task.id))),
      inline: without(now.inline, before.inline),
      scripts: without(now.scripts, before.scripts),
    },
    dropped: {
      tasks: without(idsOf(before), idsOf(now)),
      inline: without(before.inline, now.inline),
      scripts: without(before.scripts, now.scripts),
    },
  };
}

type Dropped = NonNullable<SetupAnswer['dropped']>;

/** The whole setup, from an answer that may have only the changes to `held`. */
export function withChanges(held: Setup | null, { dropped, ...answer }: SetupAnswer): SetupAnswer {
  if (held === null || dropped === undefined || dropped === null) return answer;
  const replaced = new Set([...dropped.tasks, ...idsOf(answer)]);
  return {
    ...answer,
    tasks: [...held.tasks.filter(({ id }) => !replaced.has(id)), ...answer.tasks],
    inline: [...without(held.inline, dropped.inline), ...(answer.inline ?? [])],
    scripts: [...without(held.scripts, dropped.scripts), ...(answer.scripts ?? [])].sort(),
  };
}
