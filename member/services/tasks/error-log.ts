/** Keeps a node that fails on every point from flooding the log. An error is logged once, and its repeats as a count. */
import type { LogEntry } from '../../pipeline/environment.ts';

const periodMs = 60_000;
/** Errors may differ in every value, so only this many different ones are logged in each period. */
const mostKinds = 20;

export function withoutRepeats(log: (entry: LogEntry) => void): (entry: LogEntry) => void {
  const seen = new Map<string, { last: LogEntry; repeats: number }>();
  const summarize = (): void => {
    for (const [key, error] of seen) {
      const { last, repeats } = error;
      if (repeats === 0) seen.delete(key);
      else log({ ...last, fields: [...last.fields, ['repeated', repeats]] });
      error.repeats = 0;
    }
    if (seen.size > 0) setTimeout(summarize, periodMs).unref();
  };
  return (entry) => {
    const [first] = entry.fields;
    // A `log` node may log its points as errors, and each of those is wanted.
    if (entry.level !== 'error' || first?.[0] !== 'err' || typeof first[1] !== 'string') return log(entry);
    const exact = `${entry.node}\n${entry.message}\n${first[1]}`;
    const key = seen.size < mostKinds || seen.has(exact) ? exact : `${entry.node}\n${entry.message}`;
    const known = seen.get(key);
    if (known !== undefined) {
      known.last = entry;
      known.repeats++;
      return;
    }
    if (seen.size === 0) setTimeout(summarize, periodMs).unref();
    seen.set(key, { last: entry, repeats: 0 });
    log(entry);
  };
}
