import {
  Bell,
  Clock,
  Database,
  Filter,
  Globe,
  Group,
  Layers,
  Merge,
  Radio,
  ScrollText,
  Sigma,
  Skull,
  SquareFunction,
  Workflow,
  type LucideIcon,
} from 'lucide-react';
import type { KeyboardEvent, ReactElement } from 'react';
import { counted, figure } from '../../state/selectors/words.ts';
import { Icon } from '../../ui/icon.tsx';
import { Spoken } from '../../ui/spoken.tsx';
import { nodeHeight, type PipelineLayout, type Place } from './pipeline-layout.ts';
import { shortTime, summaryOf, type PipelineNode } from './pipeline-figures.ts';

interface PipelinePictureProps {
  readonly label: string;
  readonly nodes: readonly PipelineNode[];
  readonly layout: PipelineLayout;
  /** Points or batches per second between two nodes. Null until this is known. */
  readonly rate: (from: string, to: string) => number | null;
  /** The topic that an alert node publishes to. */
  readonly topicOf: (name: string) => string | undefined;
  readonly chosen: string | null;
  readonly onChoose: (name: string) => void;
  /** True if the task is not running and therefore has no statistics. */
  readonly isStill: boolean;
}

const icons: Readonly<Record<string, LucideIcon>> = {
  stream: Radio,
  batch: Radio,
  from: Filter,
  where: Filter,
  query: Database,
  queryFlux: Database,
  influxDBOut: Database,
  window: Layers,
  groupBy: Group,
  alert: Bell,
  httpOut: Globe,
  httpPost: Globe,
  eval: SquareFunction,
  log: ScrollText,
  join: Merge,
  union: Merge,
  stats: Clock,
  barrier: Clock,
  delete: Skull,
};
const functions = /^(count|distinct|mean|median|mode|spread|sum|first|last|min|max|stddev|percentile|top|bottom)$/;

/** Space below the bottom row of nodes, for the arrow from an alert node to its topic. */
const topicHeight = 26;

export function PipelinePicture(props: PipelinePictureProps): ReactElement {
  const { label, nodes, layout, rate, topicOf, chosen, onChoose, isStill } = props;
  const rates = layout.lines.map((line) => ({ line, perSecond: isStill ? null : rate(line.from, line.to) }));
  const most = Math.max(1, ...rates.map(({ perSecond }) => perSecond ?? 0));
  return (
    <div className="relative" style={{ width: layout.width, height: layout.height + topicHeight }}>
      <svg
        role="img"
        aria-label={label}
        width={layout.width}
        height={layout.height + topicHeight}
        className="absolute inset-0"
      >
        {rates.map(({ line, perSecond }) => (
          <path
            key={`${line.from} ${line.to}`}
            d={line.path}
            fill="none"
            stroke="var(--kl-link)"
            strokeWidth={2 + 5 * ((perSecond ?? 0) / most)}
            opacity=".8"
          />
        ))}
        {rates.map(
          ({ line, perSecond }) =>
            perSecond !== null && (
              <text
                key={`${line.from} ${line.to}`}
                x={line.label.x}
                y={line.label.y}
                textAnchor={line.path.includes('C') && line.label.x < layout.width / 2 ? 'end' : 'start'}
                className="halo num fill-ink-1 text-2xs font-[550]"
              >
                {rateText(perSecond)}
              </text>
            ),
        )}
        {nodes.map(({ name }) => {
          const [place, topic] = [layout.places.get(name), topicOf(name)];
          const isLast = layout.lines.every((line) => line.from !== name);
          if (place === undefined || topic === undefined || !isLast) return null;
          const [x, y] = [place.x + place.width / 2, place.y + nodeHeight];
          return (
            <g key={name} className="text-2xs">
              <path d={`M${x} ${y}v25m-5-6 5 6 5-6`} fill="none" stroke="var(--kl-ink-1)" strokeWidth="1.6" />
              <text x={x + 12} y={y + 20} className="halo fill-ink-2">
                topic {topic}
              </text>
            </g>
          );
        })}
      </svg>
      {nodes.map((node) => {
        const place = layout.places.get(node.name);
        return (
          place !== undefined && (
            <NodeBox
              key={node.name}
              node={node}
              place={place}
              isOnly={nodes.every((other) => other === node || other.title !== node.title)}
              isChosen={node.name === chosen}
              isStill={isStill}
              onChoose={() => onChoose(node.name)}
              onMove={(step) => onChoose(nodes[nodes.indexOf(node) + step]?.name ?? node.name)}
            />
          )
        );
      })}
    </div>
  );
}

function rateText(perSecond: number): string {
  return `${perSecond >= 100 ? figure(perSecond) : perSecond.toFixed(1)} /s`;
}

interface NodeBoxProps {
  readonly node: PipelineNode;
  readonly place: Place;
  /** True if no other node has this title. */
  readonly isOnly: boolean;
  readonly isChosen: boolean;
  readonly isStill: boolean;
  readonly onChoose: () => void;
  readonly onMove: (step: number) => void;
}

function NodeBox({ node, place, isOnly, isChosen, isStill, onChoose, onMove }: NodeBoxProps): ReactElement {
  const { title, name, stats } = node;
  const errors = stats['errors'] ?? 0;
  const move = (event: KeyboardEvent<HTMLButtonElement>): void => {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    onMove(step);
  };
  return (
    <button
      type="button"
      aria-description={isStill ? 'not running' : summaryOf(node)}
      aria-pressed={isChosen}
      onClick={onChoose}
      onKeyDown={move}
      style={{ left: place.x, top: place.y, width: place.width, height: nodeHeight }}
      className={`absolute grid grid-cols-[18px_1fr_auto] content-center gap-x-2.5 rounded-md bg-raised px-3 text-start ${
        isChosen
          ? 'shadow-[0_0_0_1.6px_var(--kl-focus)]'
          : errors > 0
            ? 'shadow-[0_0_0_1px_var(--kl-dead)]'
            : 'shadow-line'
      }`}
    >
      <Spoken layout="through" name={`${isOnly ? title : name} node`}>
        <Icon
          of={icons[title] ?? (functions.test(title) ? Sigma : Workflow)}
          size={17}
          className="row-span-2 self-center text-ink-2"
        />
        <span className="overflow-hidden font-semibold text-ellipsis">{title}</span>
        <span className="num text-2xs leading-5 text-ink-3">
          {isStill ? null : shortTime(stats['avg_exec_time_ns'] ?? 0)}
        </span>
        <span className="col-span-2 overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-2">
          {isStill ? (
            'not running'
          ) : errors > 0 ? (
            <span className="text-dead">{counted(errors, 'error')}</span>
          ) : (
            summaryOf(node)
          )}
        </span>
      </Spoken>
    </button>
  );
}
