/** Offers the exercise that a lesson prepares for, once that lesson is finished, from whichever window or button. */
import { GraduationCap } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { showNote } from '../../ui/toasts.tsx';
import { useTabs } from '../app/cluster-tabs.ts';
import { useLab } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { exerciseAfter, type Exercise } from './course-rows.ts';
import { startExercise } from './start-lesson.ts';

/** Long enough for a trainer's closing words. */
const offerMs = 120_000;

export function useExerciseOffer(): void {
  const tabs = useTabs();
  const { live } = useLab().feed;
  const isPresenting = useSession((state) => state.isPresenting);
  const due = useRef<Exercise>(undefined);

  useEffect(() => {
    // A presentation ends after its lesson, and the notes that it shows end with it.
    const offer = (): void => {
      const exercise = due.current;
      if (exercise === undefined || isPresenting) return;

      due.current = undefined;
      showNote({
        title: `Try it yourself: ${exercise.title}`,
        icon: GraduationCap,
        actions: [{ label: 'Open exercise', run: () => void startExercise(tabs, exercise) }],
        durationMs: offerMs,
      });
    };

    offer();
    return live.subscribe(({ host }, before) => {
      const run = before.host?.scenario;
      if (run === undefined || run === null || host?.scenario !== null) return;
      due.current = run.finished ? exerciseAfter(run.name) : undefined;
      offer();
    });
  }, [live, tabs, isPresenting]);
}
