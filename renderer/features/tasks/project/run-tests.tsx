/**
 * Runs the saved tests for the lab's scripts, and shows which alerts differ from the expected ones (script-tests.md).
 */
import { Check, CircleX, ListChecks } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { Answer, LabBridge } from '../../../../electron/contract/bridge.ts';
import type { RequestOutput, TestResult } from '../../../../electron/contract/requests.ts';
import { shellWord } from '../../../../electron/contract/shell-word.ts';
import { listTasks } from '../../../../member/api/routes/tasks.ts';
import { pointText, type TestPoint } from '../../../../member/authoring/script-tests/test-points.ts';
import { clock, counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { CopyCommand } from '../../../ui/copy-button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { SeverityGlyph, type SeverityShape } from '../../../ui/glyphs.tsx';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ErrorPanel } from '../../../ui/panels.tsx';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { create } from 'zustand';
import type { CurrentScripts, ProjectState } from '../../../../electron/contract/project.ts';
import { err, ok } from '../../../../member/base/result.ts';
import { useMemberApi } from '../../../shared/api/member-api.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useDrafts } from '../../../shared/app/drafts.ts';
import { fileDraftName, useProject } from '../../../shared/project/use-project.ts';
import { testBases, testNameOf } from './test-basis.ts';

type TestsAnswer = Answer<RequestOutput<'tests.run'>>;

/** `basis` says what the test ran on (see `testBases`). */
type KeptResult = TestResult & { readonly basis: string | undefined };

/** The newest result of each test, for each lab. */
const useResults = create<ReadonlyMap<LabBridge, readonly KeptResult[]>>(() => new Map());
const newestRuns = new Map<LabBridge, object>();
const noResults: readonly KeptResult[] = [];

export function useTestResults(): readonly KeptResult[] {
  const { bridge } = useLab();
  return useResults((all) => all.get(bridge) ?? noResults);
}

/** The results that still hold, because none of their files has changed since. */
export function useCurrentResults(project: ProjectState): readonly TestResult[] {
  const bases = testBases(project, draftsOf(project, useDrafts()));
  return useTestResults().filter(({ name, basis }) => basis === bases.get(testNameOf(name)));
}

function draftsOf(project: ProjectState, drafts: ReturnType<typeof useDrafts>): Record<string, string> {
  const unsaved = project.files.map(({ path }) => [path, drafts.get(fileDraftName(project, path))?.text] as const);
  return Object.fromEntries(unsaved.flatMap(([path, text]) => (text === undefined ? [] : [[path, text]])));
}

/** Runs tests and remembers their results. Null if a later run has begun meanwhile. */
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
  const others = (useResults.getState().get(bridge) ?? []).filter(
    ({ name }) => current.only !== undefined && !tests.some((test) => test.name === name),
  );
  useResults.setState((all) => new Map(all).set(bridge, [...others, ...tests]), true);
  return answer;
}

