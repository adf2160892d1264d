/**
 * `PUT /cluster/carried-alerts`: the alerts that are open on the server that a member takes over from.
 *
 * They replace any that the same tasks were given before.
 */
import { parseGoDuration } from '../base/time/duration.ts';
import { parseRfc3339 } from '../base/time/rfc3339.ts';
import { list, matching, shape, text, words } from '../base/values/shape.ts';

export type CarriedAlert = {
  readonly topic: string;
  readonly id: string;
  readonly level: 'INFO' | 'WARNING' | 'CRITICAL';
  /** These two are written as in a topic's events. */
  readonly time: string;
  readonly duration: string;
  readonly message: string;
};

export type CarryOrder = {
  /** The tasks that may take over these alerts. A topic doesn't say which task has raised one. */
  readonly tasks: readonly string[];
  readonly alerts: readonly CarriedAlert[];
};

export type CarryResult = {
  /** The tasks that were left alone, because they are enabled. */
  readonly running: readonly string[];
};

export const carriedAlert = shape({
  topic: text,
  id: text,
  level: words('INFO', 'WARNING', 'CRITICAL'),
  time: matching((value) => parseRfc3339(value) !== undefined, 'a time such as 2026-03-02T10:00:00Z'),
  duration: matching((value) => parseGoDuration(value) !== undefined, 'a duration such as 1m30s'),
  message: text,
});

export const carryOrder = shape({ tasks: list(text), alerts: list(carriedAlert) });
