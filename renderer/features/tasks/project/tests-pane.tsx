/** The tests of the open file. They run with the drafts whenever the user pauses. */
import { CircleCheck, CircleX, FilePen, FlaskConical, PanelRightClose } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ProjectState } from '../../../../electron/contract/project.ts';
import type { TestResult } from '../../../../electron/contract/requests.ts';
import { commandLine } from '../../../../electron/contract/shell-word.ts';
import { withExpectedAlerts, withSentMessages } from '../../../../electron/authoring/script-tests/update-test.ts';
import { changeDraft } from '../../../shared/app/drafts.ts';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { session } from '../../../shared/app/session.ts';
import { setInspector } from '../../../shared/app/use-inspector.ts';
import { fileDraftName, idOfFile } from '../../../shared/project/use-project.ts';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { classes } from '../../../ui/class-names.ts';
import { OfferCommand } from '../../../ui/command-offer.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { textDiff, TextDiffView } from '../../../ui/text-diff.tsx';
import { useDataChoice } from '../view/data-choice.ts';
import { resultOf, type ShownFile } from './file-state.ts';
import { TestOutcome } from './test-outcome.tsx';
import { useTestResults } from './test-results.ts';
import { useAutomaticRun } from './use-automatic-run.ts';

interface TestsPaneProps {
  readonly project: ProjectState;
  readonly files: readonly ShownFile[];
  readonly file: ShownFile;
}

/** The file itself if it is a test, and else the tests of its script and of the whole project. */
function testsFor(file: ShownFile, files: readonly ShownFile[]): readonly ShownFile[] {
  // A template is also tested by the tests of its tasks.
  const templateId = file.kind === 'template' ? idOfFile(file.path) : null;
  const users = files.filter(({ definition }) => templateId !== null && definition?.body['template-id'] === templateId);
  const testedPaths = new Set<string | undefined>([file, ...users].map(({ path }) => path));

  return files.filter((test) => {
    const [testedScript] = test.uses;
    const testsWholeProject = test.testsProject === true && file.kind !== 'test';
    return test.kind === 'test' && (test === file || testsWholeProject || testedPaths.has(testedScript));
  });
}

export function TestsPane({ project, files, file }: TestsPaneProps): ReactElement {
  const { isNarrow } = useFrame();
  const tests = testsFor(file, files);
  const { isRunning, error } = useAutomaticRun(project, files, tests);
  const newestResults = useTestResults();
  const results = tests.flatMap((test) => {
    const result = resultOf(test.path, newestResults);
    return result === undefined ? [] : [{ test, result }];
  });

  /** Drafts a version of the test that expects what has just happened, and opens it. */
  const update = (test: ShownFile, result: TestResult): void => {
    const withResults = test.testsProject === true ? withSentMessages : withExpectedAlerts;
    changeDraft(fileDraftName(project, test.path), test.text, (text) => withResults(text, result), { isKept: true });
    session.setState({ task: test.path });
  };

  return (
    <aside
      aria-label="Tests"
      data-region="inspector"
      className={classes(
        'flex min-h-0 flex-col border-l border-line-1 bg-canvas',
        isNarrow ? 'appear absolute inset-y-0 right-0 z-20 w-[340px] max-w-full shadow-menu' : 'w-[320px] shrink-0',
      )}
    >
      <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 px-3.5">
        <h2 className="font-semibold">Tests</h2>
        <span className="ml-auto text-xs text-ink-3">{isRunning && 'running'}</span>
        <Button
          look="ghost"
          bare
          icon={PanelRightClose}
          aria-label="Close inspector"
          onClick={() => setInspector({ isOpen: false, isNarrow })}
        />
      </div>
      <div
        role="group"
        aria-label="Results"
        tabIndex={0}
        className="min-h-0 flex-1 overflow-y-auto [&>*]:border-b [&>*]:border-line-1"
      >
        <Verdict
          results={results.map(({ result }) => result)}
          count={tests.length}
          error={error}
          isDraft={file.draft !== undefined}
        />
        {results
          .toSorted((a, b) => Number(a.result.passed) - Number(b.result.passed))
          .map(({ test, result }) => (
            <div key={test.path} className={classes('px-4 py-2.5', isRunning && 'opacity-60')}>
              <TestOutcome of={{ ...result, name: idOfFile(test.path) }} />
              {!result.passed && result.error === null && (
                <div className="mt-2 ml-[22px] flex flex-wrap gap-1.5">
                  <ShowDataButton test={test} files={files} />
                  <Button onClick={() => update(test, result)}>Update the test</Button>
                </div>
              )}
            </div>
          ))}
        {file.draft !== undefined && <UnsavedChanges project={project} file={file} text={file.draft.text} />}
      </div>
      <OfferCommand
        line={commandLine('kapacitor-lab', 'test', project.name)}
        copied={commandLine('kapacitor-lab', 'test', project.dir)}
      />
    </aside>
  );
}

