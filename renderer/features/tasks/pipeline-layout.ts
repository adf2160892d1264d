/** Lays out a pipeline's nodes from top to bottom. Nothing is scaled, so text keeps its size. */
import { Graph, layout } from '@dagrejs/dagre';

interface Shape {
  readonly nodes: readonly { readonly name: string }[];
  readonly edges: readonly { readonly from: string; readonly to: string }[];
}

export interface Place {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

export interface Line {
  readonly from: string;
  readonly to: string;
  readonly path: string;
  /** The position of the label that shows the edge's throughput. */
  readonly label: { readonly x: number; readonly y: number };
}

export interface PipelineLayout {
  readonly width: number;
  readonly height: number;
  readonly places: ReadonlyMap<string, Place>;
  readonly lines: readonly Line[];
}

export const nodeHeight = 56;
const gap = { rank: 30, node: 12, margin: 14 } as const;

/** The `room` parameter is the pane's width. A wide pipeline may exceed it. */
export function layoutOf({ nodes, edges }: Shape, room: number): PipelineLayout {
  const isBranched = edges.some((edge) => edges.some((other) => other !== edge && other.from === edge.from));
  const widest = room - 2 * gap.margin;
  const width = isBranched ? Math.max(150, Math.min(176, (widest - gap.node) / 2)) : Math.min(220, widest);
  const graph = new Graph();
  graph.setGraph({ rankdir: 'TB', ranksep: gap.rank, nodesep: gap.node, marginx: gap.margin, marginy: gap.margin });
  graph.setDefaultEdgeLabel(() => ({}));
  for (const { name } of nodes) graph.setNode(name, { width, height: nodeHeight });
  for (const { from, to } of edges) graph.setEdge(from, to);
  layout(graph);
  const size = graph.graph();
  const graphWidth = size.width ?? 0;
  const shift = Math.max(0, (room - graphWidth) / 2);
  const levels = nodes.map(({ name }) => graph.node(name).y);
  const places = new Map(
    nodes.map(({ name }) => {
      const { x = 0, y = 0 } = graph.node(name);
      const isAlone = levels.filter((level) => level === y).length === 1;
      const own = isAlone ? Math.min(220, widest) : width;
      const left = Math.min(Math.max(x + shift - own / 2, gap.margin), Math.max(room, graphWidth) - gap.margin - own);
      return [name, { x: left, y: y - nodeHeight / 2, width: own }] as const;
    }),
  );
  return {
    width: Math.max(room, graphWidth),
    height: size.height ?? 0,
    places,
    lines: edges.flatMap(({ from, to }) => {
      const [a, b] = [places.get(from), places.get(to)];
      return a === undefined || b === undefined ? [] : [lineOf(from, to, a, b)];
    }),
  };
}

function lineOf(from: string, to: string, a: Place, b: Place): Line {
  const [x1, y1, x2, y2] = [a.x + a.width / 2, a.y + nodeHeight, b.x + b.width / 2, b.y];
  const middle = (y1 + y2) / 2;
  return {
    from,
    to,
    path: x1 === x2 ? `M${x1} ${y1}V${y2}` : `M${x1} ${y1}C${x1} ${middle} ${x2} ${middle} ${x2} ${y2}`,
    label: { x: x2 + (x2 < x1 ? -12 : 12), y: middle + 4 },
  };
}
