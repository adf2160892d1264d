/** The button and the dialog that run all of a lab's script tests (script-tests.md). */
import { ListChecks } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { TestResult } from '../../../../electron/contract/requests.ts';
import { shellWord } from '../../../../electron/contract/shell-word.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { useProject } from '../../../shared/project/use-project.ts';
import { Button } from '../../../ui/button.tsx';
import { CopyCommand } from '../../../ui/copy-button.tsx';
import { Dialog } from '../../../ui/dialog.tsx';
import { ErrorPanel } from '../../../ui/panels.tsx';
import { testBases } from './test-basis.ts';
import { TestOutcome } from './test-outcome.tsx';
import { runTests, useCurrentScripts, type TestsAnswer } from './test-results.ts';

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

    // In a project, each result remembers the texts that it is based on, to tell when it is outdated.
    const bases = project ? testBases(project, current.value.drafts ?? {}) : null;
    const results = await runTests(bridge, current.value, bases);

    // `results` is null if the tests of the open file have started meanwhile. This dialog then runs all tests again.
    setAnswer(results ?? (await bridge.request('tests.run', current.value)));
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
  return (
    <>
      <p role="status" className="mb-3 text-ink-2">
        {summaryText(tests)}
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

function summaryText(tests: readonly TestResult[]): string {
  if (tests.length === 0) return 'There are no tests yet.';

  const failed = tests.filter(({ passed }) => !passed).length;
  return failed === 0 ? `All ${tests.length} tests passed.` : `${failed} of ${tests.length} tests failed.`;
}
