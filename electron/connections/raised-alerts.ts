/** Reads `chronograf.alerts` in pieces, so that no query burdens InfluxDB. */
import { ok, type Result } from '../../member/base/errors/result.ts';
import { raisedEvent, type RaisedPiece, type RaisedQuestion } from '../contract/raised-alerts.ts';
import type { AskInflux } from '../watch/subscriptions.ts';

const pieceRows = 1_000;

type Row = Readonly<Record<string, unknown>>;

/**
 * Reads one piece of the alerts that Chronograf's rules have recorded, newest first. `next` asks for the following
 * piece.
 */
export async function readRaised(
  ask: AskInflux,
  { fromMs, untilMs, offset }: RaisedQuestion,
): Promise<Result<RaisedPiece, string>> {
  const series = await ask(
    `SELECT "message", "duration", "value", *::tag FROM "chronograf"."autogen"."alerts" WHERE time >= ${fromMs}ms AND time < ${untilMs}ms ` +
      `ORDER BY time DESC LIMIT ${pieceRows} OFFSET ${offset}`,
  );
  if (!series.ok) return series;

  const rows = series.value.flatMap(({ columns, values }) => values.map((cells) => nameCells(columns, cells)));
  const events = rows.flatMap((row) => parseEvent(row) ?? []);
  if (rows.length < pieceRows) return ok({ events, next: null });

  // Many alerts can have the same time, so the next piece skips those of them that have been read.
  const lastMs = rowTime(rows.at(-1));
  const readNow = rows.filter((row) => rowTime(row) === lastMs).length;
  const readEarlier = untilMs === lastMs + 1 ? offset : 0;
  return ok({ events, next: { fromMs, untilMs: lastMs + 1, offset: readEarlier + readNow } });
}

function nameCells(columns: readonly string[], cells: readonly unknown[]): Row {
  return Object.fromEntries(columns.map((name, index) => [name, cells[index]]));
}

function rowTime(row: Row | undefined): number {
  return Date.parse(String(row?.['time']));
}

/** Undefined if the row is no alert, because anybody can write other points there. */
function parseEvent(row: Row): RaisedPiece['events'][number] | undefined {
  const {
    time: _time,
    triggerType: _kind,
    alertName,
    alertID,
    level,
    message,
    duration,
    value: tested,
    ...otherColumns
  } = row;
  const tags = Object.entries(otherColumns).filter(([, value]) => typeof value === 'string' && value !== '');

  const event = {
    at: rowTime(row),
    rule: alertName ?? alertID,
    id: alertID,
    level,
    message: message ?? '',
    durationMs: Number(duration ?? 0) / 1e6,
    ...(typeof tested === 'number' && { value: tested }),
    tags: Object.fromEntries(tags),
  };
  return raisedEvent.safeParse(event).data;
}
