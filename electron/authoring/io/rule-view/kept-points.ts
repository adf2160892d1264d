/** Reads the points that a stream rule needs, the newest first and within a budget, and keeps them for later questions. */
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { isErrorOf } from '../../../../member/base/errors/error-words.ts';
import type { Block } from '../../../../member/influx/block.ts';
import { describeSeries } from '../../alert-drill/real-series.ts';
import { part } from '../../preview/sample.ts';
import { blockOf, during, type StreamSource, type TimeRange } from '../backtest/data-pieces.ts';
import type { InfluxReader } from '../backtest/influx-reader.ts';
import { AnswerTooLarge } from '../backtest/influx-reader.ts';

export interface Wish {
  readonly toMs: number;
  readonly lengthMs: number;
  readonly isLive: boolean;
  /** The lead-in for points that come this often. */
  readonly leadInMs: (everySeconds: number) => number;
  readonly mostPoints: number;
}

const minuteMs = 60_000;
const shortestPieceMs = 10_000;
const mostPerPiece = 50_000;
/** The longest that a point is expected to be in an answer, until some have been read. */
const guessedBytes = 80;

/** The points of one time range, which ends `offsetMs` before the time that is shown. */
export class KeptPoints {
  readonly offsetMs: number;
  readonly #sources: readonly StreamSource[];
  /** Oldest first. Each has one block for each source. */
  #pieces: (readonly Block[])[] = [];
  #fromMs = 0;
  #toMs = 0;
  #bytesPerPoint = guessedBytes;

  constructor(sources: readonly StreamSource[], offsetMs: number) {
    this.#sources = sources;
    this.offsetMs = offsetMs;
  }

  get pieces(): readonly (readonly Block[])[] {
    return this.#pieces;
  }

  get points(): number {
    return this.#pieces.reduce((sum, piece) => sum + countOf(piece), 0);
  }

  /** What has been read, without the offset. */
  get range(): TimeRange {
    return { fromMs: this.#fromMs, toMs: this.#toMs };
  }

  /** How often the points of a series usually come. */
  get everySeconds(): number {
    const intervals = describeSeries(this.#pieces.slice(-3).flat()).flatMap((one) =>
      one.isIntervalGuessed ? [] : one.everySeconds,
    );
    return intervals.sort((a, b) => a - b)[intervals.length >> 1] ?? 10;
  }

  /** @throws `AnswerTooLarge` if even the last minute exceeds the budget. */
  async read(influx: InfluxReader, { toMs, lengthMs, leadInMs, mostPoints }: Wish, mostQueries: number): Promise<void> {
    this.#pieces = [await this.#fetch(influx, { fromMs: toMs - minuteMs, toMs }, mostPoints)];
    [this.#fromMs, this.#toMs] = [toMs - minuteMs, toMs];

    let longestMs = 8 * minuteMs;
    for (let queries = 2 * this.#sources.length; queries <= mostQueries; queries += this.#sources.length) {
      const missingMs = this.#fromMs - (toMs - lengthMs - leadInMs(this.everySeconds));
      const room = mostPoints - this.points;
      const fittingMs = (Math.min(mostPerPiece, 0.97 * room) * (toMs - this.#fromMs)) / Math.max(1, this.points);
      const pieceMs = Math.floor(Math.min(missingMs, fittingMs, longestMs));
      if (missingMs <= 0 || pieceMs < Math.min(missingMs, shortestPieceMs)) return;

      const range = { fromMs: this.#fromMs - pieceMs, toMs: this.#fromMs };
      const piece = await this.#fetch(influx, range, room).catch(nullIfLacking);
      if (piece === 'too-large' || (piece !== null && countOf(piece) > room)) return;

      longestMs = piece === null ? pieceMs / 4 : 8 * pieceMs;
      if (piece === null) continue;
      this.#pieces.unshift(piece);
      this.#fromMs = range.fromMs;
    }
  }

  /** Reads the last minute again, because points may have come late, and forgets what is no longer needed. */
  async refresh(influx: InfluxReader, { toMs, lengthMs, leadInMs, mostPoints }: Wish): Promise<void> {
    const fromMs = Math.max(this.#fromMs, Math.floor(Math.min(this.#toMs, toMs - minuteMs) / 1_000) * 1_000);
    const newest = await this.#fetch(influx, { fromMs, toMs }, mostPoints);
    this.#pieces = [...this.#within(-Infinity, fromMs), newest];
    this.#toMs = toMs;

    const fittingMs = ((toMs - this.#fromMs) * mostPoints) / Math.max(1, this.points);
    const keptMs = Math.min(fittingMs, lengthMs + leadInMs(this.everySeconds) + minuteMs);
    this.#fromMs = Math.max(this.#fromMs, Math.ceil((toMs - keptMs) / 1_000) * 1_000);
    this.#pieces = this.#within(this.#fromMs, Infinity);
  }

  #within(fromMs: number, toMs: number): (readonly Block[])[] {
    const rowAt = ({ seconds, length }: Block, ms: number): number => {
      const row = seconds.findIndex((second) => 1_000 * second >= ms - this.offsetMs);
      return row < 0 ? length : row;
    };

    const cut = this.#pieces.map((piece) =>
      piece.map((block) => part(block, rowAt(block, fromMs), rowAt(block, toMs))),
    );
    return cut.filter((piece) => countOf(piece) > 0);
  }

  /** An answer that outgrows `room` is aborted. */
  async #fetch(influx: InfluxReader, { fromMs, toMs }: TimeRange, room: number): Promise<readonly Block[]> {
    const times = during({ fromMs: fromMs - this.offsetMs, toMs: toMs - this.offsetMs });
    const blocks: Block[] = [];
    let bytes = 0;

    for (const source of this.#sources) {
      const mostBytes = 100_000 + (room - countOf(blocks)) * this.#bytesPerPoint;
      const answer = await influx.query(`${source.query}${times} GROUP BY *`, source.stored.db, true, mostBytes);
      bytes += answer.body.length;
      blocks.push(blockOf(source, answer));
    }

    if (countOf(blocks) > 100) this.#bytesPerPoint = bytes / countOf(blocks);
    return blocks;
  }
}

const countOf = (blocks: readonly Block[]): number => blocks.reduce((sum, { length }) => sum + length, 0);

/** A lab refuses a range from which it has dropped points. A shorter one may work. */
function nullIfLacking(error: unknown): 'too-large' | null {
  if (error instanceof AnswerTooLarge) return 'too-large';
  if (isErrorOf('needs-influx', errorText(error))) return null;
  throw error;
}