/** Opens the tested task, and runs it on the test's data. Only tasks have a view. */
function ShowDataButton({
  test,
  files,
}: Pick<TestsPaneProps, 'files'> & { readonly test: ShownFile }): ReactElement | null {
  const { isNarrow, isLow } = useFrame();
  const tested = files.find(({ kind, path }) => kind === 'task' && path === test.uses[0]);
  if (tested === undefined) return null;

  const show = (): void => {
    useDataChoice.setState({ kind: 'test', test: { task: idOfFile(tested.path), path: test.path } });
    session.setState({ task: tested.path });
    // In a narrow or low window, this pane covers the view.
    if (isNarrow || isLow) setInspector({ isOpen: false, isNarrow });
  };

  return <Button onClick={show}>Show its data</Button>;
}

interface VerdictProps {
  readonly results: readonly TestResult[];
  readonly count: number;
  readonly error: string | null;
  readonly isDraft: boolean;
}

function Verdict({ results, count, error, isDraft }: VerdictProps): ReactElement {
  if (count === 0)
    return (
      <p className="px-4 py-3.5 text-xs text-ink-2">
        This file has no tests yet. Press Save as test on an incident in Backtest, or on a recording.
      </p>
    );
  if (results.length === 0 && error === null)
    return <p className="px-4 py-3.5 text-xs text-ink-2">Running {counted(count, 'test')}</p>;

  const failed = results.filter(({ passed }) => !passed).length;
  const isFine = failed === 0 && error === null;
  const verdict = passedText(results.length, failed) + (isDraft ? ' with this draft' : '');

  return (
    <p role="status" className="flex gap-2 px-4 py-3.5 font-semibold">
      <Icon
        of={isFine ? CircleCheck : CircleX}
        size={15}
        className={classes('mt-0.5', isFine ? 'text-alive' : 'text-dead')}
      />
      {error === null ? verdict : `The tests could not run: ${error}`}
    </p>
  );
}

function passedText(count: number, failed: number): string {
  if (failed > 0) return `${failed} of ${counted(count, 'test')} ${failed === 1 ? 'fails' : 'fail'}`;
  return count === 1 ? 'The test passes' : `All ${count} tests pass`;
}

function UnsavedChanges({
  project,
  file,
  text,
}: Pick<TestsPaneProps, 'project' | 'file'> & { readonly text: string }): ReactElement {
  const members = useHost((host) => host.members.length);
  const { added, removed } = textDiff(file.text, text);

  return (
    <>
      <section className="py-3">
        <h3 className="flex gap-1 px-4 pb-2 text-xs font-[550] text-ink-2">
          Unsaved changes <span className="num ml-auto text-alive">+{added}</span>{' '}
          <span className="num text-dead">−{removed}</span>
        </h3>
        <TextDiffView before={file.text} after={text} />
      </section>
      <section className="grid gap-1.5 border-none px-4 py-3 text-xs">
        <h3 className="font-[550] text-ink-2">When you save</h3>
        <p className="flex gap-2">
          <Icon of={FilePen} size={14} />
          The app writes {file.path}.
        </p>
        {!['test', 'settings', 'silence'].includes(file.kind) && project.isFollowed && (
          <p className="flex gap-2">
            <Icon of={FlaskConical} size={14} />
            The lab defines it on {counted(members, 'member')}.
          </p>
        )}
      </section>
    </>
  );
}
