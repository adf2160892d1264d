/** All running UDFs in a fuzzing case. This class serves as the pipeline environment's UDF port. */
import { assert } from '../../../base/errors/assert.ts';
import type { Millis } from '../../../base/time/deadline.ts';
import { earliest, never } from '../../../base/time/deadline.ts';
import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import type { UdfConnection, UdfPort, UdfReceiver } from '../../ports/udf-port.ts';
import type { PipelineEnvironment } from '../../environment.ts';
import type { RunStats } from '../../run.ts';
import type { RunWatch } from '../../engine/machine.ts';
import type { FakeWorld } from '../fake-world.ts';
import { FakeFunction } from './fake-function.ts';
import type { FuzzFunction, Quirk } from './fuzz-function.ts';
import { RunRecord } from './run-record.ts';

export class FakeFunctions implements UdfPort {
  /**
   * A hash of all messages sent to the UDFs. Two runs have the same hash if they sent the same messages in the same
   * order.
   */
  digest = 0;
  /** Number of points and batches that UDFs received. */
  heardItems = 0;
  private readonly functions: readonly FuzzFunction[];
  private readonly world: FakeWorld;
  /** Saved states from earlier runs, by node. */
  private readonly kept = new Map<string, Uint8Array>();
  /** The UDF connections for the current run. */
  private connections: FakeFunction[] = [];
  private record: RunRecord | undefined;

  constructor(functions: readonly FuzzFunction[], world: FakeWorld) {
    this.functions = functions;
    this.world = world;
  }

  open(name: string, receiver: UdfReceiver): Result<UdfConnection, string> {
    const own = this.functions.find((known) => known.name === name);
    if (own === undefined) return err(`no such UDF ${name}`);
    const opened = new FakeFunction(own, this.world, receiver, (message) => {
      for (const byte of message) this.digest = Math.imul(this.digest ^ byte, 0x01000193);
    });
    this.connections.push(opened);
    return ok(opened);
  }

  nextDeadline(): Millis {
    return this.connections.reduce((next, { nextTakeMs }) => earliest(next, nextTakeMs), never);
  }

  wake(nowMs: Millis): void {
    for (const connection of this.connections) connection.wake(nowMs);
  }

  /** Whether all UDFs follow the protocol and respond immediately. */
  get areDutiful(): boolean {
    return this.functions.every(({ quirks }) => !quirks.some((quirk) => isLax(quirk)));
  }

  /** Returns an observer that records the next run of the task. Undefined if the task uses no UDFs. */
  watch(environment: PipelineEnvironment): RunWatch | undefined {
    if (this.functions.length === 0) return undefined;
    this.record = new RunRecord(environment);
    return this.record;
  }

  /** Call this when a run has ended. The next run gets new UDFs. */
  endRun(): void {
    assert(
      this.connections.every(({ isClosed }) => isClosed),
      'every function connection must be closed after a run ends',
    );
    for (const { heard, nodeId, kept } of this.connections) {
      this.heardItems += heard.length;
      if (kept !== undefined) this.kept.set(nodeId, kept);
    }
    this.connections = [];
  }

  /** Checks that each UDF receives exactly its node's input, and that the node emits exactly the UDF's output. */
  check({ nodes, edges }: RunStats): void {
    const { record } = this;
    if (record === undefined) return;
    for (const connection of this.connections) {
      const { nodeId: name, heard, told, isTidy } = connection;
      const node = nodes.find((known) => known.name === name);
      if (node === undefined || !isTidy) continue;
      const isThrough = connection.isAtRest && connection.isReady && !connection.isClosed;
      if (isThrough) {
        const restored = connection.restored?.toString() ?? '';
        const kept = this.kept.get(name)?.toString() ?? '';
        assert(restored === kept, `${name} must resume from its snapshot: ${restored} | ${kept}`);
      }
      const children = edges.filter(({ parent }) => parent === name).length;
      assert(node.values['emitted'] === children * told.length, `${name} must count what it emits`);
      checkPrefix(told, record.of(name), true, `${name} must emit what its function produces`);
      const given = record.of(edges.find(({ child }) => child === name)?.parent ?? '');
      checkPrefix(heard, given, isThrough, `the function of ${name} must receive its node's input`);
    }
  }
}

function checkPrefix(texts: readonly string[], of: readonly string[], isWhole: boolean, claim: string): void {
  for (const [index, text] of texts.entries())
    assert(text === of[index], `${claim}: ${text} | ${of[index] ?? 'nothing'}`);
  assert(!isWhole || texts.length === of.length, `${claim}: nothing | ${of[texts.length] ?? ''}`);
}

function isLax(quirk: Quirk): boolean {
  return ['does', 'ignores', 'slow'].includes(quirk.kind) || (quirk.kind === 'ends' && quirk.error === null);
}
