import { useEffect, useState } from 'react';
import type { ScriptVersion } from '../../../member/api/backtest.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { useBacktest } from '../../shared/backtest/backtest-run.ts';
import type { Subject } from './use-subjects.ts';

/** The version that the user has chosen to compare with, if any. Null while it is being read from a connection. */
export function useDeployed(subject: Subject | undefined): Result<ScriptVersion | null, string> | null {
  const { window: link } = useTabs();
  const { isCompared, against } = useBacktest();
  const [name, id] = [isCompared ? against : null, subject?.draft.task];
  const [read, setRead] = useState<{ readonly key: string; readonly found: Result<ScriptVersion, string> } | null>(
    null,
  );
  useEffect(() => {
    if (name === null || id === undefined) return undefined;
    let isWanted = true;
    void link.request('connections.task', { name, id }).then((answer) => {
      const version = answer.ok ? answer.value : null;
      const problem = answer.ok ? `${name} has no task ${id}.` : `${name} could not be read: ${answer.error.message}`;
      if (isWanted) setRead({ key: `${name} ${id}`, found: version === null ? err(problem) : ok(version) });
    });
    return () => void (isWanted = false);
  }, [link, name, id]);
  if (name === null || id === undefined) return ok(isCompared ? (subject?.deployed ?? null) : null);
  return read?.key === `${name} ${id}` ? read.found : null;
}
