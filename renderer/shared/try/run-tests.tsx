/**
 * Runs the saved tests for the lab's scripts, and shows which alerts differ from the expected ones (script-tests.md).
 */
import { Check, CircleX, ListChecks } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { Answer } from '../../../electron/contract/bridge.ts';
import type { RequestOutput, TestResult } from '../../../electron/contract/requests.ts';
import { shellWord } from '../../../electron/contract/shell-word.ts';
import { clock } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { CommandFoot } from '../../ui/command-foot.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { SeverityGlyph, type SeverityShape } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { ErrorPanel } from '../../ui/panels.tsx';
import { useFrame } from '../app/frame-context.tsx';
import { useHost, useLab } from '../app/lab-context.tsx';

/**
 * A button that runs all tests and shows the results in a dialog. Hidden for remote clusters, which have no test
 * folder.
 */
export function RunTests(): ReactElement | null {
  const { bridge } = useLab();
  const folder = useHost(({ lab, connection }) => (connection === null ? lab.plan.dir : null));
  const [answer, setAnswer] = useState<Answer<RequestOutput<'tests.run'>> | null>(null);
  const { isNarrow } = useFrame();
  const run = async (): Promise<void> => setAnswer(await bridge.request('tests.run', null));
  if (folder === null) return null;
  return (
    <>
      <Button icon={ListChecks} bare={isNarrow} aria-label="Run tests" onClick={run}>
        {isNarrow ? null : 'Run tests'}
      </Button>
      <Dialog label="Script tests" isOpen={answer !== null} onClose={() => setAnswer(null)} width={640}>
        <div className="min-h-0 overflow-y-auto px-[22px] pb-4">
          {answer?.ok === false && (
            <ErrorPanel title="The tests could not run." original={answer.error.message} onRetry={run} />
          )}
          {answer?.ok === true && <Results of={answer.value.tests} />}
        </div>
        <CommandFoot line={`kapacitor-lab test ${shellWord(folder)}`} />
      </Dialog>
    </>
  );
}

function Results({ of: tests }: { readonly of: readonly TestResult[] }): ReactElement {
  const failed = tests.filter(({ passed }) => !passed).length;
  return (
    <>
      <p role="status" className="mb-3 text-ink-2">
        {failed === 0 ? `All ${tests.length} tests passed.` : `${failed} of ${tests.length} tests failed.`}
      </p>
      <ul className="grid gap-2.5">
        {tests
          .toSorted((a, b) => Number(a.passed) - Number(b.passed))
          .map((test) => (
            <li key={test.name}>
              <span className="flex items-center gap-2">
                <Icon
                  of={test.passed ? Check : CircleX}
                  size={14}
                  className={test.passed ? 'text-alive' : 'text-dead'}
                />
                <span className="font-medium">{test.name}</span>
                <span className="text-xs text-ink-3">{test.passed ? `${test.fired} alerts` : 'failed'}</span>
              </span>
              {test.error !== null && <p className="mono mt-1 ml-[22px] text-xs text-ink-2">{test.error}</p>}
              <Alerts sign="−" what="expected, did not fire" of={test.missing} />
              <Alerts sign="+" what="fired, not expected" of={test.unexpected} />
            </li>
          ))}
      </ul>
    </>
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
      {alerts.map(({ time, level, id, message }) => (
        <li key={`${time} ${level} ${id}`} className="flex items-center gap-2">
          <span className="w-2 text-ink-2">{sign}</span>
          <span className="text-ink-2">{clock(Date.parse(time))}</span>
          <SeverityGlyph of={level as SeverityShape} />
          <span className="font-medium">{id}</span>
          <span className="min-w-0 overflow-hidden text-ellipsis whitespace-nowrap text-ink-2">{message}</span>
          <span className="ml-auto text-ink-3">{what}</span>
        </li>
      ))}
    </ul>
  );
}
