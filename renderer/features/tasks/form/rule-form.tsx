/** A rule as one page: its data, its condition and its destination. */
import { useMemo, type ReactElement } from 'react';
import { scriptOf } from '../../../shared/rules/rule-script.ts';
import { ruleSentence } from '../../../shared/rules/rule-words.ts';
import { missingIn, withAmount, type Rule } from '../../../shared/rules/rule.ts';
import { Sentence } from '../../../shared/text/sentence.tsx';
import { recentLimits } from '../../../shared/try/try-data.ts';
import { useTry } from '../../../shared/try/use-try.ts';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { ConditionFields } from './condition-fields.tsx';
import { DestinationFields } from './destination-fields.tsx';
import { MoreFields } from './more-fields.tsx';
import { RedirectionNote } from './redirection.tsx';
import { noEvents, ruleEvents, stepFor } from './rule-events.ts';
import { RuleFiring } from './rule-firing.tsx';
import { Editable, RuleStep } from './rule-step.tsx';
import type { RuleDestination } from './use-destination.ts';
import { useRuleDraft, type RuleDraft } from './use-rule-draft.ts';
import { WatchFields } from './watch-fields.tsx';

/** The preview limits are high, because the chart needs every value that the rule compares. */
const limits = {
  ...recentLimits,
  work: 5_000_000,
  timeMs: 4_000,
  pointsPerNode: 10_000,
  alerts: 1_000,
};

interface RuleFormProps {
  readonly task: TaskDraft;
  readonly rule: Rule;
  readonly destination: RuleDestination;
}

export function RuleForm({ task, rule, destination }: RuleFormProps): ReactElement {
  const { id } = task.content;
  const draft = useRuleDraft(task, rule);
  const { outcome, events } = useTrial(draft, id);

  const part = { rule, known: draft.known, set: (changed: Partial<Rule>) => draft.setRule({ ...rule, ...changed }) };
  const step = stepFor(events);

  return (
    <div data-region="canvas" className="@container relative min-h-0 flex-1 overflow-y-auto">
      <p role="status" aria-label="The rule in words" className="sr-only">
        <Sentence parts={ruleSentence(rule)} />
      </p>
      <RuleStep number={1} title="Data">
        <Editable>
          <WatchFields {...part} />
        </Editable>
      </RuleStep>
      <RuleStep number={2} title="Condition">
        <Editable>
          <ConditionFields {...part} step={step} />
        </Editable>
        <RuleFiring draft={draft} events={events} outcome={outcome} step={step} />
      </RuleStep>
      <RuleStep number={3} title="Destination">
        <Editable>
          <DestinationFields of={destination} task={id} />
        </Editable>
        {destination.chosen.kind !== 'inbox' && <RedirectionNote />}
        <MoreFields
          {...part}
          example={events.message}
          id={id}
          leftOut={task.start === null ? null : task.form.leftOut}
        />
      </RuleStep>
    </div>
  );
}

/** Runs the rule on the last minutes' data. The outcome is null while the rule lacks something. */
function useTrial({ rule, script, writes }: RuleDraft, name: string) {
  const isMissing = missingIn(rule).length > 0;
  const { db, rp } = rule;
  // Until there is a threshold, the rule runs with a stand-in, so that the chart can show the data.
  const lacksOnlyAmount = isMissing && missingIn(withAmount(rule, 'crit', 0)).length === 0;
  const tested = lacksOnlyAmount ? scriptOf(withAmount(rule, 'crit', 0)) : isMissing ? null : script;
  const request = useMemo(
    () =>
      writes === null || tested === null
        ? null
        : { script: tested, type: 'stream' as const, taskId: name, dbrps: [{ db, rp }], writes, limits },
    [writes, tested, name, db, rp],
  );
  const { tried } = useTry(request);
  const outcome = isMissing ? null : (tried?.outcome ?? null);
  const events = useMemo(
    () =>
      lacksOnlyAmount
        ? { ...noEvents, series: ruleEvents(tried?.outcome ?? null, rule).series }
        : ruleEvents(outcome, rule),
    [lacksOnlyAmount, tried, outcome, rule],
  );
  return { outcome, events };
}
