/** Keeps what the user enters for a handler's service, such as Slack's address, until the form's one Save sends it. */
import { useState, type ReactElement } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { chosenEntry } from '../../../member/handlers/assumed-services.ts';
import { listed } from '../../state/selectors/words.ts';
import { useMemberApi } from '../api/member-api.ts';
import { plainFailure, refusedOption } from '../api/plain-failure.ts';
import { useEachLive } from '../api/use-live.ts';
import { useHost, useIsLab, useMemberNames } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { ChangeDialog } from './change-dialog.tsx';
import { fieldsOf, listEntries, valueOf, type Entry } from './entries.ts';
import { sendChanges, type Outcomes } from './service-calls.ts';
import type { ServiceChange } from './service-change.ts';
import { discardServiceDrafts, serviceDraftKey, useServiceDrafts, type ServiceDrafts } from './service-drafts.ts';
import { serviceNeed, serviceOf, usesService, type ServiceNeed } from './service-need.ts';

export interface ServiceInput {
  /** Undefined if there is nothing to ask for, or no member's configuration has been read. */
  readonly need: ServiceNeed | undefined;
  /** The members on which the service is off. */
  readonly lacking: readonly string[];
  /** Undefined if Save should leave the service as it is. */
  readonly drafts: ServiceDrafts | undefined;
  readonly setDrafts: (drafts: ServiceDrafts | undefined) => void;
  /** The entries of this service on all members. */
  readonly entries: readonly Entry[];
  /** The option that a member has refused in the last save. */
  readonly refused: ReturnType<typeof refusedOption>;
  /** The review on a connection. The caller must render it. */
  readonly dialog: ReactElement | null;
  /** Succeeds at once if nothing was entered. The error is null if the user has gone back from the review. */
  readonly save: () => Promise<Result<void, string | null>>;
  readonly discard: () => void;
}

/** `formKey` changes when another handler is edited. With `canReplace`, a service that is on is asked for too. */
export function useServiceInput(
  handler: HandlerSpec | null,
  formKey: string,
  { canReplace = false } = {},
): ServiceInput {
  const api = useMemberApi();
  const members = useHost((host) => host.members);
  const [names, isLab, cluster] = [useMemberNames(), useIsLab(), useSession((state) => state.cluster)];
  const configs = useEachLive(handler !== null && usesService(handler) ? names : [], listEntries, {
    everyMs: 30_000,
  });
  const [unfinished, setUnfinished] = useState<{ readonly entry: string; readonly need: ServiceNeed } | null>(null);
  const [dialog, setDialog] = useState<ReactElement | null>(null);
  const [refused, setRefused] = useState<ServiceInput['refused']>(null);
  // Nothing is claimed about a member whose configuration can't be read.
  const needs = members.flatMap((member) => {
    const entries = configs.get(member.name)?.value;
    const need = entries && handler ? (canReplace ? serviceOf : serviceNeed)(handler, entries) : null;
    return need === null ? [] : { member, need };
  });
  const lacking = needs.filter(({ need }) => !need.isOn);
  const key = serviceDraftKey(cluster, formKey, handler?.kind ?? '');
  const entry = `${key} ${handler === null ? '' : chosenEntry(handler)}`;
  // After a partial failure, the members that answer lack nothing. The fields stay for the others.
  const need = lacking[0]?.need ?? (unfinished?.entry === entry ? unfinished.need : needs[0]?.need);
  const drafts = useServiceDrafts((all) => all[key]);
  const setDrafts = (next: ServiceDrafts | undefined): void => {
    setRefused(null);
    useServiceDrafts.setState({ [key]: next });
  };
  const discard = (): void => {
    discardServiceDrafts(cluster, formKey);
    setRefused(null);
    setUnfinished(null);
  };
  const save: ServiceInput['save'] = async () => {
    const first = lacking[0]?.member ?? members[0];
    if (need === undefined || drafts === undefined || first === undefined) return ok(undefined);
    const read = changeOf(need, drafts);
    if (!read.ok) return read;
    const change = read.value;
    setUnfinished({ entry, need });
    if (isLab) {
      const orders = members.map((member) => ({ member, change }));
      const outcomes = await sendChanges(api, orders);
      setRefused(refusedOption(Object.values(outcomes).join('\n')));
      const failure = failureOf(outcomes);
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
  const entries = [...configs.values()]
    .flatMap(({ value }) => value ?? [])
    .filter(({ section }) => section === need?.change.section);
  return {
    need,
    entries,
    refused,
    lacking: lacking.map(({ member }) => member.name),
    drafts,
    setDrafts,
    dialog,
    save,
    discard,
  };
}

function changeOf(need: ServiceNeed, drafts: ServiceDrafts): Result<ServiceChange, string> {
  const values = { ...need.change.values };
  for (const [key, field] of Object.entries(fieldsOf(need.change.section))) {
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
      error === null ? [] : `The service's settings were not saved on ${namesWith(error)}: ${plainFailure(error)}`,
    )
    .join('\n');
}
