/** Finds the task that has raised an alert, in each version that the members have. */
import { getTask } from '../../../member/api/routes/tasks.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { useCatalogs } from '../../shared/api/catalog.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useAnswering, useEachLive } from '../../shared/api/use-live.ts';
import { useHasOriginalApi, useHost } from '../../shared/app/lab-context.tsx';
import { versionOf } from '../../shared/rule-view/use-view.ts';
import { factsOf } from '../../shared/tasks/task-facts.ts';
import { memberOf } from '../../state/selectors/names.ts';

export interface RaisedAlert {
  readonly id: string;
  readonly topic: string;
  /** The name or the ID of a member that lists it. */
  readonly member?: string | undefined;
  readonly task?: string | undefined;
  readonly tags?: Readonly<Record<string, string>> | undefined;
}

const ruleFields = ['id', 'type', 'script', 'dbrps', 'vars', 'modified'] as const;

export type Rule = Pick<ListedTask, (typeof ruleFields)[number]>;

interface RuleVersion {
  readonly key: string;
  readonly rule: Rule;
  readonly members: readonly string[];
}

/** The version on the member that lists the alert comes first. */
export function useRuleVersions({ task, topic, member }: RaisedAlert): readonly RuleVersion[] {
  const answering = useAnswering();
  const areOriginals = useHasOriginalApi();
  const first = useHost((host) => memberOf(host.members, member ?? '')?.name);
  const id = task || taskOfTopic(topic);

  // Only an original's tasks must all be read.
  const own = useEachLive(areOriginals || !id ? [] : answering, getTask(id ?? '', ruleFields), { everyMs: 60_000 });
  const catalogs = useCatalogs(areOriginals ? answering : []);

  const copies = answering
    .toSorted((a, b) => Number(b === first) - Number(a === first))
    .flatMap((name) => {
      const rule = own.get(name)?.value ?? findRule(catalogs.get(name)?.tasks ?? [], id, topic);
      return rule === undefined ? [] : { name, rule };
    });
  const alike = grouped(copies, ({ rule }) => JSON.stringify(versionOf(rule)));
  return Array.from(alike, ([key, same]) => ({ key, rule: same[0].rule, members: same.map(({ name }) => name) }));
}

/** An original names only the topic, or the rule. */
function findRule(tasks: readonly ListedTask[], id: string | null | undefined, topic: string): Rule | undefined {
  if (id) return tasks.find((one) => one.id === id) ?? tasks.find((one) => ruleNameOf(one.id, one.script) === id);
  if (topic === '') return undefined;

  const senders = tasks.filter((one) => one.script.includes(topic) && factsOf(one).topics.includes(topic));
  return senders.length === 1 ? senders[0] : undefined;
}
