/**
 * Asks for what a handler's service lacks, such as Slack's address, so that the user need not leave the handler's form.
 * It has no button: the form's one Save sends these values before the handler.
 */
import { useState, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { handlerKind } from '../../../member/handlers/registry.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useEachLive } from '../../shared/api/use-live.ts';
import { useCanChange, useHost, useIsLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { ChangeDialog } from '../../shared/services/change-dialog.tsx';
import { entryList, fieldsOf, valueOf } from '../../shared/services/entries.ts';
import { OptionControl } from '../../shared/services/option-control.tsx';
import { sendChanges, type Outcomes } from '../../shared/services/service-calls.ts';
import type { ServiceChange } from '../../shared/services/service-change.ts';
import { listed } from '../../state/selectors/words.ts';
import { CheckField } from '../../ui/fields.tsx';
import { useRefusal } from '../../ui/refusals.ts';
import { chosenEntry } from '../../../member/handlers/assumed-services.ts';
import { serviceNeed, usesService, type ServiceNeed } from './service-need.ts';

type Drafts = Readonly<Record<string, string | null | undefined>>;

export interface ServiceSetup {
  /** Null if the service lacks nothing. */
  readonly fields: ReactElement | null;
  /** The review on a connection. The caller must render it. */
  readonly dialog: ReactElement | null;
  readonly isEdited: boolean;
  /** Succeeds at once if nothing was entered. The error is null if the user has gone back from the review. */
  readonly save: () => Promise<Result<void, string | null>>;
  readonly discard: () => void;
}

/** `formKey` changes when another handler is edited. */
export function useServiceSetup(handler: HandlerSpec | null, formKey: string): ServiceSetup {
  const api = useMemberApi();
  const members = useHost((host) => host.members);
  const names = useMemberNames();
  const isLab = useIsLab();
  const configs = useEachLive(handler !== null && usesService(handler) ? names : [], '/config', entryList, {
    everyMs: 30_000,
  });
  const [entered, setEntered] = useState<Readonly<Record<string, Drafts | undefined>>>({});
  const [unfinished, setUnfinished] = useState<{ readonly entry: string; readonly need: ServiceNeed } | null>(null);
  const [dialog, setDialog] = useState<ReactElement | null>(null);
  // Nothing is claimed about a member whose configuration can't be read.
  const lacking = members.flatMap((member) => {
    const entries = configs.get(member.name)?.value;
    const need = entries && handler ? serviceNeed(handler, entries) : null;
    return need === null ? [] : { member, need };
  });
  const key = `${formKey} ${handler?.kind ?? ''}`;
  const entry = `${key} ${handler === null ? '' : chosenEntry(handler)}`;
  // After a partial failure, the members that answer lack nothing. The fields stay for the others.
  const need = lacking[0]?.need ?? (unfinished?.entry === entry ? unfinished.need : undefined);
  const drafts = entered[key];
  const setDrafts = (next: Drafts | undefined): void => setEntered((known) => ({ ...known, [key]: next }));
  const discard = (): void => {
    setDrafts(undefined);
    setUnfinished(null);
  };
  const save: ServiceSetup['save'] = async () => {
    const first = lacking[0]?.member ?? members[0];
    if (need === undefined || drafts === undefined || first === undefined) return ok(undefined);
    const read = changeOf(need, drafts);
    if (!read.ok) return read;
    const change = read.value;
    setUnfinished({ entry, need });
    if (isLab) {
      const orders = members.map((member) => ({ member, change }));
      const failure = failureOf(await sendChanges(api, orders));
      if (failure !== '') return err(failure);
    } else {
      const isDone = await new Promise<boolean>((onClose) =>
        setDialog(<ChangeDialog first={first} change={change} onClose={onClose} />),
      );
      setDialog(null);
      if (!isDone) return err(null);
    }
    discard();
    return ok(undefined);
  };
  const places = listed(lacking.map(({ member }) => member.name)) || 'every member';
  const where = lacking.length === members.length ? '' : ` on ${places}`;
  const title = `${handlerKind(handler?.kind ?? '')?.form.title ?? ''} is not set up${where} yet`;
  const fields =
    need === undefined ? null : <NeedFields need={need} title={title} drafts={drafts} onDrafts={setDrafts} />;
  return { fields, dialog, isEdited: need !== undefined && drafts !== undefined, save, discard };
}

const askedFields = ({ change, keys }: ServiceNeed) =>
  Object.entries(fieldsOf(change.section)).filter(([key]) => keys.includes(key));

function changeOf(need: ServiceNeed, drafts: Drafts): Result<ServiceChange, string> {
  const values = { ...need.change.values };
  for (const [key, field] of askedFields(need)) {
    const draft = drafts[key];
    if (typeof draft !== 'string') continue;
    const read = valueOf(field, draft, need.held[key]);
    if (!read.ok) return err(`${key}: ${read.error}`);
    values[key] = read.value;
  }
  return ok({ ...need.change, values });
}

/** Empty if every member has the change. */
function failureOf(outcomes: Outcomes): string {
  const namesWith = (error: string): string => listed(Object.keys(outcomes).filter((name) => outcomes[name] === error));
  return [...new Set(Object.values(outcomes))]
    .flatMap((error) =>
      error === null ? [] : `The service's settings were not saved on ${namesWith(error)}: ${error}`,
    )
    .join('\n');
}

interface NeedFieldsProps {
  readonly need: ServiceNeed;
  readonly title: string;
  /** Undefined if Save should leave the service as it is. */
  readonly drafts: Drafts | undefined;
  readonly onDrafts: (drafts: Drafts | undefined) => void;
}

function NeedFields({ need, title, drafts, onDrafts }: NeedFieldsProps): ReactElement {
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
