/** Keeps the results of some tests current while the user edits a project's files. */
import { useEffect, useState } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { useStable } from '../../../ui/use-stable.ts';
import type { ShownFile } from './file-state.ts';
import { testBases } from './test-basis.ts';
import { runTests } from './test-results.ts';

const pauseMs = 600;

interface FinishedRun {
  readonly input: unknown;
  readonly error: string | null;
}

/** Runs these tests a moment after any of their files has changed. */
export function useAutomaticRun(
  project: ProjectState,
  files: readonly ShownFile[],
  tests: readonly ShownFile[],
): { readonly isRunning: boolean; readonly error: string | null } {
  const { bridge } = useLab();
  const unsaved = Object.fromEntries(
    files.flatMap(({ path, draft }) => (draft === undefined ? [] : [[path, draft.text]])),
  );

  // `input` stays the same object until its content changes. A test's basis changes with any file that it depends on.
  const input = useStable({
    only: tests.filter(({ isOnDisk }) => isOnDisk).map(({ path }) => path),
    drafts: unsaved,
    bases: [...testBases(project, unsaved)],
  });

  const [lastRun, setLastRun] = useState<FinishedRun>({ input: null, error: null });

  useEffect(() => {
    const { only, drafts, bases } = input;
    if (only.length === 0) return undefined;

    const run = async (): Promise<void> => {
      const answer = await runTests(bridge, { only, drafts }, new Map(bases));
      const isOvertaken = answer === null;
      if (!isOvertaken) setLastRun({ input, error: answer.ok ? null : answer.error.message });
    };

    const timer = setTimeout(() => void run(), pauseMs);
    return () => clearTimeout(timer);
  }, [bridge, input]);

  return { isRunning: input.only.length > 0 && lastRun.input !== input, error: lastRun.error };
}
