/** The fields of a destination that belong to the members' configuration, such as a webhook's address or an API key. */
import { useEffect, useRef, type ReactElement } from 'react';
import { freeName } from '../../../../electron/contract/rule-handler.ts';
import type { Destination } from '../../../shared/rules/new-task.ts';
import { fieldsOf, isInUse, masked, textOf } from '../../../shared/services/entries.ts';
import type { ServiceInput } from '../../../shared/services/use-service-input.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SelectField } from '../../../ui/fields.tsx';
import { useRefusal } from '../../../ui/refusals.ts';
import { serviceFieldProblem } from './destination-problems.ts';
import type { DestinationField } from './destination.ts';
import { SecretField } from './secret-field.tsx';
import type { RuleDestination } from './use-destination.ts';

/** The values of the address menu beside the workspaces' names. No workspace has a line break in its name. */
const defaultAddress = '';
const newAddress = '\nnew';
const ownAddress = '\nown';

/** A stored draft must not have a secret. So while a Teams address is being typed, its handler has this instead. */
const urlBeingTyped = '';

/**
 * The address that the handler uses. The `first` one becomes the service's default, so there is nothing to choose from.
 * A `new` one is added beside the saved ones. `value` is a saved one's value in the menu.
 */
type UsedAddress = { readonly kind: 'first' | 'new' } | { readonly kind: 'saved'; readonly value: string };

/** The workspaces that the members have an address for. */
function savedWorkspaces({ key }: DestinationField, { chosen, service }: RuleDestination): readonly string[] {
  const entries = service.entries.filter((entry) => {
    // A member never shows a secret. It reports `true` if one is set.
    const hasSecretAddress = chosen.kind !== 'teams' && entry.options[key] === true;
    return isInUse(entry) || hasSecretAddress;
  });
  return entries.map(({ name }) => name);
}

function findUsedAddress(workspaces: readonly string[], { chosen, service }: RuleDestination): UsedAddress {
  const { workspace = defaultAddress, 'channel-url': ownUrl } = chosen.options;
  const usesDefault = workspace === defaultAddress && ownUrl === undefined;
  const hasTyped = service.drafts !== undefined;
  if (workspaces.length === 0 || (hasTyped && usesDefault)) return { kind: 'first' };

  // What a save would do to the handler's entry in the members' configuration.
  const entryChange = service.need?.change;
  if (hasTyped || ownUrl === urlBeingTyped || entryChange?.kind === 'add') return { kind: 'new' };

  return { kind: 'saved', value: ownUrl === undefined ? (entryChange?.name ?? defaultAddress) : ownAddress };
}

function addressChoices(workspaces: readonly string[], used: UsedAddress, { chosen, saved }: RuleDestination) {
  const names = new Set(workspaces);
  if (used.kind === 'saved' && used.value !== ownAddress) names.add(used.value);

  const choices = Array.from(names, (value) => ({
    value,
    name: value === defaultAddress ? 'The default address' : `Saved as ${value}`,
  }));

  const hasSavedOwnAddress = chosen.kind === 'teams' && Boolean(saved?.options?.['channel-url']);
  if (hasSavedOwnAddress) choices.push({ value: ownAddress, name: 'This rule’s own address' });
  return [...choices, { value: newAddress, name: 'New address' }];
}

/** Offers the saved addresses. A new one becomes another workspace, or for Teams an option of the rule's handler. */
export function WebhookFields({
  field,
  of: destination,
  task,
}: {
  readonly field: DestinationField;
  readonly of: RuleDestination;
  readonly task: string;
}): ReactElement {
  const { chosen, service } = destination;
  const isTeams = chosen.kind === 'teams';
  const { workspace: _workspace, 'channel-url': _ownUrl, ...otherOptions } = chosen.options;
  const workspaces = savedWorkspaces(field, destination);
  const used = findUsedAddress(workspaces, destination);

  const handlerOptionsFor = (value: string): Destination['options'] => {
    if (value === defaultAddress) return {};
    if (value !== newAddress) return { workspace: value };
    if (isTeams) return { 'channel-url': urlBeingTyped };

    const taken = service.entries.map(({ name }) => name);
    return { workspace: freeName(task, taken) };
  };

  const returnToSaved = (): void => destination.choose(null);

  const choose = (value: string): void => {
    service.discard();
    if (value === ownAddress) returnToSaved();
    else destination.choose({ ...chosen, options: { ...otherOptions, ...handlerOptionsFor(value) } });
  };

  // If some members lack a saved address, the user enters it again for all.
  const asksForAddress = used.kind !== 'saved' || service.lacking.length > 0;

  return (
    <>
      {used.kind !== 'first' && (
        <SelectField
          label={field.label}
          value={used.kind === 'saved' ? used.value : newAddress}
          options={addressChoices(workspaces, used, destination)}
          className={classes(!asksForAddress && 'col-span-2')}
          onChange={choose}
        />
      )}
      {asksForAddress && (
        <ServiceField field={used.kind === 'first' ? field : { ...field, label: 'Address' }} service={service} />
      )}
    </>
  );
}

/** One option of a service. A secret is hidden while it is typed, and a saved one is never shown. */
export function ServiceField({
  field,
  service,
}: {
  readonly field: DestinationField;
  readonly service: ServiceInput;
}): ReactElement {
  const { key, label, placeholder, isWide, isWebhook } = field;
  const { need: usedEntry, drafts, setDrafts, refused } = service;

  // If a member has refused this option in the last save, the field gets the focus.
  const refusedText = refused?.key === key ? refused.text : null;
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (refusedText !== null) input.current?.focus();
  }, [refusedText]);

  const whyForbidden = useRefusal('configure');

  // `usedEntry` is the service's entry in the members' configuration. It is undefined until that has been read.
  const option = usedEntry && fieldsOf(usedEntry.change.section)[key];
  const valueOnMembers = usedEntry?.held[key];
  const isServiceEnabled = usedEntry?.isOn === true;

  const draft = drafts?.[key];
  const isSecret = option?.secret ?? true;
  const hasSavedSecret = isServiceEnabled && isSecret && !isWebhook && Boolean(valueOnMembers);
  const saved = isSecret ? '' : textOf(masked(valueOnMembers));

  const change = (text: string): void => {
    const next = { ...drafts, [key]: text === saved ? undefined : text };
    const hasChanges = Object.values(next).some((entered) => entered !== undefined);

    // Without drafts, Save leaves the service alone.
    setDrafts(hasChanges ? next : undefined);
  };

  return (
    <SecretField
      {...{ label, placeholder, isSecret }}
      title={whyForbidden}
      className={classes(isWide === true && 'col-span-2')}
      isSaved={hasSavedSecret}
      value={draft ?? saved}
      ref={input}
      error={serviceFieldProblem(service, field) ?? refusedText}
      disabled={whyForbidden !== undefined}
      onChange={change}
    />
  );
}
