/** `kapacitor-lab save`: writes a running lab's profile to a file. */
import { errorText } from '../../../member/base/errors/error-text.ts';
import { joinLines } from '../../../member/base/commands/terminal-text.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { inLab } from '../arguments/common-options.ts';
import { labCommand } from '../targets/lab-client.ts';
import { exactWords } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

export const saveCommand = labCommand({
  name: 'save',
  words: 'FILE',
  text: 'Save the running lab as a profile: members, configuration, tasks, handlers, data and faults.',
  more: ['The file has no secrets. Give it a name that ends in .kaplab, so that the window offers to open it.'],
  options: inLab,
  read: (words) => exactWords(words, ['file'], 'save needs one file, as in kapacitor-lab save workshop.kaplab'),
  run: async (client, { file }, { output }) => {
    const profile = await client.bridge.request('lab.profile', null);
    if (!profile.ok) return refuse(profile.error.message, output);

    const { text, notes } = profile.value;
    try {
      await writeWhole(file, text);
    } catch (error) {
      return refuse(`cannot write ${file}: ${errorText(error)}`, output);
    }

    output.event({ event: 'saved', file, notes });
    output.block(joinLines([`Saved ${file}.`, ...notes]));
    return 0;
  },
});
