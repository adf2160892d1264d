/**
 * A user-defined function for tests. It calculates the moving average of a field in each group, and can save its state.
 *
 *     moving-average [--wants stream|batch] [--provides stream|batch] [--socket PATH] [--fault KIND]
 *
 * With stream input, it returns one point per input point, or with `--provides batch`, one batch for every `size`
 * points in a group. With batch input, it returns the last average, or with `--provides batch`, a batch of averages.
 *
 * The fault chosen with `--fault` is triggered by a point whose field has the value 666: `hang` stops reading and
 * writing, `die` exits with code 3, `leave` exits with code 0, `garbage` writes text, `empty` sends an empty message,
 * `orphan` ends a batch that never began, `error` reports an error, `slow` stops reading but stays alive, `quit` closes
 * its end of the connection. `deaf` does not even respond to the initial request for its description.
 */
import { createServer } from 'node:net';
import type { Readable, Writable } from 'node:stream';
import { FrameReader } from '../../../pipeline/nodes/udf/frame-reader.ts';
import { emptyMark, emptyPoint, readRequest, response } from '../../../pipeline/nodes/udf/testing/function-messages.ts';
import type {
  FunctionMark,
  FunctionPoint,
  FunctionRequest,
  GivenOption,
} from '../../../pipeline/nodes/udf/testing/function-messages.ts';

type Write = (responses: Parameters<typeof response>[0]) => void;

interface Settings {
  readonly wants: string;
  readonly provides: string;
  readonly socket: string;
  readonly fault: string;
}

class MovingAverage {
  private readonly settings: Settings;
  private readonly write: Write;
  private readonly misbehave: (kind: string) => void;
  private field = '';
  private size = 0;
  private as = 'average';
  private windows = new Map<string, number[]>();
  private readonly collected = new Map<string, FunctionPoint[]>();
  private batch: FunctionPoint[] | undefined;
  private head: FunctionMark | undefined;

  constructor(settings: Settings, write: Write, misbehave: (kind: string) => void) {
    this.settings = settings;
    this.write = write;
    this.misbehave = misbehave;
  }

  take(request: FunctionRequest): void {
    switch (request.kind) {
      case 'info':
        if (this.settings.fault === 'deaf') this.misbehave('hang');
        else this.write((to) => to.info(this.info()));
        return;
      case 'init':
        process.stderr.write(`init of ${request.taskId} ${request.nodeId}\n`);
        this.write((to) => to.outcome('init', this.init(request.options)));
        return;
      case 'keepalive':
        this.write((to) => to.keepalive(request.timeNs));
        return;
      case 'snapshot':
        process.stderr.write(`snapshot of ${this.windows.size} groups\n`);
        this.write((to) => to.snapshot(new TextEncoder().encode(JSON.stringify([...this.windows]))));
        return;
      case 'restore':
        this.write((to) => to.outcome('restore', this.restore(new TextDecoder().decode(request.snapshot))));
        return;
      case 'begin':
        this.head = request.mark;
        this.batch = [];
        return;
      case 'point':
        this.takePoint(request.point);
        return;
      case 'end':
        this.takeEnd(request.mark);
    }
  }

  private info() {
    const number = (edge: string): number => (edge === 'batch' ? 1 : 0);
    return {
      wants: number(this.settings.wants),
      provides: number(this.settings.provides),
      options: { field: [3], size: [1], as: [3], between: [2, 4], flag: [0] },
    };
  }

  private init(options: readonly GivenOption[]): string | null {
    for (const { name, values } of options) {
      if (name === 'field') this.field = String(values[0]);
      else if (name === 'size') this.size = Number(values[0]);
      else if (name === 'as') this.as = String(values[0]);
      else process.stderr.write(`option ${name} ${values.map(String).join(' ')}\n`);
    }
    if (this.field === '') return 'must supply field';
    return this.size > 0 ? null : 'must supply window size';
  }

  private restore(text: string): string | null {
    if (!text.startsWith('[')) return 'not a state of mine';
    this.windows = new Map(JSON.parse(text) as [string, number[]][]);
    return null;
  }

