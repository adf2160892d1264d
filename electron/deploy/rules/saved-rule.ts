/** Reads a rule as the members have it before it is deleted or renamed. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import type { RuleFailure, RuleTargets } from '../../contract/rule-change.ts';
import { isHandlerOf } from '../../contract/rule-handler.ts';
import { alertTopicsOf } from '../../../member/health/routes/consequences.ts';
import { Outlines } from '../routes/outlines.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { fetchGlobalKinds } from '../server/member-services.ts';
import { failureCause } from '../server/read-failure.ts';
import { fetchRuleAlerts, type RuleAlerts } from './alert-stages.ts';
import { fetchHandlers, type MemberHandler } from './handler-stages.ts';
import type { RuleCluster } from './rule-run.ts';

/** The topics of the handlers that go with this version of a task. A global service counts as a handler in the script. */
export async function fetchScriptTopics(
  cluster: RuleCluster,
  member: string,
  task: TaskDefinition,
): Promise<Result<readonly string[], string>> {
  const globals = await fetchGlobalKinds(cluster.api(member));
  if (!globals.ok) return err(failureCause(globals.error));

  // A member that doesn't say may have one.
  const hasGlobals = globals.value?.length !== 0;
  const outline = await new Outlines().compile(task);
  return ok(alertTopicsOf({ id: task.id, outline }, hasGlobals).filter((topic) => taskOfTopic(topic) !== undefined));
}

export interface SavedRule {
  readonly open: RuleAlerts;
  readonly handlers: readonly MemberHandler[];
  /** The other handlers of its topics, which are never changed. */
  readonly otherHandlers: readonly MemberHandler[];
  /** The topics in which a retry must look, even if the task and its alerts are gone by then. */
  readonly topics: readonly string[];
}

/** `versions` are the members' versions of its task. There is none if an earlier attempt has removed it. */
export async function fetchSavedRule(
  cluster: RuleCluster,
  { id, topics: known }: RuleTargets & { readonly topics: readonly string[] },
  versions: readonly TaskDefinition[],
): Promise<Result<SavedRule, RuleFailure>> {
  const open = await fetchRuleAlerts(cluster, { tasks: [id], topics: known, versions });

  // Alerts that were kept when the rule left a topic still have their handler there.
  const alertTopics = open.alerts.filter(({ canClear }) => canClear).map(({ topic }) => topic);
  const topics = [...new Set([...known, ...alertTopics])];
  const inTopics = await fetchHandlers(
    cluster,
    topics.filter((topic) => taskOfTopic(topic) === undefined),
  );
  if (!inTopics.ok) return inTopics;

  return ok({
    open,
    topics,
    handlers: inTopics.value.filter(({ handler }) => isHandlerOf(handler, id)),
    otherHandlers: inTopics.value.filter(({ handler }) => !isHandlerOf(handler, id)),
  });
}
