/** The fields of a destination that belong to the members' configuration, such as a webhook's address or an API key. */
import { Eye, EyeOff } from 'lucide-react';
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { freeName } from '../../../../electron/contract/rule-handler.ts';
import type { Destination } from '../../../shared/rules/new-task.ts';
import { fieldsOf, isInUse, masked, textOf } from '../../../shared/services/entries.ts';
import type { ServiceInput } from '../../../shared/services/use-service-input.tsx';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SelectField, TextField } from '../../../ui/fields.tsx';
import { useRefusal } from '../../../ui/refusals.ts';
import type { DestinationField } from './destination.ts';
import { serviceFieldProblem, type RuleDestination } from './use-destination.ts';

/** A choice of address is the name of a workspace, or one of these. No workspace has a line break in its name. */
const defaultAddress = '';
const newAddress = '\nnew';
const ownAddress = '\nown';

/** Stands in a Teams handler for the address that the user is typing, because a draft must not store a secret. */
const urlBeingTyped = '';

interface AddressState {
  /** The workspaces that the members have an address for. */
  readonly savedNames: readonly string[];
  /** The choice that the handler uses now. */
  readonly current: string;
  /** True if the typed address becomes the service's default one, so that there is nothing to choose. */
  readonly isFirstAddress: boolean;
  readonly isNewAddress: boolean;
}

function addressState({ key }: DestinationField, { chosen, service }: RuleDestination): AddressState {
  const { workspace = defaultAddress, 'channel-url': ownUrl } = chosen.options;
  const isTeams = chosen.kind === 'teams';
  const hasOwnUrl = ownUrl !== undefined;
  const hasTyped = service.drafts !== undefined;

  // A member never shows a secret. It reports `true` if one is set.
  const entries = service.entries.filter((entry) => {
    const hasSecretAddress = !isTeams && entry.options[key] === true;
    return isInUse(entry) || hasSecretAddress;
  });

  // The entry of the members' configuration that the handler uses, and whether it must be added first.
  const usedEntry = service.need?.change;
  const isTypingDefault = hasTyped && workspace === defaultAddress && !hasOwnUrl;

  return {
    savedNames: entries.map(({ name }) => name),
    current: hasOwnUrl ? ownAddress : (usedEntry?.name ?? defaultAddress),
    isFirstAddress: entries.length === 0 || isTypingDefault,
    isNewAddress: ownUrl === urlBeingTyped || usedEntry?.kind === 'add' || hasTyped,
  };
}

function addressChoices({ savedNames, current, isNewAddress }: AddressState, { chosen, saved }: RuleDestination) {
  const workspaces = new Set(savedNames);
  if (!isNewAddress && current !== ownAddress) workspaces.add(current);

  const choices = Array.from(workspaces, (value) => ({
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
  const address = addressState(field, destination);
  const { current, isFirstAddress, isNewAddress } = address;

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

  // An entry that has no address anywhere can take one. If only some members lack it, the user enters it for all.
  const needsAddress = isFirstAddress || isNewAddress || service.lacking.length > 0;

  return (
    <>
      {!isFirstAddress && (
        <SelectField
          label={field.label}
          value={isNewAddress ? newAddress : current}
          options={addressChoices(address, destination)}
          className={classes(!needsAddress && 'col-span-2')}
          onChange={choose}
        />
      )}
      {needsAddress && (
        <ServiceField field={isFirstAddress ? field : { ...field, label: 'Address' }} service={service} />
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

  const [isShown, setShown] = useState(false);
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
    <div
      title={whyForbidden}
      className={classes('relative', isWide === true && 'col-span-2', isSecret && '[&_input]:pr-8')}
    >
      <TextField
        label={label}
        isMono={isSecret}
        type={isSecret && !isShown ? 'password' : 'text'}
        value={draft ?? saved}
        placeholder={hasSavedSecret ? 'saved; type to replace it' : placeholder}
        ref={input}
        error={serviceFieldProblem(service, field) ?? refusedText}
        disabled={whyForbidden !== undefined}
        onChange={change}
      />
      {isSecret && typeof draft === 'string' && (
        <Button
          look="ghost"
          bare
          icon={isShown ? EyeOff : Eye}
          aria-label={`${isShown ? 'Hide' : 'Show'} what you typed`}
          className="absolute top-5 right-0.5"
          onClick={() => setShown(!isShown)}
        />
      )}
    </div>
  );
}
