/**
 * Builds the expected response for a recording from two runs of the same request. Values that differ between the runs
 * become placeholders.
 */
import { isObject } from '../../../member/base/values/shape.ts';
import type { ApiStep, Expectation, Seen } from './api-recording.ts';
import { anyUuid, onlyTime, shown } from './difference.ts';
import { blankAll, type Names } from './placeholders.ts';

export interface Answered {
  readonly seen: Seen;
  readonly names: Names;
}

/**
 * Returns the step with its expected response, built from two runs of that step. Throws if the runs differ in values
 * that should be stable.
 */
export function recorded(
  step: ApiStep,
  first: Answered,
  second: Answered,
  usualHeaders: Expectation['headers'],
): ApiStep {
  const { expect: _expect, stream, ...rest } = step;
  const during = stream?.during?.map((inner, index) => {
    const at = ({ seen, names }: Answered) => ({ seen: seen.during?.[index] ?? {}, names });
    return recorded(inner, at(first), at(second), usualHeaders);
  });
  const marks = { unordered: step.unordered ?? false };
  const expect = merged(
    expectationOf(step, first, usualHeaders),
    expectationOf(step, second, usualHeaders),
    marks,
    '$',
  );
  return {
    ...rest,
    ...(stream === undefined ? {} : { stream: during === undefined ? stream : { ...stream, during } }),
    ...(marks.unordered ? { unordered: true } : {}),
    ...(expect === undefined ? {} : { expect: expect as Expectation }),
  };
}

function expectationOf(
  step: ApiStep,
  { seen, names }: Answered,
  usualHeaders: Expectation['headers'] = {},
): Expectation | undefined {
  if (step.any === true || (seen.status === undefined && seen.posts === undefined)) return undefined;
  const { during: _during, all: _all, headers = {}, status, ...body } = softened(blankAll(seen, names)) as Seen;
  if (status === undefined) return body;
  const shownHeaders = { ...Object.fromEntries(Object.keys(usualHeaders).map((name) => [name, null])), ...headers };
  const unusual = Object.entries(shownHeaders).filter(
    ([name, value]) => value !== usualHeaders[name] && name !== 'x-kapacitor-version',
  );
  const head = {
    status,
    ...(step.target === 'influx' || unusual.length === 0 ? {} : { headers: Object.fromEntries(unusual) }),
  };
  if (status >= 400 && step.target !== 'influx') return { ...head, ...errorOf(step, body) };
  if (body.text !== undefined) return { ...head, text: status >= 300 ? '@STR@' : body.text };
  return { ...head, ...body, ...(body.json === undefined ? {} : { json: withoutRaces(step, body.json) }) };
}

/** For an error response, only the status code is compared. If the step sets `exact`, the message is compared too. */
function errorOf({ exact }: ApiStep, { json, text }: Seen): Expectation {
  const wording = isObject(json) && typeof json['error'] === 'string' ? json['error'] : text?.trim();
  if (wording === undefined) return {};
  const shownAs = exact === true ? wording : '@ERROR@';
  return {
    ...(json === undefined ? { text: shownAs } : { json: { error: shownAs } }),
    ...(exact === true ? {} : { wording }),
  };
}

function withoutRaces(step: ApiStep, json: unknown): unknown {
  if (!isObject(json)) return json;
  const kindOf = (value: unknown): string =>
    typeof value === 'number' ? '@NUM@' : typeof value === 'string' ? '@STR@' : '@ANY@';
  const loose = (step.loose ?? []).filter((name) => name in json).map((name) => [name, kindOf(json[name])]);
  // Statistics are not compared exactly in two cases. Right after a task starts, its node statistics are incomplete.
  // During a replay, points are still being processed.
  const isStarting = step.method !== 'GET' && json['executing'] === true && 'dot' in json;
  const isReplay = step.path?.includes('/replays/') === true && isObject(json['stats']);
  return {
    ...json,
    ...Object.fromEntries(loose),
    ...(isStarting ? { dot: '@STR@', stats: '@ANY@' } : isReplay ? { stats: withoutFigures(json['stats']) } : {}),
  };
}

function withoutFigures(stats: unknown): unknown {
  return JSON.parse(JSON.stringify(stats), (_key, value) => (typeof value === 'number' ? '@NUM@' : value));
}

/** Replaces values that vary between runs: current timestamps, UUIDs and speeds. */
function softened(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value), (key, inner) => {
    if (
      typeof inner === 'number' &&
      (['avg_exec_time_ns', 'throughput'].includes(key) || (key === 'size' && inner > 0))
    )
      return '@NUM@';
    if (typeof inner !== 'string') return inner;
    const twoDaysMs = 2 * 86_400_000;
    if (onlyTime.test(inner) && Math.abs(Date.parse(inner) - Date.now()) < twoDaysMs) return '@TIME@';
    return inner.replaceAll(anyUuid, '@UUID@');
  });
}

function merged(a: unknown, b: unknown, marks: { unordered: boolean }, path: string): unknown {
  if (JSON.stringify(a) === JSON.stringify(b) || path.endsWith('.wording')) return a;
  if (Array.isArray(a) && Array.isArray(b) && a.length === b.length) {
    const sorted = (items: readonly unknown[]): string =>
      items
        .map((item) => JSON.stringify(item))
        .toSorted()
        .join('\n');
    if (sorted(a) === sorted(b)) {
      marks.unordered = true;
      return a;
    }
    return a.map((item, index) => merged(item, b[index], marks, `${path}[${index}]`));
  }
  if (isObject(a) && isObject(b) && Object.keys(a).toSorted().join('\n') === Object.keys(b).toSorted().join('\n'))
    return Object.fromEntries(Object.keys(a).map((key) => [key, merged(a[key], b[key], marks, `${path}.${key}`)]));
  const isNumber = (value: unknown): boolean => typeof value === 'number' || value === '@NUM@';
  if (isNumber(a) && isNumber(b) && !path.endsWith('status')) return '@NUM@';
  if (typeof a === 'string' && typeof b === 'string') return '@STR@';
  throw new Error(`two runs differ at ${path}: ${shown(a)} and ${shown(b)}`);
}
