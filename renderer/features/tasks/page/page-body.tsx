/** A task's form or script, with the view of what it sees beside it. */
import { keyText } from '../../../shared/app/keys.ts';
import { useDeferredValue, useMemo, type ReactElement } from 'react';
import type { RuleView } from '../../../../member/base/rules/rule-view.ts';
import { versionOf } from '../../../shared/rule-view/use-view.ts';
import type { ChartThreshold } from '../../../shared/chart/threshold-line.tsx';
import { thresholdWords } from '../../../shared/rule-view/view-words.ts';
import { scriptOf } from '../../../shared/rules/rule-script.ts';
import { askFor } from '../../../shared/rules/rule-words.ts';
import { amountOf, missingIn, withAmount } from '../../../shared/rules/rule.ts';
import { hasHiddenScript } from '../../../shared/tasks/task-facts.ts';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { classes } from '../../../ui/class-names.ts';
import { textDiff } from '../../../ui/text-diff.tsx';
import { useStable } from '../../../ui/use-stable.ts';
import { ScriptNodes } from '../editor/script-nodes.ts';
import { TickEditor } from '../editor/tick-editor.tsx';
import { ScriptDestination } from '../form/destination-fields.tsx';
import { thresholdVar } from '../form/var-sections.ts';
import { RuleForm } from '../form/rule-form.tsx';
import { ShippedForm } from '../form/shipped-form.tsx';
import { TemplateForm } from '../form/template-form.tsx';
import type { RuleDestination } from '../form/use-destination.ts';
import { ScriptVarForm } from '../form/var-form.tsx';
import type { HealthRow } from '../health/health-rows.ts';
import type { MemberCounters } from '../use-pipeline.ts';
import { useLineMarks } from '../view/use-line-marks.ts';
import { useViewPane, type ViewPaneState, type ViewSubject } from '../view/use-view-pane.ts';
import { ViewPane } from '../view/view-pane.tsx';
import { InfluxOutNotice } from './influx-out-notice.tsx';
import type { PageTab } from './page-state.ts';
import type { TaskDraft } from './use-task-draft.ts';

interface PageBodyProps {
  readonly draft: TaskDraft;
  readonly task: HealthRow | undefined;
  readonly destination: RuleDestination;
  readonly counters: MemberCounters;
  readonly tab: PageTab;
  readonly onEditScript: () => void;
}

export function PageBody({ draft, task, destination, counters, tab, onEditScript }: PageBodyProps): ReactElement {
  const { content, rule } = draft;
  const { isTemplate = false } = content;
  const vars = useStable(content.vars ?? {});
  const deferredScript = useDeferredValue(content.script);
  const nodes = useMemo(() => new ScriptNodes(deferredScript, varsOf(vars)), [deferredScript, vars]);

  // `pane.seen.sight` is the result of replaying the draft on data.
  const pane = useViewPane({ ...viewSubject(draft), row: task, isRedirected: destination.changesHandler });

  return (
    <div className="@container flex min-h-0 flex-1">
      <div className="flex min-w-0 flex-1 @max-[760px]:flex-col @max-[760px]:overflow-y-auto">
        {tab === 'script' ? (
          <ScriptPane
            {...{ draft, pane, counters, nodes }}
            name={task?.facts.name ?? content.id}
            isHidden={task !== undefined && hasHiddenScript(task.model)}
            onEdit={onEditScript}
          />
        ) : (
          <div
            data-region="canvas"
            className={classes(
              '@container flex shrink-0 flex-col @min-[760px]:overflow-y-auto',
              rule === null ? '@min-[760px]:w-[328px]' : '@min-[760px]:w-[400px]',
            )}
          >
            {rule !== null && (
              <RuleForm
                task={draft}
                rule={rule}
                destination={destination}
                step={thresholdStep(pane.seen?.sight)}
                example={pane.seen?.sight.events.find(({ level }) => level !== 'OK')?.message ?? null}
              />
            )}
            {draft.formKind === 'shipped' && <ShippedForm draft={draft} />}
            {draft.formKind === 'template' && <TemplateForm draft={draft} />}
            {draft.formKind === 'vars' && <ScriptVarForm draft={draft} />}
            {rule === null && <ScriptDestination of={destination} task={content.id} />}
          </div>
        )}
        {!isTemplate && (
          <ViewPane
            {...{ pane, counters }}
            script={nodes}
            handledTopic={destination.handler?.topic}
            editorOf={(threshold) => thresholdEditor(draft, threshold)}
            className="border-line-1 @max-[760px]:h-[520px] @max-[760px]:shrink-0 @max-[760px]:border-t @min-[760px]:flex-[3] @min-[760px]:border-l"
          />
        )}
      </div>
    </div>
  );
}

