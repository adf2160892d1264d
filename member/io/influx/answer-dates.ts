/** Reads InfluxDB's clock from the `Date` header of its answers (rule D45). */
import type { ClockReading } from '../../cluster/cluster-time.ts';
import type { HttpSender } from '../senders/http-sender.ts';
import { systemClock } from '../clock/system-clock.ts';

/** The header has only whole seconds. */
const halfSecondMs = 500;

export function readingDates(sender: HttpSender, note: (address: string, reading: ClockReading) => void): HttpSender {
  const send: HttpSender['send'] = (request, done) => {
    const askedMs = systemClock.nowMs();
    sender.send(request, (outcome) => {
      // An error may come from a proxy on this machine, which shares its clock.
      const dateMs =
        outcome.kind === 'answer' && outcome.status < 500 ? Date.parse(outcome.headers['date'] ?? '') : NaN;
      if (!Number.isNaN(dateMs))
        note(new URL(request.url).host, { askedMs, answeredMs: systemClock.nowMs(), wallMs: dateMs + halfSecondMs });
      done(outcome);
    });
  };
  return { ...sender, send, exchange: (request) => new Promise((resolve) => send(request, resolve)) };
}
