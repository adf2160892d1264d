import { present } from '../../base/errors/assert.ts';
import type { WriteBody } from '../../influx/block.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { definePipeline } from '../define.ts';
import type { DefineOptions, PipelineDefinition } from '../definition.ts';
import type { PipelineRun } from '../run.ts';
import { FakeWorld } from './fake-world.ts';

/** Runs a script for a test. Points are written to database `db` and retention policy `rp`. */
export class RunningScript {
  readonly world: FakeWorld;
  readonly definition: PipelineDefinition;
  readonly run: PipelineRun;
  private readonly parser = new LineProtocolParser();

  constructor(script: string, world = new FakeWorld(), options?: DefineOptions) {
    this.world = world;
    const defined = definePipeline(script, options);
    if (!defined.ok) throw new Error(defined.error.message);
    this.definition = defined.value;
    const started = this.definition.start(world.environment('task'), { dbrps: [{ db: 'db', rp: 'rp' }] });
    if (!started.ok) throw new Error(started.error);
    this.run = started.value;
  }

  /** Writes points in line protocol, and then responds to all requests that the script has made. */
  write(...lines: readonly string[]): void {
    this.run.write(this.parse(new TextEncoder().encode(lines.join('\n'))));
    this.world.answerAll();
  }

  parse(body: Uint8Array): WriteBody {
    const request = { database: 'db', retentionPolicy: 'rp', precision: 'n', nowNs: this.world.wallNs } as const;
    const parsed = this.parser.parse(body, request);
    if (!parsed.ok) throw new Error(parsed.error);
    return parsed.value;
  }

  wakeAt(nowMs: number): void {
    this.world.nowMs = nowMs;
    this.run.wake(nowMs);
    this.world.answerAll();
  }

  /**
   * Advances the clock, and wakes the script at each of its deadlines. Unlike `wakeAt`, this does not answer the
   * requests that the script makes.
   */
  readonly passTo = (nowMs: number): void => {
    while (this.run.nextDeadline() <= nowMs) {
      this.world.nowMs = this.run.nextDeadline();
      this.run.wake(this.world.nowMs);
    }
    this.world.nowMs = nowMs;
  };

  stat(node: string, name: string): number {
    const stats = present(
      this.run.stats().nodes.find((candidate) => candidate.name === node),
      node,
    );
    return present(stats.values[name], name);
  }

  /** The bodies (columns and values) of all posts to URLs that end in `/<label>`. */
  posted(label: string): readonly unknown[] {
    return this.world.posts.filter((post) => post.label === label).map(({ body }) => body);
  }
}
