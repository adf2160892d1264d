/** The header of a rule's page: its name, and its one Save. */
import { ArrowLeft, Code } from 'lucide-react';
import type { ReactElement } from 'react';
import { keyText } from '../../shared/app/keys.ts';
import { useCanChange } from '../../shared/app/lab-context.tsx';
import { session } from '../../shared/app/session.ts';
import { FireButton, type Firing } from '../../shared/rules/make-it-fire.tsx';
import { changeNewTask, discardNewTask, type NewTask } from '../../shared/rules/new-task.ts';
import { ScreenHeader } from '../../shared/screen/screen-header.tsx';
import { Button } from '../../ui/button.tsx';
import { showNote } from '../../ui/toasts.tsx';
import { TaskName, useSaveKey } from './task-head.tsx';
import type { RuleSaving } from './use-save-rule.tsx';
import { everywhere, useTaskSharing } from '../../shared/tasks/task-sharing.ts';

interface RuleHeadProps {
  readonly task: NewTask;
  readonly name: string;
  readonly nameProblem: string | null;
  /** Null if the rule can be saved. */
  readonly whyOff: string | null;
  readonly save: RuleSaving['save'];
  readonly firing: Firing;
  readonly isScriptShown: boolean;
  readonly onScript: () => void;
  readonly onDiscard: () => void;
}

export function RuleHead(props: RuleHeadProps): ReactElement {
  const { task, name, nameProblem, whyOff, save, firing, isScriptShown } = props;
  const canChange = useCanChange();
  const isOnce = useTaskSharing().isSavedOnce({ id: name });
  useSaveKey(whyOff === null && canChange ? () => save() : null);
  const back = (): void => {
    if (task.isSaved) return discardNewTask();
    const { cluster } = session.getState();
    const discard = (): void => {
      props.onDiscard();
      discardNewTask(cluster);
    };
    changeNewTask({ isShown: false });
    showNote({
      title: `${name} is not saved.`,
      text: 'New task brings your draft back.',
      actions: [{ label: 'Discard', run: discard }],
    });
  };
  return (
    <ScreenHeader
      title={task.changes ?? 'New rule'}
      isTitleHidden
      lead={
        <Button
          look="ghost"
          bare
          icon={ArrowLeft}
          iconSize={16}
          aria-label="Back to Tasks"
          className="-ml-1.5"
          onClick={back}
        />
      }
      choice={<TaskName isTitle name={name} problem={nameProblem} isFixed={task.changes !== null} />}
      facts={task.changes !== null && <span>{task.isSaved ? 'saved' : 'edited'}</span>}
      actions={
        <>
          <Button
            look={isScriptShown ? 'plain' : 'ghost'}
            icon={Code}
            aria-expanded={isScriptShown}
            title={keyText('Ctrl E')}
            onClick={props.onScript}
          >
            Script
          </Button>
          <FireButton of={firing} whyOff={whyOff} fire={() => (task.isSaved ? firing.fire() : save(firing.fire))} />
          {canChange && (
            <Button
              needs="change"
              look="primary"
              isOff={whyOff !== null}
              title={whyOff ?? (isOnce ? everywhere : keyText('Ctrl S'))}
              className="px-3.5!"
              onClick={() => save()}
            >
              {isOnce ? 'Save on all' : 'Save'}
            </Button>
          )}
        </>
      }
    />
  );
}
