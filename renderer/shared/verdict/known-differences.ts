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

/** By cluster: what the last screen that has compared its members has found. */
const useLastFindings = create<Readonly<Record<string, boolean | undefined>>>(() => ({}));

/** Notes what a screen has found. Null says nothing. */
export function useReportedDifference(isDifferent: boolean | null): void {
  const cluster = useSession((state) => state.cluster);
  useEffect(() => {
    if (isDifferent !== null) useLastFindings.setState({ [cluster]: isDifferent });
  }, [cluster, isDifferent]);
}

/** In an exercise, the student must find the difference. */
export function useIsDifferenceKnown(): boolean {
  const cluster = useSession((state) => state.cluster);
  const isFound = useLastFindings((all) => all[cluster] === true);
  const isReported = useVerdict(({ problems }) => problems.some(({ code }) => codes.has(code)));
  const isExercise = useHost(({ exercise }) => exercise !== undefined);
  const isPast = useIsPast();

  return (isFound || isReported) && !isExercise && !isPast;
}
