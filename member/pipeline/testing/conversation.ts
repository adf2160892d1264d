/**
 * Pipeline tests written as text files. A file contains examples separated by blank lines. Each example consists of
 * optional `#` comment lines, a command, a `----` line, and the command's complete output. The commands are:
 *
 *     run                closes the previous script and starts the one that follows, in the same environment
 *     write              writes the lines that follow to `db.rp`, or to the given `DB.RP`; their times are in seconds
 *     pass 300ms         lets time pass, and runs everything that becomes due
 *     hold, answer       `hold` delays the responses to requests, and `answer` sends them
 *     counts             prints the counters of all edges and nodes
 *     kept NAME          prints what an `httpOut` node has stored
 *     dot                prints the graph as text
 *     close              ends the task
 */
import { formatGoDuration, parseGoDuration } from '../../base/time/duration.ts';
import { isObject } from '../../base/values/shape.ts';
import { hasValue, timeNs } from '../../influx/block.ts';
import type { Block } from '../../influx/block.ts';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import type { QueryResult } from '../../influx/result.ts';
import { queryResultJson } from '../../influx/result-json.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import type { LogValue } from '../environment.ts';
import { definePipeline } from '../define.ts';
import type { PipelineRun } from '../run.ts';
import { FakeWorld } from './fake-world.ts';
import { wholeOutput } from './whole-output.ts';

export interface Exchange {
  /** The example's leading `# …` comment lines. Empty if there are none. */
  readonly remark: string;
  readonly command: string;
  readonly body: string;
  readonly output: string;
}

export function readConversation(text: string): readonly Exchange[] {
  return text
    .trimEnd()
    .split('\n\n')
    .map((block) => {
      const [said = '', output = ''] = block.split(/\n----(?:\n|$)/);
      const lines = said.split('\n');
      const start = lines.findIndex((line) => !line.startsWith('#'));
      const remark = lines.slice(0, start).map((line) => `${line}\n`);
      return { remark: remark.join(''), command: lines[start] ?? '', body: lines.slice(start + 1).join('\n'), output };
    });
}

export function printConversation(exchanges: readonly Exchange[]): string {
  const blocks = exchanges.map(({ remark, command, body, output }) => {
    const said = body === '' ? command : `${command}\n${body}`;
    return `${remark}${said}\n----\n${output}`;
  });
  return `${blocks.join('\n\n')}\n`;
}

/** Runs the examples again, and returns them with the current results. */
export function replay(exchanges: readonly Exchange[]): readonly Exchange[] {
  const talk = new Talk();
  return exchanges.map((exchange) => ({ ...exchange, output: talk.say(exchange).join('\n') || 'nothing' }));
}

class Talk {
  private readonly world = new FakeWorld();
  private readonly parser = new LineProtocolParser();
  private run: PipelineRun | undefined;
  private isHolding = false;
  private hasToldFailure = false;

  say({ command, body }: Exchange): readonly string[] {
    const [verb = '', argument = ''] = command.split(' ');
    const answer = this.do(verb, argument, body);
    if (!this.isHolding) this.world.answerAll();
    return [...answer, ...this.news()];
  }

  private do(verb: string, argument: string, body: string): readonly string[] {
    switch (verb) {
      case 'run':
        return this.start(body);
      case 'write':
        return this.write(argument === '' ? 'db.rp' : argument, body);
      case 'pass':
        this.pass(Number(parseGoDuration(argument) ?? 0n) / 1e6);
        return [];
      case 'hold':
        this.isHolding = true;
        return [];
      case 'answer':
        this.isHolding = false;
        return [];
      case 'counts':
        return this.counts();
      case 'kept':
        return resultLines(wholeOutput(this.run, argument));
      case 'dot':
        return (this.run?.dot('labels') ?? '')
          .split('\n')
          .filter((line) => !line.includes('throughput') && line !== '');
      case 'close':
        this.run?.close();
        return [];
      default:
        return [`no such command: ${verb}`];
    }
  }

  private start(script: string): readonly string[] {
    this.run?.close();
    this.run = undefined;
    this.hasToldFailure = false;
    const defined = definePipeline(script);
    if (!defined.ok) return [`refused: ${defined.error.message}`];
    const started = defined.value.start(this.world.environment('task'), { dbrps: [{ db: 'db', rp: 'rp' }] });
    if (!started.ok) return [`does not start: ${started.error}`];
    this.run = started.value;
    return ['runs'];
  }

  private write(target: string, lines: string): readonly string[] {
    const [database = '', retentionPolicy = ''] = target.split('.');
    const request = { database, retentionPolicy, precision: 's', nowNs: this.world.wallNs } as const;
    const parsed = this.parser.parse(new TextEncoder().encode(lines), request);
    if (!parsed.ok) return [`refused: ${parsed.error}`];
    this.run?.write(parsed.value);
    return [];
  }

  private pass(ms: number): void {
    const end = this.world.nowMs + ms;
    while (this.run !== undefined && this.run.nextDeadline() <= end) {
      this.world.nowMs = this.run.nextDeadline();
      this.run.wake(this.world.nowMs);
      if (!this.isHolding) this.world.answerAll();
    }
    this.world.nowMs = end;
  }

