/** Runs a lab's script tests, and keeps the newest result of each. */
import { create } from 'zustand';
import type { Answer, LabBridge } from '../../../../electron/contract/bridge.ts';
import type { CurrentScripts, ProjectState } from '../../../../electron/contract/project.ts';
import type { RequestOutput, TestResult } from '../../../../electron/contract/requests.ts';
import { listTasks } from '../../../../member/api/routes/tasks.ts';
import { err, ok } from '../../../../member/base/errors/result.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useDrafts } from '../../../shared/app/drafts.ts';
import { useLab } from '../../../shared/app/lab-context.tsx';
import { fileDraftName, useProject } from '../../../shared/project/use-project.ts';
import { testBases, testNameOf } from './test-basis.ts';

export type TestsAnswer = Answer<RequestOutput<'tests.run'>>;

/** `basis` stands for the texts that the test ran on. Once they change, the result is outdated. */
type KeptResult = TestResult & { readonly basis: string | undefined };

/** The newest result of each test, for each lab. */
const useResults = create<ReadonlyMap<LabBridge, readonly KeptResult[]>>(() => new Map());

/** The input of each lab's newest run. A run that finds another one here has been overtaken. */
const newestRuns = new Map<LabBridge, object>();
const noResults: readonly KeptResult[] = [];

export function useTestResults(): readonly KeptResult[] {
  const { bridge } = useLab();
  return useResults((byLab) => byLab.get(bridge) ?? noResults);
}

/** The results that still hold, because none of their files has changed since. */
export function useCurrentResults(project: ProjectState): readonly TestResult[] {
  const bases = testBases(project, unsavedTexts(project, useDrafts()));
  return useTestResults().filter(({ name, basis }) => basis === bases.get(testNameOf(name)));
}

function unsavedTexts(project: ProjectState, drafts: ReturnType<typeof useDrafts>): Record<string, string> {
  const unsaved = project.files.flatMap(({ path }) => {
    const draft = drafts.get(fileDraftName(project, path));
    return draft === undefined ? [] : [[path, draft.text] as const];
  });
  return Object.fromEntries(unsaved);
}

/** Runs tests and remembers their results, each with its entry in `bases`. Null if a later run has begun meanwhile. */
export async function runTests(
  bridge: LabBridge,
  current: CurrentScripts,
  bases: ReadonlyMap<string, string> | null,
): Promise<TestsAnswer | null> {
  newestRuns.set(bridge, current);
  const answer = await bridge.request('tests.run', current);
  if (newestRuns.get(bridge) !== current) return null;

  const tests = (answer.ok ? answer.value.tests : []).map((test) => ({
    ...test,
    basis: bases?.get(testNameOf(test.name)),
  }));

  // A run of `only` some tests keeps the results of the others.
  const isPartialRun = current.only !== undefined;
  const earlier = useResults.getState().get(bridge) ?? [];
  const kept = isPartialRun ? earlier.filter(({ name }) => !tests.some((test) => test.name === name)) : [];

  useResults.setState((byLab) => new Map(byLab).set(bridge, [...kept, ...tests]), true);
  return answer;
}

/** What the user has written: the drafts of a project's files, or else the lab's tasks with their drafts. */
export function useCurrentScripts(): () => Promise<Answer<CurrentScripts>> {
  const project = useProject();
  const drafts = useDrafts();
  const api = useMemberApi();
  const [member] = useAnswering();

  return async () => {
    if (project) return ok({ drafts: unsavedTexts(project, drafts) });
    if (member === undefined)
      return err({
        code: 'unreachable',
        message: 'No member is running, so the current scripts are unknown.',
        details: null,
      });

    const listed = await api.read(member, listTasks({ fields: ['script', 'vars'] }));
    if (!listed.ok) return listed;

    const tasks = listed.value.tasks.map(
      ({ id, script, vars }) => [id, { script: drafts.get(id)?.text ?? script, vars: vars ?? {} }] as const,
    );
    return ok({ tasks: Object.fromEntries(tasks) });
  };
}
