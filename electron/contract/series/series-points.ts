/** Turns a description of series into all of its points, for tests and for pasted lines. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readSeries } from './read-series.ts';
import { problemText, type SeriesProblem } from './series-problem.ts';
import { lineAt, linesAt, type Described } from './series.ts';

interface PointOptions {
  readonly mostPoints?: number;
  /** When the data ends. Without it, the data begins at the description's `start`. */
  readonly endMs?: number;
}

const mostTestPoints = 1_000_000;
const longestSeconds = 50 * 365 * 86_400;

/** Reads a description, and refuses one that has too many points. Points in a gap count too. */
export function readBoundedSeries(text: string, mostPoints = mostTestPoints): Result<Described, SeriesProblem> {
  const read = readSeries(text);
  if (!read.ok) return read;
  const { series, seconds } = read.value;
  const line = series.find(({ fields }) => fields.some((field) => field.seconds === seconds))?.line ?? 1;
  if (seconds > longestSeconds) return err({ line, column: 1, message: 'a series can last at most 50 years' });
  const points = series.reduce((sum, { every }) => sum + Math.ceil(seconds / every), 0);
  if (points <= mostPoints) return read;
  const message = `this makes ${points} points, but the limit is ${mostPoints}. Shorten the steps, or choose a longer "every"`;
  return err({ line, column: 1, message });
}

/** A few lines that show all names and types. Empty if the text has a mistake. */
export function sampleLines(text: string): string {
  const read = readSeries(text);
  const sampled = (read.ok ? read.value.series : []).flatMap((series) => {
    const firsts = series.fields.map(({ steps }) => steps.find(({ kind }) => kind !== 'gap')?.start ?? 0);
    return [...new Set(firsts)].map((at) => lineAt(series, at, at));
  });
  return sampled.join('');
}

/** Line protocol, in the order of time. */
export function seriesToLines(text: string, { mostPoints, endMs }: PointOptions = {}): Result<string, string> {
  const read = readBoundedSeries(text, mostPoints);
  if (!read.ok) return err(problemText(read.error));
  const { series, seconds } = read.value;
  const start = endMs === undefined ? read.value.start : Math.floor(endMs / 1_000) - seconds;
  const intervals = [...new Set(series.map(({ every }) => every))];
  const after = (at: number): number => Math.min(...intervals.map((every) => at + every - (at % every)));
  const lines: string[] = [];
  for (let at = 0; at < seconds; at = after(at)) lines.push(...linesAt(series, at, start + at));
  return ok(lines.join(''));
}
