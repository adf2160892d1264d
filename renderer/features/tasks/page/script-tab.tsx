/** A task's script, with Try or its pipeline beside it. */
import { PanelRightClose, PanelRightOpen } from 'lucide-react';
import { useDeferredValue, useMemo, useState, type KeyboardEvent, type ReactElement } from 'react';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { setInspector, useInspectorOpen } from '../../../shared/app/use-inspector.ts';
import { InfluxOutNotice } from './influx-out-notice.tsx';
import { varsOf } from '../../../shared/tickscript/script-vars.ts';
import { Button } from '../../../ui/button.tsx';
import { textDiff } from '../../../ui/text-diff.tsx';
import { useStable } from '../../../ui/use-stable.ts';
import { ScriptNodes } from '../editor/script-nodes.ts';
import { TickEditor } from '../editor/tick-editor.tsx';
import type { HealthRow } from '../health/use-health.ts';
import { lineFigures } from '../line-figures.ts';
import { TaskPipeline } from '../pipeline-pane.tsx';
import { TrySide, TrySourceMenu } from '../try/try-side.tsx';
import { usePipeline } from '../use-pipeline.ts';
import type { TaskDraft } from './use-task-draft.ts';

const sides = ['Try', 'Pipeline'] as const;
type Side = (typeof sides)[number];

/** The running task, and what the user has chosen to see of it. */
export function useTaskPipeline(task: HealthRow | undefined) {
  const [side, setSide] = useState<Side>('Try');
  // Null is the sum of all members.
  const [chosen, setMember] = useState<string | null>('');
  const answering = useAnswering();

  const holders = task?.holders ?? [];
  const usual = holders.find((name) => answering.includes(name)) ?? holders[0] ?? null;
  const member = chosen === null || holders.includes(chosen) ? chosen : usual;
  const live = usePipeline(task?.id ?? '', member === null ? holders : [member], side === 'Pipeline' ? 1_000 : 2_000);

  // An original names a task's template only in its details. It is undefined until they have been read.
  const [detail] = [...(live?.details.values() ?? [])].flatMap(({ value }) => value ?? []);
  const templateId = task === undefined ? '' : (task.model['template-id'] ?? (detail && (detail['template-id'] ?? '')));

  return { live, templateId, member, setMember, side: task === undefined ? 'Try' : side, setSide };
}

interface ScriptTabProps {
  readonly draft: TaskDraft;
  readonly task: HealthRow | undefined;
  readonly pipeline: ReturnType<typeof useTaskPipeline>;
  readonly onEdit: () => void;
}

export function ScriptTab({ draft, task, pipeline, onEdit }: ScriptTabProps): ReactElement {
  const { id, script, isTemplate = false } = draft.content;
  const { live, side } = pipeline;
  const name = task?.facts.name ?? id;
  const vars = useStable(draft.content.vars ?? {});
  const dbrps = useStable(draft.content.dbrps);
  const { isNarrow } = useFrame();
  const isSideOpen = useInspectorOpen() && !isTemplate;

  const [node, setNode] = useState<string | null>(null);
  const settled = useDeferredValue(script);
  const nodes = useMemo(() => new ScriptNodes(settled, varsOf(vars)), [settled, vars]);
  const notes = useMemo(
    () => (live?.isRunning === true ? lineFigures(live.pipeline, nodes, settled) : new Map()),
    [live, nodes, settled],
  );
  const saved = draft.start === null ? draft.text.base : settled;
  const marked = useMemo(
    () => (node === null ? editedLines(saved, settled) : nodes.linesOf(node)),
    [node, nodes, saved, settled],
  );

  const edit = (next: string): void => {
    onEdit();
    draft.setScript?.(next);
  };
  const tried = { script, dbrps, vars, node, task: id, type: task?.model.type ?? null };

  return (
    <div className="flex min-h-0 flex-1">
      <section aria-label={`Script of ${name}`} data-region="canvas" className="flex min-w-0 flex-1 flex-col">
        {draft.setScript !== null && <InfluxOutNotice script={script} vars={vars} onChange={edit} />}
        <TickEditor
          {...{ vars, isTemplate, notes, marked }}
          label={`TICKscript of ${name}`}
          value={script}
          onChange={edit}
          isReadOnly={draft.setScript === null}
          placeholder={
            draft.saved?.script === ''
              ? 'Your login may not read scripts.'
              : 'Start with “stream” or “batch”. Press Ctrl Space for suggestions.'
          }
          className="flex-1 bg-sunken"
        />
      </section>
      {isSideOpen && (
        <aside
          aria-label={side}
          data-region="inspector"
          className="flex w-[clamp(300px,38%,560px)] shrink-0 flex-col border-l border-line-1"
        >
          <div className="flex h-[38px] shrink-0 items-center gap-1 border-b border-line-1 pr-2.5 pl-4">
            <SideTabs offered={task === undefined ? ['Try'] : sides} side={side} onChange={pipeline.setSide} />
            {side === 'Try' && <TrySourceMenu {...tried} />}
            <Button
              look="ghost"
              bare
              icon={PanelRightClose}
              aria-label="Close inspector"
              onClick={() => setInspector(false, isNarrow)}
            />
          </div>
          {side === 'Try' || task === undefined ? (
            <TrySide {...tried} />
          ) : (
            <TaskPipeline
              row={task}
              live={live}
              script={nodes}
              isEdited={draft.isEdited}
              member={pipeline.member}
              onMember={pipeline.setMember}
              node={node}
              onNode={setNode}
            />
          )}
        </aside>
      )}
      {!isSideOpen && !isTemplate && (
        <div className="border-l border-line-1 p-1">
          <Button
            look="ghost"
            bare
            icon={PanelRightOpen}
            aria-label="Open inspector"
            title="Show Try and the pipeline"
            onClick={() => setInspector(true, isNarrow)}
          />
        </div>
      )}
    </div>
  );
}

function editedLines(saved: string, script: string): readonly number[] {
  if (saved === script) return [];

  const lines = textDiff(saved, script, 0).parts.flatMap((part) => part.lines);
  return lines.filter(({ kind }) => kind === 'added').map(({ number }) => number);
}

function SideTabs({
  offered,
  side,
  onChange,
}: {
  readonly offered: readonly Side[];
  readonly side: Side;
  readonly onChange: (side: Side) => void;
}): ReactElement {
  const toOther = ({ key, currentTarget }: KeyboardEvent): void => {
    if (key !== 'ArrowLeft' && key !== 'ArrowRight') return;

    const other = currentTarget.querySelector<HTMLElement>('[aria-selected=false]');
    other?.focus();
    other?.click();
  };

  return (
    <div role="tablist" aria-label="Beside the script" onKeyDown={toOther} className="mr-auto flex h-full gap-4">
      {offered.map((name) => (
        <button
          key={name}
          type="button"
          role="tab"
          aria-selected={name === side}
          tabIndex={name === side ? 0 : -1}
          onClick={() => onChange(name)}
          className="min-w-6 font-medium text-ink-2 hover:text-ink-1 aria-selected:text-ink-1 aria-selected:shadow-[inset_0_-2px_0_var(--kl-ink-1)]"
        >
          {name}
        </button>
      ))}
    </div>
  );
}
