/** Acknowledges, silences and clears alerts. */
import { CircleX, Eraser, Send, UserCheck } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { commandLine, curl } from '../../../../electron/contract/shell-word.ts';
import { firingKey, type Firing } from '../../../../member/api/firing-account.ts';
import { isWorthAcknowledging, outlookText, willSend } from '../../../../member/api/group-outlook-text.ts';
import * as alertRoutes from '../../../../member/api/routes/alerts.ts';
import { clearEvent } from '../../../../member/api/routes/topics.ts';
import { type GroupOutlook } from '../../../../member/api/silences.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { taskOfTopic } from '../../../../member/base/rules/script-topic.ts';
import { isCancelled, useMemberApi, type MemberApi } from '../../../shared/api/member-api.ts';
import { useHandlers } from '../../../shared/api/topics.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { apiUrl, kapacitorCommand } from '../../../state/selectors/commands.ts';
import { counted, listed } from '../../../state/selectors/words.ts';
import { Dialog } from '../../../ui/dialog.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { matchFor, openSilence, useAuthor } from '../silences/silence-draft.ts';

export interface AlertActions {
  /** Takes the acknowledgement back if all of these alerts have one. With a `length`, such as `2h`, it expires. */
  readonly acknowledge: (alerts: readonly Firing[], length?: string) => Promise<void>;
  readonly silence: (alerts: readonly Firing[]) => void;
  readonly clear: (alerts: readonly Firing[]) => void;
  /** Gives one handler the alert's current level again. The request goes to `member`. */
  readonly sendAgain: (alert: Firing, handler: string, member: string) => Promise<void>;
  /** The caller must render this. */
  readonly dialog: ReactElement | null;
}

type Answer = Awaited<ReturnType<MemberApi['change']>>;

type Named = Pick<Firing, 'topic' | 'id'>;

const nameOf = (alerts: readonly Named[]): string =>
  alerts.length === 1 ? (alerts[0]?.id ?? '') : counted(alerts.length, 'alert');

/** Reports the first failure. Returns true if there was none. */
function succeeded(answers: readonly Answer[], title: string): boolean {
  const failed = answers.find((answer) => !answer.ok);
  if (failed?.ok === false && !isCancelled(failed))
    showNote({ title, original: failed.error.message, icon: CircleX, tone: 'bad' });
  return failed === undefined;
}

/** A name that begins with a dash must not pass for a flag. */
function asWords(...names: readonly string[]): readonly string[] {
  return names.some((name) => name.startsWith('-')) ? ['--', ...names] : names;
}

/** More would not fit into a note. */
const mostGroupsNamed = 2;

function useAcknowledgements(author: string) {
  const api = useMemberApi();
  const members = useHost((host) => host.members);
  const addressOf = (name: string) => members.find((member) => member.name === name);
  const takeBack = async (member: string, ids: readonly string[]): Promise<void> => {
    const changes = ids.map((id) => ({
      ...alertRoutes.endAcknowledgement(id, author),
      command: kapacitorCommand(addressOf(member), 'silence', 'end', id),
    }));
    succeeded([await api.change(member, ...changes)], 'Could not take the acknowledgement back.');
  };
  const acknowledgeOn = async (byMember: ReadonlyMap<string, readonly Named[]>, length?: string): Promise<void> => {
    const made = new Map<string, readonly string[]>();
    // A later answer knows of more acknowledgements.
    const outlooks = new Map<string, GroupOutlook & { readonly member: string }>();
    for (const [member, own] of byMember) {
      const alerts = own.map(({ topic, id }) => ({ topic, id }));
      const json = { alerts, author, ...(length !== undefined && { for: length }) };
      const flags = length === undefined ? [] : ['-for', length];
      const first = asWords(own[0]?.topic ?? '', own[0]?.id ?? '');
      const more = own.length > 1 ? ` # and ${own.length - 1} more` : '';
      const command = kapacitorCommand(addressOf(member), 'silence', 'ack', ...flags, ...first) + more;
      const answer = await api.change(member, { ...alertRoutes.acknowledge(json), command });
      if (!succeeded([answer], `Could not acknowledge ${nameOf(own)}.`)) return;
      const { acknowledgements = [], groups = [] } = (answer.ok && answer.value) || {};
      made.set(
        member,
        acknowledgements.map(({ id }) => id),
      );
      for (const group of groups) outlooks.set(firingKey(group), { ...group, member });
    }
    const sending = [...outlooks.values()].filter(willSend);
    const offered = sending.filter(isWorthAcknowledging);
    const offer = {
      label: `Acknowledge ${offered.length === 1 ? 'the group' : `${offered.length} groups`}`,
      run: () =>
        void acknowledgeOn(
          grouped(offered, ({ member }) => member),
          length,
        ),
    };
    const undo = { label: 'Undo', run: () => made.forEach((ids, member) => void takeBack(member, ids)) };
    const unnamed = sending.length - mostGroupsNamed;
    const sentences = [
      `Repeats stop until the level changes${length === undefined ? '' : `, for at most ${length}`}.`,
      ...sending.slice(0, mostGroupsNamed).map(outlookText),
      ...(unnamed > 0 ? [`${counted(unnamed, 'more group')} will still send.`] : []),
    ];
    showNote({
      title: `Acknowledged ${nameOf([...byMember.values()].flat())}.`,
      text: sentences.join(' '),
      icon: UserCheck,
      actions: offered.length > 0 ? [offer, undo] : [undo],
      ...(sending.length > 0 && { durationMs: Infinity }),
    });
  };
  return { takeBack, acknowledgeOn };
}

