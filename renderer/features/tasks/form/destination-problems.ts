/** Says what the user must still enter or correct in a rule's destination. This module has no side effects. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { chosenEntry } from '../../../../member/handlers/assumed-services.ts';
import { textOf } from '../../../../member/handlers/json-parts.ts';
import { fieldsOf, unmasked, valueOf } from '../../../shared/services/entries.ts';
import type { ServiceInput } from '../../../shared/services/use-service-input.tsx';
import { addressProblem, destinationFields, topicProblem, type DestinationField } from './destination.ts';

/**
 * What is wrong with the text in one of the service's fields. `drafts` are the typed texts, and `need` is the
 * service's entry on the members, with its present values in `held`.
 */
export function serviceFieldProblem(
  { need, drafts }: ServiceInput,
  { key, isWebhook }: DestinationField,
): string | null {
  const text = drafts?.[key];
  const option = need && fieldsOf(need.change.section)[key];
  if (option === undefined || typeof text !== 'string') return null;
  if (isWebhook === true) return addressProblem(text);

  const read = valueOf(option, text, need?.held[key]);
  return read.ok ? null : read.error;
}

/** What the user must still enter or correct before the handler can be saved. Null if nothing. */
export function findInputProblem(handler: HandlerSpec, service: ServiceInput, hasInbox: boolean): string | null {
  if (handler.topic === '') return 'Enter a topic under Message and more.';
  if (topicProblem(handler.topic) !== null) return 'Correct the topic under Message and more.';

  const needsUrl = handler.kind === 'post' && chosenEntry(handler) === '';
  return needsUrl ? findUrlProblem(textOf(handler.options?.['url'])) : findServiceProblem(handler, service, hasInbox);
}

function findUrlProblem(url: string): string | null {
  if (url === '') return 'Enter the address to send to.';

  const hasMask = !unmasked(url, undefined).ok;
  return hasMask ? 'Enter the whole address, without the mask.' : addressProblem(url);
}

function findServiceProblem(handler: HandlerSpec, service: ServiceInput, hasInbox: boolean): string | null {
  // A lone workspace counts as the default one only until there is a second.
  const hasDefault = service.entries.some(({ name, options }) => name === '' || options['default'] === true);
  const addsEntry = service.need?.change.kind === 'add';
  if (addsEntry && service.entries.length > 0 && !hasDefault)
    return 'In Configuration, first make a saved workspace the default, so that other rules keep their address.';

  const fields = (destinationFields[handler.kind] ?? []).filter(({ of }) => of === 'service');
  const wrong = fields.find((field) => serviceFieldProblem(service, field) !== null);
  if (wrong !== undefined) return `Correct “${wrong.label}”.`;

  const hasTyped = service.drafts !== undefined;
  const isConfigurationRead = service.need !== undefined;
  if (hasTyped) return isConfigurationRead ? null : 'The members’ configuration has not been read yet.';

  const lacksTeamsAddress = handler.options?.['channel-url'] === '';
  if (addsEntry || lacksTeamsAddress) return 'Enter the new address.';

  // The inbox takes the alerts of a service that has no address yet.
  const [first] = fields;
  return service.lacking.length > 0 && !hasInbox && first !== undefined ? `Fill in “${first.label}”.` : null;
}
