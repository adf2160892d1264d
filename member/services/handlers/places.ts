/** Finds out where a handler sends, by building the request for an example. Nothing is sent. */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import type { Destination } from '../../health/routes/route.ts';
import type { MemberConfig } from '../../config/config.ts';
import { hostsOf } from '../../handlers/describe-request.ts';
import type { HandlerRunner } from '../../handlers/handlers.ts';
import type { OutgoingRequest } from '../../handlers/ports.ts';
import { isThisComputer } from '../../io/senders/this-computer.ts';

/** `localhost` and `127.0.0.1` reach the same server, so a port on this computer identifies it. */
function serverOf(text: string): string | undefined {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  return url !== undefined && isThisComputer(url.hostname) ? url.port : url?.host;
}

export function placeFinder(runner: Pick<HandlerRunner, 'exampleRequest'>, config: () => MemberConfig) {
  const known = new WeakMap<HandlerSpec, ReturnType<typeof targetOf> & { readonly config: MemberConfig }>();
  return (spec: HandlerSpec, inbox: string): Destination['place'] => {
    const before = known.get(spec);
    const found = before?.config === config() ? before : { ...targetOf(runner.exampleRequest(spec)), config: config() };
    known.set(spec, found);
    const isInbox = found.server !== undefined && found.server === serverOf(config().alert['redirect-to'] || inbox);
    return isInbox ? 'inbox' : found.place;
  };
}

function targetOf(request: OutgoingRequest | null) {
  if (request === null) return { place: 'unknown', server: undefined } as const;
  const place = hostsOf(request).every(isThisComputer) ? 'here' : 'outside';
  return { place, server: request.port === 'http' ? serverOf(request.url) : undefined } as const;
}
