/** Notes which values the conditions of a task's alerts have met, to show why an alert was never raised. */
import { valueAt } from '../../../../member/pipeline/engine/result-rows.ts';
import { tagsAt, type RowSelection } from '../../../../member/pipeline/engine/rows.ts';
import type { PipelineNode } from '../../../../member/pipeline/graph/node.ts';
import { AlertNode } from '../../../../member/pipeline/nodes/alert/alert.ts';
import { namesIn } from '../../../../member/pipeline/nodes/alert/definition/terms.ts';
import { StateNode } from '../../../../member/pipeline/nodes/state-tracking.ts';
import { WhereNode } from '../../../../member/pipeline/nodes/where.ts';
import type { RunWatch } from '../../../../member/pipeline/engine/machine.ts';
import type { LambdaNode } from '../../../../member/tick/syntax/node.ts';
import { formatExpression } from '../../../../member/tick/syntax/printer.ts';

export class ConditionValues implements RunWatch {
  readonly #gates = new Map<PipelineNode, Gate>();
  /** The gates by the name of the node that feeds them. */
  readonly #fed = new Map<string, Gate[]>();

  constructor(alerts: readonly AlertNode[]) {
    for (const node of new Set(alerts.flatMap(decidersOf))) {
      const gate = new Gate(conditionsOf(node));
      this.#gates.set(node, gate);
      for (const { name } of node.parents) this.#fed.set(name, [...(this.#fed.get(name) ?? []), gate]);
    }
  }

  readonly rows: RunWatch['rows'] = ({ name }, rows, selected, count) => {
    for (const gate of this.#fed.get(name) ?? []) gate.add({ rows, selected, count });
  };

  readonly batch: RunWatch['batch'] = ({ name }, batch) => {
    for (const gate of this.#fed.get(name) ?? []) for (const part of batch.parts()) gate.add(part);
  };

  /** A sentence for the alert's own conditions, and one for each that comes before them. */
  textOf(alert: AlertNode): string {
    const sentences = decidersOf(alert).map(
      (node) => `${node === alert ? 'It' : `Before it, ${node.name}`} ${this.#gates.get(node)?.text()}.`,
    );
    return sentences.join(' ');
  }
}

/** The alert, the `where` nodes before it, and the state nodes whose fields its levels read. */
function decidersOf(alert: AlertNode): readonly PipelineNode[] {
  const names = conditionsOf(alert).flatMap(namesIn);
  const way = new Set<PipelineNode>([alert]);
  for (const { parents } of way) for (const parent of parents) way.add(parent);
  return [...way].filter(
    (node) => node === alert || node instanceof WhereNode || (node instanceof StateNode && names.includes(node.as)),
  );
}

function conditionsOf(node: PipelineNode): readonly LambdaNode[] {
  if (node instanceof AlertNode) return [node.crit, node.warn, node.info].filter((one) => one !== undefined);
  return node instanceof WhereNode || node instanceof StateNode ? [node.condition] : [];
}

/** The conditions of one node, and the values of the fields and tags in them. */
class Gate {
  readonly #conditions: readonly LambdaNode[];
  readonly #values: ReadonlyMap<string, Values>;
  #points = 0;

  constructor(conditions: readonly LambdaNode[]) {
    this.#conditions = conditions;
    const names = conditions.flatMap(namesIn).filter((name) => name !== 'time');
    this.#values = new Map(names.map((name) => [name, new Values()]));
  }

  add({ rows, selected, count }: RowSelection): void {
    this.#points += count;
    for (const [name, values] of this.#values)
      for (const row of selected.subarray(0, count))
        values.add(valueAt(rows, row, name) ?? tagsAt(rows, row).get(name));
  }

  text(): string {
    if (this.#conditions.length === 0) return 'has no condition';
    const asked = this.#conditions.map((one) => formatExpression(one).replace(/(?<!\s)\s*\n\s*/g, ' ')).join(' or ');
    if (this.#points === 0) return `asks for ${asked}, but no point reached it`;
    const found = Array.from(this.#values, ([name, values]) => `"${name}" was ${values.text()}`);
    return [`asks for ${asked}`, ...found].join(', and ');
  }
}

const [mostTexts, longestText] = [5, 40];

/** The range of the numbers, and the first few other values. */
class Values {
  #least = Infinity;
  #most = -Infinity;
  readonly #others = new Set<string>();

  add(value: ReturnType<typeof valueAt>): void {
    if (typeof value === 'number' || typeof value === 'bigint') {
      if (value < this.#least) this.#least = Number(value);
      if (value > this.#most) this.#most = Number(value);
    } else if (this.#others.size <= mostTexts) {
      if (typeof value === 'boolean') this.#others.add(value ? 'TRUE' : 'FALSE');
      if (typeof value === 'string') this.#others.add(`'${value.slice(0, longestText)}'`);
    }
  }

  text(): string {
    const ends = new Set([this.#least, this.#most].map((one) => (Number.isInteger(one) ? one : +one.toPrecision(6))));
    const range = this.#least > this.#most ? [] : [[...ends].join(' to ')];
    const others = [...this.#others].map((text, at) => (at < mostTexts ? text : 'others'));
    return [...range, ...others].join(' or ') || 'always missing';
  }
}
