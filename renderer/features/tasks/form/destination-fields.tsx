/** Where a rule's alerts go. */
import { BellOff, Lock, Split } from 'lucide-react';
import type { ReactElement } from 'react';
import { isSameAddress } from '../../../../member/health/routes/consequences.ts';
import { handlerIdOf } from '../../../../electron/contract/rule-handler.ts';
import type { JsonValue } from '../../../../member/base/cores/store.ts';
import { listOf } from '../../../../member/handlers/json-parts.ts';
import { handlerKind } from '../../../../member/handlers/registry.ts';
import { useHasService } from '../../../shared/api/known-services.ts';
import { useHost, useIsLab, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { masked, textOf } from '../../../shared/services/entries.ts';
import { listed } from '../../../state/selectors/words.ts';
import { classes } from '../../../ui/class-names.ts';
import { CheckField, SelectField, TextField } from '../../../ui/fields.tsx';
import { describeReceiver, type Sending, type TaskReceiver } from '../health/task-receivers.ts';
import { useDraftSending } from '../health/use-sending.ts';
import {
  addressProblem,
  destinationFields,
  foreignCredentials,
  keepsCredentials,
  withCredentialsKept,
  type DestinationField,
} from './destination.ts';
import { HeaderFields } from './header-fields.tsx';
import { RedirectionNote } from './redirection.tsx';
import { Editable, RuleStep, StepNote } from './rule-step.tsx';
import { ServiceField, WebhookFields } from './service-fields.tsx';
import { NamesField } from './typed-field.tsx';
import type { RuleDestination } from './use-destination.ts';

/** The kind of destination that gives the rule no handler of its own. */
const noHandler = '';

const titleOf = (kind: string): string => handlerKind(kind)?.form.title ?? kind;

interface DestinationProps {
  readonly of: RuleDestination;
  readonly task: string;
}

export function DestinationFields({ of: destination, task }: DestinationProps): ReactElement {
  const { chosen, others, service } = destination;
  const { receivers } = useOtherReceivers(destination, task);
  const isLab = useIsLab();
  const hasService = useHasService();
  const members = useMemberNames();

  const hasOwnHandler = chosen.kind !== noHandler;
  const hasNoOthers = others?.length === 0 && receivers.length === 0;

  const builtInKinds = isLab ? [noHandler, 'inbox'] : [noHandler];
  const serviceKinds = Object.keys(destinationFields).filter((kind) => kind === 'post' || hasService(kind));
  const isSetUpOnSome = service.lacking.length > 0 && service.lacking.length < members.length;

  const nameOf = (kind: string): string => {
    if (kind === 'inbox') return 'The lab’s inbox';
    if (kind !== noHandler) return titleOf(kind);

    // That choice is named after whoever gets the alerts anyway.
    if (receivers.length > 0) return receiverNames(receivers);
    return hasNoOthers ? 'Nobody' : 'The topic’s handlers';
  };

  const kinds = new Set([...builtInKinds, ...serviceKinds, chosen.kind]);
  const options = Array.from(kinds, (kind) => ({ value: kind, name: nameOf(kind) }));

  const setKind = (kind: string): void => {
    service.discard();
    destination.choose({ kind, options: {} });
  };

  return (
    <>
      <SelectField
        label="Send to"
        value={chosen.kind}
        options={options}
        isOff={destination.isLocked}
        className={classes(!hasOwnHandler && 'col-span-2', !hasOwnHandler && hasNoOthers && '[&_select]:text-suspect')}
        onChange={setKind}
      />
      {destinationFields[chosen.kind]?.map((field) => (
        <OptionField key={`${chosen.kind} ${field.key}`} field={field} of={destination} task={task} />
      ))}
      {chosen.kind === 'post' && !destination.isLocked && <HeaderFields of={destination} />}
      <KeepCredentials of={destination} />
      {isSetUpOnSome && (
        <p className="col-span-full text-xs text-suspect">
          {titleOf(chosen.kind)} is not set up on {listed(service.lacking)}. Fill it in to save it on all members.
        </p>
      )}
      <DestinationNotes of={destination} task={task} receivers={receivers} />
    </>
  );
}

/** One option of the chosen kind of destination. */
function OptionField({
  field,
  of: destination,
  task,
}: DestinationProps & { readonly field: DestinationField }): ReactElement {
  const { chosen, saved, service } = destination;
  if (field.isWebhook === true) return <WebhookFields field={field} of={destination} task={task} />;
  if (field.of === 'service') return <ServiceField field={field} service={service} />;

  const { key, label, placeholder } = field;
  const { [key]: value, ...otherOptions } = chosen.options;
  const onChange = (next: JsonValue): void =>
    destination.choose({ ...chosen, options: textOf(next) === '' ? otherOptions : { ...otherOptions, [key]: next } });
  if (field.isList === true)
    return <NamesField {...{ label, placeholder, onChange }} value={listOf(value).map(textOf)} />;

  // A saved address may hold a key, so it is shown masked.
  const isSaved = value !== undefined && value === saved?.options?.[key];

  return (
    <TextField
      {...{ label, placeholder, onChange }}
      value={textOf(isSaved ? masked(value) : value)}
      error={key === 'url' ? addressProblem(textOf(value)) : null}
      className={classes(field.isWide === true && 'col-span-2')}
    />
  );
}

/** Offers to give the saved handler's credentials to the host that the user has typed. */
function KeepCredentials({ of: destination }: Pick<DestinationProps, 'of'>): ReactElement | null {
  const { chosen, saved } = destination;
  const names = foreignCredentials(chosen, saved);
  if (names.length === 0) return null;

  const label = `Send the old receiver’s ${listed(names)} ${names.length === 1 ? 'header' : 'headers'} to this host too`;

  return (
    <div className="col-span-full">
      <CheckField
        label={label}
        isOn={keepsCredentials(chosen)}
        onChange={(isOn) => destination.choose(withCredentialsKept(chosen, isOn))}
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
  return { ...sending, receivers: sending.receivers.filter((receiver) => !isOwn(receiver)) };
}

function receiverNames(receivers: readonly TaskReceiver[]): string {
  return listed(receivers.map(({ title, name }) => (title === name ? title : `${title} (${name})`)));
}

interface DestinationNotesProps extends DestinationProps {
  readonly receivers: readonly TaskReceiver[];
}

/** Says who else gets the rule's alerts, and who would no longer get them. */
function DestinationNotes({ of: destination, task, receivers }: DestinationNotesProps): ReactElement {
  const { chosen, handler, saved, topic } = destination;
  const inbox = useHost(({ lab }) => (lab.inbox === null ? null : new URL(lab.inbox).host));
  const isReplaced = saved !== undefined && !isSameAddress(saved, handler);

  return (
    <>
      {destination.isLocked && (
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
          {chosen.kind === noHandler
            ? `The alerts go through the topic ${topic}.`
            : `The alerts also go to ${receiverNames(receivers)}.`}
        </StepNote>
      )}
    </>
  );
}

/** The destination of a script that doesn't fit the rule's form. */
export function ScriptDestination({ of: destination, task }: DestinationProps): ReactElement {
  return (
    <RuleStep title="Destination">
      {destination.isOffered ? (
        <div className="contents [&>fieldset>*]:col-span-2">
          <Editable>
            <DestinationFields of={destination} task={task} />
          </Editable>
          {destination.chosen.kind !== 'inbox' && <RedirectionNote />}
        </div>
      ) : (
        <FixedReceivers of={destination} />
      )}
    </RuleStep>
  );
}

function FixedReceivers({ of: { outline } }: Pick<DestinationProps, 'of'>): ReactElement {
  const { receivers, note } = useDraftSending(outline);
  return <p className="col-span-2 wrap-anywhere">{receivers.length === 0 ? note : receiverNames(receivers)}</p>;
}