  private counts(): readonly string[] {
    const { nodes = [], edges = [] } = this.run?.stats() ?? {};
    const notable = nodes.flatMap(({ name, values }) => {
      const own = Object.entries(values).filter(([key, value]) => value !== 0 && !everyNodeCounts.has(key));
      return own.length === 0 ? [] : [`${name}: ${own.map(([key, value]) => `${key} ${value}`).join(', ')}`];
    });
    return [...edges.map(({ parent, child, collected }) => `${parent} -> ${child} ${collected}`), ...notable];
  }

  /** Takes everything that the task has sent since the last command, and returns it as lines. */
  private news(): readonly string[] {
    const { posts, publications, writes, loopbacks, logs } = this.world;
    const lines = [
      ...publications
        .splice(0)
        .map(
          ({ topic, event, level, message, timeNs, durationNs }) =>
            `event ${topic} ${event} ${level} at ${timeText(timeNs)} after ${formatGoDuration(durationNs)}: ${message}`,
        ),
      ...posts.splice(0).flatMap(({ label, body }) => postLines(label, body)),
      ...writes.splice(0).flatMap(({ cluster, database, retentionPolicy, precision, lines: text }) => [
        `influx ${[cluster, database, retentionPolicy, precision].map((part) => part || '-').join(' ')}`,
        ...text
          .trimEnd()
          .split('\n')
          .map((line) => `  ${line}`),
      ]),
      ...loopbacks.splice(0).flatMap(({ blocks }) => blocks.flatMap(writtenBack)),
      // Skip "alert triggered" entries, because the events that a topic receives are printed separately.
      ...logs
        .splice(0)
        .filter(({ message }) => message !== 'alert triggered')
        .map(({ level, message, node, fields, tags, values }) => {
          const pairs = [...fields, ...Object.entries(tags ?? {}), ...Object.entries(values ?? {})];
          return `log ${level} ${node}: ${message}${pairs.map(([key, value]) => ` ${key}=${logText(value)}`).join('')}`;
        }),
    ];
    const failure = this.run?.error() ?? null;
    if (failure === null || this.hasToldFailure) return lines;
    this.hasToldFailure = true;
    return [...lines, `failed: ${failure}`];
  }
}

function writtenBack(block: Block): readonly string[] {
  const { database, retentionPolicy, name, seconds, nanos, tagTable, tagIds, fields } = block;
  const points = Array.from({ length: block.length }, (_, row) => {
    const held = fields.filter(({ column }) => hasValue(column, row));
    const time = formatRfc3339(timeNs(seconds[row] ?? 0, nanos[row] ?? 0));
    const cells = [time, ...held.map(({ column }) => column.values[row] ?? null)].map((cell) =>
      typeof cell === 'bigint' ? Number(cell) : cell,
    );
    return rowLine(name, tagTable.at(tagIds[row] ?? 0).toRecord(), ['time', ...held.map((field) => field.name)], cells);
  });
  return [`loopback ${database} ${retentionPolicy}`, ...points];
}

const everyNodeCounts = new Set(['avg_exec_time_ns', 'collected', 'emitted']);

function postLines(label: string, body: unknown): readonly string[] {
  if (isObject(body) && Array.isArray(body['series'])) return [`post ${label}`, ...body['series'].flatMap(seriesLines)];
  if (isObject(body) && typeof body['level'] === 'string')
    return [`post ${label} ${String(body['id'])} ${body['level']}`];
  return [`post ${label} ${JSON.stringify(body)}`];
}

function seriesLines(series: unknown): readonly string[] {
  if (!isObject(series)) return [JSON.stringify(series)];
  const { name, tags, columns, values } = series;
  const names = Array.isArray(columns) ? columns.map(String) : [];
  const rows: unknown[] = Array.isArray(values) ? values : [];
  return rows.map((row) => {
    const cells: unknown[] = Array.isArray(row) ? row : [];
    return rowLine(typeof name === 'string' ? name : '', isObject(tags) ? tags : {}, names, cells);
  });
}

function resultLines(result: QueryResult | undefined): readonly string[] {
  if (result === undefined) return ['no such output'];
  const { series }: { series: unknown[] | null } = JSON.parse(queryResultJson(result));
  return (series ?? []).flatMap(seriesLines);
}

/** Formats a row like `  cpu,host=a 00:00:10 v=1`, omitting the 1970 date. */
function rowLine(
  name: string,
  tags: Readonly<Record<string, unknown>>,
  columns: readonly string[],
  cells: readonly unknown[],
): string {
  const series = [name, ...Object.entries(tags).map(([key, value]) => `${key}=${String(value)}`)].join(',');
  const [time, ...fields] = columns.map((column, i) => [column, cells[i]] as const);
  const shown = fields.map(([column, value]) => ` ${column}=${JSON.stringify(value)}`).join('');
  return `  ${series} ${printed(time?.[1]).replace(/^1970-01-01T(.*)Z$/, '$1')}${shown}`;
}

function printed(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? '');
}

function timeText(ns: bigint): string {
  return formatRfc3339(ns).replace(/^1970-01-01T(.*)Z$/, '$1');
}

function logText(value: LogValue): string {
  if (typeof value !== 'object') return String(value);
  if ('timeNs' in value) return timeText(value.timeNs);
  if ('durationNs' in value) return formatGoDuration(value.durationNs);
  return value.join(',');
}
