/** Runs a script as a live task without a member, so that a test can hand copies from one run to another. */
import { present } from '../../base/assert.ts';
import { ownVersion } from '../../base/cluster-version.ts';
import type { JsonValue } from '../../base/store.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { definePipeline } from '../define.ts';
import type { MachineContext } from '../engine/machine.ts';
import { tagsAt, timeAt } from '../engine/rows.ts';
import type { CopyableRun, LiveTask } from '../live-task.ts';
import type { PipelineRun, RunWatch } from '../run.ts';
import { FakeWorld } from './fake-world.ts';

export interface ScriptResult {
  readonly text: string;
  readonly isWarm: boolean;
}

export class CopyingScript {
  readonly world = new FakeWorld();
  readonly run: PipelineRun;
  private copyable: CopyableRun | undefined;
  private readonly parser = new LineProtocolParser();
  private readonly results: ScriptResult[] = [];

  /** `nodes` can use `data`, which is grouped by `h`. They get an alert that never fires. */
  constructor(nodes: string, isResumed = false) {
    const defined = definePipeline(`var data = stream|from().measurement('m').groupBy('h')
${nodes}|log()|alert().crit(lambda: FALSE)`);
    if (!defined.ok) throw new Error(defined.error.message);

    const environment = { ...this.world.environment('task'), live: this.fakeMember(isResumed) };
    const watch: RunWatch = { rows: this.noteRows, batch: () => undefined };
    const started = defined.value.start(environment, { dbrps: [{ db: 'db', rp: 'rp' }], watch });
    if (!started.ok) throw new Error(started.error);
    this.run = started.value;
  }

  get copy(): CopyableRun {
    return present(this.copyable, 'state to copy');
  }

  get copiesAll(): boolean {
    return this.copyable?.isWhole === true;
  }

  /** Timestamps are in milliseconds. Returns the results. */
  write(lines: string): readonly ScriptResult[] {
    const request = { database: 'db', retentionPolicy: 'rp', precision: 'ms', nowNs: this.world.wallNs } as const;
    const body = this.parser.parse(new TextEncoder().encode(lines), request);
    if (!body.ok) throw new Error(body.error);

    this.run.write(body.value);
    return this.takeResults();
  }

  takeResults(): readonly ScriptResult[] {
    return this.results.splice(0);
  }

  private readonly noteRows: RunWatch['rows'] = (node, rows, selected, count) => {
    if (node.kind !== 'log') return;

    const { warmUp } = node as MachineContext;
    for (const row of selected.subarray(0, count)) {
      const time = timeAt(rows, row);
      const fields = rows.fields.map(({ name, column }) => `${name}=${String(column.values[row])}`).sort();
      const text = `${tagsAt(rows, row).values.join()} ${fields.join()} ${time}`;
      this.results.push({ text, isWarm: warmUp?.isCold(rows.groups[row] ?? 0, time) !== true });
    }
  };

  private fakeMember(isResumed: boolean): LiveTask {
    const rows = new Map<string, JsonValue>(isResumed ? [['nodes', []]] : []);
    const used: Partial<LiveTask> = {
      memory: { rows: () => rows, set: ignore, commit: ignore },
      takeState: ignore,
      attach: () => ignore,
      attachCopy: (run) => {
        this.copyable = run;
        return ignore;
      },
      wallNs: () => this.world.wallNs,
      isClustered: () => true,
      isOutdated: () => false,
      clusterVersion: () => ownVersion,
      delayMs: () => 1_000,
      noteInput: ignore,
      head: ignore,
    };
    return used as LiveTask;
  }
}

function ignore(): undefined {
  return undefined;
}
