/** Sends the handlers' test alert from each remaining owner, after saying who will be paged. */
import { useState, type ReactElement } from 'react';
import { testTexts, type HandlerTest } from '../../../../electron/contract/verdict/failover-outlook.ts';
import { useHandlerTest } from '../../../shared/api/use-handler-test.ts';
import { useCanChange } from '../../../shared/app/lab-context.tsx';
import { Section } from '../../../shared/screen/inspector-parts.tsx';
import { counted } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';

export function OwnerTests({ tests }: { readonly tests: readonly HandlerTest[] }): ReactElement {
  const [send, canChange] = [useHandlerTest(), useCanChange()];
  const [results, setResults] = useState<readonly { readonly text: string; readonly isBad: boolean }[]>([]);
  const run = async (): Promise<void> => {
    setResults([]);
    // Changes that are asked for together are confirmed together.
    const ended = tests.map(async (test) => {
      const { error, ending } = await send(test, { level: 'CRITICAL', isFollowedByOk: true });
      const ofOk = ending?.error ?? null;
      const outcome = error ?? (ofOk === null ? 'sent.' : `sent, but its OK was not: ${ofOk}`);
      return {
        text: `${test.handler} of ${test.topic}, from ${test.member}: ${outcome}`,
        isBad: (error ?? ofOk) !== null,
      };
    });
    setResults(await Promise.all(ended));
  };
  return (
    <Section title="Test the remaining owners">
      <div className="flex flex-col items-start gap-1.5 text-xs wrap-anywhere text-ink-2">
        {testTexts(tests).map((text) => (
          <p key={text}>{text}</p>
        ))}
        <p>
          {canChange
            ? 'Whoever gets these handlers’ alerts will really be paged.'
            : 'A read-only connection sends no tests.'}
        </p>
        <Button isOff={!canChange} needs="change" onClick={run}>
          Send {counted(tests.length, 'test page')}
        </Button>
        <div role="status">
          {results.map(({ text, isBad }) => (
            <p key={text} className={isBad ? 'text-dead' : 'text-ink-1'}>
              {text}
            </p>
          ))}
        </div>
      </div>
    </Section>
  );
}
