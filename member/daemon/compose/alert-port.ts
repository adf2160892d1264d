/** Connects the alert nodes of all pipelines to the member's alerts core. */
import type { PrepareHandler } from '../../alerts/model/event.ts';
import { Inhibitors } from '../../alerts/publishing/inhibitors.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { AlertPort } from '../../pipeline/environment.ts';
import type { Member } from './member.ts';

/** For each handler kind, the error prefix that Kapacitor 1.5.4 uses when it rejects such a handler in a script. */
const inlineRefusals: ReadonlyMap<string, string> = new Map([
  ['alerta', 'failed to create Alerta handler: '],
  ['kafka', 'failed to create kafka handler: '],
  ['log', 'failed to create log alert handler: '],
  ['mqtt', 'failed to create MQTT handler: '],
  ['pagerduty2', 'failed to create PagerDuty2 handler: '],
  ['sensu', 'failed to create sensu alert handler: '],
  ['snmptrap', 'failed to create SNMP handler: '],
]);

export function createAlertPort(
  member: Member,
  prepareHandler: PrepareHandler,
  globalHandlers: AlertPort['globalHandlers'],
): AlertPort {
  return {
    globalHandlers,
    registerInlineTopic(topic, handlers) {
      for (const handler of handlers) {
        const prepared = prepareHandler(handler);
        if (!prepared.ok) return err(`${inlineRefusals.get(handler.kind) ?? ''}${prepared.error}`);
      }
      member.openInlineTopic(topic, handlers);
      return ok(undefined);
    },
    closeInlineTopic: (topic) => member.closeInlineTopic(topic),
    publish(publication) {
      member.publish(publication);
      return ok(undefined);
    },
    inhibited: (publication, by) => member.inhibited(publication, by),
    eventState: (topic, event) => member.topics.published(topic, event),
    updateEvent: (topic, event, state) => member.topics.updateEvent(topic, event, state),
    inhibitors: new Inhibitors(),
  };
}