/**
 * What the view replays, which is nothing for an empty script. Until a new rule has a threshold, it runs with a
 * stand-in, so that the chart can show the data.
 */
function viewSubject({ content, rule, variables }: TaskDraft): Pick<ViewSubject, 'draft' | 'unfinished'> {
  const version = versionOf(content);
  const nothing = { ...version, script: '' };
  if (content.isTemplate === true) return { draft: nothing };

  const missing = variables.find(({ isMissing, preset }) => isMissing && preset === null);
  if (missing !== undefined) return { draft: nothing, unfinished: `Give ${missing.name} a value.` };
  if (rule === null || missingIn(rule).length === 0) return { draft: version };

  const standIn = withAmount(rule, 'crit', 0);
  const lacksOnlyThreshold = missingIn(standIn).length === 0;
  return { draft: lacksOnlyThreshold ? { ...version, script: scriptOf(standIn) } : nothing, unfinished: askFor(rule) };
}

/** What one key press changes a threshold by. */
function thresholdStep(view: RuleView | undefined): number {
  const sampledGroups = (view?.groups ?? []).slice(0, 100);
  const highest = Math.max(0, ...sampledGroups.map(({ extreme }) => Math.abs(extreme ?? 0)));

  // The largest power of ten that is at most a twentieth of the highest value.
  return highest > 0 ? 10 ** Math.floor(Math.log10(highest / 20)) : 1;
}

/** Returns what writes a dragged threshold into the draft. Undefined if no field has that threshold. */
function thresholdEditor(draft: TaskDraft, threshold: ChartThreshold): ((value: number) => void) | undefined {
  const { rule, variables, content } = draft;

  if (threshold.level === 'OK') return rule === null ? undefined : (recovery) => draft.setRule({ ...rule, recovery });

  if (rule !== null) {
    const level = thresholdWords[threshold.level];
    const isInForm = level !== 'info' && amountOf(rule, level) !== null;
    return isInForm ? (value) => draft.setRule(withAmount(rule, level, value)) : undefined;
  }

  const row = thresholdVar(variables, content.script, { ...threshold, level: threshold.level });
  return row && ((value) => draft.setVariable(row.name, String(row.type === 'int' ? Math.round(value) : value)));
}

interface ScriptPaneProps {
  readonly draft: TaskDraft;
  readonly name: string;
  readonly pane: ViewPaneState;
  readonly counters: MemberCounters;
  readonly nodes: ScriptNodes;
  /** The login may not read the script, and has got a stand-in that doesn't compile. */
  readonly isHidden: boolean;
  readonly onEdit: () => void;
}

function ScriptPane({ draft, name, pane, counters, nodes, isHidden, onEdit }: ScriptPaneProps): ReactElement {
  const { script, isTemplate = false } = draft.content;
  const vars = useStable(draft.content.vars ?? {});
  const deferredScript = useDeferredValue(script);

  // A new task has no saved script, so none of its lines counts as edited.
  const isNew = draft.start !== null;
  const saved = isNew ? deferredScript : draft.text.base;
  const edited = useMemo(() => editedLines(saved, deferredScript), [saved, deferredScript]);
  const { notes, marked } = useLineMarks(pane, counters, nodes, edited);

  const edit = (next: string): void => {
    onEdit();
    draft.setScript?.(next);
  };

  return (
    <section
      aria-label={`Script of ${name}`}
      data-region="canvas"
      className="flex min-w-0 flex-[2] flex-col @max-[760px]:min-h-[260px] @min-[1300px]:flex-[3]"
    >
      {draft.setScript !== null && <InfluxOutNotice script={script} vars={vars} onChange={edit} />}
      <TickEditor
        {...{ vars, isTemplate, notes, marked }}
        label={`TICKscript of ${name}`}
        value={script}
        onChange={edit}
        isReadOnly={isHidden || draft.setScript === null}
        isPlainText={isHidden}
        placeholder={
          draft.saved?.script === ''
            ? 'Your login may not read scripts.'
            : `Start with “stream” or “batch”. Press ${keyText('Ctrl Space')} for suggestions.`
        }
        className="flex-1 bg-sunken"
      />
    </section>
  );
}

function editedLines(saved: string, script: string): readonly number[] {
  if (saved === script) return [];

  const lines = textDiff(saved, script, 0).parts.flatMap((part) => part.lines);
  return lines.filter(({ kind }) => kind === 'added').map(({ number }) => number);
}
