/** Tells an InfluxDB that is out of reach from one that has rejected a request. */
import type { NoAnswer } from '../../pipeline/environment.ts';
import type { OutgoingOutcome } from '../outgoing/http-sender.ts';

/** What a proxy answers in front of a dead server. */
const gatewayStatuses: ReadonlySet<number> = new Set([502, 503, 504]);

/** Undefined if InfluxDB itself has answered, or if the request was invalid. */
export function whyNoAnswer(outcome: OutgoingOutcome): NoAnswer | undefined {
  if (outcome.kind === 'answer') return gatewayStatuses.has(outcome.status) ? 'outage' : undefined;
  if (outcome.cause === 'invalid') return undefined;
  return outcome.cause ?? 'outage';
}
