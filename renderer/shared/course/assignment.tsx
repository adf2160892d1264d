/** An exercise's assignment: beside the map on Topology, and as a strip above every other screen. */
import { ArrowRight, GraduationCap, Lightbulb, ListChecks, X } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import type { HostState } from '../../../electron/contract/state.ts';
import { useTabs } from '../app/cluster-tabs.ts';
import { exerciseKey } from '../app/course.ts';
import { useFrame } from '../app/frame-context.tsx';
import { useIsPast, useLab, useWorldNow } from '../app/lab-context.tsx';
import { session, useSession } from '../app/session.ts';
import { nextCourseRow, type CourseRow } from './course-rows.ts';
import { startExercise, startLesson } from './start-lesson.ts';
import { clock } from '../../state/selectors/words.ts';
import { Button, LinkButton } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Marked } from '../../ui/marked.tsx';
import { showNote } from '../../ui/toasts.tsx';

const results = {
  running: { ink: 'text-ink-1', word: 'Checking.' },
  passed: { ink: 'text-alive', word: 'Passed.' },
  failed: { ink: 'text-suspect', word: 'Not yet.' },
} as const;

type Exercise = NonNullable<HostState['exercise']>;

/** Whether Topology has room for the assignment beside its map. */
export function useHasExercisePane(): boolean {
  const { isNarrow } = useFrame();
  const isPast = useIsPast();
  return useWorldNow(({ host }) => host?.exercise !== undefined) && !isNarrow && !isPast;
}

export function useAssignment({ title, hints, hintsLeft, check }: Exercise) {
  const { bridge } = useLab();
  const tabs = useTabs();
  const passed = useSession((state) => state.passed);
  const [back, setBack] = useState(0);

  const isPassed = check?.state === 'passed';
  const number = isPassed ? 0 : hints.length - back;

  const ask = async (name: 'exercise.hint' | 'exercise.check'): Promise<void> => {
    const answer = await bridge.request(name, null);
    if (!answer.ok) showNote({ title: 'The lab has refused.', original: answer.error.message, tone: 'bad' });
  };
  const leave = async (to?: CourseRow): Promise<void> => {
    const { cluster } = session.getState();
    if (to !== undefined)
      await ('lesson' in to ? startLesson(tabs, to.lesson, false) : startExercise(tabs, to.exercise));
    tabs.close(cluster);
  };

  const next = isPassed ? nextCourseRow(exerciseKey(title), passed) : undefined;
  return {
    isPassed,
    hint:
      number === 0 ? null : { title: `Hint ${number} of ${hints.length + hintsLeft}`, text: hints[number - 1] ?? '' },
    previousHint: number > 1 ? () => setBack(back + 1) : null,
    nextHint: hintsLeft + back === 0 ? null : () => (back > 0 ? setBack(back - 1) : void ask('exercise.hint')),
    leave: () => leave(),
    checkButton: (
      <Button
        {...(!isPassed && { look: 'primary' })}
        icon={ListChecks}
        isOff={check?.state === 'running'}
        onClick={() => void ask('exercise.check')}
      >
        Check
      </Button>
    ),
    nextButton: next !== undefined && (
      <Button look="primary" icon={ArrowRight} title={next.title} onClick={() => leave(next)}>
        {'lesson' in next ? 'Next lesson' : 'Next exercise'}
      </Button>
    ),
  };
}

export function CheckResult({
  check,
  text,
}: {
  readonly check: NonNullable<Exercise['check']>;
  readonly text: string;
}): ReactElement {
  const { ink, word } = results[check.state];
  return (
    <p role="status" className="text-ink-1">
      <b className={`font-semibold ${ink}`}>{word}</b> <Marked text={text} />{' '}
      <span className="num text-xs text-ink-3">{clock(check.at)}</span>
    </p>
  );
}

export function Assignment(): ReactElement | null {
  const exercise = useWorldNow(({ host }) => host?.exercise);
  const isMapShown = useSession(({ screen, isDockMaximised }) => screen === 'topology' && !isDockMaximised);
  const isBesideMap = useHasExercisePane() && isMapShown;
  return exercise === undefined || isBesideMap ? null : <Strip exercise={exercise} />;
}

function Strip({ exercise }: { readonly exercise: Exercise }): ReactElement {
  const { title, assignment, hints, check } = exercise;
  const { isPassed, hint, previousHint, nextHint, leave, checkButton, nextButton } = useAssignment(exercise);

  return (
    <section
      aria-label="Assignment"
      className="flex shrink-0 items-start gap-3 border-b border-line-2 bg-raised px-5 py-2.5"
    >
      <Icon of={GraduationCap} size={16} className="mt-0.5 text-ink-3" />
      <div className="grid min-w-0 flex-1 gap-1 text-ink-2 select-text">
        <p>
          <b className="font-semibold text-ink-1">{title}.</b> <Marked text={assignment} />
        </p>
        {hint !== null && (
          <p role="note">
            <b className="font-[550] text-ink-1">{hint.title}.</b> <Marked text={hint.text} />{' '}
            {previousHint !== null && <LinkButton onClick={previousHint}>Previous hint</LinkButton>}
          </p>
        )}
        {check !== null && <CheckResult check={check} text={check.text} />}
      </div>
      {!isPassed && (
        <Button icon={Lightbulb} isOff={nextHint === null} onClick={() => nextHint?.()}>
          {hints.length === 0 ? 'Hint' : 'Next hint'}
        </Button>
      )}
      {checkButton}
      {nextButton}
      <Button
        look="ghost"
        bare
        icon={X}
        aria-label="Leave exercise"
        title="Leave the exercise, and stop its lab"
        onClick={leave}
      />
    </section>
  );
}
