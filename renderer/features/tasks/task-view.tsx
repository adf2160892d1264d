import { PanelRightOpen } from 'lucide-react';
import { useDeferredValue, useMemo, useState, type ReactElement, type ReactNode } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { FireButton, FiringNote, useFiring } from '../../shared/rules/make-it-fire.tsx';
import { InfluxOutNotice } from '../../shared/tasks/influx-out-notice.tsx';
import { followedDbrps } from '../../shared/tasks/script-sources.ts';
import { hasOwnDbrps } from '../../shared/tasks/task-changes.ts';
import { varsOf } from '../../shared/tickscript/script-vars.ts';
import { ScriptNodes } from '../../shared/tickscript/script-nodes.ts';
import { TryPanel } from '../../shared/try/try-panel.tsx';
import { setInspector, useInspectorOpen } from '../../shared/app/use-inspector.ts';
import { useDraft } from '../../shared/app/drafts.ts';
import { lineFigures } from './line-figures.ts';
import { PipelinePane } from './pipeline-pane.tsx';
import { RuleIncident } from './rule-incident.tsx';
import { ScriptEditor } from './script-editor.tsx';
import { TaskDatabases } from './task-databases.tsx';
import { TaskMenu } from './task-menu.tsx';
import type { TaskRow } from './task-rows.ts';
import { usePipeline } from './use-pipeline.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { useStable } from '../../ui/use-stable.ts';

/** One task: its script, and its pipeline with live statistics. */
export function TaskView({ row, notice }: { readonly row: TaskRow; readonly notice?: ReactNode }): ReactElement {
  const { id, model, holders } = row;
  const { isNarrow, isLow } = useFrame();
  const firing = useFiring(id);
  const isPipelineOpen = useInspectorOpen();
  // A low window has no room for a chart below the script, but has some beside it.
  const isBeside = isLow && !isNarrow && !isPipelineOpen;
  const { text: script, ...draft } = useDraft(id, model.script, true);
  const [vars, had] = [useStable(model.vars ?? {}), useStable(model.dbrps)];
  const dbrps = useStable(
    useMemo(() => (hasOwnDbrps(script) ? [] : followedDbrps({ script, vars }, had)), [script, vars, had]),
  );
  const [shownMember, setShownMember] = useState<string | null>(null);
  const member = holders.find((name) => name === shownMember) ?? (shownMember === '' ? null : holders[0]);
  const read = useMemo(() => (member === null || member === undefined ? holders : [member]), [member, holders]);
  const live = usePipeline(id, read);
  // The template ID is only available in the task details.
  const templateId =
    [...(live?.details.values() ?? [])].find(({ value }) => value !== null)?.value?.['template-id'] ?? '';
  const [node, setNode] = useState<string | null>(null);
  const quiet = useDeferredValue(script);
  const nodes = useMemo(() => new ScriptNodes(quiet, varsOf(vars)), [quiet, vars]);
  const notes = useMemo(
    () => (live === null || !live.isRunning ? undefined : lineFigures(live.pipeline, nodes, quiet)),
    [nodes, live, quiet],
  );
  const marked = useMemo(() => (node === null ? undefined : nodes.linesOf(node)), [nodes, node]);
  return (
    <div className="relative flex min-h-0 min-w-0 flex-1 overflow-hidden">
      <ScriptEditor
        content={{ id, script, templateId, vars: model.vars, dbrps }}
        status={model.status}
        saved={model.script}
        holders={holders}
        {...draft}
        vars={model.vars}
        isReadOnly={templateId !== ''}
        chips={
          <>
            <TaskDatabases row={row} templateId={templateId} shown={dbrps.length > 0 ? dbrps : had} />
            {templateId !== '' && <Chip>from {templateId}</Chip>}
          </>
        }
        menu={
          <>
            <FireButton
              of={firing}
              whyOff={script === model.script ? null : 'Save the script first.'}
              textClass="@max-[700px]:hidden"
            />
            <TaskMenu row={row} templateId={templateId} />
          </>
        }
        notice={
          <>
            {notice}
            {templateId === '' && <InfluxOutNotice script={script} vars={vars} onChange={draft.edit} />}
            <RuleIncident id={id} script={model.script} />
            <FiringNote of={firing} className="shrink-0 border-b border-line-1 px-5 py-1.5" />
          </>
        }
        isBeside={isBeside}
        last={
          !isPipelineOpen && (
            <Button
              bare
              icon={PanelRightOpen}
              aria-label="Open inspector"
              title="Show the pipeline"
              onClick={() => setInspector(true, isNarrow)}
            />
          )
        }
        {...(notes === undefined ? {} : { notes })}
        {...(marked === undefined ? {} : { marked })}
      >
        <TryPanel
          script={script}
          type={model.type}
          task={id}
          dbrps={dbrps}
          vars={vars}
          node={node}
          isBeside={isBeside}
        />
      </ScriptEditor>
      {isPipelineOpen && (
        <PipelinePane
          row={row}
          live={live}
          script={nodes}
          isEdited={script !== model.script}
          member={member ?? null}
          onMember={(name) => setShownMember(name ?? '')}
          node={node}
          onNode={setNode}
        />
      )}
      {isNarrow && isPipelineOpen && (
        <button
          type="button"
          aria-hidden="true"
          tabIndex={-1}
          className="absolute inset-0 z-10"
          onClick={() => setInspector(false, isNarrow)}
        />
      )}
    </div>
  );
}
