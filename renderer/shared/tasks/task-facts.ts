/** What a task's script says about it, from its outline. */
import type { ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import { hasHiddenParts } from '../../../member/api/hidden.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';
import { alertsIn, topicsIn, type Outline } from '../../../member/health/routes/outline.ts';
import { outlineOfTask } from '../../../member/tasks/outline-task.ts';
import type { ListedTask } from '../api/tasks.ts';

export interface TaskFacts {
  /** The name of a rule that Chronograf has made, or else the task's ID. */
  readonly name: string;
  readonly topics: readonly string[];
  /** Those that it reads. */
  readonly measurements: readonly string[];
  /** True if the script has a handler of its own, such as `.slack()`. */
  readonly hasHandlers: boolean;
  readonly outline: Outline;
}

type Task = Pick<ListedTask, 'id' | 'script' | 'vars'>;

const known = new WeakMap<Task, TaskFacts>();
/** By ID. Each member lists the same task, and lists it anew when it is enabled. */
const last = new Map<string, Task>();

export function factsOf(task: Task): TaskFacts {
  const facts = known.get(task) ?? factsOfTwin(task) ?? readFacts(task);
  known.set(task, facts);
  last.set(task.id, task);
  return facts;
}

/** Whether the login may not see this task's script. */
export function hasHiddenScript(task: Task): boolean {
  const { outline } = factsOf(task);
  return outline.known === 'nothing' && outline.why === 'hidden';
}

function factsOfTwin({ id, script, vars }: Task): TaskFacts | undefined {
  const twin = last.get(id);
  return twin?.script === script && JSON.stringify(twin.vars) === JSON.stringify(vars) ? known.get(twin) : undefined;
}

function readFacts(task: Task): TaskFacts {
  const outline: Outline = hasHiddenParts(task) ? { known: 'nothing', why: 'hidden' } : outlineOfTask(task);
  const sources = outline.known === 'nothing' ? [] : outline.sources;
  return {
    name: ruleNameOf(task.id, task.script),
    topics: topicsIn(outline),
    measurements: [...new Set(sources.flatMap(({ measurement }) => measurement || []))],
    hasHandlers: alertsIn(outline).some(({ handlers }) => handlers.length > 0),
    outline,
  };
}

const longestTurnMs = 10;

/** Thousands of scripts take seconds. This lets the browser draw meanwhile, so that no render has to compile them. */
export async function learnFacts(tasks: readonly Task[]): Promise<void> {
  let startMs = performance.now();
  for (const task of tasks) {
    factsOf(task);
    if (performance.now() - startMs < longestTurnMs || typeof scheduler === 'undefined') continue;
    await scheduler.yield();
    startMs = performance.now();
  }
}

/** Whether an edit changes the topics or the handlers in a script. */
export function changesReceivers(saved: ScriptVersion | null, draft: ScriptVersion): boolean {
  const receiversOf = ({ task, script, vars }: ScriptVersion): string => {
    const outline = outlineOfTask({ id: task, script, vars });
    const handlers = alertsIn(outline).flatMap((alert) => alert.handlers.map(({ kind, options }) => [kind, options]));
    return JSON.stringify([topicsIn(outline), handlers]);
  };

  return saved !== null && receiversOf(saved) !== receiversOf(draft);
}
