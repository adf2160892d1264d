/** An exercise beside the map. Its result and its Check button stay in view under either tab. */
import { Lightbulb } from 'lucide-react';
import { useEffect, useRef, type ReactElement, type ReactNode } from 'react';
import type { HostState } from '../../../electron/contract/state.ts';
import { CheckResult, useAssignment } from '../../shared/course/assignment.tsx';
import { Button, LinkButton } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Marked } from '../../ui/marked.tsx';
import { TabsWithDetails, useDetailsTab } from './inspector/tabs-with-details.tsx';

export function ExercisePane({ exercise }: { readonly exercise: NonNullable<HostState['exercise']> }): ReactElement {
  const { title, assignment, check } = exercise;
  // `hint` is null until the student asks for one. `previousHint` and `nextHint` are null if there is no such
  // hint.
  const { isPassed, hint, previousHint, nextHint, leave, checkButton, nextButton } = useAssignment(exercise);
  const offersFirstHint = hint === null && !isPassed && nextHint !== null;
  const tabs = useDetailsTab();

  const leaveButton = (
    <Button
      look="ghost"
      spokenName="Leave exercise"
      title="Leave the exercise, and stop its lab"
      className="ml-auto text-xs! font-normal!"
      onClick={leave}
    >
      Leave
    </Button>
  );

  return (
    <section
      aria-label="Assignment"
      data-region="inspector"
      className="flex w-[420px] max-w-2/5 shrink-0 flex-col border-l border-line-1 bg-raised"
    >
      <TabsWithDetails label="Exercise" end={leaveButton} isTall {...tabs}>
        <div
          role="group"
          aria-label={title}
          tabIndex={0}
          className="overflow-y-auto px-4 pt-3 pb-2 -outline-offset-2 select-text"
        >
          <h2 className="text-md font-semibold">{title}</h2>
          <p className="mt-0.5 text-ink-2">
            <Marked text={assignment} />
          </p>
          {hint !== null && <Hint hint={hint} previousHint={previousHint} nextHint={nextHint} />}
          {offersFirstHint && (
            <Button icon={Lightbulb} className="mt-2.5" onClick={nextHint}>
              Hint
            </Button>
          )}
          {isPassed && check !== null && <NoteBox text={check.text} background="bg-alive-soft" />}
        </div>
      </TabsWithDetails>
      <div className="flex min-h-13 shrink-0 items-center gap-2 border-t border-line-1 px-4 py-1.5 text-xs">
        <div className="mr-auto min-w-0 break-words">
          {check !== null && <CheckResult check={check} text={isPassed ? '' : check.text} />}
        </div>
        {checkButton}
        {nextButton}
      </div>
    </section>
  );
}

type AssignmentState = ReturnType<typeof useAssignment>;

interface HintProps extends Pick<AssignmentState, 'previousHint' | 'nextHint'> {
  readonly hint: NonNullable<AssignmentState['hint']>;
}

function Hint({ hint, previousHint, nextHint }: HintProps): ReactElement {
  return (
    <NoteBox text={hint.text} background="bg-hover">
      <div className="-mt-0.5 flex items-center gap-3">
        <b className="mr-auto flex items-center gap-1.5 font-[550] text-ink-1">
          <Icon of={Lightbulb} size={13} /> {hint.title}
        </b>
        {previousHint !== null && (
          <LinkButton aria-label="Previous hint" onClick={previousHint}>
            Previous
          </LinkButton>
        )}
        {nextHint !== null && <LinkButton onClick={nextHint}>Next hint</LinkButton>}
      </div>
    </NoteBox>
  );
}

interface NoteBoxProps {
  readonly text: string;
  readonly background: string;
  /** A heading above the text. */
  readonly children?: ReactNode;
}

/** A hint or the explanation. A new text scrolls into view, because it may lie below a long assignment. */
function NoteBox({ text, background, children }: NoteBoxProps): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (text !== '') box.current?.scrollIntoView({ block: 'nearest' });
  }, [text]);

  return (
    <div
      ref={box}
      role="note"
      className={`mt-2 scroll-mb-2 rounded-md px-3 py-2 text-xs leading-[18px] text-ink-2 ${background}`}
    >
      {children}
      <Marked text={text} />
    </div>
  );
}
