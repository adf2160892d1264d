import type { ControlClient } from '../host/control/control-client.ts';
import { command } from './command.ts';
import { inLab } from './common-options.ts';
import { withLab } from './lab-client.ts';
import { refuse, type Output } from './output.ts';

export const downCommand = command({
  name: 'down',
  words: '',
  text: 'Stop the lab.',
  options: inLab,
  run: (order, context) => {
    const succeed = async (dir: string): Promise<number> => {
      context.output.trouble(`no lab is running in ${dir}`);
      return 0;
    };
    return withLab(order, context, (client) => down(client, context.output), succeed);
  },
});

async function down(client: ControlClient, output: Output): Promise<number> {
  const asked = await client.control('quit', null);
  if (!asked.ok) return refuse(asked.error.message, output);
  await client.closed;
  output.event({ event: 'stopped' });
  output.text('stopped');
  return 0;
}
