/** An exercise beside the map. Its result and its Check button stay in view under either tab. */
import { Lightbulb } from 'lucide-react';
import { useEffect, useRef, type ReactElement } from 'react';
import type { HostState } from '../../../electron/contract/state.ts';
import { CheckResult, useAssignment } from '../../shared/course/assignment.tsx';
import { Button, LinkButton } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Marked } from '../../ui/marked.tsx';
import { TabsWithDetails, useDetailsTab } from './inspector.tsx';

export function ExercisePane({ exercise }: { readonly exercise: NonNullable<HostState['exercise']> }): ReactElement {
  const { title, assignment, check } = exercise;
  const { isPassed, hint, previousHint, nextHint, leave, checkButton, nextButton } = useAssignment(exercise);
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
  // A new hint or the explanation may lie below a long assignment.
  const shownNote = useRef<HTMLDivElement>(null);
  const noteText = isPassed ? check?.text : hint?.text;
  useEffect(() => {
    if (noteText !== undefined) shownNote.current?.scrollIntoView({ block: 'nearest' });
  }, [noteText]);

  const note = 'mt-2 scroll-mb-2 rounded-md px-3 py-2 text-xs leading-[18px] text-ink-2';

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
          {hint !== null && (
            <div ref={shownNote} role="note" className={`${note} bg-hover`}>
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
              <Marked text={hint.text} />
            </div>
          )}
          {hint === null && !isPassed && nextHint !== null && (
            <Button icon={Lightbulb} className="mt-2.5" onClick={nextHint}>
              Hint
            </Button>
          )}
          {isPassed && check !== null && (
            <div ref={shownNote} role="note" className={`${note} bg-alive-soft`}>
              <Marked text={check.text} />
            </div>
          )}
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
