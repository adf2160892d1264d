import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { TimeZone } from '../../base/time/time-zone.ts';
import { postFunctions, compileTemplate, renderTemplate } from '../../template/template.ts';
import { anyMap, GoSlice, goStruct, GoTime, stringMap } from '../../template/value.ts';
import type { TemplateValue } from '../../template/value.ts';
import { rowResultJson } from '../../influx/result-json.ts';
import type { ResultRow, ResultValue } from '../../influx/result.ts';

/** Converts a row to a request body, using the template of an `[[httppost]]` endpoint. */
export type RowTemplate = (row: ResultRow) => Result<string, string>;

export function rowTemplate(text: string, zone: TimeZone): Result<RowTemplate, string> {
  const template = compileTemplate(text, { name: 'body', html: false, zone, functions: postFunctions });
  if (!template.ok) return template;
  return ok((row) => renderTemplate(template.value, dataOf(row)));
}

/** The default body: the row as a JSON result. */
export const plainBody: RowTemplate = (row) => {
  const encoded = rowResultJson(row);
  return encoded.ok ? encoded : err(`failed to marshal row data json: ${encoded.error}`);
};

function dataOf(row: ResultRow): TemplateValue {
  const values = row.values.map((cells) =>
    anyMap(Object.fromEntries(row.columns.map((column, index) => [column, valueOf(cells[index] ?? null)]))),
  );
  return goStruct('kapacitor.mappedRow', {
    Name: row.name,
    Tags: stringMap(row.tags),
    Values: new GoSlice('[]map[string]interface {}', values),
  });
}

function valueOf(value: ResultValue): TemplateValue {
  return typeof value === 'object' && value !== null ? new GoTime(value.timeNs) : value;
}
