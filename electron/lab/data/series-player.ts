/** Plays the user's series, one second at a time. Has no side effects. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readSeries } from '../../contract/series/read-series.ts';
import { problemText } from '../../contract/series/series-problem.ts';
import { linesAt, type Series } from '../../contract/series/series.ts';
import { mostLabSeries, type DescribedSeries, type LabSeries } from '../../contract/lab-series.ts';
import type { RecentWrite } from '../../contract/requests.ts';

const mostPointsPerSecond = 1_000;

interface Playing {
  readonly shown: LabSeries;
  readonly series: readonly Series[];
  /** The seconds that have been played. A pause doesn't count, so that no step is skipped. */
  elapsed: number;
  readonly seconds: number;
}

export class SeriesPlayer {
  private readonly playing = new Map<string, Playing>();

  get shown(): LabSeries[] {
    return Array.from(this.playing.values(), ({ shown }) => shown);
  }

  /** The names of those that have played for as long as they should. */
  get finished(): readonly string[] {
    return [...this.playing].flatMap(([name, { elapsed, seconds }]) => (elapsed >= seconds ? [name] : []));
  }

  /** The measurement and tags of each series in this place, as in line protocol. */
  keysIn({ db, rp }: Pick<DescribedSeries, 'db' | 'rp'>): readonly string[] {
    return [...this.playing.values()].flatMap(({ shown, series }) =>
      shown.db === db && shown.rp === rp ? series.map(({ key }) => key) : [],
    );
  }

  /** Replaces the series of the same name, and begins with the first step. */
  start(described: DescribedSeries, now: number, seconds = Infinity): Result<void, string> {
    const read = readSeries(described.text);
    if (!read.ok) return err(problemText(read.error));

    const others = [...this.playing.values()].filter(({ shown }) => shown.name !== described.name);
    if (others.length >= mostLabSeries)
      return err(`a lab writes at most ${mostLabSeries} descriptions; stop one first`);

    const allSeries = [...others.flatMap(({ series }) => series), ...read.value.series];
    const rate = Math.round(allSeries.reduce((sum, { every }) => sum + 1 / every, 0));
    if (rate > mostPointsPerSecond)
      return err(`the series would make ${rate} points a second, but the limit is ${mostPointsPerSecond}`);

    this.playing.set(described.name, {
      shown: { ...described, since: now },
      series: read.value.series,
      elapsed: 0,
      seconds,
    });
    return ok(undefined);
  }

  /** Returns false if there is no such series. */
  stop(name: string): boolean {
    return this.playing.delete(name);
  }

  /** Plays the next second. Its points get the timestamp `second`. */
  next(second: number): readonly (RecentWrite & { readonly points: number })[] {
    return [...this.playing.values()].flatMap((playing) => {
      const lines = linesAt(playing.series, playing.elapsed, second);
      playing.elapsed += 1;

      const { db, rp } = playing.shown;
      return lines.length === 0 ? [] : { db, rp, lines: lines.join(''), points: lines.length };
    });
  }
}
