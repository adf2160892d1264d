/** `kapacitor-lab down`: stops a lab. It also succeeds if the lab is stopped already. */
import { ok } from '../../../member/base/errors/result.ts';
import type { ControlClient } from '../../host/control/control-client.ts';
import { command } from '../command.ts';
import { inLab, labFolder } from '../arguments/common-options.ts';
import { hasLab, withLab } from '../targets/lab-client.ts';
import { refuse, type Output } from '../output/output.ts';

export const downCommand = command({
  name: 'down',
  synonyms: ['stop', 'halt', 'quit', 'shutdown', 'kill'],
  words: '[NAME]',
  text: 'Stop the lab.',
  options: inLab,
  mostWords: 1,
  read([name], options, variables) {
    const dir = labFolder(name, options.dir, variables);
    return dir.ok ? ok({ name, dir: dir.value }) : dir;
  },
  run: (order, context) => {
    const reportNotRunning = async (dir: string): Promise<number> => {
      if (order.name !== undefined && !hasLab(context.home, order.name))
        return refuse(`there is no lab ${order.name}; kapacitor-lab list shows the labs`, context.output);

      context.output.trouble(`no lab is running in ${dir}`);
      return 0;
    };

    return withLab(order, context, (client) => stopLab(client, context.output), reportNotRunning);
  },
});

async function stopLab(client: ControlClient, output: Output): Promise<number> {
  const asked = await client.control('quit', null);
  if (!asked.ok) return refuse(asked.error.message, output);

  await client.closed;
  output.event({ event: 'stopped' });
  output.text('stopped');
  return 0;
}
