/** `kapacitor-lab delete`: deletes a stopped lab, after a question. */
import { deleteLab, obstacleFor } from '../../host/saved-labs.ts';
import { command } from '../command.ts';
import { jsonFlag } from '../arguments/common-options.ts';
import { exactWords, flag } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';
import { ask } from '../output/questions.ts';

export const deleteCommand = command({
  name: 'delete',
  synonyms: ['rm', 'remove', 'destroy'],
  words: 'LAB',
  text: "Delete a stopped lab with all its data. A project's folder stays.",
  options: { isSure: flag('yes', 'do not ask first'), isJson: jsonFlag },
  read: (words) =>
    exactWords(words, ['name'], 'write it as kapacitor-lab delete LAB; kapacitor-lab list shows the labs'),
  run: async ({ name, isSure }, { home, output }) => {
    const obstacle = await obstacleFor(home, name);
    if (obstacle !== null) return refuse(obstacle, output);

    if (!isSure) {
      const answer = await ask(
        `Delete ${name}, with its tasks, handlers and history? A project's folder stays. [y/N] `,
      );
      if (!/^y(es)?$/i.test(answer.trim())) return refuse('nothing was deleted', output);
    }

    const deleted = await deleteLab(home, name);
    if (!deleted.ok) return refuse(deleted.error, output);

    output.event({ event: 'deleted', name });
    output.text(`Deleted ${name}.`);
    return 0;
  },
});
