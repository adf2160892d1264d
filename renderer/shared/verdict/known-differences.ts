/** Whether the members are known to differ. Nothing is read for this: the verdict and the screens that compare know it. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { useHost, useIsPast } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { useVerdict } from './use-verdict.ts';

/** The warnings about differences that no comparison of definitions shows. */
export const unsyncableCodes: ReadonlySet<string> = new Set([
  'sideloads-differ',
  'logins-differ',
  'user-on-some',
  'permissions-differ',
  'passwords-differ',
]);
const codes: ReadonlySet<string> = new Set([
  ...unsyncableCodes,
  'settings-differ',
  'services-differ',
  'tasks-differ',
  'task-on-too-few',
]);

/** What a screen compares. Differences compares `all`, so its finding replaces the others. */
type Compared = 'all' | 'tasks' | 'options';

/** By cluster: what the screens that compare its members have last found. */
const useLastFindings = create<Readonly<Record<string, Partial<Record<Compared, boolean>> | undefined>>>(() => ({}));

/** Notes what a screen has found. Null says nothing. */
export function useReportedDifference(compared: Compared, isDifferent: boolean | null): void {
  const cluster = useSession((state) => state.cluster);
  useEffect(() => {
    if (isDifferent === null) return;

    useLastFindings.setState((all) => ({
      [cluster]: { ...(compared !== 'all' && all[cluster]), [compared]: isDifferent },
    }));
  }, [cluster, compared, isDifferent]);
}

/** In an exercise, the student must find the difference. */
export function useIsDifferenceKnown(): boolean {
  const cluster = useSession((state) => state.cluster);
  const isFound = useLastFindings((all) => Object.values(all[cluster] ?? {}).includes(true));
  const isReported = useVerdict(({ problems }) => problems.some(({ code }) => codes.has(code)));
  const isExercise = useHost(({ exercise }) => exercise !== undefined);
  const isPast = useIsPast();

  return (isFound || isReported) && !isExercise && !isPast;
}
