import { setOwn } from '../../base/values/own-members.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { spend } from '../../base/cores/work.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';
import type { Batch } from '../engine/batch.ts';
import type { Group } from '../engine/groups.ts';
import type { Machine, MachineContext } from '../engine/machine.ts';
import { Predicate } from '../engine/predicate.ts';
import { PrefixedFields, PrefixedNames } from '../engine/prefixed-fields.ts';
import type { KeptPoint } from '../engine/kept-points.ts';
import { MomentMachine } from '../engine/moment-machine.ts';
import type { Moment } from '../engine/moment-machine.ts';
import { tagsAt } from '../engine/rows.ts';
import { addingAll, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { momentLookback, PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';
import { durationField, intField, listOf, textField } from '../graph/own-field.ts';

const combineDefinition: ObjectDefinition<CombineNode> = nodeDefinition({
  goType: '*pipeline.CombineNode',
  help: {
    as: ['Names for the combined points. They become prefixes of their fields.', ".as('login', 'request')"],
    delimiter: ['The separator between the prefix and the field name. Defaults to a dot.', ".delimiter('.')"],
    tolerance: [
      'Rounds times to the nearest multiple of this. Points that then agree count as simultaneous.',
      '.tolerance(1s)',
    ],
    max: ['Maximum number of combinations per timestamp. Exceeding it is an error.', '.max(1000000)'],
  },
  properties: {
    as: listOf('string', 'names'),
    delimiter: textField('delimiter'),
    tolerance: durationField('toleranceNs'),
    max: intField('max'),
  },
});

/**
 * `combine`: combines points with the same group and timestamp. Each combination that matches the lambdas becomes a new
 * point.
 */
class CombineNode extends PipelineNode {
  readonly definition = combineDefinition;
  readonly kind = 'combine';
  readonly lambdas: readonly LambdaNode[];
  names: readonly string[] = [];
  delimiter = '.';
  toleranceNs = 0n;
  max = 1_000_000n;

  constructor(graph: Graph, edge: EdgeType, lambdas: readonly LambdaNode[]) {
    super(graph, edge, 'stream');
    this.lambdas = lambdas;
  }

  override validate(): string | undefined {
    const { names, delimiter } = this;
    if (names.length === 0) return 'a call to combine.as() is required to specify the output stream prefixes.';
    if (names.length !== this.lambdas.length) {
      return 'number of prefixes specified by combine.as() must match the number of combine expressions';
    }
    for (const name of names) {
      if (name === '') return 'must provide a prefix name for the combine node, see .as() property method';
      if (name.includes(delimiter)) {
        return `cannot use name ${name} as field prefix, it contains the delimiter character ${delimiter}`;
      }
    }
    const isDoubled = new Set(names).size < names.length;
    return isDoubled ? 'cannot use the same prefix name see .as() property method' : undefined;
  }

  override get lookback() {
    return this.wants === 'stream' ? momentLookback(this.toleranceNs) : undefined;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    const predicates: Predicate[] = [];
    for (const [index, { expression }] of this.lambdas.entries()) {
      if (expression === undefined) return err(`Failed to compile ${index} expression: no expression`);
      const predicate = Predicate.compile(expression, context.environment);
      if (!predicate.ok) return err(`Failed to compile ${index} expression: ${predicate.error}`);
      predicates.push(predicate.value);
    }
    return ok(new CombineMachine(context, this, predicates));
  }
}

class CombineMachine extends MomentMachine<CombineNode> {
  private readonly predicates: readonly Predicate[];
  private readonly prefixes = this.node.names.map((name) => name + this.node.delimiter);
  private readonly fields = new PrefixedFields(this.prefixes);
  /**
   * For each lambda, the new tag names. Every tag that is not a `groupBy` tag gets the lambda's `.as()` name as a
   * prefix: `host` becomes `login.host`.
   */
  private readonly tagNames = this.prefixes.map((prefix) => new PrefixedNames(prefix));

  constructor(context: MachineContext, node: CombineNode, predicates: readonly Predicate[]) {
    super(context, node);
    this.predicates = predicates;
  }

  override onBatch(batch: Batch): void {
    const last = this.collect(batch);
    if (last.points.length > 0) this.merge(last);
    last.points = [];
    this.emitParts(this.output.take());
  }

  override *heldGroups(): Iterable<number> {
    yield* super.heldGroups();
    for (const predicate of this.predicates) yield* predicate.heldGroups();
  }

  override onDeleteGroup(group: Group): void {
    for (const predicate of this.predicates) predicate.dropGroup(group);
    super.onDeleteGroup(group);
  }

  protected override merge(moment: Moment): void {
    const { points } = moment;
    const matches = this.predicates.map((predicate) =>
      points.map(({ rows, row }) => predicate.test(rows, row, this.onError)),
    );
    const size = this.predicates.length;
    const total = combinations(points.length, size);
    if (total > Number(this.node.max)) {
      this.emitParts(this.output.take());
      this.context.fail(
        `refusing to perform combination as total combinations ${total} exceeds max combinations ${this.node.max}`,
      );
      return;
    }
    forEachCombination(points.length, size, (indexes) => {
      const chosen = assigned(indexes, matches);
      if (chosen !== undefined) this.addCombined(moment, chosen);
    });
    this.fields.release();
  }

  /** Outputs one combined point. `chosen` holds, for each lambda, the index of its point in `points`. */
  private addCombined({ name, group, seconds, nanos, points }: Moment, chosen: readonly number[]): void {
    spend(chosenWork * chosen.length);
    const { dimensions } = group;
    const tags: Record<string, string> = {};
    for (const [index, place] of chosen.entries()) {
      const point = points[place];
      this.fields.points[index] = point;
      if (point !== undefined) this.addTags(point, index, dimensions.tagNames, tags);
    }
    const { groups } = this.context;
    const tagSet = groups.tags.internRecord(tags);
    const block = this.output.rowWith(name, this.fields);
    block.addRow(seconds, nanos, tagSet.id, groups.of(name, tagSet, dimensions).number);
  }

  private addTags(
    { rows, row }: KeptPoint,
    index: number,
    dimensions: readonly string[],
    tags: Record<string, string>,
  ): void {
    const { keys, values } = tagsAt(rows, row);
    for (const [place, key] of keys.entries()) {
      const name = dimensions.includes(key) ? key : (this.tagNames[index]?.at(place, key) ?? key);
      setOwn(tags, name, values[place] ?? '');
    }
  }

  private readonly onError = (_row: number, error: string, missing?: string): void => {
    this.report('error evaluating lambda expression', { error, missing });
  };
}

/**
 * The estimated cost of trying one combination, whether or not its points match. It counts against the work limit (see
 * `spend` in base/work.ts).
 */
const combinationWork = 100;
/** The estimated cost of copying one point's fields and tags into a combined point, in the units of `spend`. */
const chosenWork = 1_500;

/**
 * The number of ways to pick `choose` points (one per expression) out of `from` points. -1 if there are too few points.
 */
function combinations(from: number, choose: number): number {
  if (from < choose) return -1;
  let count = 1;
  for (let i = 0; i < choose; i++) count = Math.floor((count * (from - i)) / (i + 1));
  return count;
}

/**
 * Visits every way to pick `choose` indexes out of `from`, in ascending order. For 2 out of 3: [0, 1], [0, 2], [1, 2].
 */
function forEachCombination(from: number, choose: number, visit: (indexes: readonly number[]) => void): void {
  if (from < choose) return;
  const indexes = Array.from({ length: choose }, (_, index) => index);
  for (;;) {
    spend(combinationWork);
    visit(indexes);
    let i = choose - 1;
    while (i >= 0 && indexes[i] === i + from - choose) i--;
    if (i < 0) return;
    indexes[i] = (indexes[i] ?? 0) + 1;
    for (let j = i + 1; j < choose; j++) indexes[j] = (indexes[j - 1] ?? 0) + 1;
  }
}

/**
 * Assigns to each expression the first matching point that is still unused. Returns undefined if any expression has no
 * match.
 */
function assigned(indexes: readonly number[], matches: readonly (readonly boolean[])[]): number[] | undefined {
  const free = [...indexes];
  const chosen: number[] = [];
  for (const matched of matches) {
    const place = free.findIndex((index) => matched[index] === true);
    const [index] = place < 0 ? [] : free.splice(place, 1);
    if (index === undefined) return undefined;
    chosen.push(index);
  }
  return chosen;
}

export const combineModule = chainMethod('combine', addingAll(CombineNode, 'lambda'), [
  'Combines points that have the same time, for example each login with each request.',
  `|combine(lambda: "type" == 'login', lambda: TRUE)\n    .as('login', 'other')`,
]);
