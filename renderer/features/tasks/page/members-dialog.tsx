/** Asks on which members a task is saved. After an attempt, it shows each member's answer. */
import { Check, CircleX, Play, RotateCw } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { defineWords } from '../../../../electron/contract/kapacitor-command.ts';
import type { MemberOutcome, TaskContent } from '../../../../electron/contract/rule-change.ts';
import type { LabMember } from '../../../../electron/contract/state.ts';
import { plainFailure } from '../../../shared/api/plain-failure.ts';
import { useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { capital, duration } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { CopyCommand } from '../../../ui/copy-button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { CheckField } from '../../../ui/fields.tsx';
import { StatusGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { ask } from '../../../shared/change-rule/questions.tsx';
import type { RuleCluster } from '../change-rule/rule-cluster.ts';
import { outcomeWords, processAdvice, sharingWords, type MemberOutcomes } from './members-words.ts';

interface MembersQuestion {
  readonly content: TaskContent;
  /** The members that are ticked at first. */
  readonly ticked: readonly string[];
  /** Empty before the first attempt. */
  readonly outcomes: MemberOutcomes;
  /** What the last attempt has left undone, beside the task. */
  readonly left: readonly string[];
}

/** Returns the members to save on. Null if the user closes the dialog. */
export function askForMembers(
  { name, sharing }: RuleCluster,
  question: MembersQuestion,
): Promise<readonly string[] | null> {
  return ask(name, (answer) => (
    <MembersDialog {...question} sharers={sharing.sharers} onSave={answer} onClose={() => answer(null)} />
  ));
}

interface MembersDialogProps extends MembersQuestion {
  /** The members that share their tasks. */
  readonly sharers: readonly string[];
  readonly onSave: (members: readonly string[]) => void;
  readonly onClose: () => void;
}

function MembersDialog({
  content,
  ticked,
  outcomes,
  left,
  sharers,
  onSave,
  onClose,
}: MembersDialogProps): ReactElement {
  const members = useHost((host) => host.members);
  const [chosen, setChosen] = useState(ticked);
  const tick = (name: string, isOn: boolean): void =>
    setChosen(isOn ? [...chosen, name] : chosen.filter((other) => other !== name));

  const targets = members.filter(({ name }) => chosen.includes(name));
  const [first] = targets;
  const isRepeat = outcomes.size > 0;
  const place = targets.length === 1 ? first?.name : `${targets.length} members`;

  // A member that is still starting would reject the task again.
  const canSave = targets.length > 0 && targets.every(({ process }) => process !== 'starting');

  const foot = (
    <>
      <StartButton members={targets} />
      <span className="ml-auto flex gap-2">
        <Button look="ghost" onClick={onClose}>
          Close
        </Button>
        <Button
          look="primary"
          icon={isRepeat ? RotateCw : undefined}
          isOff={!canSave}
          onClick={() => onSave(targets.map(({ name }) => name))}
        >
          {isRepeat ? 'Repeat' : 'Save'} on {place}
        </Button>
      </span>
    </>
  );

  return (
    <Dialog label={`Save ${content.id} on members`} isOpen onClose={onClose} width={560} foot={foot}>
      <div className="min-h-0 overflow-y-auto px-[22px] pb-4">
        <p className="mb-3 text-ink-2">{`${sharingWords(sharers, members.length)} ${outcomeWords(outcomes)}`}</p>
        <div className="mb-3 rounded-md shadow-line">
          {members.map((member) => (
            <MemberRow
              key={member.name}
              member={member}
              outcome={outcomes.get(member.name)}
              isChosen={chosen.includes(member.name)}
              onChoose={(isOn) => tick(member.name, isOn)}
            />
          ))}
        </div>
        {left.length > 0 && <p className="mb-3 text-ink-2">{left.join(' ')}</p>}
        {first !== undefined && <CopyCommand line={kapacitorCommand(first, ...defineWords(content))} />}
      </div>
    </Dialog>
  );
}

/** In a lab, offers to start or thaw the first of these members that is down. */
function StartButton({ members }: { readonly members: readonly LabMember[] }): ReactElement | null {
  const actions = useActions();
  const isLab = useIsLab();
  const down = members.find(({ process }) => process !== 'running' && process !== 'starting');
  if (!isLab || down === undefined) return null;

  const action = down.process === 'frozen' ? 'thaw' : 'start';

  return (
    <Button icon={Play} onClick={() => actions.process(action, down.name)}>
      {capital(action)} {down.name}
    </Button>
  );
}

interface MemberRowProps {
  readonly member: LabMember;
  readonly outcome: MemberOutcome | undefined;
  readonly isChosen: boolean;
  readonly onChoose: (isOn: boolean) => void;
}

/** Its checkbox is disabled once the member has accepted the task. */
function MemberRow({ member, outcome, isChosen, onChoose }: MemberRowProps): ReactElement {
  return (
    <div className="flex min-h-[46px] items-start gap-2 px-3.5 py-[9px] not-first:border-t not-first:border-line-2">
      <CheckField label={member.name} isOn={isChosen} isOff={outcome?.result === 'done'} onChange={onChoose}>
        <span className="w-24 overflow-hidden font-[550] text-ellipsis text-ink-1">{member.name}</span>
      </CheckField>
      <MemberAnswer member={member} outcome={outcome} />
    </div>
  );
}

function MemberAnswer({ member, outcome }: Pick<MemberRowProps, 'member' | 'outcome'>): ReactElement | null {
  const { process } = member;
  const isRunning = process === 'running';

  if (outcome === undefined)
    return isRunning ? null : (
      <span className="flex items-center gap-1.5 pt-0.5 text-ink-3">
        <StatusGlyph of={process} /> {process}
      </span>
    );

  if (outcome.result === 'done')
    return (
      <>
        <Icon of={Check} size={16} className="mt-1 text-alive" />
        <span className="min-w-0 flex-1 pt-0.5">{outcome.text}</span>
        <span className="num pt-[3px] text-xs text-ink-3">{duration(outcome.ms)}</span>
      </>
    );

  return (
    <>
      <Icon of={CircleX} size={16} className="mt-1 text-dead" />
      <span className="min-w-0 flex-1 pt-0.5">
        <span className="mono break-words">{plainFailure(outcome.text)}</span>
        {!isRunning && <span className="block text-xs text-ink-2">{processAdvice(member)}</span>}
      </span>
    </>
  );
}
