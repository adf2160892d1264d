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
  type MemberOutcome,
  type RuleFailure,
  type RuleIntent,
  type RuleOutcome,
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
import { failureSentence } from '../../../shared/tasks/task-changes.ts';
import type { TaskSharing } from '../../../shared/tasks/task-sharing.ts';
import { askAboutRest, changeRule, type Dialogue } from '../life/change-rule.ts';
import { ask } from '../life/questions.tsx';
import { useRuleCluster, type RuleCluster } from '../life/rule-cluster.ts';
import { otherScripts, OverwriteDialog, type OtherScripts } from './overwrite-dialog.tsx';

export interface Order {
  readonly content: TaskContent;
  /** The initial status of a new task. An existing task keeps its current status. */
  readonly status: ListedTask['status'];
  /** The script that the edit began with. If a member has another one, the user sees that before it is overwritten. */
  readonly base: string | undefined;
  /** What changes beside the task. */
  readonly rule: Pick<IntentOf<'save'>, 'affected' | 'oldHandler' | 'newHandler'>;
  /** The members that have the task now. While one of them keeps the old version, its alerts and its handler stay. */
  readonly holders: readonly string[];
  readonly dialogue: Pick<Dialogue, 'ask' | 'prepare' | 'isLeftBehind'>;
  /** Called after each attempt in which a member has taken the task. */
  readonly onDefined: () => void;
  /** Called once all the chosen members have the task, even if that takes several attempts. */
  readonly onSaved: () => void;
  /** Runs after that, once the user has dealt with what is left. */
  readonly next: (() => Promise<void>) | undefined;
}

/** Each member's latest outcome. */
type Outcomes = ReadonlyMap<string, MemberOutcome>;

export interface Define {
  /** Defines the task immediately. The dialog opens only if a member rejects it. */
  readonly run: (order: Order, members: readonly string[]) => Promise<void>;
  /** Opens the dialog, with these members ticked. */
  readonly choose: (order: Order, members: readonly string[]) => Promise<void>;
  /** True if a save reaches all members by itself, so that there is nothing to choose. */
  readonly isSavedOnce: (content: TaskContent) => boolean;
}

export function useDefine(): Define {
  const cluster = useRuleCluster();
  const all = useMemberNames();
  const api = useMemberApi();

  const run = async (order: Order, members: readonly string[]): Promise<void> => {
    const chosen = members.length > 0 ? members : all;
    const known = [order.base ?? '', order.content.script];
    const findOthers = async (remark?: string) =>
      order.base === undefined && remark === undefined ? new Map() : otherScripts(api, order.content, chosen, known);

    // Somebody may save again while the user is asked, so each answer is followed by another look.
    for (let remark: string | undefined; ;) {
      const others: OtherScripts = await findOthers(remark);

      if (others.size === 0 && remark === undefined) {
        const outdated = await save(cluster, order, chosen);
        if (outdated === null) return;
        remark = failureSentence(outdated);
      } else {
        if (!(await askToOverwrite(cluster.name, order, others, remark))) return;
        known.push(...others.keys());
        remark = undefined;
      }
    }
  };

  const choose = async (order: Order, ticked: readonly string[]): Promise<void> => {
    const members = await askForMembers(cluster, { order, ticked, outcomes: new Map(), left: [] });
    if (members !== null) await run(order, members);
  };
  return { run, choose, isSavedOnce: cluster.sharing.isSavedOnce };
}

function askToOverwrite(cluster: string, { content, base = '' }: Order, others: OtherScripts, remark?: string) {
  return ask<boolean>(cluster, (answer) => (
    <OverwriteDialog
      {...{ id: content.id, base, others, remark }}
      onOverwrite={() => answer(true)}
      onClose={() => answer(false)}
    />
  ));
}

/** Saves like any other change of a rule. Returns what somebody else has changed meanwhile, if that has stopped it. */
async function save(cluster: RuleCluster, order: Order, chosen: readonly string[]): Promise<RuleFailure | null> {
  const { content, status, rule, holders } = order;
  const { sharing } = cluster;
  const isShared = sharing.isSavedOnce(content);
  const outcomes = new Map<string, MemberOutcome>();
  const state: { isSaved: boolean; outdated: RuleFailure | null } = { isSaved: false, outdated: null };

  const failed = () => [...outcomes.values()].filter(({ result }) => result !== 'done');
  const targets = (members: readonly string[]) => {
    const keepsOld = (member: string): boolean => !members.includes(member) && outcomes.get(member)?.result !== 'done';
    return { members, isShared, staying: isShared ? [] : holders.filter(keepsOld) };
  };

  const onOutcome = ({ members }: RuleOutcome, remark: string | undefined): void => {
    for (const outcome of members) outcomes.set(outcome.member, outcome);
    if (members.some(({ result }) => result === 'done')) order.onDefined();
    if (state.isSaved || members.length === 0 || failed().length > 0) return;

    state.isSaved = true;
    showSaved(content.id, outcomes, isShared ? sharing : null, remark);
    order.onSaved();
  };

  const askAboutMembers = async (outcome: RuleOutcome): Promise<RuleIntent | null> => {
    const [first] = failed();
    if (outcome.retry === null || outcome.members.length === 0 || first === undefined)
      return askAboutRest(cluster, outcome);

    if (isShared && first.result === 'refused')
      return showUnsaved(`${first.member} did not save ${content.id}.`, plainFailure(first.text));
    if (isShared) return askAboutRest(cluster, outcome);

    const ticked = failed().map(({ member }) => member);
    const members = await askForMembers(cluster, { order, ticked, outcomes, left: outcome.left });
    return members && { ...outcome.retry, ...targets(members) };
  };

  const writers = isShared ? sharing.writersOf(content, chosen) : chosen;
  await changeRule(
    cluster,
    { kind: 'save', id: content.id, content, status, ...rule, ...targets(writers) },
    {
      ...order.dialogue,
      saves: { ...rule, content },
      onOutcome,
      askAboutRest: askAboutMembers,
      onOutdated: (failure) => (state.outdated = failure),
    },
  );

  if (state.isSaved && state.outdated === null) await order.next?.();
  return state.outdated;
}

