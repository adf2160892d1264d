/**
 * Defines a task on several members at once. If all accept it, a toast confirms success. Otherwise a dialog shows each
 * member's response and lets the user retry on the members that failed. The same dialog can also be opened beforehand,
 * to choose the members. A shared task is written once, and has no such choice.
 */
import { Check, CircleX, Play, RotateCw } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { defineWords } from '../../../../electron/contract/kapacitor-command.ts';
import {
  definedAndEnabled,
  type IntentOf,
  type RuleChoice,
  type RuleOutcome,
  type RulePlan,
  type TaskContent,
} from '../../../../electron/contract/rule-change.ts';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { capital, duration, inWords, listed } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { CopyCommand } from '../../../ui/copy-button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { CheckField } from '../../../ui/fields.tsx';
import { StatusGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { showNote } from '../../../ui/toasts.tsx';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { plainFailure } from '../../../shared/api/plain-failure.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useHost, useIsLab, useMemberNames } from '../../../shared/app/lab-context.tsx';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { otherScripts, OverwriteDialog } from './overwrite-dialog.tsx';
import { failureSentence, nothingChosen, showNotes, useRuleChanges } from '../../../shared/tasks/task-changes.ts';
import { useTaskSharing, type TaskSharing } from '../../../shared/tasks/task-sharing.ts';

export interface Order {
  readonly content: TaskContent;
  /** The initial status of a new task. An existing task keeps its current status. */
  readonly status: ListedTask['status'];
  /** The script that the edit began with. If a member has another one, the user sees that before it is overwritten. */
  readonly base?: string | undefined;
  /** What changes beside the task. */
  readonly rule?: Pick<IntentOf<'save'>, 'affected' | 'oldHandler' | 'newHandler'>;
  /** The members that have the task now. While one of them keeps the old version, its alerts and its handler stay. */
  readonly holders?: readonly string[];
  /** Asks what the plan gives reason to ask. If it returns null, nothing is sent. */
  readonly ask?: (plan: RulePlan) => Promise<RuleChoice | null>;
  /** Runs before the first attempt, once the user has confirmed it. If it returns false, nothing is sent. */
  readonly prepare?: () => Promise<boolean>;
  /** Runs once all the chosen members have the task, even if that takes several attempts. */
  readonly finish?: (outcome: RuleOutcome) => Promise<void>;
  /** Called after each attempt. `members` lists those that accepted the task. */
  readonly onDefined?: (members: readonly string[]) => void;
}

interface Outcome {
  readonly isOk: boolean;
  readonly text: string;
  readonly ms: number;
}

type Outcomes = ReadonlyMap<string, Outcome>;

/** How far the earlier attempts have got. */
interface Progress {
  readonly outcomes: Outcomes;
  readonly last: RuleOutcome | null;
}

const notBegun: Progress = { outcomes: new Map(), last: null };

interface Shown extends Progress {
  readonly order: Order;
  readonly chosen: ReadonlySet<string>;
}

export interface Define {
  /** Defines the task immediately. The dialog opens only if a member rejects it. */
  readonly run: (order: Order, members: readonly string[]) => Promise<void>;
  /** Opens the dialog, with these members ticked. */
  readonly choose: (order: Order, members: readonly string[]) => void;
  /** True if a save reaches all members by itself, so that there is nothing to choose. */
  readonly isSavedOnce: (content: TaskContent) => boolean;
  /** The caller must render this dialog. */
  readonly dialog: ReactElement | null;
}

export function useDefine(): Define {
  const sharing = useTaskSharing();
  const attempt = useAttempt(sharing);
  const all = useMemberNames();
  const [shown, setShown] = useState<Shown | null>(null);
  const api = useMemberApi();
  const [question, setQuestion] = useState<ReactElement | null>(null);
  const run = async (order: Order, members: readonly string[], before = notBegun): Promise<void> => {
    const { content, base } = order;
    const others = base === undefined ? new Map() : await otherScripts(api, content, members, [base, content.script]);
    if (base === undefined || others.size === 0) return send(order, members, before);
    const close = (): void => setQuestion(null);
    const overwrite = (): Promise<void> => (close(), send({ ...order, base: undefined }, members, before));
    setQuestion(
      <OverwriteDialog id={content.id} base={base} others={others} onOverwrite={overwrite} onClose={close} />,
    );
  };
  const send = async (order: Order, members: readonly string[], before: Progress): Promise<void> => {
    const { content, onDefined } = order;
    const last = await attempt(order, members, before);
    if (last === null) return before.last === null ? setShown(null) : undefined;

    const isShared = sharing.isSavedOnce(content);
    const answers = last.members.map(({ member, isOk, text, ms }): readonly [string, Outcome] => [
      member,
      { isOk, text: isOk ? text : plainFailure(text), ms },
    ]);
    const outcomes = new Map([...before.outcomes, ...answers]);
    const defined = answers.filter(([, { isOk }]) => isOk).map(([member]) => member);
    const failed = [...outcomes].filter(([, { isOk }]) => !isOk).map(([member]) => member);

    if (defined.length > 0) onDefined?.(isShared ? all : defined);
    const remark = showNotes(last.notes);
    setShown(failed.length > 0 && !isShared ? { order, chosen: new Set(failed), outcomes, last } : null);

    const [writer = '', { text = '' } = {}] = answers[0] ?? [];
    if (answers.length === 0)
      showUnsaved(`${content.id} was not saved.`, last.failures.map(failureSentence).join('\n'));
    else if (isShared && failed.length > 0) showUnsaved(`${writer} did not save ${content.id}.`, text);
    if (answers.length === 0 || failed.length > 0) return;

    const place = outcomes.size === 1 ? writer : `${inWords(outcomes.size)} members`;
    const isEnabled = [...outcomes.values()].every((outcome) => outcome.text === definedAndEnabled);
    showSaved(content.id, isEnabled, isShared ? sharing.placeOf(writer) : place, remark);
    await order.finish?.(last);
  };
  return {
    run,
    isSavedOnce: sharing.isSavedOnce,
    choose: (order, members) => setShown({ order, chosen: new Set(members), ...notBegun }),
    dialog:
      question ??
      (shown && (
        <DefineDialog
          shown={shown}
          sharers={sharing.sharers}
          onChoose={(chosen) => setShown({ ...shown, chosen })}
          onRun={(members) => run(shown.order, members, shown)}
          onClose={() => setShown(null)}
        />
      )),
  };
}

/** Returns a function that plans a save, asks its questions and runs it. That returns null if nothing was sent. */
function useAttempt(sharing: TaskSharing) {
  const changes = useRuleChanges();
  const all = useMemberNames();

  return async (order: Order, chosen: readonly string[], { outcomes, last }: Progress): Promise<RuleOutcome | null> => {
    const { content, status, rule, holders = [] } = order;
    const isShared = sharing.isSavedOnce(content);
    const members = isShared ? sharing.writersOf(content, chosen.length > 0 ? chosen : all) : chosen;
    const keepsOld = (member: string): boolean =>
      !isShared && !members.includes(member) && outcomes.get(member)?.isOk !== true;

    const first = { kind: 'save', id: content.id, content, status, ...rule } as const;
    const intent = { ...(last?.retry ?? first), members, isShared, staying: holders.filter(keepsOld) };
    const plan = await changes.plan(intent);
    if (!plan.ok) return showUnsaved(`${content.id} was not saved.`, failureSentence(plan.error));

    const choice = order.ask === undefined ? nothingChosen : await order.ask(plan.value);
    const run = choice && (await changes.confirm(plan.value, choice, { saves: { ...rule, content } }));
    if (run === null || (last === null && (await order.prepare?.()) === false)) return null;

    const outcome = await run();
    return outcome.ok ? outcome.value : showUnsaved(`${content.id} was not saved.`, outcome.error.message);
  };
}

function showUnsaved(title: string, original: string): null {
  showNote({ title, original, icon: CircleX, tone: 'bad', durationMs: 20_000 });
  return null;
}

function showSaved(id: string, isEnabled: boolean, place: string, text: string | undefined): void {
  showNote({
    title: `${id} is saved${isEnabled ? ' and enabled' : ''} on ${place}.`,
    text,
    icon: Check,
    durationMs: text === undefined ? 4_000 : 10_000,
  });
}

interface DefineDialogProps {
  /** The members that share their tasks. */
  readonly sharers: readonly string[];
  readonly shown: Shown;
  readonly onChoose: (chosen: ReadonlySet<string>) => void;
  readonly onRun: (members: readonly string[]) => Promise<void>;
  readonly onClose: () => void;
}

function DefineDialog({ shown, sharers, onChoose, onRun, onClose }: DefineDialogProps): ReactElement {
  const { order, chosen, outcomes, last } = shown;
  // The rows say enough about the task itself.
  const rest = last?.left.filter((text) => !text.startsWith(`${order.content.id} might not have been`)) ?? [];
  const members = useHost((host) => host.members);
  const actions = useActions();
  const canStart = useIsLab();
  const targets = members.filter(({ name }) => chosen.has(name));
  const stopped = targets.find(({ process }) => process !== 'running' && process !== 'starting');
  const [first] = targets;
  return (
    <Dialog
      label={`Save ${order.content.id} on members`}
      isOpen
      onClose={onClose}
      width={560}
      foot={
        <>
          {canStart && stopped !== undefined && (
            <Button
              icon={Play}
              onClick={() => actions.process(stopped.process === 'frozen' ? 'thaw' : 'start', stopped.name)}
            >
              {stopped.process === 'frozen' ? 'Thaw' : 'Start'} {stopped.name}
            </Button>
          )}
          <span className="ml-auto flex gap-2">
            <Button look="ghost" onClick={onClose}>
              Close
            </Button>
            <Button
              look="primary"
              icon={outcomes.size === 0 ? undefined : RotateCw}
              // A member that is still starting would reject the task again.
              isOff={first === undefined || targets.some(({ process }) => process === 'starting')}
              onClick={() => onRun(targets.map(({ name }) => name))}
            >
              {outcomes.size === 0 ? 'Save' : 'Repeat'} on{' '}
              {targets.length === 1 && first !== undefined ? first.name : `${targets.length} members`}
            </Button>
          </span>
        </>
      }
    >
      <div className="min-h-0 overflow-y-auto px-[22px] pb-4">
        <p className="mb-3 text-ink-2">{sentence(outcomes, tasksOf(sharers, members.length))}</p>
        <div className="mb-3 rounded-md shadow-line">
          {members.map((member) => (
            <MemberRow
              key={member.name}
              member={member}
              outcome={outcomes.get(member.name)}
              isChosen={chosen.has(member.name)}
              onChoose={(isOn) => {
                const next = new Set(chosen);
                if (isOn) next.add(member.name);
                else next.delete(member.name);
                onChoose(next);
              }}
            />
          ))}
        </div>
        {rest.length > 0 && <p className="mb-3 text-ink-2">{rest.join(' ')}</p>}
        {first !== undefined && <CopyCommand line={kapacitorCommand(first, ...defineWords(order.content))} />}
      </div>
    </Dialog>
  );
}

function tasksOf(sharers: readonly string[], count: number): string {
  if (sharers.length < 2) return 'Each member has its own tasks.';
  if (sharers.length === count) return 'Tasks from [load], and those for certain members, are not shared.';
  return `Only ${listed(sharers)} share their tasks. A save on one of them changes the others too.`;
}

function sentence(outcomes: Outcomes, local: string): string {
  if (outcomes.size === 0) return `${local} Choose where to save this task.`;
  const failed = [...outcomes.values()].filter(({ isOk }) => !isOk).length;
  const accepted = outcomes.size - failed;
  if (accepted === 0)
    return `${local} ${outcomes.size === 1 ? 'This member did not accept' : 'None of the selected members accepted'} the script.`;
  const others = failed === 1 ? 'The other one was not changed.' : 'The others were not changed.';
  return `${local} ${capital(inWords(accepted))} of ${inWords(outcomes.size)} members accepted the script. ${others}`;
}

interface MemberRowProps {
  readonly member: LabMember;
  readonly outcome: Outcome | undefined;
  readonly isChosen: boolean;
  readonly onChoose: (isOn: boolean) => void;
}

/** One member's row in the dialog. Its checkbox is disabled once the member has accepted the task. */
function MemberRow({ member, outcome, isChosen, onChoose }: MemberRowProps): ReactElement {
  const { name, process } = member;
  const isRunning = process === 'running';
  return (
    <div className="flex min-h-[46px] items-start gap-2 px-3.5 py-[9px] not-first:border-t not-first:border-line-2">
      <CheckField label={name} isOn={isChosen} isOff={outcome?.isOk === true} onChange={onChoose}>
        <span className="w-24 overflow-hidden font-[550] text-ellipsis text-ink-1">{name}</span>
      </CheckField>
      {outcome === undefined ? (
        !isRunning && (
          <span className="flex items-center gap-1.5 pt-0.5 text-ink-3">
            <StatusGlyph of={process} /> {process}
          </span>
        )
      ) : (
        <>
          <Icon
            of={outcome.isOk ? Check : CircleX}
            size={16}
            className={outcome.isOk ? 'mt-1 text-alive' : 'mt-1 text-dead'}
          />
          <span className="min-w-0 flex-1 pt-0.5">
            <span className={outcome.isOk ? undefined : 'mono break-words'}>{outcome.text}</span>
            {!outcome.isOk && !isRunning && (
              <span className="block text-xs text-ink-2">
                {name} {process === 'crashed' || process === 'failed' ? 'has' : 'is'} {process}.{' '}
                {process === 'starting'
                  ? 'Try again once it is running.'
                  : `${process === 'frozen' ? 'Thaw' : 'Start'} it, then try again.`}
              </span>
            )}
          </span>
          {outcome.isOk && <span className="num pt-[3px] text-xs text-ink-3">{duration(outcome.ms)}</span>}
        </>
      )}
    </div>
  );
}
