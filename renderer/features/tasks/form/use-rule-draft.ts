/** The rule in the form, with the data that it is written for. */
import { useEffect, useRef } from 'react';
import { useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { changeNewTask, type NewTask } from '../../../shared/rules/new-task.ts';
import { scriptOf } from '../../../shared/rules/rule-script.ts';
import { topicFor, type Rule } from '../../../shared/rules/rule.ts';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { measurementOf, withMeasurement, type KnownMeasurement } from './measurements.ts';
import { useRuleData } from './use-rule-data.ts';

/** The form suggests the names that have arrived in this time. */
const recentSeconds = 900;

export interface RuleDraft {
  readonly rule: Rule;
  readonly setRule: (rule: Rule) => void;
  readonly known: readonly KnownMeasurement[];
  /** False until the recent data has been read. */
  readonly isRead: boolean;
}

export function useRuleDraft(draft: TaskDraft, rule: Rule): RuleDraft {
  const { data, known } = useRuleData(rule.measurement, recentSeconds);
  useProposal(draft.form, known, { isNew: draft.start === 'rule' });

  return {
    rule,
    setRule: draft.setRule,
    known,
    isRead: data !== null,
  };
}

/**
 * Fills a new rule's form from its measurement's data, as long as the form is untouched. The data may also arrive after
 * the user has typed a threshold, so a form that has never had a field is filled too. What the user has chosen stays.
 */
function useProposal(
  { rule, script }: NewTask,
  known: readonly KnownMeasurement[],
  { isNew }: { readonly isNew: boolean },
): void {
  const isLab = useIsLab();
  const topicWithHandlers = useHost((host) => host.topics.find(({ handlers }) => handlers > 0)?.topic ?? '');

  // The draft has no script until its first change.
  const isUntouched = script === null;
  const arrived = measurementOf(rule, known);

  // This keeps a field that the user has deleted from being proposed again. It starts anew with each fresh draft.
  const hasHadField = useRef(!isUntouched);

  // The rule as it was before the user's choices for this measurement.
  const unchosen = useRef(rule);

  useEffect(() => {
    if (isUntouched || rule.measurement !== unchosen.current.measurement) unchosen.current = rule;
    if (isUntouched) hasHadField.current = false;
    else if (rule.field !== '') hasHadField.current = true;

    if (!isNew || arrived === undefined) return;

    const awaitsField = !hasHadField.current && rule.kind !== 'deadman' && arrived.fields.length > 0;
    const needsProposal = isUntouched || awaitsField;
    if (!needsProposal) return;

    // A lab's sample topic is about the CPU, so other measurements get a topic of their own there.
    const usualTopic = arrived.name === 'cpu' || !isLab ? topicWithHandlers : topicFor(arrived.name);
    const chosen = choicesIn(rule, unchosen.current);
    unchosen.current = withMeasurement({ ...rule, take: unchosen.current.take }, arrived);
    const proposed = {
      ...unchosen.current,
      ...chosen,
      topic: isUntouched || rule.topic === '' ? usualTopic : rule.topic,
    };
    changeNewTask({ rule: proposed, script: scriptOf(proposed) });
  }, [isUntouched, isNew, arrived, rule, topicWithHandlers, isLab]);
}

/** The parts of a proposal that the user has changed. */
function choicesIn({ take, whole, only, each, limits }: Rule, unchosen: Rule): Partial<Rule> {
  return {
    ...(take !== unchosen.take && { take, whole }),
    ...(JSON.stringify(only) !== JSON.stringify(unchosen.only) && { only }),
    ...(JSON.stringify(limits) !== JSON.stringify(unchosen.limits) && { limits }),
    ...(each.join() !== unchosen.each.join() && { each }),
  };
}
