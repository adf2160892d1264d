import type { ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { useBacktest } from '../../shared/backtest/backtest-run.ts';
import { hostCall } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import type { Subject } from './use-subjects.ts';

/** The version that the user has chosen to compare with, if any. Null while it is being read from a connection. */
export function useDeployed(subject: Subject | undefined): Result<ScriptVersion | null, string> | null {
  const { window: link } = useTabs();
  const { isCompared, against } = useBacktest();
  const [name, id] = [isCompared ? against : null, subject?.draft.task];
  const question =
    name === null || id === undefined ? null : hostCall('connections.task', { name, id }, { afterChange: 'never' });
  const { value, readAt, error } = useQuestion(link, question);

  if (question === null) return ok(isCompared ? (subject?.deployed ?? null) : null);
  if (error !== null) return err(`${name} could not be read: ${error.message}`);
  if (readAt === null) return null;
  return value === null ? err(`${name} has no task ${id}.`) : ok(value);
}
