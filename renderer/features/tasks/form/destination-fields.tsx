/** The third step of a rule: where its alerts go. */
import { Eye, EyeOff, Split } from 'lucide-react';
import { useEffect, useRef, useState, type ReactElement } from 'react';
import type { JsonValue } from '../../../../member/base/store.ts';
import { listOf } from '../../../../member/handlers/json-parts.ts';
import { handlerKind } from '../../../../member/handlers/registry.ts';
import { useHasService } from '../../../shared/api/known-services.ts';
import { useIsLab, useMemberNames } from '../../../shared/app/lab-context.tsx';
import type { Destination } from '../../../shared/rules/new-task.ts';
import { fieldsOf, isInUse, masked, textOf } from '../../../shared/services/entries.ts';
import type { ServiceInput } from '../../../shared/services/use-service-input.tsx';
import { listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { SelectField, TextField } from '../../../ui/fields.tsx';
import { useRefusal } from '../../../ui/refusals.ts';
import { freeName } from '../../../../electron/contract/rule-handler.ts';
import { addressProblem, destinationFields, type DestinationField } from './destination.ts';
import { StepNote } from './rule-step.tsx';
import { NamesField } from './typed-field.tsx';
import { serviceFieldProblem, type RuleDestination } from './use-destination.ts';

const titleOf = (kind: string): string => handlerKind(kind)?.form.title ?? kind;

export function DestinationFields({ of, task }: { readonly of: RuleDestination; readonly task: string }): ReactElement {
  const { chosen, others, service, saved, topic } = of;
  const isLab = useIsLab();
  const hasService = useHasService();
  const members = useMemberNames();
  const kinds = Object.keys(destinationFields).filter((kind) => kind === 'post' || hasService(kind));
  const options = [...new Set(['', ...(isLab ? ['inbox'] : []), ...kinds, chosen.kind])].map((value) => ({
    value,
    name:
      { '': others?.length === 0 ? 'Nobody' : 'The topic’s handlers', inbox: 'The lab’s inbox' }[value] ??
      titleOf(value),
  }));
  const setOption = (key: string, value: JsonValue): void => {
    const { [key]: _, ...rest } = chosen.options;
    of.choose({ ...chosen, options: textOf(value) === '' ? rest : { ...rest, [key]: value } });
  };
  const setKind = (kind: string): void => {
    service.discard();
    of.choose({ kind, options: {} });
  };
  const targets = (others ?? []).map(
    ({ id, kind, options: own, match }) =>
      `${id} (${handlerKind(kind)?.form.about(own ?? {}) ?? kind}${match === '' ? '' : ', if they match'})`,
  );
  return (
    <>
      <SelectField label="Send to" value={chosen.kind} options={options} onChange={setKind} />
      {destinationFields[chosen.kind]?.map((field) => {
        const { key, label, placeholder } = field;
        const value = chosen.options[key];
        const id = `${chosen.kind} ${key}`;
        const onChange = (next: JsonValue): void => setOption(key, next);
        if (field.isWebhook === true) return <WebhookFields key={id} field={field} of={of} task={task} />;
        if (field.of === 'service') return <ServiceField key={id} field={field} service={service} />;
        if (field.isList === true)
          return <NamesField key={id} {...{ label, placeholder, onChange }} value={listOf(value).map(textOf)} />;
        const className = classes(field.isWide === true && 'col-span-2');
        // A saved address may hold a key.
        const text = textOf(value !== undefined && value === saved?.options?.[key] ? masked(value) : value);
        return (
          <TextField
            key={id}
            {...{ label, placeholder, onChange, className }}
            value={text}
            error={key === 'url' ? addressProblem(textOf(value)) : null}
          />
        );
      })}
      {service.lacking.length > 0 && service.lacking.length < members.length && (
        <p className="col-span-full text-xs text-suspect">
          {titleOf(chosen.kind)} is not set up on {listed(service.lacking)}. Fill it in to save it on all members.
        </p>
      )}
      {targets.length > 0 && (
        <StepNote icon={Split}>
          {topic} {chosen.kind === '' ? 'passes' : 'also passes'} its alerts to {listed(targets)}.
        </StepNote>
      )}
    </>
  );
}

/** No workspace has a line break in its name. */
const newAddress = '\nnew';
const ownAddress = '\nown';

/** Offers the saved addresses. A new one becomes another workspace, or for Teams an option of the rule's handler. */
function WebhookFields({
  field,
  of,
  task,
}: {
  readonly field: DestinationField;
  readonly of: RuleDestination;
  readonly task: string;
}): ReactElement {
  const { chosen, service, saved } = of;
  const isTeams = chosen.kind === 'teams';
  const { workspace = '', 'channel-url': ownUrl, ...otherOptions } = chosen.options;

  const entries = service.entries.filter((entry) => isInUse(entry) || (!isTeams && entry.options[field.key] === true));
  const isFirst = entries.length === 0 || (service.drafts !== undefined && workspace === '' && ownUrl === undefined);
  const isNew = ownUrl === '' || service.need?.change.kind === 'add' || service.drafts !== undefined;
  const current = ownUrl === undefined ? (service.need?.change.name ?? '') : ownAddress;

  const names = new Set(entries.map(({ name }) => name));
  if (!isNew && current !== ownAddress) names.add(current);
  const options = Array.from(names, (value) => ({
    value,
    name: value === '' ? 'The default address' : `Saved as ${value}`,
  }));
  if (isTeams && saved?.options?.['channel-url']) options.push({ value: ownAddress, name: 'This rule’s own address' });
  options.push({ value: newAddress, name: 'New address' });

  const optionsFor = (value: string): Destination['options'] => {
    if (value !== newAddress) return value === '' ? {} : { workspace: value };
    return isTeams
      ? { 'channel-url': '' }
      : {
          workspace: freeName(
            task,
            service.entries.map(({ name }) => name),
          ),
        };
  };
  const choose = (value: string): void => {
    service.discard();
    of.choose(value === ownAddress ? null : { ...chosen, options: { ...otherOptions, ...optionsFor(value) } });
  };

  // An entry that has no address anywhere can take one. If only some members lack it, the user enters it for all.
  const isTyped = isFirst || isNew || service.lacking.length > 0;
  return (
    <>
      {!isFirst && (
        <SelectField
          label={field.label}
          value={isNew ? newAddress : current}
          options={options}
          className={classes(!isTyped && 'col-span-2')}
          onChange={choose}
        />
      )}
      {isTyped && <ServiceField field={isFirst ? field : { ...field, label: 'Address' }} service={service} />}
    </>
  );
}

function ServiceField({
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
  const saved = isSecret ? '' : textOf(masked(held));
  const change = (text: string): void => {
    const next = { ...drafts, [key]: text === saved ? undefined : text };
    setDrafts(Object.values(next).some((one) => one !== undefined) ? next : undefined);
  };
  return (
    <div title={refusal} className={classes('relative', isWide === true && 'col-span-2', isSecret && '[&_input]:pr-8')}>
      <TextField
        label={label}
        isMono={isSecret}
        type={isSecret && !isShown ? 'password' : 'text'}
        value={draft ?? saved}
        placeholder={
          need?.isOn === true && isSecret && !isWebhook && Boolean(held) ? 'saved; type to replace it' : placeholder
        }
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
