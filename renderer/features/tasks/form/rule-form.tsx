/** A rule as one page: its data, its condition and its destination. */
import { Hourglass } from 'lucide-react';
import type { ReactElement } from 'react';
import { ruleSentence } from '../../../shared/rules/rule-words.ts';
import type { Rule } from '../../../shared/rules/rule.ts';
import { Sentence } from '../../../shared/text/sentence.tsx';
import { Button } from '../../../ui/button.tsx';
import { Icon } from '../../../ui/icon.tsx';
import type { TaskDraft } from '../page/use-task-draft.ts';
import { ConditionFields } from './condition-fields.tsx';
import { DestinationFields } from './destination-fields.tsx';
import { MadeUpData } from './made-up-data.tsx';
import { measurementOf } from './measurements.ts';
import { MoreFields } from './more-fields.tsx';
import { RedirectionNote } from './redirection.tsx';
import { Editable, RuleStep } from './rule-step.tsx';
import type { RuleDestination } from './use-destination.ts';
import { useRuleDraft, type RuleDraft } from './use-rule-draft.ts';
import { WatchFields } from './watch-fields.tsx';

interface RuleFormProps {
  readonly task: TaskDraft;
  readonly rule: Rule;
  readonly destination: RuleDestination;
  /** What one key press changes a threshold by. */
  readonly step: number;
  /** A message that the rule would have sent. */
  readonly example: string | null;
}

export function RuleForm({ task, rule, destination, step, example }: RuleFormProps): ReactElement {
  const { id } = task.content;
  const draft = useRuleDraft(task, rule);
  const isNewTask = task.start !== null;

  const part = { rule, known: draft.known, set: (changed: Partial<Rule>) => draft.setRule({ ...rule, ...changed }) };

  return (
    <div className="relative">
      <p
        role="status"
        aria-label="The rule in words"
        className="border-b border-line-1 py-3.5 pr-4 pl-5 wrap-anywhere text-ink-2"
      >
        <Sentence parts={ruleSentence(rule)} />
      </p>
      <RuleStep title="Data">
        <Editable>
          <WatchFields {...part} />
        </Editable>
        {draft.isRead && <MadeUpData rule={rule} known={draft.known} />}
      </RuleStep>
      <RuleStep title="Condition">
        <ConditionFields {...part} step={step} />
        <WaitingWindow draft={draft} />
      </RuleStep>
      <RuleStep title="Destination">
        <Editable>
          <DestinationFields of={destination} task={id} />
        </Editable>
        {destination.chosen.kind !== 'inbox' && <RedirectionNote />}
        <MoreFields {...part} example={example} id={id} leftOut={isNewTask ? task.form.leftOut : null} />
      </RuleStep>
    </div>
  );
}

/**
 * Warns if points are rare. A window ends by the time of its data, so it never tests the last point before a pause.
 */
function WaitingWindow({ draft: { rule, known, setRule } }: { readonly draft: RuleDraft }): ReactElement | null {
  const hasWindow = rule.kind === 'threshold' && rule.take !== 'point';
  if (!hasWindow || measurementOf(rule, known)?.isSparse !== true) return null;

  return (
    <p role="note" className="col-span-full flex items-center gap-2 text-xs text-ink-2">
      <Icon of={Hourglass} size={14} className="shrink-0 text-suspect" />
      <span className="flex-1">
        The window is waiting for a later point. It tests its values only when a point arrives after its end.
      </span>
      <Button onClick={() => setRule({ ...rule, take: 'point' })}>Test each point</Button>
    </p>
  );
}
