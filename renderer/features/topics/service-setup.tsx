/**
 * Asks for what a handler's service lacks, such as Slack's address, so that the user need not leave the handler's form.
 * It has no button: the form's one Save sends these values before the handler.
 */
import type { ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { useCanChange, useMemberNames } from '../../shared/app/lab-context.tsx';
import { fieldsOf } from '../../shared/services/entries.ts';
import { OptionControl } from '../../shared/services/option-control.tsx';
import type { ServiceDrafts } from '../../shared/services/service-drafts.ts';
import type { ServiceNeed } from '../../shared/services/service-need.ts';
import { useServiceInput, type ServiceInput } from '../../shared/services/use-service-input.tsx';
import { listed } from '../../state/selectors/words.ts';
import { CheckField } from '../../ui/fields.tsx';
import { useRefusal } from '../../ui/refusals.ts';

export interface ServiceSetup extends Pick<ServiceInput, 'dialog' | 'save' | 'discard'> {
  /** Null if the service lacks nothing. */
  readonly fields: ReactElement | null;
  readonly isEdited: boolean;
  /** Whether one of the fields says why the last save has failed. */
  readonly showsError: boolean;
}

/** `formKey` changes when another handler is edited. */
export function useServiceSetup(handler: HandlerSpec | null, formKey: string): ServiceSetup {
  const { need, lacking, drafts, setDrafts, refused, ...rest } = useServiceInput(handler, formKey);
  const where = lacking.length === useMemberNames().length ? '' : ` on ${listed(lacking) || 'every member'}`;
  const title = `${handlerKind(handler?.kind ?? '')?.form.title ?? ''} is not set up${where} yet`;
  const fields =
    need === undefined ? null : (
      <NeedFields need={need} title={title} drafts={drafts} refused={refused} onDrafts={setDrafts} />
    );
  const showsError = refused !== null && need?.keys.includes(refused.key) === true;

  return { ...rest, fields, showsError, isEdited: need !== undefined && drafts !== undefined };
}

const askedFields = ({ change, keys }: ServiceNeed) =>
  Object.entries(fieldsOf(change.section)).filter(([key]) => keys.includes(key));

interface NeedFieldsProps extends Pick<ServiceInput, 'refused'> {
  readonly need: ServiceNeed;
  readonly title: string;
  /** Undefined if Save should leave the service as it is. */
  readonly drafts: ServiceDrafts | undefined;
  readonly onDrafts: (drafts: ServiceDrafts | undefined) => void;
}

function NeedFields({ need, title, drafts, refused, onDrafts }: NeedFieldsProps): ReactElement {
  const refusal = useRefusal('configure');
  const isOff = !useCanChange() || refusal !== undefined;
  return (
    <section
      aria-label={title}
      title={refusal}
      className="grid gap-2.5 rounded-md bg-grey-soft px-3 py-2.5 [overflow-wrap:anywhere]"
    >
      <h3 className="text-xs font-[550]">{title}</h3>
      {askedFields(need).map(([key, field]) => (
        <OptionControl
          key={key}
          name={key}
          field={field}
          held={need.held[key]}
          draft={drafts?.[key]}
          refusal={refused?.key === key ? refused.text : undefined}
          onDraft={(draft) => onDrafts({ ...drafts, [key]: draft })}
          isOff={isOff}
        />
      ))}
      <CheckField
        label="Set it up when I save"
        isOn={drafts !== undefined}
        isOff={isOff}
        onChange={(isOn) => onDrafts(isOn ? {} : undefined)}
      />
    </section>
  );
}
