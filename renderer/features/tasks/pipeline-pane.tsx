import { Clock, PanelRightClose } from 'lucide-react';
import { useMemo, useRef, type ReactElement, type ReactNode } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { setInspector } from '../../shared/app/use-inspector.ts';
import { age, counted, dayAndTime, figure, numberOf } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { wallNow } from '../../ui/clock.ts';
import { SeverityGlyph, StatusGlyph, type SeverityShape } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { LoadingPanel } from '../../ui/panels.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { useNow } from '../../ui/use-now.ts';
import { useSize } from '../../ui/use-size.ts';
import type { ScriptNodes } from './editor/script-nodes.ts';
import type { HealthRow } from './health/use-health.ts';
import { shortTime, type PipelineNode } from './pipeline-figures.ts';
import { layoutOf } from './pipeline-layout.ts';
import { PipelineNotes } from './pipeline-notes.tsx';
import { PipelinePicture } from './pipeline-picture.tsx';
import { heldPoints } from './task-costs.ts';
import type { TaskRow } from './task-rows.ts';
import type { LivePipeline } from './use-pipeline.ts';

interface PipelinePaneProps {
  readonly row: TaskRow;
  readonly live: LivePipeline | null;
  readonly script: ScriptNodes;
  /** Whether the script in the editor differs from the running script. */
  readonly isEdited: boolean;
  /** The member whose statistics are shown. Null shows totals across all members. */
  readonly member: string | null;
  readonly onMember: (member: string | null) => void;
  readonly node: string | null;
  readonly onNode: (node: string | null) => void;
}

/** The pipeline beside a project's file. */
export function PipelinePane({ head, ...props }: PipelinePaneProps & { readonly head: ReactNode }): ReactElement {
  const { isNarrow } = useFrame();
  return (
    <aside
      aria-label="Pipeline"
      data-region="inspector"
      className={classes(
        'flex min-h-0 flex-col border-l border-line-1 bg-canvas',
        isNarrow
          ? 'appear absolute inset-y-0 right-0 z-20 w-[388px] max-w-full shadow-menu'
          : 'w-[min(388px,42%)] shrink-0',
      )}
    >
      <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 px-3.5">
        {head}
        <span className="ml-auto flex items-center gap-1.5">
          <MemberChoice {...props} />
          <Button
            look="ghost"
            bare
            icon={PanelRightClose}
            aria-label="Close inspector"
            onClick={() => setInspector(false, isNarrow)}
          />
        </span>
      </div>
      <PipelineBody {...props} />
    </aside>
  );
}

/** The pipeline on a task's page. */
export function TaskPipeline(props: PipelinePaneProps & { readonly row: HealthRow }): ReactElement {
  const { source, model, errors } = props.row;
  const facts = [
    source,
    ...model.dbrps.map(({ db, rp }) => `${db}.${rp}`),
    model.modified !== undefined && `saved ${dayAndTime(Date.parse(model.modified), wallNow())}`,
    errors !== null && counted(errors, 'error'),
  ];

  return (
    <>
      <div className="flex shrink-0 flex-wrap items-center justify-between gap-1.5 border-b border-line-1 px-4 py-2">
        <State row={props.row} live={props.live} />
        <MemberChoice {...props} />
        <p className="basis-full text-xs wrap-anywhere text-ink-2">{facts.filter(Boolean).join(' · ')}</p>
      </div>
      <PipelineBody {...props} />
    </>
  );
}

function MemberChoice({ row, member, onMember }: PipelinePaneProps): ReactElement | null {
  if (row.holders.length < 2) return null;
  return (
    <Segmented
      label="Statistics from"
      isTight
      value={member ?? ''}
      onChange={(name) => onMember(name === '' ? null : name)}
      segments={[
        ...row.holders.map((name) => ({ value: name, name, label: numberOf(name) })),
        { value: '', label: 'Sum' },
      ]}
    />
  );
}

function PipelineBody({ row, live, script, isEdited, member, node, onNode }: PipelinePaneProps): ReactElement {
  const chosen = live?.pipeline.nodes.find(({ name }) => name === node);
  return (
    <>
      {' '}
      {live === null ? (
        <LoadingPanel what="Reading the pipeline" />
      ) : (
        <Picture key={member} id={row.id} live={live} script={script} node={node} onNode={onNode} />
      )}
      {live?.isRunning === true && (
        <div className="max-h-1/2 shrink-0 overflow-y-auto border-t border-line-1 px-3.5 pt-3 pb-3.5 empty:hidden">
          {chosen !== undefined && (
            <NodeFigures
              node={chosen}
              held={heldPoints(script.get(chosen.name), live.arriving(chosen.name))}
              lastError={lastErrorOf(live, chosen.name)}
            />
          )}
          <PipelineNotes row={row} live={live} script={script} isEdited={isEdited} onNode={onNode} />
        </div>
      )}
    </>
  );
}

