/** Says which open alerts a save leaves behind. */
import { alertTopicsOf, consequenceFinder, mayHaveConsequences } from '../../../member/health/routes/consequences.ts';
import type { IntentOf, RuleAlert } from '../../contract/rule-change.ts';
import { Outlines } from '../routes/outlines.ts';

export interface JudgedSave {
  /** Where to look for open alerts. */
  readonly affected: { readonly tasks: readonly string[]; readonly topics: readonly string[] };
  /** Whether the new version has its alerts in other topics than the old one. */
  readonly isMoved: boolean;
  /** The alert with its reason. Undefined if the new version can still end it. */
  readonly leftBehind: (alert: RuleAlert) => RuleAlert | undefined;
  /** Whether the script loses the handler that has sent this alert. */
  readonly losesReceiver: (alert: RuleAlert) => boolean;
}

/** Null if the save can leave no alert behind, so that none need be read. */
export async function judgeSave({ content, replaced = [] }: IntentOf<'save'>): Promise<JudgedSave | null> {
  const outlines = new Outlines();
  const compile = (tasks: typeof replaced) =>
    outlines.compileAll(tasks.map((task) => ({ ...task, vars: task.vars ?? {} })));
  const gone = await compile(replaced);
  const running = await compile(
    replaced.map((old) => (content.isTemplate === true ? { ...old, script: content.script } : content)),
  );
  if (!gone.some((old, index) => mayHaveConsequences(old, running[index] ?? old))) return null;

  const topicsOf = (tasks: typeof gone) => new Set(tasks.flatMap((task) => alertTopicsOf(task)));
  const consequenceFor = consequenceFinder({ gone, running });

  return {
    affected: { tasks: gone.map(({ id }) => id), topics: [...topicsOf(gone)] },
    isMoved: topicsOf(gone).symmetricDifference(topicsOf(running)).size > 0,
    losesReceiver: (alert) => consequenceFor(alert)?.kind === 'receiver-lost',
    leftBehind(alert) {
      const found = consequenceFor(alert);
      if (found === null) return undefined;

      const reason = { why: found.why, isCertain: found.kind !== 'maybe-left' };
      return { ...alert, reason, canClear: alert.canClear && found.kind !== 'receiver-lost' };
    },
  };
}