function showUnsaved(title: string, original: string): null {
  showNote({ title, original, icon: CircleX, tone: 'bad', durationMs: 20_000 });
  return null;
}

/** `sharing` is given for a shared task. */
function showSaved(id: string, outcomes: Outcomes, sharing: TaskSharing | null, text: string | undefined): void {
  const [writer = ''] = outcomes.keys();
  const isEnabled = [...outcomes.values()].every((outcome) => outcome.text === definedAndEnabled);
  const place = sharing?.placeOf(writer) ?? (outcomes.size === 1 ? writer : `${inWords(outcomes.size)} members`);

  showNote({
    title: `${id} is saved${isEnabled ? ' and enabled' : ''} on ${place}.`,
    text,
    icon: Check,
    durationMs: text === undefined ? 4_000 : 10_000,
  });
}

interface MembersQuestion {
  readonly order: Order;
  readonly ticked: readonly string[];
  readonly outcomes: Outcomes;
  /** What the last attempt has left undone. */
  readonly left: readonly string[];
}

/** Returns the members to save on. Null if the user closes the dialog. */
function askForMembers({ name, sharing }: RuleCluster, question: MembersQuestion): Promise<readonly string[] | null> {
  return ask(name, (answer) => (
    <DefineDialog question={question} sharers={sharing.sharers} onRun={answer} onClose={() => answer(null)} />
  ));
}

interface DefineDialogProps {
  /** The members that share their tasks. */
  readonly sharers: readonly string[];
  readonly question: MembersQuestion;
  readonly onRun: (members: readonly string[]) => void;
  readonly onClose: () => void;
}

function DefineDialog({ question, sharers, onRun, onClose }: DefineDialogProps): ReactElement {
  const { order, ticked, outcomes, left } = question;
  const [chosen, onChoose] = useState<ReadonlySet<string>>(new Set(ticked));
  // The rows say enough about the task itself.
  const rest = left.filter((text) => !text.startsWith(`${order.content.id} might not have been`));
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

  const membersWith = (wanted: MemberOutcome['result']): string[] =>
    [...outcomes.values()].flatMap(({ member, result }) => (result === wanted ? member : []));
  const accepted = membersWith('done').length;
  const refusing = membersWith('refused');
  const unknown = membersWith('unknown');
  if (refusing.length === outcomes.size)
    return `${local} ${outcomes.size === 1 ? 'This member did not accept' : 'None of the selected members accepted'} the script.`;

  const sentences = [local];
  if (accepted > 0)
    sentences.push(`${capital(inWords(accepted))} of ${inWords(outcomes.size)} members accepted the script.`);
  if (unknown.length > 0) sentences.push(`It is unknown whether ${listed(unknown)} saved it.`);
  else sentences.push(refusing.length === 1 ? 'The other one was not changed.' : 'The others were not changed.');
  return sentences.join(' ');
}

interface MemberRowProps {
  readonly member: LabMember;
  readonly outcome: MemberOutcome | undefined;
  readonly isChosen: boolean;
  readonly onChoose: (isOn: boolean) => void;
}

/** One member's row in the dialog. Its checkbox is disabled once the member has accepted the task. */
function MemberRow({ member, outcome, isChosen, onChoose }: MemberRowProps): ReactElement {
  const { name, process } = member;
  const isRunning = process === 'running';
  const isDone = outcome?.result === 'done';
  return (
    <div className="flex min-h-[46px] items-start gap-2 px-3.5 py-[9px] not-first:border-t not-first:border-line-2">
      <CheckField label={name} isOn={isChosen} isOff={isDone} onChange={onChoose}>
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
          <Icon of={isDone ? Check : CircleX} size={16} className={isDone ? 'mt-1 text-alive' : 'mt-1 text-dead'} />
          <span className="min-w-0 flex-1 pt-0.5">
            <span className={isDone ? undefined : 'mono break-words'}>
              {isDone ? outcome.text : plainFailure(outcome.text)}
            </span>
            {!isDone && !isRunning && (
              <span className="block text-xs text-ink-2">
                {name} {process === 'crashed' || process === 'failed' ? 'has' : 'is'} {process}.{' '}
                {process === 'starting'
                  ? 'Try again once it is running.'
                  : `${process === 'frozen' ? 'Thaw' : 'Start'} it, then try again.`}
              </span>
            )}
          </span>
          {isDone && <span className="num pt-[3px] text-xs text-ink-3">{duration(outcome.ms)}</span>}
        </>
      )}
    </div>
  );
}
