/** The palette’s entries for exercises. */
import { GraduationCap } from 'lucide-react';
import type { ClusterTabs } from '../../shared/app/cluster-tabs.ts';
import { session } from '../../shared/app/session.ts';
import { startExercise } from '../../shared/course/start-lesson.ts';
import { shippedExercises } from '../../shared/files/shipped-exercises.ts';
import type { PaletteEntry } from './palette-entry.ts';

const common = { group: 'Scenarios', icon: GraduationCap } as const;

export const exerciseEntries = (tabs: ClusterTabs): readonly PaletteEntry[] =>
  shippedExercises.map((exercise) => ({
    ...common,
    id: `exercise.${exercise.title}`,
    title: `Exercise: ${exercise.title}`,
    run: () => void startExercise(tabs, exercise),
  }));

export const saveExerciseEntry: PaletteEntry = {
  ...common,
  id: 'exercise.save',
  title: 'Save as exercise',
  run: () => session.setState({ isSavingExercise: true, isPresenting: false }),
};