function useSendAgain(author: string): AlertActions['sendAgain'] {
  const api = useMemberApi();
  const members = useHost((host) => host.members);
  return async ({ topic, id }, handler, member) => {
    const command = kapacitorCommand(
      members.find(({ name }) => name === member),
      'send-again',
      ...asWords(topic, id, handler),
    );
    const json = { topic, id, handler, author };
    const answer = await api.change(member, { ...alertRoutes.sendAgain(json), command });
    if (succeeded([answer], `Could not send ${id} to ${handler} again.`))
      showNote({
        title: `Queued ${id} for ${handler}.`,
        text: 'The alert’s details show whether it arrives.',
        icon: Send,
      });
  };
}

/** `capable` are the members that have these operations. On any other, a request to clear would wipe the topic. */
export function useAlertActions(capable: readonly string[]): AlertActions {
  const [api, author] = [useMemberApi(), useAuthor()];
  const members = useHost((host) => host.members);
  const [clearing, setClearing] = useState<readonly Firing[] | null>(null);
  const addressOf = (name: string) => members.find((member) => member.name === name);
  const holdersOf = ({ levels }: Firing): readonly string[] => capable.filter((member) => member in levels);
  const { takeBack, acknowledgeOn } = useAcknowledgements(author);
  const acknowledge = async (alerts: readonly Firing[], length?: string): Promise<void> => {
    const open = alerts.filter(({ acknowledgement }) => acknowledgement === undefined);
    const byMember = grouped(open.length > 0 ? open : alerts, (alert) => holdersOf(alert)[0] ?? capable[0] ?? '');
    if (open.length > 0) return acknowledgeOn(byMember, length);
    for (const [member, own] of byMember)
      await takeBack(
        member,
        own.flatMap(({ acknowledgement }) => acknowledgement?.id ?? []),
      );
  };
  const clear = async (alerts: readonly Firing[]): Promise<void> => {
    setClearing(null);
    const targets = alerts.flatMap((alert) =>
      holdersOf(alert)
        .slice(0, alert.local === true ? undefined : 1)
        .map((member) => ({ member, alert })),
    );
    if (targets.length === 0)
      return showNote({ title: 'No member that lists this alert can clear it.', icon: CircleX, tone: 'bad' });
    const sent = Array.from(
      grouped(targets, ({ member }) => member),
      ([member, own]) => {
        const changes = own.map(({ alert: { topic, id } }) => {
          const request = clearEvent(topic, id, { author });
          const url = apiUrl(addressOf(member), request);
          return { ...request, command: commandLine(curl, '-X', 'DELETE', url) };
        });
        return api.change(member, ...changes);
      },
    );
    if (succeeded(await Promise.all(sent), `Could not clear ${nameOf(alerts)}.`))
      showNote({ title: `Cleared ${nameOf(alerts)}.`, icon: Eraser });
  };
  return {
    acknowledge,
    sendAgain: useSendAgain(author),
    silence: (alerts) => openSilence({ match: matchFor(alerts) }),
    clear: setClearing,
    dialog: clearing && (
      <ClearDialog
        alerts={clearing}
        member={capable[0] ?? null}
        onClear={() => clear(clearing)}
        onClose={() => setClearing(null)}
      />
    ),
  };
}

interface ClearDialogProps {
  readonly alerts: readonly Firing[];
  readonly member: string | null;
  readonly onClear: () => Promise<void>;
  readonly onClose: () => void;
}

function ClearDialog({ alerts, member, onClear, onClose }: ClearDialogProps): ReactElement {
  const topics = [...new Set(alerts.map(({ topic }) => topic))];
  const read = [...useHandlers(member, topics).values()];
  const names = [
    ...new Set(read.flatMap(({ handlers }) => handlers?.map(({ id }) => id) ?? [])),
    ...(topics.some((topic) => taskOfTopic(topic) !== undefined) ? ['the handlers in the script'] : []),
  ];
  const told = read.some(({ handlers }) => handlers === null)
    ? 'It is not known yet which handlers are told.'
    : names.length === 0
      ? 'No handler is told.'
      : `If the alert was sent, OK goes to ${listed(names)}.`;
  return (
    <Dialog
      label={`Clear ${nameOf(alerts)}?`}
      role="alertdialog"
      isOpen
      onClose={onClose}
      confirm={{ children: 'Set to OK', onClick: onClear }}
    >
      <p className="px-[22px] pb-[18px] text-ink-2">
        {told} If the fault goes on, a running task raises the alert again. A deadman forgets the host until it sends
        data again.
      </p>
    </Dialog>
  );
}
