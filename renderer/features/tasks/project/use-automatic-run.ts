/** Keeps the results of some tests current while the user edits a project's files. */
import type { ProjectState } from '../../../../electron/contract/project.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { useQuestion } from '../../../shared/query/use-question.ts';
import type { ShownFile } from './file-state.ts';
import { testBases } from './test-basis.ts';
import { runTests } from './test-results.ts';

const settleMs = 600;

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

  const only = tests.filter(({ isOnDisk }) => isOnDisk).map(({ path }) => path);
  // A test's basis changes with any file that it depends on.
  const bases = testBases(project, unsaved);
  const read = async () => (await runTests(bridge, { only, drafts: unsaved }, bases)) ?? ok(null);

  const { isReading, error } = useQuestion<unknown>(
    bridge,
    only.length === 0 ? null : { key: ['tests.run', only, unsaved, [...bases]], read, settleMs, afterChange: 'never' },
    { keepsPrevious: true },
  );
  return { isRunning: isReading, error: error?.message ?? null };
}
