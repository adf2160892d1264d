/** Sends the handlers' test alert from each remaining owner, after saying who will be paged. */
import { useState, type ReactElement } from 'react';
import { testTexts, type HandlerTest } from '../../../../electron/contract/verdict/failover-outlook.ts';
import { useHandlerTest } from '../../../shared/api/use-handler-test.ts';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';

interface TestResult {
  readonly text: string;
  readonly isBad: boolean;
}

export function OwnerTests({ tests }: { readonly tests: readonly HandlerTest[] }): ReactElement {
  const sendTest = useHandlerTest();
  const canChange = useCanChange();
  const [results, setResults] = useState<readonly TestResult[]>([]);

  const runTest = async (test: HandlerTest): Promise<TestResult> => {
    const { error: alertError, ending: okResult } = await sendTest(test, { level: 'CRITICAL', isFollowedByOk: true });
    return describeResult(test, alertError, okResult?.error ?? null);
  };

  const runAll = async (): Promise<void> => {
    setResults([]);
    // Changes that are asked for together are confirmed together.
    setResults(await Promise.all(tests.map(runTest)));
  };

  return (
    <Section title="Test the remaining owners">
      <div className="flex flex-col items-start gap-1.5 text-xs wrap-anywhere text-ink-2">
        {testTexts(tests).map((text) => (
          <p key={text}>
            <Named text={text} />
          </p>
        ))}
        <p>
          {canChange
            ? 'Whoever gets these handlers’ alerts will really be paged.'
            : 'A read-only connection sends no tests.'}
        </p>
        <Button isOff={!canChange} needs="change" onClick={runAll}>
          Send {counted(tests.length, 'test page')}
        </Button>
        <div role="status">
          {results.map(({ text, isBad }) => (
            <p key={text} className={isBad ? 'text-dead' : 'text-ink-1'}>
              <Named text={text} />
            </p>
          ))}
        </div>
      </div>
    </Section>
  );
}

/** A test sends a CRITICAL and then an OK. Either may fail. */
function describeResult(
  { handler, topic, member }: HandlerTest,
  alertError: string | null,
  okError: string | null,
): TestResult {
  const subject = `${handler} of ${topic}, from ${member}`;

  if (alertError !== null) return { text: `${subject}: ${alertError}`, isBad: true };
  if (okError !== null) return { text: `${subject}: sent, but its OK was not: ${okError}`, isBad: true };
  return { text: `${subject}: sent.`, isBad: false };
}
