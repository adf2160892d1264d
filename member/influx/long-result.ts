/** A result that is read bit by bit, because it may have very many series, or very long ones. */
import { rowJson } from './result-json.ts';
import type { ResultRow } from './result.ts';

/** One series, in at least one part. The parts differ only in their values, and only a sole part may have none. */
export type SeriesParts = Iterable<ResultRow>;

export interface LongResult {
  readonly series: Iterable<SeriesParts | null> | null;
  /** There are at most so many series. */
  readonly count: number;
}

const [valuesStart, valuesEnd] = ['{"values":[', ']}'];

/** The text of `queryResultJson`, with one piece for each part. */
export function* resultPieces({ series }: LongResult): Generator<string> {
  if (series === null) return yield '{"series":null}';

  let before = '';
  yield '{"series":[';
  for (const parts of series) {
    // A part's text waits for the next part, which goes on in its list of values.
    let open: string | undefined;
    for (const part of parts ?? []) {
      if (open === undefined) open = before + rowJson(part);
      else {
        yield open.slice(0, -valuesEnd.length);
        open = `,${rowJson({ name: '', tags: {}, columns: [], values: part.values }).slice(valuesStart.length)}`;
      }
    }
    yield open ?? `${before}null`;
    before = ',';
  }
  yield ']}';
}
