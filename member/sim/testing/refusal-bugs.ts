/** Bugs in the code that sends refused levels again. See `planted-bugs.ts`. The seeds count from 2,000,000. */
import type { PlantedBug } from './planted-bugs.ts';

export const refusalBugs: readonly PlantedBug[] = [
  {
    name: 'a refused level is not sent again after the key was corrected (rule D18)',
    file: 'runtime/resending/receiver-pace.ts',
    right: 'isDue(level) || watch.isUntried(level)',
    wrong: 'isDue(level)',
    seed: 1,
  },
  {
    name: 'a level that was refused with 404 is never sent again (rule D18)',
    file: 'runtime/resending/refused-levels.ts',
    right: '!obstacle',
    wrong: "!obstacle || obstacle === 'address'",
    seed: 0,
  },
];