  private takePoint(point: FunctionPoint): void {
    const fields = new Map(point.fields);
    const value = Number(fields.get(this.field) ?? 0);
    if (value === 666 && this.settings.fault !== '') {
      this.misbehave(this.settings.fault);
      return;
    }
    const window = this.windows.get(point.group) ?? [];
    this.windows.set(point.group, window);
    window.push(value);
    if (window.length > this.size) window.shift();
    const average = window.reduce((sum, each) => sum + each, 0) / window.length;
    const made = { ...point, fields: [...fields.set(this.as, average)] };
    if (this.batch !== undefined) this.batch.push(made);
    else if (this.settings.provides === 'stream') this.write((to) => to.point(made));
    else this.collect(made);
  }

  /** Emits one batch for every `size` points in a group. */
  private collect(point: FunctionPoint): void {
    const points = this.collected.get(point.group) ?? [];
    this.collected.set(point.group, points);
    points.push(point);
    if (points.length < this.size) return;
    this.collected.delete(point.group);
    const tags = new Map(point.dimensions.map((name) => [name, point.tags.get(name) ?? '']));
    const { name, group, byName, timeNs } = point;
    this.writeBatch({ name, group, tags, byName, size: BigInt(points.length), timeNs }, points);
  }

  private takeEnd(end: FunctionMark): void {
    const points = this.batch ?? [];
    const size = BigInt(points.length);
    this.batch = undefined;
    if (this.settings.provides === 'batch') {
      this.writeBatch({ ...end, size, byName: this.head?.byName ?? false }, points);
      return;
    }
    const last = points.at(-1);
    if (last === undefined) return;
    const { name, tags, timeNs } = end;
    const fields = last.fields.filter(([key]) => key === this.as);
    this.write((to) => to.point({ ...emptyPoint(), name, tags, timeNs, fields, dimensions: [...tags.keys()] }));
  }

  private writeBatch(batch: FunctionMark, points: readonly FunctionPoint[]): void {
    this.write((to) => to.begin(batch));
    for (const point of points) this.write((to) => to.point(point));
    this.write((to) => to.end(batch));
  }
}

function serve(settings: Settings, input: Readable, output: Writable): void {
  const frames = new FrameReader();
  let isHanging = false;
  const write: Write = (responses) => void (isHanging || output.write(response(responses)));
  const misbehave = (kind: string): void => {
    if (kind === 'quit') output.end();
    if (kind === 'empty') output.write(Uint8Array.of(0));
    else if (kind === 'orphan') write((to) => to.end(emptyMark()));
    else if (kind === 'error') write((to) => to.error('does not like 666'));
    else if (kind === 'garbage')
      output.write('hello, this is no message, but it is long enough to be taken for one\n'.repeat(3));
    else if (kind === 'die' || kind === 'leave') process.exit(kind === 'die' ? 3 : 0);
    else if (kind === 'slow') {
      input.pause();
      setInterval(() => write((to) => to.keepalive(0n)), 20);
    } else isHanging = true;
  };
  const average = new MovingAverage(settings, write, misbehave);
  input.on('data', (chunk: Buffer) => {
    const read = frames.feed(new Uint8Array(chunk), (frame) => {
      if (!input.isPaused()) average.take(readRequest(frame));
      return true;
    });
    if (!read.ok) throw new Error(read.error);
  });
  input.on('end', () => {
    if (isHanging && settings.fault !== 'quit') setInterval(() => undefined, 1_000);
    else output.end();
  });
}

function settingsOf(args: readonly string[]): Settings {
  const value = (name: string, otherwise: string): string => {
    const at = args.indexOf(name);
    return at < 0 ? otherwise : (args[at + 1] ?? otherwise);
  };
  return {
    wants: value('--wants', 'stream'),
    provides: value('--provides', 'stream'),
    socket: value('--socket', ''),
    fault: value('--fault', ''),
  };
}

const settings = settingsOf(process.argv.slice(2));
if (settings.socket === '') serve(settings, process.stdin, process.stdout);
else {
  const server = createServer({ allowHalfOpen: true }, (connection) => {
    connection.on('error', () => connection.destroy());
    serve(settings, connection, connection);
  });
  server.listen(settings.socket, () => process.stdout.write('listening\n'));
}