/** What the user has written: the drafts of a project's files, or else the lab's tasks with their drafts. */
function useCurrentScripts(): () => Promise<Answer<CurrentScripts>> {
  const [project, drafts, api, [member]] = [useProject(), useDrafts(), useMemberApi(), useAnswering()];
  return async () => {
    if (project) return ok({ drafts: draftsOf(project, drafts) });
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

export function RunTests(): ReactElement {
  const { isNarrow } = useFrame();
  const { run, dialog } = useRunTests();
  return (
    <>
      <Button icon={ListChecks} bare={isNarrow} aria-label="Run tests" onClick={run}>
        {isNarrow ? null : 'Run tests'}
      </Button>
      {dialog}
    </>
  );
}

/** Runs all of a lab's tests on the current scripts. The caller must render the dialog with the results. */
export function useRunTests() {
  const { bridge } = useLab();
  const project = useProject();
  const folder = useHost(({ lab }) => project?.dir ?? lab.plan.dir);
  const [answer, setAnswer] = useState<TestsAnswer | null>(null);
  const readCurrent = useCurrentScripts();
  const run = async (): Promise<void> => {
    const current = await readCurrent();
    if (!current.ok) return setAnswer(current);
    const bases = project ? testBases(project, current.value.drafts ?? {}) : null;
    // The tests of the open file may start meanwhile. This dialog still needs all results.
    setAnswer((await runTests(bridge, current.value, bases)) ?? (await bridge.request('tests.run', current.value)));
  };

  const dialog = (
    <Dialog label="Script tests" isOpen={answer !== null} onClose={() => setAnswer(null)} width={640}>
      <div className="min-h-0 overflow-y-auto px-[22px] pb-4">
        {answer?.ok === false && (
          <ErrorPanel title="The tests could not run." original={answer.error.message} onRetry={run} />
        )}
        {answer?.ok === true && <Results of={answer.value.tests} />}
      </div>
      <div className="px-[22px] pb-3">
        <CopyCommand line={`kapacitor-lab test ${shellWord(folder)}`} />
      </div>
    </Dialog>
  );
  return { run, dialog };
}

function Results({ of: tests }: { readonly of: readonly TestResult[] }): ReactElement {
  const failed = tests.filter(({ passed }) => !passed).length;
  return (
    <>
      <p role="status" className="mb-3 text-ink-2">
        {tests.length === 0
          ? 'There are no tests yet.'
          : failed === 0
            ? `All ${tests.length} tests passed.`
            : `${failed} of ${tests.length} tests failed.`}
      </p>
      <ul className="grid gap-2.5">
        {tests
          .toSorted((a, b) => Number(a.passed) - Number(b.passed))
          .map((test) => (
            <li key={test.name}>
              <TestOutcome of={test} />
            </li>
          ))}
      </ul>
    </>
  );
}

export function TestOutcome({ of: test }: { readonly of: TestResult }): ReactElement {
  return (
    <div className="@container">
      <span className="flex items-center gap-2">
        <Icon of={test.passed ? Check : CircleX} size={14} className={test.passed ? 'text-alive' : 'text-dead'} />
        <span className="font-medium">{test.name}</span>
        <span className="text-xs text-ink-3">{test.passed ? countsOf(test) : 'failed'}</span>
      </span>
      {test.error !== null && <p className="mono mt-1 ml-[22px] text-xs break-words text-ink-2">{test.error}</p>}
      {test.warnings?.map((warning) => (
        <p key={warning} className="mt-1 ml-[22px] text-xs break-words text-suspect">
          {warning}
        </p>
      ))}
      <Alerts sign="−" what="expected, did not fire" of={test.missing} />
      <Alerts sign="+" what="fired, not expected" of={test.unexpected} />
      <Points sign="−" what="expected, not written" of={test.points?.missing} />
      <Points sign="+" what="written, not expected" of={test.points?.unexpected} />
    </div>
  );
}

function countsOf({ fired, points }: TestResult): string {
  const alerts = points !== undefined && fired === 0 ? [] : [counted(fired, 'alert')];
  return [...alerts, ...(points === undefined ? [] : [counted(points.written, 'point')])].join(', ');
}

function Points({
  sign,
  what,
  of: points = [],
}: {
  readonly sign: string;
  readonly what: string;
  readonly of: readonly TestPoint[] | undefined;
}): ReactElement | null {
  if (points.length === 0) return null;
  const rows = new Map(points.map((point) => [`${point.time} ${pointText(point)}`, point]));
  return (
    <ul className="num mt-1 ml-[22px] grid gap-1 text-xs">
      {Array.from(rows, ([key, point]) => (
        <li key={key} className="flex flex-wrap items-center gap-x-2">
          <span className="w-2 text-ink-2">{sign}</span>
          <span className="text-ink-2">{clock(Date.parse(point.time))}</span>
          <span className="mono min-w-0 break-words">{pointText(point)}</span>
          <span className="ml-auto text-ink-3">{what}</span>
        </li>
      ))}
    </ul>
  );
}

function Alerts({
  sign,
  what,
  of: alerts,
}: {
  readonly sign: string;
  readonly what: string;
  readonly of: TestResult['missing'];
}): ReactElement | null {
  if (alerts.length === 0) return null;
  return (
    <ul className="num mt-1 ml-[22px] grid gap-1 text-xs">
      {alerts.map(({ time, level, id, message, handler, index, reason }) => (
        <li
          key={`${time} ${level} ${id} ${handler} ${index}`}
          className={classes(
            'flex items-center gap-x-2',
            handler === undefined ? '@max-[400px]:flex-wrap' : 'flex-wrap',
          )}
        >
          <span className="w-2 text-ink-2">{sign}</span>
          {time !== '' && <span className="text-ink-2">{clock(Date.parse(time))}</span>}
          <SeverityGlyph of={level as SeverityShape} />
          <span className="font-medium">{id}</span>
          <span className="min-w-0 overflow-hidden text-ellipsis whitespace-nowrap text-ink-2 @max-[400px]:hidden">
            {message}
          </span>
          <span className="ml-auto text-ink-3 @max-[400px]:ml-4 @max-[400px]:w-full">
            {handler === undefined ? what : `${handler}: ${sign === '+' ? 'sent, not expected' : 'expected, not sent'}`}
          </span>
          {reason !== undefined && (
            <span className="ml-4 w-full break-words whitespace-pre-wrap text-ink-2">{reason}</span>
          )}
        </li>
      ))}
    </ul>
  );
}
