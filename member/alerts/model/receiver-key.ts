/** Names the receiver that a handler reaches (rule D54). */
import { remembered } from '../../base/values/remembered.ts';
import { sortedJson } from '../../base/values/sorted-json.ts';
import type { HandlerSpec } from './event.ts';

const receiverKeys = new WeakMap<HandlerSpec, string>();

/** Handlers with the same key reach one receiver, which knows an alert only by its ID. The key may hold secrets. */
export function receiverKey(spec: HandlerSpec): string {
  return remembered(receiverKeys, spec, () => sortedJson([spec.kind, spec.options]));
}
