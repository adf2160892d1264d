import type { HandlerSpec, SendLimits } from '../../alerts/model/event.ts';
import { utc } from '../../base/time/time-zone.ts';
import { assumedEnvironment } from '../../handlers/assumed-services.ts';
import { prepareHandler } from '../../handlers/handlers.ts';
import { paceKeys } from '../../handlers/routes/destination-key.ts';

/** The concurrency, destination and recipients that a real member gives a handler. For `WorldSettings.sendLimits`. */
export function realSendLimits(spec: HandlerSpec): Partial<SendLimits> {
  // The simulator's own handler has no address.
  if (spec.options === null) return {};

  const handler = prepareHandler(spec, assumedEnvironment(spec, utc));
  if (!handler.ok) throw new Error(handler.error);

  const { effect } = handler.value;
  return effect.kind === 'send' ? { concurrency: effect.concurrency, ...paceKeys(spec) } : {};
}
