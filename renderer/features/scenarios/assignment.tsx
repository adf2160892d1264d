/** An exercise's assignment, which stays above every screen. */
import { ArrowRight, GraduationCap, Lightbulb, ListChecks, X } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { useTabs } from '../../shared/app/cluster-tabs.ts';
import { exerciseKey } from '../../shared/app/course.ts';
import { useLab, useWorldNow } from '../../shared/app/lab-context.tsx';
import { session, useSession } from '../../shared/app/session.ts';
import { nextCourseRow, type CourseRow } from '../../shared/course/course-rows.ts';
import { startExercise, startLesson } from '../../shared/course/start-lesson.ts';
import { clock } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { StatusGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { Marked } from '../../ui/marked.tsx';
import { showNote } from '../../ui/toasts.tsx';

const results = {
  running: { glyph: 'starting', word: 'Checking.' },
  passed: { glyph: 'alive', word: 'Passed.' },
  failed: { glyph: 'suspect', word: 'Not yet.' },
} as const;

export function Assignment(): ReactElement | null {
  const { bridge } = useLab();
  const tabs = useTabs();
  const exercise = useWorldNow(({ host }) => host?.exercise);
  const passed = useSession((state) => state.passed);
  const [back, setBack] = useState(0);
  if (exercise === undefined) return null;
  const { title, assignment, hints, hintsLeft, check } = exercise;
  const isPassed = check?.state === 'passed';
  const number = isPassed ? 0 : hints.length - back;
  const next = isPassed ? nextCourseRow(exerciseKey(title), passed) : undefined;
  const leave = async (to?: CourseRow): Promise<void> => {
    const { cluster } = session.getState();
    if (to !== undefined)
      await ('lesson' in to ? startLesson(tabs, to.lesson, false) : startExercise(tabs, to.exercise));
    tabs.close(cluster);
  };
  const ask = async (name: 'exercise.hint' | 'exercise.check'): Promise<void> => {
    const answer = await bridge.request(name, null);
    if (!answer.ok) showNote({ title: 'The lab has refused.', original: answer.error.message, tone: 'bad' });
  };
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
        {number > 0 && (
          <p role="note">
            <b className="font-[550] text-ink-1">{`Hint ${number} of ${hints.length + hintsLeft}.`}</b>{' '}
            <Marked text={hints[number - 1] ?? ''} />{' '}
            {number > 1 && (
              <button type="button" className="text-xs underline" onClick={() => setBack(back + 1)}>
                Previous hint
              </button>
            )}
          </p>
        )}
        {check !== null && (
          <p role="status" className="flex items-center gap-2 text-ink-1">
            <StatusGlyph of={results[check.state].glyph} size={11} />
            <span>
              <b className="font-semibold">{results[check.state].word}</b> <Marked text={check.text} />{' '}
              <span className="num text-xs text-ink-3">{clock(check.at)}</span>
            </span>
          </p>
        )}
      </div>
      {!isPassed && (
        <Button
          icon={Lightbulb}
          isOff={hintsLeft + back === 0}
          onClick={() => (back > 0 ? setBack(back - 1) : ask('exercise.hint'))}
        >
          {hints.length === 0 ? 'Hint' : 'Next hint'}
        </Button>
      )}
      <Button
        {...(!isPassed && { look: 'primary' })}
        icon={ListChecks}
        isOff={check?.state === 'running'}
        onClick={() => void ask('exercise.check')}
      >
        Check
      </Button>
      {next !== undefined && (
        <Button look="primary" icon={ArrowRight} title={next.title} onClick={() => leave(next)}>
          {'lesson' in next ? 'Next lesson' : 'Next exercise'}
        </Button>
      )}
      <Button
        look="ghost"
        bare
        icon={X}
        aria-label="Leave exercise"
        title="Leave the exercise, and stop its lab"
        onClick={() => leave()}
      />
    </section>
  );
}
