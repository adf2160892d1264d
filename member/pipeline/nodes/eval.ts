import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { goTypeOfCell } from '../../tick/lambda/functions/refusal.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import { Expressions } from '../engine/expressions.ts';
import type { Evaluated } from '../engine/expressions.ts';
import { GroupMachine } from '../engine/group-machine.ts';
import type { Group } from '../engine/groups.ts';
import { snapshotsOfLambdas } from '../engine/lambda-snapshots.ts';
import type { Machine, MachineContext } from '../engine/machine.ts';
import { columnNamed, fieldOf, isPresent, withFields } from '../engine/rows.ts';
import type { RowField, Rows, RowSelection } from '../engine/rows.ts';
import { Retagger } from '../engine/retagger.ts';
import { addingAll, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';
import { listOf } from '../graph/own-field.ts';

const evalDefinition: ObjectDefinition<EvalNode> = nodeDefinition({
  goType: '*pipeline.EvalNode',
  help: {
    as: ['Names for the results, in the order of the expressions.', ".as('error_percent')"],
    tags: ['Turns these results into tags. They must be strings.', ".tags('status')"],
    keep: ['Keeps the other fields too. With names, keeps only those.', '.keep()'],
  },
  properties: {
    as: listOf('string', 'names'),
    tags: listOf('string', 'tagNames'),
    keep: listOf('string', 'kept'),
  },
});

/** `eval`: evaluates lambdas in order and stores the results in fields or tags. */
export class EvalNode extends PipelineNode {
  readonly definition = evalDefinition;
  readonly kind = 'eval';
  readonly lambdas: readonly LambdaNode[];
  names: readonly string[] = [];
  tagNames: readonly string[] = [];
  /**
   * The fields to keep in the resulting point. If undefined, only the results are kept. If empty, the results and all
   * existing fields are kept. Otherwise, only the listed results and fields are kept.
   */
  kept: readonly string[] | undefined;

  constructor(graph: Graph, edge: EdgeType, lambdas: readonly LambdaNode[]) {
    super(graph, edge);
    this.lambdas = lambdas;
  }

  override validate(): string | undefined {
    if (this.names.length !== this.lambdas.length) {
      const counts = `got ${this.names.length} as names, and ${this.lambdas.length} expressions.`;
      return `must specify same number of expressions and .as() names: ${counts}`;
    }
    const stranger = this.tagNames.find((tag) => !this.names.includes(tag));
    return stranger === undefined ? undefined : `invalid tag name "${stranger}", name is not present is .as() names`;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    const expressions = Expressions.compile(this.lambdas, this.names, context.environment);
    return expressions.ok ? ok(new EvalMachine(context, this, expressions.value)) : err(expressions.error);
  }
}

class EvalMachine extends GroupMachine<EvalNode> {
  private readonly expressions: Expressions;
  private readonly retagger = new Retagger(this.context.groups);

  constructor(context: MachineContext, node: EvalNode, expressions: Expressions) {
    super(context, node);
    this.expressions = expressions;
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.seeRows(rows, selected, count);
    this.expressions.evaluate(rows, selected, count, this.roomFor(count), this.onError, this.onEvaluated);
  }

  private readonly onEvaluated = (rows: Rows, evaluated: Evaluated): void => {
    const made = this.made(rows, evaluated, true);
    this.emitRows(made.rows, made.selected, made.count);
  };

  override onBatch(batch: Batch): void {
    this.see(batch.header.group);
    const made: RowSelection[] = [];
    for (const { rows, selected, count } of batch.parts()) {
      this.expressions.evaluate(rows, selected, count, undefined, this.onError, (_, evaluated) => {
        made.push(this.made(rows, evaluated, false));
      });
    }
    this.emitBatch(new PartBatch(batch.header, made));
  }

  override stateSnapshots() {
    return snapshotsOfLambdas(this.expressions.totals, (group) => this.see(group));
  }

  override *heldGroups(): Iterable<number> {
    yield* super.heldGroups();
    yield* this.expressions.heldGroups();
  }

  protected override forget(group: Group): void {
    this.expressions.dropGroup(group);
  }

  private readonly onError = (_row: number, error: string, missing?: string): void => {
    // With `.quiet()`, errors are neither logged nor counted.
    if (!this.context.isQuiet) this.report('error evaluating expression', { error, missing });
  };

  private made(rows: Rows, evaluated: Evaluated, isStream: boolean): RowSelection {
    const tags = this.tagColumns(evaluated);
    const fields = this.fields(rows, evaluated);
    const shown = withFields(rows, fields);
    if (tags.length === 0) return { rows: shown, selected: evaluated.selected, count: evaluated.count };
    const tagged = this.retagger.withTags(shown, evaluated.selected, evaluated.count, tags, isStream);
    return { rows: tagged, selected: evaluated.selected, count: evaluated.count };
  }

  /** The result columns that the script's `.tags()` turns into tags. Rows whose result is not a string are dropped. */
  private tagColumns(evaluated: Evaluated): readonly RowField[] {
    if (this.node.tagNames.length === 0) return [];
    return this.node.tagNames.flatMap((name) => {
      const column = columnNamed(evaluated.results, name);
      if (column === undefined) return [];
      if (column.type === 'string') return [{ name, column }];
      for (let i = 0; i < evaluated.count; i++) {
        this.onError(
          evaluated.selected[i] ?? 0,
          `result of a tag expression must be of type string, got ${goTypeOfCell(column.type)}`,
        );
      }
      evaluated.count = 0;
      return [];
    });
  }

  private fields(rows: Rows, evaluated: Evaluated): readonly RowField[] {
    const { kept, tagNames } = this.node;
    const { results } = evaluated;
    if (kept === undefined)
      return tagNames.length === 0 ? results : results.filter(({ name }) => !tagNames.includes(name));
    if (kept.length === 0)
      return [...rows.fields.filter(({ name }) => columnNamed(results, name) === undefined), ...results];
    return kept.flatMap((name) => this.keptField(name, rows, evaluated));
  }

  /**
   * Returns a field listed in `keep`. Rows without the field are dropped with an error, unless a lambda has checked for
   * the field with `isPresent`. In that case we leave the field missing, whereas Kapacitor 1.5.4 sets it to a
   * meaningless value (`{}`).
   */
  private keptField(name: string, rows: Rows, evaluated: Evaluated): readonly RowField[] {
    const result = columnNamed(evaluated.results, name) ?? columnNamed(evaluated.references, name);
    if (result !== undefined) return [{ name, column: result }];
    const column = fieldOf(rows, name);
    if (this.expressions.refersTo(name)) return column === undefined ? [] : [{ name, column }];
    let count = 0;
    for (let i = 0; i < evaluated.count; i++) {
      const row = evaluated.selected[i] ?? 0;
      if (column !== undefined && isPresent(column, row)) evaluated.selected[count++] = row;
      else this.onError(row, `cannot keep field "${name}", field does not exist`, name);
    }
    evaluated.count = count;
    return column === undefined ? [] : [{ name, column }];
  }
}

export const evalModule = chainMethod('eval', addingAll(EvalNode, 'lambda'), [
  'Calculates new fields from others.',
  `|eval(lambda: "errors" / "requests" * 100.0)\n    .as('error_percent')\n    .keep()`,
]);
