/** `kapacitor-lab open`: creates a lab from a profile that `save` has written. */
import { connectionNames } from '../../host/saved-labs.ts';
import { openProfile } from '../../lab/profile/open-profile.ts';
import { command } from '../command.ts';
import { jsonFlag } from '../arguments/common-options.ts';
import { readGivenFile } from '../arguments/given-file.ts';
import { exactWords } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

export const openCommand = command({
  name: 'open',
  words: 'FILE',
  text: 'Create a new lab from a profile. The lab is named after the file.',
  more: ['The lab sends all its alerts to its own inbox, whatever their handlers say.'],
  options: { isJson: jsonFlag },
  read: (words) => exactWords(words, ['file'], 'open needs one file, as in kapacitor-lab open workshop.kaplab'),
  run: async ({ file }, { home, output }) => {
    const text = readGivenFile(file, 'yaml');
    if (!text.ok) return refuse(`cannot open ${file}: ${text.error}`, output);

    const takenNames = await connectionNames(home);
    const opened = await openProfile({ name: file, text: text.value }, home, takenNames);
    if (!opened.ok) return refuse(`cannot open ${file}: ${opened.error}`, output);

    const { name, dir } = opened.value;
    output.event({ event: 'opened', lab: name, dir });
    output.text(`Created the lab ${name}. All its alerts go to its inbox. Start it with: kapacitor-lab up ${name}`);
    return 0;
  },
});
