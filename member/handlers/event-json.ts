/** The JSON that handlers send for an event. Except for `link`, it is identical to what Kapacitor 1.5.4 sends. */
import { byteOrder } from '../base/go/byte-order.ts';
import { jsonFloat, jsonText } from '../base/go/json-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { formatRfc3339 } from '../base/time/rfc3339.ts';
import type { AlertEvent } from '../alerts/model/event.ts';
import type { DataSeries, DataValue } from '../alerts/model/publication.ts';
import { levelRank } from '../alerts/model/level.ts';
import {
  GoDuration,
  GoEnum,
  goStruct,
  GoSlice,
  GoTime,
  stringMap,
  type GoStruct,
  type TemplateValue,
} from '../template/value.ts';
import type { LinkedEvent } from './linked-event.ts';

/**
 * Returns a single JSON object without a newline. Fails only if a float can't be represented in JSON, in which case the
 * error message matches Go's.
 */
export function eventJson(event: LinkedEvent): Result<string, string> {
  const data = seriesJson(event.series);
  if (!data.ok) return data;
  const { id, message, details, timeNs, durationNs, level, previousLevel, recoverable } = event;
  const head = `{"id":${jsonText(id)},"message":${jsonText(message)},"details":${jsonText(details)},"time":"${formatRfc3339(timeNs)}"`;
  const tail = `"data":${data.value},"previousLevel":"${previousLevel}","recoverable":${recoverable}`;
  const link = event.link === undefined ? '' : `,"link":${jsonText(event.link)}`;
  return ok(`${head},"duration":${durationNs},"level":"${level}",${tail}${link}}`);
}

/** `{"series":[…]}`, as in query results and `httpOut`. If there are no series, the result is `{"series":null}`. */
export function seriesJson(series: readonly DataSeries[]): Result<string, string> {
  if (series.length === 0) return ok('{"series":null}');
  const rows: string[] = [];
  for (const one of series) {
    const row = rowJson(one);
    if (!row.ok) return row;
    rows.push(row.value);
  }
  return ok(`{"series":[${rows.join(',')}]}`);
}

/** Empty parts are omitted. */
function rowJson({ name, tags, columns, values }: DataSeries): Result<string, string> {
  const parts: string[] = [];
  if (name !== '') parts.push(`"name":${jsonText(name)}`);
  const names = Object.keys(tags).sort(byteOrder);
  if (names.length > 0)
    parts.push(`"tags":{${names.map((tag) => `${jsonText(tag)}:${jsonText(tags[tag] ?? '')}`).join(',')}}`);
  if (columns.length > 0) parts.push(`"columns":[${columns.map(jsonText).join(',')}]`);
  if (values.length > 0) {
    const rows: string[] = [];
    for (const row of values) {
      const cells: string[] = [];
      for (const [i, value] of row.entries()) {
        // Only the first column can be the timestamp. A later column named `time` is an ordinary field.
        const cell = cellJson(value, i === 0 && columns[0] === 'time');
        if (cell === null) return err(`json: unsupported value: ${String(value).replace('Infinity', 'Inf')}`);
        cells.push(cell);
      }
      rows.push(`[${cells.join(',')}]`);
    }
    parts.push(`"values":[${rows.join(',')}]`);
  }
  return ok(`{${parts.join(',')}}`);
}

function cellJson(value: DataValue, isTime: boolean): string | null {
  if (typeof value === 'bigint') return isTime ? `"${formatRfc3339(value)}"` : value.toString();
  if (typeof value === 'number') return jsonFloat(value);
  return typeof value === 'string' ? jsonText(value) : String(value);
}

function level(name: AlertEvent['level']): GoEnum {
  return new GoEnum('alert.Level', BigInt(levelRank(name)), name);
}

/** The same data as in `eventJson`, for the templates of httppost. `more` adds fields that `json` doesn't print. */
export function eventTemplateData(
  event: LinkedEvent,
  more: Readonly<Record<string, TemplateValue>> = {},
  levels: 'enum' | 'text' = 'enum',
): GoStruct {
  const fields: Record<string, TemplateValue> = {
    ID: event.id,
    Message: event.message,
    Details: event.details,
    Time: new GoTime(event.timeNs),
    Duration: new GoDuration(event.durationNs),
    Level: levels === 'text' ? event.level : level(event.level),
    Data: goStruct('models.Result', { Series: new GoSlice('models.Rows', event.series.map(rowValue)) }, [
      { field: 'Series', name: 'series', omitEmpty: false },
    ]),
    PreviousLevel: levels === 'text' ? event.previousLevel : level(event.previousLevel),
    Recoverable: event.recoverable,
  };
  // In JSON, `ID` becomes `id` and `PreviousLevel` becomes `previousLevel`.
  const jsonName = (field: string): string => field.replace(/^[A-Z]+/, (capitals) => capitals.toLowerCase());
  const json = Object.keys(fields).map((field) => ({ field, name: jsonName(field), omitEmpty: false }));
  return goStruct('alert.Data', { ...more, ...fields }, json).withExtra('Link', event.link ?? '');
}

function rowValue({ name, tags, columns, values }: DataSeries): GoStruct {
  const rows = values.map(
    (row) =>
      new GoSlice(
        '[]interface {}',
        row.map((value, i) =>
          i === 0 && columns[0] === 'time' && typeof value === 'bigint' ? new GoTime(value) : value,
        ),
      ),
  );
  return goStruct(
    'models.Row',
    {
      Name: name,
      Tags: stringMap(tags),
      Columns: new GoSlice('[]string', columns),
      Values: new GoSlice('[][]interface {}', rows),
    },
    ['Name', 'Tags', 'Columns', 'Values'].map((field) => ({ field, name: field.toLowerCase(), omitEmpty: true })),
  );
}
