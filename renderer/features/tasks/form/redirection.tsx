/** Says whether the lab keeps a rule's alerts, and names who else is affected before an address starts to count. */
import { Inbox, Send } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { HostState } from '../../../../electron/contract/state.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { chosenEntry } from '../../../../member/handlers/assumed-services.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useHost, useIsLab, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { listed } from '../../../state/selectors/words.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { ErrorPanel } from '../../../ui/panels.tsx';
import type { Receiver } from './receivers.ts';
import { StepNote } from './rule-step.tsx';
import { useReceivers } from './use-receivers.ts';

/** False for copies, imports, profiles and untrusted projects, whose handlers may lead to real people. */
export const canSendForReal = ({ connection, lab: { plan } }: HostState): boolean =>
  connection === null && plan.catchesAlerts && !plan.keepsAlerts;

const link = 'ml-1 font-medium text-ink-1 underline underline-offset-[3px]';

export function RedirectionNote(): ReactElement | null {
  // `keepsAlerts` sends all alerts to the inbox, for good. `catchesAlerts` does so for those that would leave this
  // computer, and can be switched. `isBundled` means that the lab runs our own members.
  const { keepsAlerts, catchesAlerts, isBundled } = useHost((host) => host.lab.plan);
  const [isAsking, setAsking] = useState(false);
  const actions = useActions();
  if (!useIsLab()) return null;
  if (keepsAlerts) return <StepNote icon={Inbox}>This lab keeps all its alerts in the inbox.</StepNote>;
  if (!catchesAlerts)
    return (
      <StepNote icon={Send}>
        This lab sends its alerts for real.{' '}
        {isBundled && (
          <button type="button" className={link} onClick={() => void actions.catchAlerts(true)}>
            Keep them in the inbox
          </button>
        )}
      </StepNote>
    );

  return (
    <StepNote icon={Inbox}>
      This lab keeps alerts for other computers in the inbox.{' '}
      <button type="button" className={link} onClick={() => setAsking(true)}>
        Send them for real
      </button>
      {isAsking && <SendForRealDialog onClose={() => setAsking(false)} />}
    </StepNote>
  );
}

interface SendForRealProps {
  /** The destination that is about to be saved. */
  readonly added?: Receiver | null;
  readonly onClose: (answer: 'yes' | 'no') => void;
}

/** Asks before a lab stops keeping its alerts in the inbox, and lists who would get them. */
export function SendForRealDialog({ added = null, onClose }: SendForRealProps): ReactElement {
  const actions = useActions();
  // A member that is down would send for real too, once it is back.
  const { read, again } = useReceivers(useMemberNames());
  const outside = read?.ok === true ? outsideReceivers(read.value, added) : null;

  const send = async (): Promise<void> => {
    await actions.catchAlerts(false);
    onClose('yes');
  };

  return (
    <Dialog
      role="alertdialog"
      label="Send alerts for real?"
      isOpen
      onClose={() => onClose('no')}
      cancelName="Keep them in the inbox"
      confirm={{ children: 'Send them for real', isOff: outside === null, onClick: send }}
    >
      <div className="grid min-h-0 gap-2.5 overflow-y-auto px-[22px] pb-4">
        <p className="text-ink-2">
          This applies to the whole lab, including the alerts that you raise to try things.{' '}
          {read === null && 'Reading the destinations…'}
          {outside !== null && outsideText(outside)}
        </p>
        {read?.ok === false && <Unread why={read.error} again={again} />}
        <ul aria-label="Destinations" className="grid gap-1.5 wrap-anywhere empty:hidden">
          {outside?.map(({ name, entry, origin, isOfTopic, tasks }) => (
            <li key={`${origin} ${name} ${entry}`}>
              <b className="font-[550]">{name}</b>
              <span className="block text-xs text-ink-2">
                By {origin}
                {isOfTopic && tasks.length > 0 && `, for ${listed(tasks)}`}
              </span>
            </li>
          ))}
        </ul>
      </div>
    </Dialog>
  );
}

/** Asks before a service's saved address is replaced, because all handlers of that kind share it. */
export function ReplaceAddressDialog({
  handler,
  task,
  onClose,
}: {
  readonly handler: HandlerSpec;
  readonly task: string;
  readonly onClose: (answer: 'yes' | 'no') => void;
}): ReactElement {
  const { read, again } = useReceivers(useAnswering());
  // A handler that names no entry may use the same one as a handler that does.
  const ownEntry = chosenEntry(handler);
  const maySendThere = ({ kind, entry }: Receiver): boolean =>
    kind === handler.kind && (ownEntry === '' || entry === '' || entry === ownEntry);

  const others = read?.ok === true ? [...new Set(read.value.filter(maySendThere).flatMap(({ tasks }) => tasks))] : null;
  const affected = others?.filter((id) => id !== task) ?? null;

  return (
    <Dialog
      role="alertdialog"
      label="Replace the saved settings?"
      isOpen
      onClose={() => onClose('no')}
      confirm={{ children: 'Replace and save', isOff: affected === null, onClick: () => onClose('yes') }}
    >
      <div className="min-h-0 overflow-y-auto px-[22px] pb-4 wrap-anywhere">
        {read?.ok === false ? <Unread why={read.error} again={again} /> : affectedText(affected)}
        <p className="mt-2 text-ink-2">
          {task} then sends with what you have typed. The old receiver gets no OK for alerts that are open now.
        </p>
      </div>
    </Dialog>
  );
}

/** The receivers on other computers. One that is about to be saved replaces its saved version. */
function outsideReceivers(saved: readonly Receiver[], added: Receiver | null): readonly Receiver[] {
  const others = saved.filter(({ mayLeave, origin }) => mayLeave && origin !== added?.origin);
  return added === null ? others : [added, ...others];
}

function outsideText(outside: readonly Receiver[]): string {
  return outside.length === 0 ? 'No saved destination is on another computer yet.' : 'These would get real alerts:';
}

/** `tasks` is null while they are being read. */
function affectedText(tasks: readonly string[] | null): string {
  if (tasks === null) return 'Reading the other rules…';
  return tasks.length === 0 ? 'No other rule uses them.' : `This also changes where the alerts of ${listed(tasks)} go.`;
}

function Unread({ why, again }: { readonly why: string; readonly again: () => Promise<void> }): ReactElement {
  return (
    <ErrorPanel
      title="The destinations could not be read."
      original={why}
      onRetry={() => void again()}
      className="p-0!"
    />
  );
}
