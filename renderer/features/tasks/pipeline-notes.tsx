/** Notes about a running task: why it produces no output, and which nodes are too expensive. */
import { Info, TriangleAlert } from 'lucide-react';
import { useMemo, type ReactElement } from 'react';
import { useIsLab } from '../../shared/app/lab-context.tsx';
import type { ScriptNodes } from './editor/script-nodes.ts';
import { varsOf } from '../../shared/tickscript/script-vars.ts';
import { whySilent, type Silence } from './try/why-silent.ts';
import { useTryData } from '../../shared/try/try-data.ts';
import { useTryChoice } from '../../shared/try/try-choice.tsx';
import { useUnseenData } from './try/unseen-data.ts';
import { useTry } from '../../shared/try/use-try.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { filterHint, type Pipeline } from './pipeline-figures.ts';
import { costWarnings, heldPoints } from './task-costs.ts';
import type { TaskRow } from './task-rows.ts';
import type { LivePipeline } from './use-pipeline.ts';

interface PipelineNotesProps {
  readonly row: TaskRow;
  readonly live: LivePipeline;
  readonly script: ScriptNodes;
  readonly isEdited: boolean;
  readonly onNode: (node: string) => void;
}

export function PipelineNotes({ row, live, script, isEdited, onNode }: PipelineNotesProps): ReactElement {
  // If the panel below the editor is running the same script on the same data, it already explains why there is no
  // output.
  const isExplained = useTryChoice(({ kind }) => kind === 'recent') && !isEdited;
  const { pipeline, arriving, growth } = live;
  // The answer takes all of the recent data, which is too much to ask of a connection's InfluxDB.
  const isAskedWhy = useIsLab() && isSilent(pipeline) && !isExplained;
  // The hints combine node statistics with the script's text. The statistics come from the running script, so show no
  // hints once the text has been edited.
  const [hint] = (isEdited || isAskedWhy ? [] : pipeline.nodes).flatMap((node) => {
    const text = filterHint(node, script);
    return text === null ? [] : [{ node: node.name, title: node.title, text }];
  });
  return (
    <>
      {pipeline.nodes.flatMap((node) => {
        const held = heldPoints(script.get(node.name), arriving(node.name));
        return costWarnings({ node, growth: growth(node.name), held }).map((text) => (
          <Note key={text.slice(0, 20)} node={node.name} title={node.title} text={text} onNode={onNode} />
        ));
      })}
      {isAskedWhy && <WhySilent row={row} onNode={onNode} />}
      {hint !== undefined && <Note {...hint} isFine onNode={onNode} />}
    </>
  );
}

/**
 * Whether the task has produced no output yet. For a task with alert nodes, this means that none has fired. For any
 * other task, it means that no data has reached a leaf node.
 */
function isSilent({ nodes, edges }: Pipeline): boolean {
  const alerts = nodes.filter(({ stats }) => stats['alerts_triggered'] !== undefined);
  if (alerts.length > 0) return alerts.every(({ stats }) => stats['alerts_triggered'] === 0);
  return nodes
    .filter(({ name }) => !edges.some(({ from }) => from === name))
    .every(({ stats }) => (stats['collected'] ?? 0) === 0);
}

const secondsBack = 120;

/**
 * Explains why a task has no output by running its script on the latest data. That is the only way to see what reaches
 * each node.
 */
function WhySilent({ row, onNode }: Pick<PipelineNotesProps, 'row' | 'onNode'>): ReactElement | null {
  const { script, vars, dbrps } = row.model;
  const { data } = useTryData({ kind: 'recent', seconds: secondsBack });
  const { tried } = useTry(
    data === null ? null : { script, type: null, dbrps, vars: vars ?? {}, writes: data.writes, ending: 'open' },
  );
  const found = useMemo((): Silence | null => {
    if (data === null || tried?.outcome.kind !== 'shown') return null;
    const writes = data.writes.flatMap(({ place, points }) =>
      place === undefined || typeof points !== 'string' ? [] : [{ ...place, lines: points }],
    );
    return whySilent({ script, vars: varsOf(vars), dbrps, outcome: tried.outcome, writes });
  }, [data, tried, script, vars, dbrps]);
  const unseen = useUnseenData(row.model, data?.writes ?? null);
  return found && <Note {...found} {...(unseen !== null && { text: `can’t be tried. ${unseen}` })} onNode={onNode} />;
}

type NoteProps = Omit<Silence, 'isFine'> & Partial<Silence> & Pick<PipelineNotesProps, 'onNode'>;

function Note({ node, title, text, isFine = false, onNode }: NoteProps): ReactElement {
  return (
    <p
      role="note"
      className={classes(
        'mt-2 flex gap-2 rounded-md px-3 py-2 text-xs first:mt-0',
        isFine ? 'bg-hover text-ink-2' : 'bg-suspect-soft',
      )}
    >
      <Icon
        of={isFine ? Info : TriangleAlert}
        size={15}
        className={classes('mt-px shrink-0', isFine ? 'text-ink-3' : 'text-suspect')}
      />
      <span className="min-w-0 break-words">
        <button type="button" className="font-[550] hover:underline" onClick={() => onNode(node)}>
          {title}
        </button>{' '}
        {text}
      </span>
    </p>
  );
}
