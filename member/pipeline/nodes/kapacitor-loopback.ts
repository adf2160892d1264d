import { goQuote } from '../../base/go/go-quote.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { Block, Field, WriteBody } from '../../influx/block.ts';
import type { TagSet } from '../../influx/tag-table.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { Batch } from '../engine/batch.ts';
import { Machine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { Retagger } from '../engine/retagger.ts';
import { compacted } from '../engine/rows.ts';
import type { RowField, Rows } from '../engine/rows.ts';
import { adding, anyNode, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';
import { entryOf, textField } from '../graph/own-field.ts';

const kapacitorLoopbackDefinition: ObjectDefinition<KapacitorLoopbackNode> = nodeDefinition({
  goType: '*pipeline.KapacitorLoopbackNode',
  embeds: [anyNode],
  help: {
    database: ['The database to write to.', ".database('telegraf')"],
    retentionPolicy: ['The retention policy to write to.', ".retentionPolicy('autogen')"],
    measurement: ['The measurement to write to. By default, points keep their own.', ".measurement('cpu_by_rack')"],
    tag: ['Adds a tag to each point.', ".tag('kapacitor', 'true')"],
  },
  properties: {
    database: textField('database'),
    retentionPolicy: textField('retentionPolicy'),
    measurement: textField('measurement'),
    tag: entryOf('string', 'tags'),
  },
});

/** `kapacitorLoopback`: writes points back to the member, as if a client had sent them. */
export class KapacitorLoopbackNode extends PipelineNode {
  readonly definition = kapacitorLoopbackDefinition;
  readonly kind = 'kapacitor_loopback';
  database = '';
  retentionPolicy = '';
  measurement = '';
  readonly tags = new Map<string, string>();

  constructor(graph: Graph, edge: EdgeType) {
    super(graph, edge, 'none');
  }

  override validate(): string | undefined {
    if (this.database === '') return 'must specify a database';
    return this.retentionPolicy === '' ? 'must specify a retention policy' : undefined;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    const { database, retentionPolicy } = this;
    const isLoop = context.dbrps.some(({ db, rp }) => db === database && rp === retentionPolicy);
    if (isLoop) return err(`loop detected on dbrp: ${goQuote(database)}.${goQuote(retentionPolicy)}`);
    return ok(new KapacitorLoopbackMachine(context, this));
  }
}

class KapacitorLoopbackMachine extends Machine<KapacitorLoopbackNode> {
  private readonly retagger = new Retagger(this.context.groups);
  private readonly known = new WeakMap<TagSet, TagSet>();
  override readonly ownStats = { points_written: 0 };

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    if (count === 0) return;
    const { measurement } = this.node;
    this.write([this.block(rows, selected, count, measurement === '' ? rows.name : measurement)], count);
  }

  /** As in Kapacitor 1.5.4, points in a batch keep the batch's measurement name, even if `.measurement()` is set. */
  override onBatch(batch: Batch): void {
    if (batch.count === 0) return;
    const blocks = batch
      .parts()
      .map(({ rows, selected, count }) => this.block(rows, selected, count, batch.header.name));
    this.write(blocks, batch.count);
  }

  override onBarrier(): void {}

  override onDeleteGroup(): void {}

  private write(blocks: readonly Block[], count: number): void {
    const body: WriteBody = { blocks, runs: blocks.flatMap(({ length }, index) => [index, length]), rowCount: count };
    const written = this.context.environment.loopback.write(body);
    if (written.ok) {
      this.ownStats.points_written += count;
      return;
    }
    // As in Kapacitor 1.5.4, each point counts as an error, but only one line is logged.
    this.errorCount += count - 1;
    this.report('failed to write point over loopback', written.error, ['points', count]);
  }

  private block(rows: Rows, selected: Int32Array, count: number, name: string): Block {
    const { database, retentionPolicy, tags } = this.node;
    const tagged =
      tags.size === 0 ? rows : this.retagger.mapped(rows, selected, count, false, (old) => this.tagged(old));
    const { length, seconds, nanos, tagTable, tagIds, fields } = isWhole(rows, selected, count)
      ? tagged
      : compacted(tagged, selected, count);
    const kept = fields.flatMap(writtenField);
    return { database, retentionPolicy, name, length, seconds, nanos, tagTable, tagIds, fields: kept };
  }

  private tagged(old: TagSet): TagSet {
    let made = this.known.get(old);
    if (made === undefined || !this.context.groups.tags.has(made)) {
      made = this.retagger.with(old, this.node.tags);
      this.known.set(old, made);
    }
    return made;
  }
}

/** Whether all rows of the block are selected in order, so that it can be passed on unchanged. */
function isWhole(rows: Rows, selected: Int32Array, count: number): boolean {
  if (count !== rows.length) return false;
  for (let i = 0; i < count; i++) if (selected[i] !== i) return false;
  return true;
}

/** Converts a field to a writable form: durations are written as nanoseconds, and nulls are skipped. */
function writtenField({ name, column }: RowField): readonly Field[] {
  const type = column.type === 'duration' ? 'int' : column.type;
  if (type !== 'float' && type !== 'int' && type !== 'string' && type !== 'bool') return [];
  const { values, present } = column;
  return [{ name, column: present === undefined ? { type, values } : { type, values, present } }];
}

export const kapacitorLoopbackModule = chainMethod('kapacitorLoopback', adding(KapacitorLoopbackNode), [
  'Writes the data back to this member for other tasks. Take care not to create a loop.',
  "|kapacitorLoopback()\n    .database('telegraf')\n    .retentionPolicy('autogen')\n    .measurement('cpu_by_rack')",
]);
