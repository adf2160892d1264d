import type { SeriesParts } from '../../influx/long-result.ts';
import type { QueryResult, ResultRow } from '../../influx/result.ts';
import type { PipelineRun } from '../run.ts';

/** All that an `httpOut` node shows. */
export function wholeOutput(run: PipelineRun | undefined, name: string): QueryResult | undefined {
  const output = run?.httpOutput(name);
  return output && { series: output.series && Array.from(output.series, (parts) => parts && joined(parts)) };
}

function joined(parts: SeriesParts): ResultRow {
  return [...parts].reduce((whole, part) => ({ ...whole, values: [...whole.values, ...part.values] }));
}
