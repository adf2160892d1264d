import { Bell, SquarePen, TriangleAlert, Undo2 } from 'lucide-react';
import { useMemo, useRef, type ReactElement, type RefObject } from 'react';
import type { EditorView } from '@codemirror/view';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { hasMod, keyText } from '../../shared/app/keys.ts';
import { useHost } from '../../shared/app/lab-context.tsx';
import type { NewTask } from '../../shared/rules/new-task.ts';
import { missingIn, withAmount, type Rule } from '../../shared/rules/rule.ts';
import { SendToInbox } from '../../shared/tasks/send-to-inbox.tsx';
import { Sentence } from '../../shared/text/sentence.tsx';
import { recentLimits } from '../../shared/try/try-data.ts';
import { useTry } from '../../shared/try/use-try.ts';
import { TickEditor } from '../../shared/tickscript/tick-editor.tsx';
import { listed } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { noEvents, ruleEvents, stepFor } from './rule-events.ts';
import { RuleFiring } from './rule-firing.tsx';
import { RuleForm } from './rule-form.tsx';
import { ruleSentence } from '../../shared/rules/rule-words.ts';
import { TaskHead, TaskName, useNameProblem } from './task-head.tsx';
import { useRuleDraft, type RuleDraft } from './use-rule-draft.ts';
import { scriptOf } from '../../shared/rules/rule-script.ts';

/** The preview limits are high, because the chart needs every value that the rule compares. */
const limits = {
  ...recentLimits,
  work: 5_000_000,
  timeMs: 4_000,
  pointsPerNode: 10_000,
  alerts: 1_000,
};

export function RuleTask({ task }: { readonly task: NewTask }): ReactElement {
  const { isNarrow } = useFrame();
  const draft = useRuleDraft(task);
  const { rule, script, isForm, writes } = draft;
  const name = task.name === '' ? nameFor(rule) : task.name;
  const problem = useNameProblem(task, name);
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
  const step = stepFor(events);
  const editor = useRef<EditorView>(null);
  return (
    <div
      className="flex min-h-0 flex-1 flex-col"
      onKeyDown={(event) => {
        if (!hasMod(event) || event.shiftKey || event.key.toLowerCase() !== 'e') return;
        event.preventDefault();
        editor.current?.focus();
      }}
    >
      <TaskHead
        task={task}
        content={{ id: name, script, templateId: '', dbrps: [{ db, rp }], vars: {} }}
        isOff={isMissing || problem !== null}
        whyOff={
          lacksOnlyAmount
            ? 'Enter a warning or critical threshold first.'
            : isMissing
              ? `Enter ${listed(missingIn(rule))} first.`
              : undefined
        }
      />
      <RuleStory draft={draft} />
      <div data-region="canvas" className={classes('flex min-h-0 flex-1', isNarrow && 'flex-col overflow-y-auto')}>
        <div
          className={classes(
            'shrink-0 border-line-1',
            isNarrow ? 'border-b' : 'flex w-[404px] flex-col overflow-y-auto border-r',
          )}
        >
          <RuleForm rule={rule} onChange={draft.setRule} known={draft.known} step={step} example={events.message} />
        </div>
        <div className="flex min-w-0 flex-1 flex-col">
          <RuleScript draft={draft} name={name} problem={problem} isFixed={task.changes !== null} editor={editor} />
          <RuleFiring draft={draft} events={events} outcome={outcome} step={step} />
        </div>
      </div>
    </div>
  );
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

/**
 * Describes the rule in a sentence, or says that the form can't show the script. Both messages have the same height, so
 * the layout doesn't shift while the user types.
 */
function RuleStory({ draft }: { readonly draft: RuleDraft }): ReactElement {
  const { rule, isForm, returnToForm, restore } = draft;
  const isHandled = useHost(({ topics }) => topics.some(({ topic, handlers }) => topic === rule.topic && handlers > 0));
  return (
    <div className="flex min-h-11 shrink-0 items-center gap-3 border-b border-line-1 py-1.5 pr-3.5 pl-5">
      <Icon of={isForm ? Bell : TriangleAlert} size={16} className={isForm ? 'text-ink-2' : 'text-suspect'} />
      <span role="status" aria-label="The rule in words" className="min-w-0 text-md tracking-[-.006em]">
        {isForm ? (
          <Sentence parts={ruleSentence(rule)} />
        ) : (
          'The form can’t show this script. Editing the form will overwrite your script.'
        )}
      </span>
      {!isForm && (
        <Button className="ml-auto" onClick={returnToForm}>
          Back to form
        </Button>
      )}
      {restore !== null && (
        <Button look="ghost" icon={Undo2} className="ml-auto" onClick={restore}>
          Restore my script
        </Button>
      )}
      {/* The handler must come before the task, or it misses an alert that fires at once. */}
      {isForm && rule.topic !== '' && !isHandled && (
        <span className="ml-auto flex shrink-0 items-center gap-2 text-xs text-suspect">
          No handler yet <SendToInbox topic={rule.topic} />
        </span>
      )}
    </div>
  );
}

interface RuleScriptProps {
  readonly draft: RuleDraft;
  readonly name: string;
  readonly problem: string | null;
  /** True for an existing task, whose name can't be changed here. */
  readonly isFixed: boolean;
  readonly editor: RefObject<EditorView | null>;
}

function RuleScript({ draft, name, problem, isFixed, editor }: RuleScriptProps): ReactElement {
  const { isNarrow } = useFrame();
  return (
    <>
      <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-3.5 pl-5">
        <TaskName name={name} problem={problem} isFixed={isFixed} />
        {problem === null && !isNarrow && (
          <span className="overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3">
            {draft.isForm ? 'plain TICKscript, generated from the form' : 'TICKscript, edited by hand'}
          </span>
        )}
        <Button
          look="ghost"
          icon={SquarePen}
          className="ml-auto"
          title={keyText('Ctrl E')}
          onClick={() => editor.current?.focus()}
        >
          Edit as script
        </Button>
      </div>
      <section aria-label="TICKscript of the rule" className="flex min-h-[180px] flex-1 flex-col">
        <TickEditor
          ref={editor}
          label={`TICKscript of ${name}`}
          value={draft.script}
          onChange={draft.setScript}
          notes={draft.notes}
          className="flex-1 bg-sunken"
        />
      </section>
    </>
  );
}
