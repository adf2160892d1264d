/** The inspector for *What if it fails?*: what would be lost without one member, and who would take over. */
import { useState, type ReactElement } from 'react';
import { outlookText, takeoverTexts, unknowable } from '../../../../electron/contract/verdict/failover-outlook.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { select } from '../../../shared/app/session.ts';
import { InspectorHead, Section } from '../../../shared/screen-parts/inspector-parts.tsx';
import { Named } from '../../../shared/tasks/rule-names.tsx';
import { useShownName } from '../../../shared/text/use-shown-names.ts';
import { VerdictGlyph } from '../../../shared/verdict/verdict-glyph.tsx';
import { clock } from '../../../state/selectors/words.ts';
import { Button } from '../../../ui/button.tsx';
import { OwnerTests } from './owner-tests.tsx';
import { useFetchOutlook, useShownOutlook } from './shown-outlook.ts';

const glyphs = { safe: 'alive', unsafe: 'failing', unknown: 'unknown' } as const;

export function OutlookInspector({ name }: { readonly name: string }): ReactElement {
  const [askCount, setAskCount] = useState(0);
  const answering = useAnswering();

  // A new key asks the members again, on request or when one of them has come or gone.
  return <Answer key={[askCount, ...answering].join()} name={name} onAgain={() => setAskCount(askCount + 1)} />;
}

function Answer({ name, onAgain }: { readonly name: string; readonly onAgain: () => void }): ReactElement {
  useFetchOutlook(name);
  const outlook = useShownOutlook();
  const shownName = useShownName();

  return (
    <>
      <InspectorHead title="What if it fails?" />
      <Section title={shownName(name)} note={outlook === null ? undefined : `asked at ${clock(outlook.at)}`}>
        <p role="status" className="flex items-baseline gap-2 font-[550]">
          {outlook !== null && <VerdictGlyph of={glyphs[outlook.answer]} size={11} />}
          {outlook === null ? 'Asking the members.' : <Named text={outlookText(outlook)} />}
        </p>
      </Section>
      {outlook !== null && (
        <>
          <Sentences title="What would be lost" texts={outlook.losses} />
          <Sentences title="Who would take over" texts={takeoverTexts(outlook.takeovers)} />
          <Sentences title="What is already wrong" texts={outlook.unchanged} />
          <Sentences title="What is warming up" texts={outlook.notes ?? []} />
          <Sentences title="What is uncertain" texts={uncertainties(outlook.doubts)} />
          {outlook.tests.length > 0 && <OwnerTests tests={outlook.tests} />}
        </>
      )}
      <div className="sticky bottom-0 mt-auto flex gap-1.5 border-t border-line-1 bg-raised px-4 py-2.5">
        <Button onClick={onAgain}>Ask again</Button>
        <Button look="ghost" onClick={() => select({ kind: 'cluster' })}>
          Done
        </Button>
      </div>
    </>
  );
}

/** The doubts about this answer, and then the standard sentence about what the app can never know. */
function uncertainties(doubts: readonly string[]): readonly string[] {
  return [...doubts, unknowable];
}

function Sentences({
  title,
  texts,
}: {
  readonly title: string;
  readonly texts: readonly string[];
}): ReactElement | null {
  if (texts.length === 0) return null;
  return (
    <Section title={title}>
      <ul className="flex flex-col gap-1.5 text-xs break-words text-ink-2">
        {texts.map((text) => (
          <li key={text}>
            <Named text={text} />
          </li>
        ))}
      </ul>
    </Section>
  );
}
