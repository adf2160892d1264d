/** A rule's one Save. The service and the handler come first, or they would miss an alert that fires at once. */
import { useEffect, useRef, useState, type ReactElement } from 'react';
import { useHost, useMemberNames } from '../../shared/app/lab-context.tsx';
import { session } from '../../shared/app/session.ts';
import { changeNewTask, type NewTask } from '../../shared/rules/new-task.ts';
import type { TaskContent } from '../../shared/api/tasks.ts';
import { useDefine } from '../../shared/tasks/use-define.tsx';
import { canSendForReal, ReplaceAddressDialog, SendForRealDialog } from './redirection.tsx';
import type { RuleDestination } from './use-destination.ts';

export interface RuleSaving {
  /** Calls `next` once every chosen member has the rule, even if that takes another attempt. */
  readonly save: (next?: () => Promise<void>) => Promise<void>;
  readonly error: string | null;
  /** The caller must render these. */
  readonly dialogs: ReactElement;
}

export function useSaveRule(
  task: NewTask,
  content: TaskContent,
  topic: string,
  destination: RuleDestination,
): RuleSaving {
  const define = useDefine();
  const members = useMemberNames().filter((name) => define.isSavedOnce(content) || !task.leftOut.includes(name));
  const canOffer = useHost(canSendForReal);
  const [error, setError] = useState<string | null>(null);
  const [question, setQuestion] = useState<ReactElement | null>(null);
  const { service, handler, chosen } = destination;
  const entered = JSON.stringify([content, chosen, task.leftOut]);
  const latest = useRef({ entered, isSaving: false });
  useEffect(() => {
    latest.current.entered = entered;
  });
  const ask = (dialog: (onClose: (isYes: boolean) => void) => ReactElement): Promise<boolean> =>
    new Promise<boolean>((resolve) => setQuestion(dialog(resolve))).finally(() => setQuestion(null));
  const saveAll: RuleSaving['save'] = async (next) => {
    const { cluster } = session.getState();
    const isReplaced = handler !== null && service.drafts !== undefined && service.need?.isOn === true;
    if (
      isReplaced &&
      !(await ask((onClose) => <ReplaceAddressDialog handler={handler} task={content.id} onClose={onClose} />))
    )
      return;
    // The usual destination depends on the topic's handlers, which are about to change.
    changeNewTask({ destination: chosen }, cluster);
    for (const step of [service.save, destination.saveHandler]) {
      const done = await step();
      if (!done.ok) return setError(done.error);
    }
    const left = new Set(members);
    const finish = async (): Promise<void> => {
      const cleared = await destination.leaveTopic();
      if (!cleared.ok) return setError(cleared.error);
      if (session.getState().cluster === cluster) session.setState({ task: content.id });
      // The user may have typed on while the members were answering.
      changeNewTask({ savedTopic: topic, isSaved: latest.current.entered === entered }, cluster);
      if (canOffer && destination.isNewOutside) await ask((onClose) => <SendForRealDialog onClose={onClose} />);
      await next?.();
    };
    let finished = Promise.resolve();
    const onDefined = (names: readonly string[]): void => {
      changeNewTask({ name: content.id, changes: content.id }, cluster);
      for (const name of names) left.delete(name);
      if (left.size === 0) finished = finish();
    };
    await define.run({ content, status: 'enabled', onDefined }, members);
    await finished;
  };
  return {
    async save(next) {
      if (latest.current.isSaving) return;
      latest.current.isSaving = true;
      setError(null);
      await saveAll(next).finally(() => (latest.current.isSaving = false));
    },
    error,
    dialogs: (
      <>
        {question ?? define.dialog}
        {service.dialog}
      </>
    ),
  };
}
