import { err, ok } from '../../member/base/result.ts';
import { itemName } from '../contract/alignment.ts';
import { inLab } from './common-options.ts';
import { labCommand } from './lab-client.ts';
import { orNull, repeated } from './options.ts';
import { refuse } from './output.ts';

export const alignCommand = labCommand({
  name: 'align',
  words: 'MEMBER --like MEMBER',
  text: 'Give a member the tasks, templates and configuration of another one.',
  more: [
    'Addresses and folders stay as they are, and so do tasks that only a few members have.',
    'Changed options restart the member, so they come last.',
  ],
  options: {
    like: orNull('like', 'MEMBER', 'the member to copy from'),
    only: repeated('only', 'KIND/ID', 'one item, such as task/cpu_high or option/logging.level; may be repeated', ok),
    ...inLab,
  },
  read: ([member, surplus], { like }) =>
    member === undefined || surplus !== undefined || like === null
      ? err('align needs two members, as in kapacitor-lab align kapacitor-3 --like kapacitor-1')
      : ok({ member, like }),
  run: async (client, { member, like, only }, { output }) => {
    const answer = await client.bridge.request('align.run', { member, like, only });
    if (!answer.ok) return refuse(answer.error.message, output);
    const { items } = answer.value;
    for (const item of items) {
      output.event({ event: 'aligned', member, ...item });
      output.text(
        `${item.error === null ? 'done  ' : 'failed'}  ${itemName(item)}${item.error === null ? '' : `: ${item.error}`}`,
      );
    }
    if (items.length === 0) output.text(`${member} already matches ${like}`);
    return items.some(({ error }) => error !== null) ? 1 : 0;
  },
});
