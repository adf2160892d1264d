/** Makes the parts of an alert fit a service's limits. Whatever fits already is left unchanged. */
import type { AlertEvent } from '../alerts/model/event.ts';
import type { DataSeries } from '../alerts/model/publication.ts';
import { digest } from '../base/bytes/digest.ts';
import type { Result } from '../base/errors/result.ts';
import { utf8Length } from '../base/bytes/utf8.ts';
import { seriesJson } from './event-json.ts';

/** `longest` counts UTF-16 units, so the result also fits a service that counts code points. */
export function shortText(text: string, longest: number): string {
  return text.length <= longest ? text : `${beginning(text, longest - 1)}…`;
}

/** For a limit on the size of a request. The text takes at most `bytes` as a JSON string. */
export function textWithin(text: string, bytes: number): string {
  let short = shortText(text, bytes);
  for (let size = jsonBytes(short); size > bytes && short.length > 1; size = jsonBytes(short))
    short = shortText(text, Math.max(1, Math.floor((short.length * bytes) / size)));
  return short;
}

/**
 * A long ID ends in a hash of the whole ID, so that different alerts stay apart. Never change this form: a recovery must
 * name the incident that another member or an earlier version has opened.
 */
export function shortId(id: string, longest: number): string {
  if (id.length <= longest) return id;
  const ending = `-${digest([id])}`;
  return beginning(id, longest - ending.length) + ending;
}

/** Like `seriesJson`, but leaves out the oldest points until the JSON takes at most `bytes`. */
export function seriesJsonWithin(series: readonly DataSeries[], bytes: number): Result<string, string> {
  return fitSeries(series, bytes).json;
}

/** The event for a receiver that has refused a request as too large, without telling its limit. */
export function smallEvent(event: AlertEvent): AlertEvent {
  const { series } = fitSeries(event.series, 8_192);
  return { ...event, message: shortText(event.message, 1_024), details: shortText(event.details, 4_096), series };
}

function fitSeries(all: readonly DataSeries[], bytes: number) {
  let series = all;
  for (;;) {
    const json = seriesJson(series);
    const size = json.ok ? utf8Length(json.value) : 0;
    if (size <= bytes || series.length === 0) return { series, json };
    // Each round drops a tenth or more, so that points of very different sizes need few rounds.
    const share = Math.min(0.9, bytes / size);
    series = series.every(({ values }) => values.length <= 1)
      ? series.slice(0, Math.floor(series.length * share))
      : series.map((one) => ({
          ...one,
          values: one.values.slice(-Math.max(1, Math.floor(one.values.length * share))),
        }));
  }
}

/** Never ends in the first half of a surrogate pair. */
function beginning(text: string, length: number): string {
  return text.slice(0, (text.codePointAt(length - 1) ?? 0) > 0xff_ff ? length - 1 : length);
}

function jsonBytes(text: string): number {
  return utf8Length(JSON.stringify(text));
}
