import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import { method, variadicMethod } from '../../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../../tick/evaluate/describe.ts';
import type { ScriptValue } from '../../../tick/evaluate/value.ts';
import { intFromBig } from '../../../tick/lambda/int64.ts';
import type { Machine, MachineContext } from '../../engine/machine.ts';
import type { Filler } from '../../engine/prefixed-fields.ts';
import { chainMethod, nodeDefinition } from '../../graph/chain-node.ts';
import { nodeOf, PipelineNode } from '../../graph/node.ts';
import { anyField, durationField, listOf, textField } from '../../graph/own-field.ts';
import { nilValue } from '../../graph/script-values.ts';
import { JoinMachine } from './join-machine.ts';
import { totalShiftSeconds } from '../../graph/walk.ts';

const joinDefinition: ObjectDefinition<JoinNode> = nodeDefinition({
  goType: '*pipeline.JoinNode',
  help: {
    as: ['Names for the joined inputs. They become prefixes of their fields.', ".as('errors', 'requests')"],
    on: ['The tags that must be equal, if one input has more tags than the others.', ".on('host')"],
    delimiter: ['The separator between the prefix and the field name. Defaults to a dot.', ".delimiter('.')"],
    streamName: ['The measurement of the joined points.', ".streamName('error_rate')"],
    tolerance: [
      'Rounds times to the nearest multiple of this. Points that then agree count as simultaneous.',
      '.tolerance(1s)',
    ],
    fill: ["What to use if one input has no point: a number, 'null' or 'none'.", '.fill(0.0)'],
    deleteAll: [
      'With on(): when a barrier deletes one group, forgets how far time has advanced in all.',
      '.deleteAll(TRUE)',
    ],
  },
  properties: {
    as: listOf('string', 'names'),
    on: listOf('string', 'dimensions'),
    delimiter: textField('delimiter'),
    streamName: textField('streamName'),
    tolerance: durationField('toleranceNs'),
    fill: anyField('fill'),
    deleteAll: method(['bool'], (node, [deletesAll]) => {
      node.deletesAll = deletesAll;
    }),
  },
});

/**
 * What to do when a parent has no matching point: fill its fields with null or a number, or, with `none`, create no
 * joined point.
 */
export type Fill = Filler | 'none';

/** `join`: takes points from several nodes and combines those that have the same timestamp and group. */
export class JoinNode extends PipelineNode {
  readonly definition = joinDefinition;
  readonly kind = 'join';
  names: readonly string[] = [];
  dimensions: readonly string[] = [];
  delimiter = '.';
  streamName = '';
  toleranceNs = 0n;
  fill: ScriptValue = nilValue;
  /** Absent unless the script sets it, so that the stored hash of other joins stays valid (see `parameters`). */
  declare deletesAll?: boolean;

  override validate(): string | undefined {
    const { names, delimiter } = this;
    if (names.length === 0) return 'a call to join.as() is required to specify the output stream prefixes.';
    if (names.length !== this.parents.length) {
      return 'number of prefixes specified by join.as() must match the number of joined streams';
    }
    for (const name of names) {
      if (name === '') return 'must provide a prefix name for the join node, see .as() property method';
      if (delimiter !== '' && name.includes(delimiter)) {
        return `cannot use name ${name} as field prefix, it contains the delimiter ${JSON.stringify(delimiter)}\t`;
      }
    }
    const isDoubled = new Set(names).size < names.length;
    return isDoubled ? 'cannot use the same prefix name see .as() property method' : undefined;
  }

  /** Whether a point or batch without partners is passed on. Without `fill`, a batch is then passed on empty. */
  get passesHalves(): boolean {
    const fill = fillOf(this.fill);
    return this.wants === 'batch' || (fill.ok && fill.value !== 'none');
  }

  /** Whether a live task that stops passes on the points whose partners were still to come. */
  get flushesHalves(): boolean {
    return this.passesHalves && this.leadSeconds === 0;
  }

  /** For how long one parent's points wait for their partners, because of `shift`. A batch task queries both sides at once. */
  get leadSeconds(): number {
    const isQueried = this.graph.sources[0]?.kind === 'batch';
    const shifts = this.parents.map((parent) => totalShiftSeconds(parent));
    return isQueried ? 0 : Math.max(...shifts) - Math.min(...shifts);
  }

  /** The first point after a restart may have lost its partners. A shifted join drops such points instead. */
  override get lookback() {
    const fillsLostPartners = this.wants === 'stream' && this.passesHalves && this.leadSeconds === 0;
    return fillsLostPartners ? { points: this.parents.length } : undefined;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    const fill = fillOf(this.fill);
    return fill.ok ? ok(new JoinMachine(context, this, fill.value)) : fill;
  }
}

function fillOf(value: ScriptValue): Result<Fill, string> {
  switch (value.type) {
    case 'int':
      return ok({ type: 'int', value: intFromBig(value.value) });
    case 'float':
      return ok({ type: 'float', value: value.value });
    case 'string':
      if (value.value === 'none') return ok('none');
      // `fill('null')` gives no hint of a field type, so the filled values get the type `missing`.
      return value.value === 'null' ? ok({ type: 'missing', value: 0 }) : err(`unexpected fill option ${value.value}`);
    default:
      return ok('none');
  }
}

export const joinModule = chainMethod(
  'join',
  variadicMethod([], 'node', (parent: PipelineNode, _args, others) => {
    const join = new JoinNode(parent.graph, parent.provides);
    parent.link(join);
    for (const other of others) nodeOf(other).link(join);
    return join;
  }),
  [
    'Joins points from several nodes that have the same time and tags.',
    "errors\n    |join(requests)\n        .as('errors', 'requests')",
  ],
);
