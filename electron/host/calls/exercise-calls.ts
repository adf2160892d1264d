import type { RequestName } from '../../contract/requests.ts';
import type { LabExercise } from '../../lab/exercise/lab-exercise.ts';
import type { Lab } from '../../lab/lab.ts';
import { HostFailure, valueOf } from '../host-failure.ts';
import type { CallGroup } from './call-group.ts';

export function exerciseCalls(lab: Lab): CallGroup<'exercise'> {
  const exercise = (): LabExercise => {
    if (lab.exercise === null) throw new HostFailure('wrong-state', 'this lab is not an exercise');
    return lab.exercise;
  };
  return {
    'exercise.hint': async () => {
      exercise().hint();
      return null;
    },
    'exercise.check': async () => valueOf(await exercise().check()) ?? null,
  };
}

/** These would repair the lab for the student, or cause a fault that nothing shows. */
const labPowers: ReadonlySet<RequestName> = new Set([
  'faults.undo',
  'faults.heal',
  'faults.inbox',
  'faults.member',
  'link.fault',
  'scenario.start',
  'stir.run',
  'measure.run',
]);

export function exerciseRefusal(lab: Lab, name: RequestName): string | null {
  return lab.exercise !== null && labPowers.has(name) ? 'in an exercise, you repair the cluster as on a server' : null;
}
