import type { ListedTask } from '../../../shared/api/tasks.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { hostCall } from '../../../shared/query/question.ts';
import { useQuestion } from '../../../shared/query/use-question.ts';

/** A saved task's versions. They are read again whenever the task changes, whoever has changed it. */
export function useVersions(task: Pick<ListedTask, 'id' | 'modified'> | undefined) {
  const { bridge } = useLab();
  const question =
    task && hostCall('rule.versions', { id: task.id }, { occasion: Date.parse(task.modified ?? '') || 0 });
  return useQuestion(bridge, question ?? null);
}