/** Statistics older than this are labelled with their age. */
const staleMs = 5_000;

function State({ row, live }: Pick<PipelinePaneProps, 'row' | 'live'>): ReactElement {
  const now = useNow(1_000);
  const error = live === null ? '' : ([...live.details.values()].find(({ value }) => value?.error)?.value?.error ?? '');
  const ageMs = now - (live?.readAt ?? now);
  if (ageMs > staleMs)
    return (
      <Chip tone="suspect">
        <Icon of={Clock} size={11} /> {age(ageMs)} old
      </Chip>
    );
  if (error !== '')
    return (
      <span title={error}>
        <Chip tone="dead">stopped by an error</Chip>
      </span>
    );
  if (row.model.status === 'disabled') return <Chip>disabled</Chip>;
  return live?.isRunning === false ? (
    <Chip>not running</Chip>
  ) : (
    <Chip tone="alive">
      <StatusGlyph of="alive" size={8} /> running
    </Chip>
  );
}

function Picture({
  id,
  live,
  script,
  node,
  onNode,
}: Pick<PipelinePaneProps, 'script' | 'node' | 'onNode'> & {
  readonly id: string;
  readonly live: LivePipeline;
}): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const { pipeline } = live;
  // Cache the layout by the pipeline's shape alone, because the statistics change every second.
  const shape = JSON.stringify({
    nodes: pipeline.nodes.map(({ name }) => ({ name })),
    edges: pipeline.edges.map(({ from, to }) => ({ from, to })),
  });
  const width = size?.width ?? null;
  const layout = useMemo(() => (width === null ? null : layoutOf(JSON.parse(shape), width)), [shape, width]);
  return (
    <div
      ref={box}
      className="min-h-0 flex-1 overflow-auto bg-[radial-gradient(var(--kl-line-1)_1px,transparent_1px)] [background-size:16px_16px]"
    >
      {layout !== null && (
        <PipelinePicture
          label={`Pipeline of ${id}`}
          nodes={pipeline.nodes}
          layout={layout}
          rate={live.rate}
          topicOf={(name) => script.texts(name, 'topic')[0]}
          chosen={node}
          onChoose={(name) => onNode(name === node ? null : name)}
          isStill={!live.isRunning}
        />
      )}
    </div>
  );
}

const levelCounts: readonly (readonly [SeverityShape, string])[] = [
  ['OK', 'oks_triggered'],
  ['INFO', 'infos_triggered'],
  ['WARNING', 'warns_triggered'],
  ['CRITICAL', 'crits_triggered'],
];

/** All the statistics for one node. */
function lastErrorOf({ details }: LivePipeline, node: string): string | undefined {
  return [...details.values()].map(({ value }) => value?.['last-errors']?.[node]?.error).find(Boolean);
}

function NodeFigures({
  node: { title, stats },
  held,
  lastError,
}: {
  readonly lastError: string | undefined;
  readonly node: PipelineNode;
  /** For a `window` node: how many points it keeps in memory. */
  readonly held: number | null;
}): ReactElement {
  const { errors = 0, avg_exec_time_ns: ns = 0, working_cardinality: series = 0, collected, emitted } = stats;
  return (
    <section aria-label={`Statistics for ${title}`} className="mb-2.5 last:mb-0">
      <div className="mb-2 flex items-baseline gap-2">
        <h3 className="font-[550]">{title}</h3>
        <span className="num ml-auto text-xs text-ink-3">
          up to {shortTime(ns)} per point, {counted(errors, 'error')}
        </span>
      </div>
      {errors > 0 && lastError !== undefined && (
        <p className="mb-2 text-xs break-words text-dead">Last error: {lastError}</p>
      )}
      {stats['alerts_triggered'] === undefined ? (
        <dl className="grid grid-cols-4 gap-2 text-xs">
          {(
            [
              ['in', collected],
              ['out', emitted],
              ['series', series],
              ...(held === null ? [] : [['points kept', held] as const]),
            ] as const
          ).map(([word, count]) => (
            <div key={word}>
              <dt className="text-ink-3">{word}</dt>
              <dd className="num font-[550]">{count === undefined ? '–' : figure(count)}</dd>
            </div>
          ))}
        </dl>
      ) : (
        <div className="grid grid-cols-4 gap-2 text-xs">
          {levelCounts.map(([level, key]) => (
            <span key={level} className="flex items-center gap-1.5">
              <SeverityGlyph of={level} size={13} />
              <span className="sr-only">{level}</span>
              <span className="num font-[550]">{figure(stats[key] ?? 0)}</span>
            </span>
          ))}
        </div>
      )}
    </section>
  );
}
