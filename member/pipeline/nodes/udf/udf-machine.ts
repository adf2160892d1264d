/**
 * A running UDF node. Points are queued until the UDF is initialized, and also while it is not accepting data. A long
 * queue slows down the clients that write points. If the UDF falls too far behind, its task fails, but other tasks are
 * unaffected.
 */
import { decodeBase64, encodeBase64 } from '../../../base/bytes/base64.ts';
import type { Millis } from '../../../base/time/deadline.ts';
import { never } from '../../../base/time/deadline.ts';
import { err, ok } from '../../../base/errors/result.ts';
import type { Result } from '../../../base/errors/result.ts';
import type { JsonValue } from '../../../base/cores/store.ts';
import type { Batch } from '../../engine/batch.ts';
import { Machine } from '../../engine/machine.ts';
import { allRows } from '../../engine/rows.ts';
import type { Rows } from '../../engine/rows.ts';
import { UdfConversation } from './conversation.ts';
import type { UdfInstant } from './conversation.ts';
import type { UdfNode } from './udf.ts';
import { UdfInput } from './udf-input.ts';
import { UdfOutput } from './udf-output.ts';
import type { UdfConnection, UdfReceiver } from '../../ports/udf-port.ts';

/**
 * The task fails if more than this many points are queued. HTTP writers are throttled long before that, but other
 * sources can't be throttled.
 */
const waitingLimit = 500_000;

export class UdfMachine extends Machine<UdfNode> {
  private readonly input = new UdfInput(this.context.groups, () =>
    this.report('failed to send point', 'unsupported field value type'),
  );
  private readonly output = new UdfOutput(this.context.groups, this.node.info.provides, {
    rows: (rows) => this.emitRows(rows, allRows(rows.length), rows.length),
    batch: (batch) => this.emitBatch(batch),
  });
  private connection: UdfConnection | undefined;
  private conversation: UdfConversation | undefined;
  private isFinished = false;
  private restored: Uint8Array | undefined;
  /** The last state that the UDF reported, or the saved state it started with. */
  private state: JsonValue | null = null;
  private readonly snapshotWaiters: (() => void)[] = [];

  override start(): Result<void, string> {
    const functionName = this.node.kind;
    const opened = this.context.environment.udf?.open(functionName, this.receiver());
    if (opened === undefined) return err(`no such UDF ${functionName}`);
    if (!opened.ok) return opened;
    this.connection = opened.value;
    this.conversation = this.converse(opened.value);
    return ok(undefined);
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    if (!this.takes()) return;
    this.input.addRows(rows, selected, count, this.readyConnection());
  }

  override onBatch(batch: Batch): void {
    if (!this.takes()) return;
    this.input.addBatch(batch, this.readyConnection());
  }

  /** The UDF protocol has no barriers, so they are dropped, as in Kapacitor 1.5.4. */
  override onBarrier(): void {}

  override onDeleteGroup(): void {}

  override nextDeadline(): Millis {
    return this.conversation?.nextDeadline() ?? never;
  }

  override wake(): void {
    this.conversation?.wake(this.instant());
  }

  override backlog(): number {
    return this.input.waiting + (this.isFinishing() ? 1 : 0);
  }

  override postponesSweep(): boolean {
    return super.postponesSweep() || this.output.isInBatch;
  }

  override finish(): void {
    this.isFinished = true;
    this.endInput();
  }

  override isFinishing(): boolean {
    return this.isFinished && this.conversation?.isOver === false;
  }

  override prepareSnapshot(done: () => void): void {
    if (this.conversation?.isReady !== true) {
      done();
      return;
    }
    this.conversation.askSnapshot();
    this.snapshotWaiters.push(done);
  }

  override snapshot(): JsonValue | null {
    return this.state;
  }

  override restore(snapshot: JsonValue): void {
    if (typeof snapshot !== 'string') return;
    this.restored = decodeBase64(snapshot);
    if (this.restored !== undefined) this.state = snapshot;
  }

  override close(): void {
    this.conversation?.stop();
    this.connection?.close();
    this.connection = undefined;
    this.input.clear();
    this.answerSnapshots();
  }

  private instant(): UdfInstant {
    const { clock } = this.context.environment;
    return { nowMs: clock.monotonicMs(), wallNs: clock.wallNs() };
  }

  /**
   * Returns whether to accept new data: false if the task has stopped or is stopping. If too many points are queued,
   * this method stops the task with an error and returns false.
   */
  private takes(): boolean {
    if (this.connection === undefined || this.isFinished) return false;
    if (this.input.waiting <= waitingLimit) return true;
    this.end(`UDF reads points too slowly: more than ${waitingLimit} are waiting`);
    return false;
  }

  private readyConnection(): UdfConnection | undefined {
    return this.conversation?.isReady === true ? this.connection : undefined;
  }

  private receiver(): UdfReceiver {
    const { outside, environment, name } = this.context;
    return {
      opened: () =>
        outside(() => {
          const { taskId } = environment;
          const request = { options: this.node.options, taskId, nodeId: name };
          this.conversation?.init(request, this.restored, this.instant());
          this.restored = undefined;
        }),
      received: (bytes) =>
        outside(() => {
          this.conversation?.received(bytes, this.instant());
          this.output.flush();
        }),
      drained: () => outside(() => this.proceed()),
      ended: (error) =>
        outside(() => {
          this.conversation?.ended(error);
          if (!this.isFinished || this.conversation?.isOver !== true) return;
          this.connection?.close();
          this.connection = undefined;
          this.answerSnapshots();
        }),
      logged: (text) => environment.log({ level: 'info', message: 'UDF log', node: name, fields: [['text', text]] }),
    };
  }

  private converse(connection: UdfConnection): UdfConversation {
    return new UdfConversation(connection.timeoutMs, {
      write: (bytes) => connection.write(bytes),
      ready: () => this.proceed(),
      info: () => undefined,
      snapshot: (bytes) => {
        this.state = bytes.length === 0 ? null : encodeBase64(bytes);
        this.answerSnapshots();
      },
      data: (data) => this.output.take(data),
      odd: (message, error) => this.report(message, error),
      failed: (reason) => this.end(reason),
    });
  }

  private proceed(): void {
    const connection = this.readyConnection();
    if (connection === undefined) return;
    this.input.write(connection);
    this.endInput();
  }

  /** Closes the UDF's input if no more data will arrive and all queued points have been written. */
  private endInput(): void {
    const connection = this.readyConnection();
    if (!this.isFinished || connection === undefined || this.input.waiting > 0) return;
    connection.end();
    this.conversation?.end(this.instant());
  }

  /** Stops the task with an error. Data that the UDF sent before the failure is still passed on. */
  private end(reason: string): void {
    this.output.flush();
    this.context.fail(reason);
    this.close();
  }

  private answerSnapshots(): void {
    for (const done of this.snapshotWaiters.splice(0)) done();
  }
}
