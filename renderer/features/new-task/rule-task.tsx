/** A rule as one page: its data, its condition and its destination. */
import { TriangleAlert, Undo2 } from 'lucide-react';
import { useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { hasMod } from '../../shared/app/keys.ts';
import { useMemberNames } from '../../shared/app/lab-context.tsx';
import { FiringNote, useFiring } from '../../shared/rules/make-it-fire.tsx';
import type { NewTask } from '../../shared/rules/new-task.ts';
import { scriptOf, textProblem } from '../../shared/rules/rule-script.ts';
import { ruleSentence } from '../../shared/rules/rule-words.ts';
import { missingIn, withAmount, type Rule } from '../../shared/rules/rule.ts';
import { factsOf } from '../../shared/tasks/task-facts.ts';
import { Sentence } from '../../shared/text/sentence.tsx';
import { TickEditor } from '../../shared/tickscript/tick-editor.tsx';
import { recentLimits } from '../../shared/try/try-data.ts';
import { useTry } from '../../shared/try/use-try.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { ErrorPanel } from '../../ui/panels.tsx';
import { ConditionFields } from './condition-fields.tsx';
import { DestinationFields } from './destination-fields.tsx';
import { MoreFields } from './more-fields.tsx';
import { RedirectionNote } from './redirection.tsx';
import { noEvents, ruleEvents, stepFor } from './rule-events.ts';
import { askFor, RuleFiring } from './rule-firing.tsx';
import { RuleHead } from './rule-head.tsx';
import { RuleStep } from './rule-step.tsx';
import { useNameProblem } from './task-head.tsx';
import { useDestination } from './use-destination.ts';
import { useRuleDraft, type RuleDraft } from './use-rule-draft.ts';
import { useSaveRule } from './use-save-rule.tsx';
import { WatchFields } from './watch-fields.tsx';

/** The preview limits are high, because the chart needs every value that the rule compares. */
const limits = {
  ...recentLimits,
  work: 5_000_000,
  timeMs: 4_000,
  pointsPerNode: 10_000,
  alerts: 1_000,
};

export function RuleTask({ task }: { readonly task: NewTask }): ReactElement {
  const { isSlim } = useFrame();
  const draft = useRuleDraft(task);
  const { rule, script, isForm, known } = draft;
  const name = task.name === '' ? nameFor(rule) : task.name;
  const nameProblem = useNameProblem(task, name);
  const { outcome, events } = useTrial(draft, name);
  const topic = useMemo(
    () => (isForm ? rule.topic : (factsOf({ id: '', script, vars: {} }).topics[0] ?? '')),
    [isForm, rule.topic, script],
  );
  const destination = useDestination(task, name, topic);
  const content = { id: name, script, templateId: '', dbrps: [{ db: rule.db, rp: rule.rp }], vars: {} };
  const { save, error, dialogs } = useSaveRule(task, content, topic, destination);
  const firing = useFiring(name);
  const [isScriptShown, setScriptShown] = useState(!isForm);
  const hasMember = useMemberNames().some((member) => !task.leftOut.includes(member));
  const lack = isForm && missingIn(rule).length > 0 ? askFor(rule) : destination.problem;
  const refusal = isForm ? textProblem(rule) : null;
  const whyOff = nameProblem ?? refusal ?? lack ?? (hasMember ? null : 'Choose a member under Message and more.');
  const part = { rule, known, set: (changed: Partial<Rule>) => draft.setRule({ ...rule, ...changed }) };
  const step = stepFor(events);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (!hasMod(event) || event.shiftKey || event.key.toLowerCase() !== 'e') return;
    event.preventDefault();
    setScriptShown(!isScriptShown);
  };
  return (
    <div className="flex min-h-0 flex-1 flex-col" onKeyDown={onKeyDown}>
      <RuleHead
        {...{ task, name, nameProblem, whyOff, save, firing, isScriptShown }}
        onScript={() => setScriptShown(!isScriptShown)}
        onDiscard={destination.service.discard}
      />
      {error !== null && (
        <ErrorPanel
          title={`${name} is not fully saved.`}
          original={error}
          onRetry={() => save()}
          className="shrink-0 border-b border-line-1"
        />
      )}
      <ScriptNotice draft={draft} />
      <div data-region="canvas" className="flex min-h-0 flex-1">
        <div hidden={isSlim && isScriptShown} className="@container relative min-w-0 flex-1 overflow-y-auto">
          <RuleStep number={1} title="Data">
            <WatchFields {...part} />
          </RuleStep>
          <RuleStep number={2} title="Condition">
            <ConditionFields {...part} step={step} />
            <RuleFiring draft={draft} events={events} outcome={outcome} step={step} />
          </RuleStep>
          <RuleStep number={3} title="Destination">
            <DestinationFields of={destination} topic={topic} />
            {destination.chosen.kind !== 'inbox' && <RedirectionNote />}
            <FiringNote of={firing} className="col-span-full -mt-0.5" />
            <MoreFields {...part} example={events.message} id={name} leftOut={task.leftOut} />
          </RuleStep>
        </div>
        {isScriptShown && <RuleScript draft={draft} name={name} />}
      </div>
      {dialogs}
    </div>
  );
}

/** Runs the rule on the last minutes' data. The outcome is null while the rule lacks something. */
function useTrial({ rule, script, isForm, writes }: RuleDraft, name: string) {
  const isMissing = isForm && missingIn(rule).length > 0;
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

/** A name for the task, such as `cpu_usage_idle_low`. It is used until the user types another one. */
function nameFor({ kind, measurement, field, limits }: Rule): string {
  const is = limits.warn.value === null ? limits.crit.is : limits.warn.is;
  const end = { threshold: is.startsWith('>') ? 'high' : 'low', relative: 'changed', deadman: 'silent' }[kind];
  const words = [measurement || 'new', ...(kind === 'deadman' ? [] : [field]), end];
  return words
    .filter((word) => word !== '')
    .join('_')
    .replaceAll(/[^\w.-]+/g, '_');
}

/** Shown while the form and a script that the user has edited disagree. */
function ScriptNotice({
  draft: { isForm, returnToForm, restore },
}: {
  readonly draft: RuleDraft;
}): ReactElement | null {
  if (isForm && restore === null) return null;
  return (
    <div role="status" className="flex min-h-10 shrink-0 items-center gap-3 bg-suspect-soft py-1.5 pr-4 pl-5">
      <Icon of={TriangleAlert} size={16} className="text-suspect" />
      {isForm
        ? 'The form has overwritten your script.'
        : 'The form can’t show this script. Editing the form will overwrite your script.'}
      <Button icon={isForm ? Undo2 : undefined} className="ml-auto" onClick={restore ?? returnToForm}>
        {isForm ? 'Restore my script' : 'Back to form'}
      </Button>
    </div>
  );
}

function RuleScript({ draft, name }: { readonly draft: RuleDraft; readonly name: string }): ReactElement {
  const { isSlim } = useFrame();
  return (
    <div className={classes('flex min-w-0 flex-col', isSlim ? 'flex-1' : 'w-1/2 border-l border-line-1')}>
      <p role="status" aria-label="The rule in words" className="border-b border-line-1 px-5 py-2 empty:hidden">
        {draft.isForm && <Sentence parts={ruleSentence(draft.rule)} />}
      </p>
      <section aria-label="TICKscript of the rule" className="flex min-h-0 flex-1 flex-col">
        <TickEditor
          label={`TICKscript of ${name}`}
          value={draft.script}
          onChange={draft.setScript}
          notes={draft.notes}
          className="flex-1 bg-sunken"
        />
      </section>
    </div>
  );
}
