/** The data for a trial run: the lab's data from the last few minutes, pasted lines, or a member's recording. */
import type { LabBridge } from '../../../../electron/contract/bridge.ts';
import type { HostError } from '../../../../electron/contract/requests.ts';
import { getRecordedData } from '../../../../member/api/routes/recordings.ts';
import type { ResponseTo } from '../../../../member/api/routes/route.ts';
import { defaultLimits, type PreviewWrite } from '../../../../electron/authoring/preview/input.ts';
import { csvToLines, isCsv } from '../../../../electron/authoring/script-tests/csv-data.ts';
import type { CsvHints } from '../../../../electron/authoring/script-tests/csv-hints.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { isSeries } from '../../../../electron/contract/series/read-series.ts';
import { seriesToLines } from '../../../../electron/contract/series/series-points.ts';
import { memberApi } from '../../../shared/api/member-api.ts';
import type { Dbrp } from '../../../shared/api/tasks.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';
import { useQuestion } from '../../../shared/query/use-question.ts';
import type { TryInput } from '../../../shared/try-script/run-try.ts';
import { figure } from '../../../state/selectors/words.ts';

type Bridge = Pick<LabBridge, 'request'>;

export type TrySource =
  | {
      readonly kind: 'recent';
      readonly seconds: number;
      readonly measurements?: readonly string[];
      readonly isForRule?: boolean;
    }
  /** Line protocol, CSV or a description of series. The task gets the points, whichever database it reads. */
  | { readonly kind: 'lines'; readonly text: string; readonly hints: CsvHints }
  | { readonly kind: 'recording'; readonly member: string; readonly id: string }
  /** The data of a script test of the project. */
  | { readonly kind: 'test'; readonly path: string };

export interface TryData {
  readonly writes: readonly PreviewWrite[];
  /** For a batch script: the query results, one string per query. */
  readonly recorded?: readonly string[];
  /** True if this is only the beginning of a longer recording. */
  readonly isCut?: boolean;
  /** For a test: how it runs the script, so that the same alerts are raised. */
  readonly settings?: Pick<TryInput, 'vars' | 'restNs' | 'ending'>;
}

/** The app runs scripts on at most this many points from a recording. */
export const mostPoints = 100_000;
export const cutNotice = `Only the first ${figure(mostPoints)} points of this recording are used.`;

/** How often the last few minutes of data are refetched. */
const refreshMs = 10_000;

export async function readTryData(bridge: Bridge, source: TrySource): Promise<Result<TryData, HostError>> {
  switch (source.kind) {
    case 'lines':
      return readPasted(source.text, source.hints);
    case 'test':
      return readTestData(bridge, source.path);
    case 'recording':
      return readRecording(bridge, source.member, source.id);
    case 'recent': {
      const { seconds, measurements, isForRule } = source;
      const answer = await bridge.request('data.recent', { seconds, measurements, isForRule });
      return answer.ok ? ok({ writes: mergeByPlace(answer.value.writes) }) : answer;
    }
  }
}

function readPasted(text: string, hints: CsvHints): Result<TryData, HostError> {
  const lines = toLineProtocol(text, hints);
  if (!lines.ok) return err({ code: 'invalid-input', message: lines.error, details: null });
  return ok({ writes: [{ points: lines.value }] });
}

async function readTestData(bridge: Bridge, path: string): Promise<Result<TryData, HostError>> {
  const answer = await bridge.request('tests.data', { path });
  if (!answer.ok) return answer;

  const { writes, queries, vars, restMs } = answer.value;

  return ok({
    writes: writes.map(({ place, lines }) => ({ ...(place !== null && { place }), points: lines })),
    ...(queries.length > 0 && { recorded: queries }),
    settings: { vars, restNs: BigInt(restMs) * 1_000_000n, ending: 'closed' },
  });
}

async function readRecording(bridge: Bridge, member: string, id: string): Promise<Result<TryData, HostError>> {
  const answer = await memberApi(bridge).read(member, getRecordedData(id, mostPoints));
  if (!answer.ok) return answer;

  const { points, writes, queries } = answer.value;

  return ok({
    writes: mergeByPlace(writes),
    isCut: points > mostPoints,
    ...(queries.length > 0 && { recorded: queries }),
  });
}

function toLineProtocol(text: string, hints: CsvHints): Result<string, string> {
  if (isCsv(text)) return csvToLines(text, hints);
  return isSeries(text) ? seriesToLines(text, { mostPoints: defaultLimits.inputRows }) : ok(text);
}

/** Merges writes to the same database and retention policy. A few long strings parse faster than many short ones. */
function mergeByPlace(writes: ResponseTo<typeof getRecordedData>['writes']): readonly PreviewWrite[] {
  const joined: { readonly place: Dbrp; readonly lines: string[] }[] = [];
  for (const { db, rp, lines } of writes) {
    const last = joined.at(-1);
    const text = lines.endsWith('\n') ? lines : `${lines}\n`;
    if (last?.place.db === db && last.place.rp === rp) last.lines.push(text);
    else joined.push({ place: { db, rp }, lines: [text] });
  }

  return joined.map(({ place, lines }) => ({ place, points: lines.join('') }));
}

export interface TryDataState {
  /** Null until the data has loaded. */
  readonly data: TryData | null;
  readonly error: HostError | null;
}

/**
 * Loads the data for a source, unless it is null. A lab's last few minutes are refreshed periodically. A connection's
 * are read once, because its InfluxDB has other work.
 */
export function useTryData(source: TrySource | null): TryDataState {
  const { bridge } = useLab();
  const isLab = useIsLab();

  const { value, error } = useQuestion(
    bridge,
    source && {
      key: ['try-data', source],
      read: () => readTryData(bridge, source),
      everyMs: source.kind === 'recent' && isLab ? refreshMs : Infinity,
      // The data can be large.
      afterChange: 'if-failed',
    },
  );
  return { data: value, error };
}
