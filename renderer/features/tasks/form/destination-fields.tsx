/** Where a rule's alerts go. */
import { BellOff, Eye, EyeOff, Lock, Split } from 'lucide-react';
import { useEffect, useRef, useState, type ReactElement } from 'react';
import type { JsonValue } from '../../../../member/base/store.ts';
import { listOf } from '../../../../member/handlers/json-parts.ts';
import { handlerKind } from '../../../../member/handlers/registry.ts';
import { useHasService } from '../../../shared/api/known-services.ts';
import { useHost, useIsLab, useMemberNames } from '../../../shared/app/lab-context.tsx';
import type { Destination } from '../../../shared/rules/new-task.ts';
import { fieldsOf, isInUse, masked, textOf } from '../../../shared/services/entries.ts';
import type { ServiceInput } from '../../../shared/services/use-service-input.tsx';
import { listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { CheckField, SelectField, TextField } from '../../../ui/fields.tsx';
import { useRefusal } from '../../../ui/refusals.ts';
import { freeName, handlerIdOf, isSameReceiver } from '../../../../electron/contract/rule-handler.ts';
import {
  addressProblem,
  destinationFields,
  foreignCredentials,
  keepsCredentials,
  withCredentialsKept,
  type DestinationField,
} from './destination.ts';
import { describeReceiver, type Sending, type TaskReceiver } from '../health/task-receivers.ts';
import { useDraftSending } from '../health/use-sending.ts';
import { RedirectionNote } from './redirection.tsx';
import { Editable, RuleStep, StepNote } from './rule-step.tsx';
import { NamesField } from './typed-field.tsx';
import { serviceFieldProblem, type RuleDestination } from './use-destination.ts';

const titleOf = (kind: string): string => handlerKind(kind)?.form.title ?? kind;

interface DestinationProps {
  readonly of: RuleDestination;
  readonly task: string;
}

export function DestinationFields({ of, task }: DestinationProps): ReactElement {
  const { chosen, others, service, saved } = of;
  const { receivers } = useOtherReceivers(of, task);
  const isLab = useIsLab();
  const hasService = useHasService();
  const members = useMemberNames();
  const kinds = Object.keys(destinationFields).filter((kind) => kind === 'post' || hasService(kind));
  const hasNoOthers = others?.length === 0 && receivers.length === 0;
  const unnamed = hasNoOthers ? 'Nobody' : 'The topic’s handlers';
  const usualName = receivers.length > 0 ? receiverNames(receivers) : unnamed;

  const options = [...new Set(['', ...(isLab ? ['inbox'] : []), ...kinds, chosen.kind])].map((value) => ({
    value,
    name: { '': usualName, inbox: 'The lab’s inbox' }[value] ?? titleOf(value),
  }));
  const setOption = (key: string, value: JsonValue): void => {
    const { [key]: _, ...rest } = chosen.options;
    of.choose({ ...chosen, options: textOf(value) === '' ? rest : { ...rest, [key]: value } });
  };
  const setKind = (kind: string): void => {
    service.discard();
    of.choose({ kind, options: {} });
  };

  return (
    <>
      <SelectField
        label="Send to"
        value={chosen.kind}
        options={options}
        isOff={of.isLocked}
        className={classes(
          chosen.kind === '' && 'col-span-2',
          chosen.kind === '' && hasNoOthers && '[&_select]:text-suspect',
        )}
        onChange={setKind}
      />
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
      <KeepCredentials of={of} />
      {service.lacking.length > 0 && service.lacking.length < members.length && (
        <p className="col-span-full text-xs text-suspect">
          {titleOf(chosen.kind)} is not set up on {listed(service.lacking)}. Fill it in to save it on all members.
        </p>
      )}
      <DestinationNotes of={of} task={task} receivers={receivers} />
    </>
  );
}

/** Offers to give the saved handler's credentials to the host that the user has typed. */
function KeepCredentials({ of }: Pick<DestinationProps, 'of'>): ReactElement | null {
  const { chosen, saved } = of;
  const names = foreignCredentials(chosen, saved);
  if (names.length === 0) return null;

  const label = `Send the old receiver’s ${listed(names)} ${names.length === 1 ? 'header' : 'headers'} to this host too`;
  return (
    <div className="col-span-full">
      <CheckField
        label={label}
        isOn={keepsCredentials(chosen)}
        onChange={(isOn) => of.choose(withCredentialsKept(chosen, isOn))}
      >
        {label}
      </CheckField>
    </div>
  );
}

/** The receivers that the rule reaches without a handler of its own. */
function useOtherReceivers({ outline, saved }: RuleDestination, task: string): Sending {
  const sending = useDraftSending(outline);
  const isOwn = ({ handler }: TaskReceiver): boolean => saved !== undefined && handler.id === handlerIdOf(task);
  return { ...sending, receivers: sending.receivers.filter((one) => !isOwn(one)) };
}

function receiverNames(receivers: readonly TaskReceiver[]): string {
  return listed(receivers.map(({ title, name }) => (title === name ? title : `${title} (${name})`)));
}

interface DestinationNotesProps extends DestinationProps {
  readonly receivers: readonly TaskReceiver[];
}

/** Says who else gets the rule's alerts, and who would no longer get them. */
function DestinationNotes({ of, task, receivers }: DestinationNotesProps): ReactElement {
  const { chosen, handler, saved, topic } = of;
  const inbox = useHost(({ lab }) => (lab.inbox === null ? null : new URL(lab.inbox).host));
  const isReplaced = saved !== undefined && !isSameReceiver(handler, saved);

  return (
    <>
      {of.isLocked && (
        <StepNote icon={Lock}>
          Other rules may reach the handler {handlerIdOf(task)}, so change it in Topics and handlers.
        </StepNote>
      )}
      {isReplaced && (
        <StepNote icon={BellOff}>
          {receiverNames([describeReceiver(saved, inbox)])} will stop getting this rule’s alerts.
        </StepNote>
      )}
      {receivers.length > 0 && topic !== '' && (
        <StepNote icon={Split}>
          {chosen.kind === ''
            ? `The alerts go through the topic ${topic}.`
            : `The alerts also go to ${receiverNames(receivers)}.`}
        </StepNote>
      )}
    </>
  );
}

/** The destination of a script that doesn't fit the rule's form. */
export function ScriptDestination({ of, task }: DestinationProps): ReactElement {
  return (
    <RuleStep title="Destination">
      {of.isOffered ? (
        <div className="contents [&>fieldset>*]:col-span-2">
          <Editable>
            <DestinationFields of={of} task={task} />
          </Editable>
          {of.chosen.kind !== 'inbox' && <RedirectionNote />}
        </div>
      ) : (
        <FixedReceivers of={of} />
      )}
    </RuleStep>
  );
}

function FixedReceivers({ of: { outline } }: Pick<DestinationProps, 'of'>): ReactElement {
  const { receivers, note } = useDraftSending(outline);
  return <p className="col-span-2 wrap-anywhere">{receivers.length === 0 ? note : receiverNames(receivers)}</p>;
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
