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

/** The two choices that are no workspace. No workspace has a line break in its name. */
const newAddress = '\nnew';
const ownAddress = '\nown';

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
  const { chosen, service, saved } = destination;
  const isTeams = chosen.kind === 'teams';
  const { workspace = '', 'channel-url': ownUrl, ...otherOptions } = chosen.options;

  const entries = service.entries.filter((entry) => isInUse(entry) || (!isTeams && entry.options[field.key] === true));
  const isFirstAddress =
    entries.length === 0 || (service.drafts !== undefined && workspace === '' && ownUrl === undefined);
  const isNewAddress = ownUrl === '' || service.need?.change.kind === 'add' || service.drafts !== undefined;
  const current = ownUrl === undefined ? (service.need?.change.name ?? '') : ownAddress;

  const names = new Set(entries.map(({ name }) => name));
  if (!isNewAddress && current !== ownAddress) names.add(current);
  const options = Array.from(names, (value) => ({
    value,
    name: value === '' ? 'The default address' : `Saved as ${value}`,
  }));
  if (isTeams && saved?.options?.['channel-url']) options.push({ value: ownAddress, name: 'This rule’s own address' });
  options.push({ value: newAddress, name: 'New address' });

  const optionsFor = (value: string): Destination['options'] => {
    if (value !== newAddress) return value === '' ? {} : { workspace: value };
    if (isTeams) return { 'channel-url': '' };

    const taken = service.entries.map(({ name }) => name);
    return { workspace: freeName(task, taken) };
  };

  const choose = (value: string): void => {
    service.discard();
    destination.choose(value === ownAddress ? null : { ...chosen, options: { ...otherOptions, ...optionsFor(value) } });
  };

  // An entry that has no address anywhere can take one. If only some members lack it, the user enters it for all.
  const needsAddress = isFirstAddress || isNewAddress || service.lacking.length > 0;

  return (
    <>
      {!isFirstAddress && (
        <SelectField
          label={field.label}
          value={isNewAddress ? newAddress : current}
          options={options}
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
  const { need, drafts, setDrafts, refused } = service;
  const refusedText = refused?.key === key ? refused.text : null;
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (refusedText !== null) input.current?.focus();
  }, [refusedText]);

  const [isShown, setShown] = useState(false);
  const refusal = useRefusal('configure');
  const option = need && fieldsOf(need.change.section)[key];
  const held = need?.held[key];
  const draft = drafts?.[key];
  const isSecret = option?.secret ?? true;
  const hasSavedSecret = need?.isOn === true && isSecret && !isWebhook && Boolean(held);
  const saved = isSecret ? '' : textOf(masked(held));

  const change = (text: string): void => {
    const next = { ...drafts, [key]: text === saved ? undefined : text };
    setDrafts(Object.values(next).some((entered) => entered !== undefined) ? next : undefined);
  };

  return (
    <div title={refusal} className={classes('relative', isWide === true && 'col-span-2', isSecret && '[&_input]:pr-8')}>
      <TextField
        label={label}
        isMono={isSecret}
        type={isSecret && !isShown ? 'password' : 'text'}
        value={draft ?? saved}
        placeholder={hasSavedSecret ? 'saved; type to replace it' : placeholder}
        ref={input}
        error={serviceFieldProblem(service, field) ?? refusedText}
        disabled={refusal !== undefined}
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
