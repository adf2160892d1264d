import { setOwn } from '../../base/values/own-members.ts';
import { ok } from '../../base/errors/result.ts';
import { spend } from '../../base/cores/work.ts';
import { timeNs } from '../../influx/block.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { LogEntry, LogLevel, LogValue } from '../environment.ts';
import { forEachPoint } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import { Machine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { isPresent, tagsAt, timeNsAt } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import { textField } from '../graph/own-field.ts';

const logDefinition: ObjectDefinition<LogNode> = nodeDefinition({
  goType: '*pipeline.LogNode',
  help: {
    level: ['The level of the log lines: DEBUG, INFO, WARN or ERROR.', ".level('ERROR')"],
    prefix: ['A prefix for each line, to make it easy to find.', ".prefix('after mean')"],
  },
  properties: {
    level: textField('level'),
    prefix: textField('prefix'),
  },
});

/** `log`: writes every point to the member's log. */
class LogNode extends PipelineNode {
  readonly definition = logDefinition;
  readonly kind = 'log';
  level = 'INFO';
  prefix = '';

  override createMachine(context: MachineContext) {
    return ok(new LogMachine(context, this));
  }
}

const logLevels: Readonly<Record<string, LogLevel>> = { DEBUG: 'debug', ERROR: 'error' };

class LogMachine extends Machine<LogNode> {
  private readonly level = logLevels[this.node.level.toUpperCase()] ?? 'info';

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const group = this.context.groups.at(rows.groups[row] ?? 0);
      this.write(
        'point',
        [
          ['prefix', this.node.prefix],
          ['name', rows.name],
          ['db', rows.database],
          ['rp', rows.retentionPolicy],
          ['group', group.id],
          ['dimension', group.dimensions.tagNames],
          ['time', { timeNs: timeNsAt(rows, row) }],
        ],
        contents(rows, row),
      );
    }
    this.emitRows(rows, selected, count);
  }

  override onBatch(batch: Batch): void {
    const { name, group, tags, seconds, nanos } = batch.header;
    const common = [
      ['prefix', this.node.prefix],
      ['name', name],
      ['group', group.id],
    ] as const;
    const ends = [...common, ['time', { timeNs: timeNs(seconds, nanos) }]] as const;
    this.write('begin batch', ends, { tags: tags.toRecord() });
    forEachPoint(batch, (rows, row) => {
      const time = { timeNs: timeNsAt(rows, row) };
      this.write('batch point', [...common, ['time', time]], contents(rows, row));
    });
    this.write('end batch', ends, { tags: tags.toRecord() });
    this.emitBatch(batch);
  }

  private write(message: string, fields: LogEntry['fields'], more: Pick<LogEntry, 'tags' | 'values'>): void {
    for (const value of Object.values(more.values ?? {}))
      spend(valueWork + (typeof value === 'string' ? value.length : 0));
    this.context.environment.log({ level: this.level, message, node: this.context.name, fields, ...more });
  }
}

/** The cost of each value in a log line, counted against the work limit (see `spend` in base/work.ts). */
const valueWork = 200;

function contents(rows: Rows, row: number): Pick<LogEntry, 'tags' | 'values'> {
  const values: Record<string, LogValue> = {};
  for (const { name, column } of rows.fields) {
    const value = isPresent(column, row) ? column.values[row] : undefined;
    if (value !== undefined) setOwn(values, name, column.type === 'duration' ? { durationNs: BigInt(value) } : value);
  }
  return { tags: tagsAt(rows, row).toRecord(), values };
}

export const logModule = chainMethod('log', adding(LogNode), [
  'Writes all data that passes here to the log.',
  "|log()\n    .level('DEBUG')",
]);
