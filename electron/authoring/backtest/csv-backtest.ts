/** Runs one or two versions of a script on a whole CSV file (backtest.md). It does no IO, so a page's worker runs it. */
import type { BacktestJob, BacktestNotice } from '../../contract/jobs/backtest.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import type { Result } from '../../../member/base/errors/result.ts';
import { localZone } from '../../../member/base/time/time-zone.ts';
import type { Block } from '../../../member/influx/block.ts';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { isRead, readBy } from '../../../member/pipeline/task-data.ts';
import { answersFromPoints } from '../preview/answers-from-points.ts';
import { csvToLines } from '../script-tests/csv-data.ts';
import { csvHintsOf } from '../script-tests/csv-hints.ts';
import { missingColumns } from '../script-tests/missing-columns.ts';
import { PointStore } from '../influxql-select/point-store.ts';
import { changesOf, Gaps, troublesOf, type VersionRun } from './run-report.ts';
import { noBounds, prepareScript, ScriptRun, type PreparedScript } from './script-run.ts';

export interface CsvJob extends Pick<BacktestJob, 'draft' | 'deployed'> {
  readonly csv: string;
}

/** The first notice. `lines` are the file's points as line protocol, sorted by time. */
export interface CsvOpened extends Pick<BacktestJob, 'fromMs' | 'toMs'> {
  readonly kind: 'opened';
  readonly lines: readonly string[];
}

export type CsvNotice = CsvOpened | BacktestNotice;

const mostPieces = 100;
const leastPieceLines = 2_000;

const timeNsOf = (line = ''): bigint => BigInt(line.slice(line.lastIndexOf(' ') + 1));
const msOf = (ns: bigint): number => Number(ns / 1_000_000n);

/** The part of an opened file's lines that lies in this range. */
export function linesDuring(lines: readonly string[], { fromMs, toMs }: Pick<BacktestJob, 'fromMs' | 'toMs'>): string {
  const inRange = lines.filter((line) => {
    const atMs = msOf(timeNsOf(line));
    return atMs >= fromMs && atMs < toMs;
  });
  return inRange.map((line) => `${line}\n`).join('');
}

/** The last notice is `done` or `failed`. */
export function* backtestCsv(job: CsvJob): Generator<CsvNotice> {
  try {
    yield* play(job);
  } catch (error) {
    yield { kind: 'failed', message: errorText(error) };
  }
}

function orThrow<T>(result: Result<T, string>): T {
  if (result.ok) return result.value;
  throw new Error(result.error);
}

function* play(job: CsvJob): Generator<CsvNotice> {
  const scripts = (['draft', 'deployed'] as const).flatMap((version) => {
    const script = job[version];
    return script === null ? [] : [{ version, script: orThrow(prepareScript(script, 0n, localZone())) }];
  });
  const definitions = scripts.map(({ script }) => script.definition);
  const text = orThrow(csvToLines(job.csv, csvHintsOf(definitions)));
  const lines = text.trimEnd().split('\n');

  // After the last point, the clock runs on until every query has read it.
  const queries = definitions.flatMap(({ nodes }) => nodes).filter((node) => node instanceof QueryNode);
  const lagMs = Math.max(0, ...queries.map(({ everyNs, offsetNs }) => msOf(everyNs + offsetNs)));
  const startNs = timeNsOf(lines[0]);
  const endNs = timeNsOf(lines.at(-1)) + BigInt(lagMs) * 1_000_000n;
  yield { kind: 'opened', lines, fromMs: msOf(startNs), toMs: msOf(endNs) + 1 };

  const players = scripts.map(({ version, script }) => new Player(version, script, startNs));
  const gaps = new Gaps(msOf(startNs));
  const pieceLines = Math.max(leastPieceLines, Math.ceil(lines.length / mostPieces));
  const series = new Set<string>();
  let points = 0;

  for (let from = 0; from < lines.length; from += pieceLines) {
    const piece = lines.slice(from, from + pieceLines);
    const isLast = from + pieceLines >= lines.length;
    // The next piece may have more points with this one's last time.
    const untilNs = isLast ? endNs : timeNsOf(piece.at(-1)) - 1n;
    const [blocks = []] = players.map((player) => player.play(piece.join('\n'), untilNs));

    for (const { name, length, tagIds, tagTable } of blocks) {
      points += length;
      for (const id of new Set(tagIds.subarray(0, length)))
        series.add(JSON.stringify([name, tagTable.at(id).toRecord()]));
    }

    yield {
      kind: 'progress',
      reachedMs: msOf(untilNs) + 1,
      points,
      series: series.size,
      changes: players.flatMap(changesOf).sort((a, b) => a.at - b.at),
      events: players[0]?.run.events ?? 0,
      gaps: gaps.in(blocks, null),
    };
  }

  if (points === 0) throw new Error('the file has none of the measurements that the script reads');

  const nodes = definitions[0]?.nodes ?? [];
  const sideload = nodes.some(({ kind }) => kind === 'sideload') ? ['sideload has used its default values.'] : [];
  yield { kind: 'done', warnings: [...missingColumns(nodes, text), ...sideload, ...players.flatMap(troublesOf)] };
}

/** Gives one version the file's points, in the database that it reads. */
class Player implements VersionRun {
  readonly version: VersionRun['version'];
  readonly run: ScriptRun;
  readonly #parser = new LineProtocolParser();
  readonly #store = new PointStore();
  readonly #startNs: bigint;
  #reachedNs: bigint;

  constructor(version: VersionRun['version'], script: PreparedScript, startNs: bigint) {
    this.version = version;
    // With bounds, a run generates no code, which the page forbids.
    this.run = orThrow(ScriptRun.startPrepared(script, startNs, { bounds: noBounds() }));
    this.#startNs = startNs;
    this.#reachedNs = startNs;
  }

  /** Returns the points that the script reads. */
  play(lines: string, untilNs: bigint): readonly Block[] {
    const { run } = this;
    const reads = readBy(run);
    const { db = '', rp = '' } = reads[0] ?? {};
    const request = { database: db, retentionPolicy: rp, precision: 'n', nowNs: untilNs } as const;
    const body = orThrow(this.#parser.parse(new TextEncoder().encode(lines), request));

    if (run.definition.type === 'stream') run.write(body.blocks);
    else {
      this.#store.add(body, untilNs);
      this.#query(untilNs);
    }

    run.advanceTo(untilNs);
    this.#reachedNs = untilNs;
    return body.blocks.filter(({ name }) => reads.some((read) => isRead(read, { db, rp, name })));
  }

  #query(endNs: bigint): void {
    const { run } = this;
    const span = { startNs: this.#startNs, endNs, isWanted: (atNs: bigint) => atNs > this.#reachedNs };
    const answers = orThrow(answersFromPoints(this.#store, run.definition, span, Infinity));

    for (const { query, atNs, stopNs, batches } of answers) {
      run.advanceTo(atNs);
      for (const batch of batches) run.collect(query, batch, stopNs);
    }
  }
}
